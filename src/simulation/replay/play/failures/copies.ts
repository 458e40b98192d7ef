/** The copies of a datacenter as a plan lists them, and what a disaster has done to each. */
import { formatDuration } from '../../../../lib/format/format.ts';
import type { DisasterOutcome } from '../../../domain/backup/outcome.ts';
import {
  covers,
  hourlyText,
  INSURER_FACTS,
  PROTECTION_LABELS,
  RUNS_LABELS,
  type BackupStore,
} from '../../../domain/backup/stores.ts';
import type { SiteId, VmId } from '../../../domain/ids.ts';
import { counted, listed } from '../../../domain/text/listed.ts';
import { DAY, HOUR, MINUTE, SECOND } from '../../../domain/units.ts';
import { areBackupsUnknown } from '../../../engine/hardware/stores.ts';
import { physicalControllersIn } from '../../../engine/manage/recovery/controllers.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { holdsData } from '../../../domain/backup/disaster.ts';
import { hostsAtLocation, serverName } from '../../../engine/manage/replica/ends.ts';
import { limitText } from '../../../domain/targets/time-text.ts';
import type { CopyFate, CopyRow } from '../../../domain/failures/outcome.ts';

type Machine = World['vms'][string];
type Fates = DisasterOutcome['copies'];
type Copy = CopyRow & { isAmong: (fate: Fates[number]) => boolean };

const placeOf = ({ sites }: World, site: SiteId | null): string =>
  site ? sites[site].name : 'With the hosts';

const machinesText = ({ vms }: World, count: number): string =>
  count === Object.keys(vms).length ? 'All machines' : counted(count, 'machine');

const scheduleText = ({ everyHours, keepDays, keepWeekly, keepMonthly }: BackupStore): string => {
  const kept = [
    limitText(Math.round(keepDays * DAY)),
    ...(keepWeekly > 0 ? [counted(keepWeekly, 'weekly point')] : []),
    ...(keepMonthly > 0 ? [counted(keepMonthly, 'monthly point')] : []),
  ];
  const often = { 24: 'daily', 168: 'weekly' }[everyHours] ?? `every ${formatDuration(everyHours * HOUR)}`;
  return `${often}, keeps ${listed(kept)}`;
};

const contentsText = (world: World, store: BackupStore): string => {
  const { machines, logs, restoreMBs, tested, runsMachines, protection } = store;
  const logged = listed(logs?.machines.map((vm) => world.vms[vm].name) ?? []);
  return [
    `${machines ? machinesText(world, machines.length) : 'All machines'}, ${scheduleText(store)}`,
    logged && `logs of ${logged} every ${formatDuration(logs!.everyMinutes * MINUTE)}`,
    `restores ${hourlyText(restoreMBs)}${tested.measuredOn ? `, measured on ${tested.measuredOn}` : ''}`,
    runsMachines && `runs machines ${RUNS_LABELS[runsMachines].toLowerCase()}`,
    protection === 'offline' && 'the newest is assumed to be plugged in',
  ]
    .filter(Boolean)
    .join('; ');
};

const factsText = (store: BackupStore): string | null =>
  (Object.keys(INSURER_FACTS) as (keyof typeof INSURER_FACTS)[])
    .flatMap((fact) => (store[fact] === null ? [] : `${INSURER_FACTS[fact]}: ${store[fact] ? 'yes' : 'no'}.`))
    .join(' ') || null;

const storesIn = (world: World): Copy[] =>
  Object.values(world.stores).map((store) => {
    const { id, name, outside, site, protection, tested } = store;
    return {
      key: id,
      kind: 'store',
      name,
      place: `${outside === null ? 'Place unknown' : outside ? 'Off site' : placeOf(world, site)}, ${PROTECTION_LABELS[protection].toLowerCase()}`,
      contents: contentsText(world, store),
      facts: factsText(store),
      failedOn: tested.failedOn,
      isAmong: (fate) => fate.store === id,
    };
  });

const among = (kind: Fates[number]['kind'], machines: readonly Machine[]): Copy['isAmong'] => {
  const ids = new Set<VmId>(machines.map(({ id }) => id));
  return (fate) => fate.kind === kind && fate.vms.some((vm) => ids.has(vm));
};

const NO_STORE = { facts: null, failedOn: null };

const replicasIn = (world: World): Copy[] => {
  const replicated = Object.values(world.vms).filter(({ replica }) => replica);
  return Array.from(
    Map.groupBy(replicated, ({ replica }) => serverName(world, replica!)),
    ([server, vms]) => {
      const seconds = Math.max(...vms.map(({ replica }) => replica!.frequencySeconds));
      return {
        key: `replicas ${server}`,
        kind: 'replicas',
        name: `Replicas on ${server}`,
        place: placeOf(world, world.hosts[hostsAtLocation(world, vms[0].replica!)[0]].site),
        contents: `${machinesText(world, vms.length)}, every ${formatDuration(seconds * SECOND)}`,
        ...NO_STORE,
        isAmong: among('recoveryPoint', vms),
      };
    },
  );
};

const copiedArrayOf = ({ arrays, luns }: World, vm: Machine) => {
  const array = arrays[luns[vm.luns[0]].array];
  return array.replication && !array.replication.skipped.includes(vm.luns[0]) ? array : null;
};

const arrayCopiesIn = (world: World): Copy[] =>
  [...Map.groupBy(Object.values(world.vms), (vm) => copiedArrayOf(world, vm))].flatMap(([array, vms]) => {
    if (!array) return [];
    const { name, site } = world.arrays[array.replication!.to];
    return {
      key: array.id,
      kind: 'arrayCopy',
      name: `Copy on ${name}`,
      place: placeOf(world, site),
      contents: `${machinesText(world, vms.length)}, ${array.replication!.kind}`,
      ...NO_STORE,
      isAmong: among('arrayCopy', vms),
    };
  });

const copiesIn = (world: World): Copy[] => [
  ...replicasIn(world),
  ...arrayCopiesIn(world),
  ...storesIn(world),
];

export const copyRowsOf = (world: World): CopyRow[] =>
  copiesIn(world).map((copy) => {
    const { isAmong: _, ...row } = copy;
    return row;
  });

const FATES: Record<Fates[number]['fate'], CopyFate> = {
  survived: 'survives',
  destroyed: 'destroyed',
  deleted: 'encrypted',
  partly: 'partly',
};

/** A failure that is no disaster has no `fates`, and takes no copy. */
export const fatesIn = (world: World, fates: Fates): Record<string, CopyFate> =>
  Object.fromEntries(
    copiesIn(world).map(({ key, isAmong }) => {
      const [first = 'survives', second] = new Set(fates.filter(isAmong).map(({ fate }) => FATES[fate]));
      const isGuessed =
        first === 'destroyed' && Object.hasOwn(world.stores, key) && world.stores[key].outside === null;
      return [key, isGuessed ? 'unknown' : second ? 'partly' : first];
    }),
  );

export const unprotectedIn = (world: World): string[] =>
  Object.values(world.vms)
    .filter((vm) => holdsData(vm) && !areBackupsUnknown(world) && !vm.replica && !copiedArrayOf(world, vm))
    .filter((vm) => !vm.lastBackup && !Object.values(world.stores).some((store) => covers(store, vm.id)))
    .map(({ name }) => name);

export const unplacedIn = (world: World): string[] =>
  [
    ...Object.values(world.stores).filter(({ outside }) => outside === null),
    ...physicalControllersIn(world).filter(
      ({ site }) => site === null && Object.keys(world.sites).length > 0,
    ),
  ].map(({ name }) => name);
