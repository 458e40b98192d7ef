/**
 * The outcomes of the Cost table's failures. The engine plays each. Machines that stay down wait for an assumed repair,
 * or after a disaster for what the recovery plan does.
 */

import { vmsLackingCapacity } from '../../../simulation/domain/import/evidence.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { figureMs } from '../../../simulation/domain/business-figures/figures.ts';
import type { FigureName } from '../../../simulation/domain/business-figures/money.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { runToCompletion } from '../../../lib/slices.ts';
import { worstOutcomeOf } from '../model/judge.ts';
import { type FailureKind, FAILURES, type FailureOutcome, type FailureOutcomes } from '../model/table.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { staysDown, type CaseKind, type CaseCell, type ImportFindings } from '../../risks/model/analysis.ts';
import { blindSpots, gapsOfHa, type InventoryGap, verdictScopeOf } from '../../risks/model/gaps.ts';
import { figuresIn } from '../../../simulation/engine/business/figures/figures.ts';
import { copy } from '../../../simulation/engine/kernel/copy.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { formatPercent } from '../../../lib/format/format.ts';
import { type Origins, onLocalDisks, singleLinksIn, runsVmware } from '../../risks/worker/imported.ts';
import { Testbed } from '../../risks/worker/testbed.ts';
import { assumes } from './invented.ts';
import { casesOf, isOfLocalDisks } from './cases.ts';
import { attackOutcome, ofUnsimulatedDisks, withLostData } from './destruction.ts';
import { hoursLostIn } from './hours-lost.ts';
import { busyIn } from './load.ts';
import { patch } from './patching.ts';
import { exceededLimitIn } from './limits.ts';
import { analysisOf, verdictsOnVmware } from './on-vmware.ts';
import { byService, forAllServices } from './by-service.ts';

type Shown = NonNullable<FailureOutcome['shown']>;

const REPAIRS: Partial<Record<CaseKind, FigureName>> = {
  host: 'serverStopsMinutes',
  switch: 'switchFailsMinutes',
  adapter: 'networkPathMinutes',
  path: 'networkPathMinutes',
  array: 'arrayFailsMinutes',
  controller: 'controllerFailsMinutes',
  maintenance: 'restartMinutes',
};

const WITHOUT_SPARE: Partial<Record<CaseKind, string>> = {
  switch: 'one switch',
  adapter: 'one adapter',
  path: 'one path',
  controller: 'one controller',
};

/** Texts that complete "because …", by kind of failure or else by the reason that machines stay down. */
const CAUSES: Partial<Record<string, string>> = {
  switch: 'there is no second switch',
  adapter: 'there is no second adapter',
  path: 'there is no second storage path',
  controller: 'there is no second controller',
  array: 'their storage has no copy',
  drive: 'their storage has no copy',
  site: 'no other site can run them',
  notClustered: 'they are in no cluster',
  otherProcessors: 'the processors differ',
  memory: 'the other nodes lack memory',
  parked: 'the other nodes lack memory',
  votes: 'the cluster loses quorum',
  idle: 'they are not set to start',
};

const causeOf = ({ failure, cell }: Shown, waits: boolean): string => {
  if (waits)
    return CAUSES[failure.kind] ?? CAUSES[cell.reasons.at(0)?.kind ?? ''] ?? 'no other host can take them';
  if (cell.failover) return 'the failover is manual';
  return failure.kind === 'maintenance' ? 'they move by quick migration' : 'they have to restart';
};

const noteOf = ({ failure, cell }: Shown): string | undefined =>
  cell.reasons.at(0)?.kind === 'otherProcessors' ? 'mixed processors' : WITHOUT_SPARE[failure.kind];

const unharmed = (kind: FailureKind): FailureOutcome => ({
  kind,
  downtimeMs: 0,
  lostWorkMs: 0,
  assumed: [],
  machines: 0,
  workingHours: 0,
  note: null,
  shown: null,
});

/** Returns the assumed time until the part that fails is repaired, or after a disaster replaced. */
const repairOf = (world: World, failure: Shown['failure']): FigureName => {
  if (failure.kind === 'site') return 'siteDestroyedMinutes';
  if (failure.kind === 'drive') return 'arrayReplaceHours';
  return failure.kind === 'array' && isOfLocalDisks(world, failure)
    ? 'localDisksMinutes'
    : REPAIRS[failure.kind]!;
};

/** Returns a function that turns a played case into an outcome. */
const readerOf = (testbed: Testbed, kind: FailureKind) => {
  const { world } = testbed;
  const [money, busyAfter, hoursLost] = [figuresIn(world), busyIn(testbed), hoursLostIn(world)];
  const vms = new Map(Object.values(world.vms).map((vm) => [vm.name, vm]));
  return (shown: Shown): FailureOutcome => {
    const { failure, cell } = shown;
    if (cell.verdict === 'unknown') return { ...unharmed(kind), downtimeMs: null, note: 'not played' };
    const repair = repairOf(world, failure);
    const repairMs = figureMs(money, repair);
    // A machine moves twice: off the patched node, and then back or off the next one.
    const moves = kind === 'patching' ? 2 : 1;
    const timeOf = ({ downtimeMs }: CaseCell['applications'][number]) =>
      downtimeMs === null ? repairMs : moves * downtimeMs;
    const hit = [...cell.machines, ...cell.applications];
    const waits = hit.some(staysDown);
    const down = cell.machines.filter(staysDown).map(({ name }) => vms.get(name)!);
    const busy = waits || hit.length === 0 || kind === 'patching' ? 0 : busyAfter(failure);
    const reaction =
      repair === 'localDisksMinutes' || kind === 'host' ? 'standbyMinutes' : 'siteDecisionMinutes';
    const longestMs = [...hit, ...(cell.frozen ?? [])].reduce((max, one) => Math.max(max, timeOf(one)), 0);
    const some =
      down.length > 0 && down.length < cell.machines.length ? `${down.length} of ${vms.size} machines` : null;
    const outcome: FailureOutcome = {
      kind,
      downtimeMs: longestMs,
      lostWorkMs: cell.failover?.workLostMs ?? 0,
      assumed: waits ? [repair] : cell.failover ? [reaction] : [],
      machines: down.length || cell.machines.length,
      workingHours: hoursLost(cell.machines.map((one) => ({ vm: vms.get(one.name)!.id, ms: timeOf(one) }))),
      note: waits ? (noteOf(shown) ?? some) : moves > 1 && longestMs > 0 ? 'two moves' : null,
      cause: causeOf(shown, waits),
      ...(Object.keys(world.clusters).length > 1 && failure.cluster && { cluster: failure.cluster }),
      shown,
    };
    const withLosses = withLostData(testbed, outcome, repair);
    const whole =
      busy > 1 && Number.isFinite(withLosses.downtimeMs)
        ? {
            ...withLosses,
            downtimeMs: Math.max(longestMs, repairMs),
            assumed: [repair],
            overload: busy,
            cause: 'the other nodes lack cores',
            note: `${formatPercent(busy)} busy`,
          }
        : withLosses;
    return byService(world, whole, { repair, reaction });
  };
};

const untilRepair = (world: World, down: readonly Vm[], repair: FigureName): Partial<FailureOutcome> => {
  const ms = figureMs(figuresIn(world), repair);
  const workingHours = hoursLostIn(world)(down.map(({ id }) => ({ vm: id, ms })));
  return { downtimeMs: ms, assumed: [repair], machines: down.length, workingHours };
};

/** Returns what the imported files lack to judge a host failure. */
export const gapsIn = ({ clusters }: World, imported: ImportFindings | undefined): InventoryGap[] =>
  imported
    ? Object.values(clusters).flatMap(({ name }) => blindSpots(verdictScopeOf(analysisOf(imported), name)))
    : [];

const singleLinkOutcomes = ({ world, imported }: Testbed, isOnVmware: boolean): FailureOutcome[] =>
  singleLinksIn(imported).flatMap(({ topic, hosts = [], vms }) => {
    const down = Object.values(world.vms).filter(
      (vm) =>
        isServing(vm) && hosts.includes(world.hosts[vm.lastHost].name) && (vms?.includes(vm.name) ?? true),
    );
    const part = topic === 'one-uplink' ? 'adapter' : 'path';
    const words = { note: WITHOUT_SPARE[part]!, cause: CAUSES[part]! };
    return down.length > 0 && (isOnVmware || part === 'adapter')
      ? { ...unharmed('switch'), ...untilRepair(world, down, 'networkPathMinutes'), ...words }
      : [];
  });

/** Returns the outcomes of host failures or of patching if the clusters that run VMware stay on it. */
const stayingOnVmware = (
  testbed: Testbed,
  each: readonly FailureOutcome[],
  read: (shown: Shown) => FailureOutcome,
): FailureOutcome[] => {
  const verdicts = verdictsOnVmware(
    testbed,
    each.flatMap(({ shown }) => shown ?? []),
  );
  const others = each.filter(
    ({ shown }) => !verdicts.some(({ cluster }) => cluster === shown?.failure.cluster),
  );
  const judged = verdicts.flatMap(({ cluster, survives, cases }) => {
    const played = each.filter(({ shown }) => shown?.failure.cluster === cluster);
    if (survives === false && played.some(({ assumed }) => assumed.length > 0)) return played;
    return cases.map((one): FailureOutcome => {
      // The player could show only what happens on Hyper-V.
      const { services: _, ...ofMachines } = read(one);
      const outcome = {
        ...ofMachines,
        shown: played.some(({ shown }) => shown!.cell === one.cell) ? one : null,
      };
      if (survives || outcome.assumed.length > 0) return outcome;
      if (survives === null) {
        const gap = gapsOfHa(verdictScopeOf(analysisOf(testbed.imported!), cluster)).at(0);
        return { ...outcome, downtimeMs: null, note: 'cannot tell', ...(gap && { gap }) };
      }
      const down = Object.values(testbed.world.vms).filter(({ name }) =>
        one.cell.machines.some((it) => it.name === name),
      );
      return {
        ...outcome,
        ...untilRepair(testbed.world, down, 'serverStopsMinutes'),
        cause: CAUSES.memory!,
        shown: null,
      };
    });
  });
  return [...others, ...judged];
};

/**
 * Returns overrides for a played outcome where the imported files show something that is not simulated, or too little
 * to judge.
 */
const beyondPlay = (
  { world, imported }: Testbed,
  played: FailureOutcome,
  isOnVmware: boolean,
): Partial<FailureOutcome> => {
  if (!Object.values(world.vms).some(isServing)) return { downtimeMs: null, note: 'no machine runs' };
  if (played.kind === 'switch' && Object.keys(world.networks).length === 0)
    return { note: 'no switch in the file' };
  if (imported === undefined) return {};
  const { kind, assumed } = played;
  const shows = (wanted: string) => imported.evidence.some(({ topic }) => topic === wanted);
  if (kind === 'site' && shows('several-sites') && Object.keys(world.sites).length < 2)
    return { note: 'as one site', isUpperBound: true };
  if (kind === 'storage' && shows('pool')) return { downtimeMs: null, note: 'not simulated' };
  const [vms, local, waiting] = [
    Object.values(world.vms),
    onLocalDisks(imported),
    // On VMware, the verdict covers the machines that do not fit on Hyper-V.
    vmsLackingCapacity(imported.evidence.filter((it) => !isOnVmware || !runsVmware(imported, it.cluster))),
  ];
  const exposed = vms.filter((vm) => local.has(vm.name) && isServing(vm) && !vm.replica);
  if (kind === 'storage' && exposed.length > 0)
    return {
      cause: 'they are on local disks',
      keepsData: undefined,
      ...ofUnsimulatedDisks(world, exposed),
    };
  if (kind === 'storage' && shows('mirrored') && assumed.includes('arrayFailsMinutes'))
    return { note: 'without the mirror', isUpperBound: true };
  if (kind !== 'host' || assumed.includes('serverStopsMinutes')) return {};
  const unplaced = vms.filter(({ name }) => waiting.has(name));
  if (unplaced.length > 0)
    return {
      ...untilRepair(world, unplaced, 'serverStopsMinutes'),
      note: 'too little memory',
      cause: CAUSES.memory!,
    };
  const gap = gapsIn(world, imported).at(0);
  return gap
    ? {
        downtimeMs: null,
        gap,
        note: assumes(imported, 'missing-machines') ? 'files lack machines' : 'cannot tell',
      }
    : {};
};

/** Returns the worst of the outcomes of one kind, with all that an import adds to it. */
const worstIn = (
  testbed: Testbed,
  kind: FailureKind,
  each: readonly FailureOutcome[],
  isOnVmware: boolean,
): FailureOutcome => {
  const played = worstOutcomeOf([...each.toSorted((a, b) => b.machines - a.machines), unharmed(kind)]);
  const beyond = beyondPlay(testbed, played, isOnVmware);
  const isOfAll = kind !== 'patching' && (Object.keys(beyond).length > 0 || !played.services);
  const worst = isOfAll ? forAllServices(testbed.world, { ...played, ...beyond }) : { ...played, ...beyond };
  if (kind === 'switch') return worstOutcomeOf([worst, ...singleLinkOutcomes(testbed, isOnVmware)]);
  const excess =
    kind === 'host' && !worst.assumed.includes('serverStopsMinutes') && exceededLimitIn(testbed, isOnVmware);
  return excess
    ? { ...worst, excess: { ...excess, repairMs: figuresIn(testbed.world).serverStopsMinutes * MINUTE } }
    : worst;
};

/** Plays each case of a kind, yielding after each. Returns the worst outcome and all outcomes. */
export function* playing(
  testbed: Testbed,
  kind: FailureKind,
): Generator<void, { worst: FailureOutcome; each: FailureOutcome[] }> {
  const { world } = testbed;
  const read = readerOf(testbed, kind);
  const plays =
    kind === 'patching'
      ? Object.values(world.hosts)
          .filter(({ vms }) => vms.some((id) => isServing(world.vms[id])))
          .map((host) => () => patch(testbed, host))
      : casesOf(testbed, kind).map((failure) => () => ({ failure, cell: testbed.play(failure, true) }));
  const each: FailureOutcome[] = [];
  for (const play of plays) {
    each.push(read(play()));
    yield;
  }
  const worst = worstIn(testbed, kind, each, false);
  if (kind === 'site') return { worst: { ...worst, attack: attackOutcome(testbed, unharmed(kind)) }, each };
  if (kind === 'storage' || !testbed.imported?.evidence.some(({ topic }) => topic === 'vmware'))
    return { worst, each };
  const staying = kind === 'switch' ? each : stayingOnVmware(testbed, each, read);
  return { worst: { ...worst, onVmware: worstIn(testbed, kind, staying, true) }, each };
}

/** Returns the worst outcomes of any datacenter, played on a copy. `origins`: its file, if it was imported. */
export const outcomesIn = (world: World, origins: Origins = {}): FailureOutcomes => {
  const testbed = new Testbed(copy(world), { origins });
  return Object.fromEntries(
    FAILURES.map((kind) => [kind, runToCompletion(playing(testbed, kind)).worst]),
  ) as FailureOutcomes;
};
