/** The service tiles of a picture, each with its users and a short note on what they are waiting for. */
import type { Blocker, Obstacle } from '../../../simulation/domain/diagnosis.ts';
import { timeLeftText } from '../../../simulation/domain/diagnosis/wording.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { waitingOf, type AwaitedMember, type UsedService } from '../../../simulation/domain/services/work.ts';
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import { blockedIn, isFrozenIn } from '../../store/selectors/blocked.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { compareTexts } from '../../ui/text/natural-order.ts';
import { lookUpId } from '../picture/topology.ts';
import { flowCauseOf } from './causes.ts';
import type { LossBlocker } from '../../../simulation/domain/backup/disaster.ts';

export type ServiceTile = {
  /** The name of the service; empty for the tile that groups the remaining services. */
  key: string;
  title: string;
  /** The number of services that the tile covers besides the one in its title. */
  others: number;
  tone: 'ok' | 'warning' | 'error' | 'good';
  /** Some of the tile's users can still work. */
  isPartly: boolean;
  /** The number of person icons. `waiting` is how many of them wait. */
  people: number;
  waiting: number;
  /** Alternative texts, longest first: `counts` for beside the people, `notes` for below the title. */
  counts: string[];
  notes: string[];
  label: string;
  /** The worst first. */
  services: UsedService[];
};

/**
 * `count`: the number of tiles in the layout. `isPlain`: the audience does not know the machines by name. `isBare`: if everyone
 * waits, the reason is left to the wires.
 */
export type TileLayout = { count: number; isPlain: boolean; isBare?: boolean };

type Instant = Pick<DatacenterState, 'at' | 'tables' | 'diagnosis'>;

/** A person icon stands for at least so many sessions, and a tile has at most so many icons. */
const PERSON = { sessions: 10, max: 8 };
const GOOD_NEWS_MS = 10_000;

export const isBack = ({ wait }: UsedService, at: number): boolean =>
  at - (wait?.to ?? -Infinity) < GOOD_NEWS_MS;

const toneOf = (service: UsedService, at: number): ServiceTile['tone'] => {
  if (service.stopped > 0) return 'error';
  if (service.state !== 'Available') return 'warning';
  return isBack(service, at) ? 'good' : 'ok';
};

const waitingShareOf = ({ sessions, stopped }: UsedService): number => waitingOf(sessions, stopped);

/**
 * A short word for what a machine lacks, by the kind of its blocker or obstacle. For other kinds, the machine itself
 * shows the reason.
 */
const LACKS: Partial<Record<Blocker['kind'] | Obstacle['kind'], string>> = {
  array: 'storage',
  pool: 'storage',
  lun: 'storage',
  noPath: 'storage',
  pathSwitch: 'storage',
  noCoordinator: 'storage',
  lunFull: 'storage',
  memory: 'memory',
  clusterStopped: 'cluster',
  site: 'its site',
  siteFailover: 'failover',
  networkDown: 'network',
};

const lackOf = (vm: Vm, instant: Instant): string | undefined => {
  const blocker = blockedIn(instant, vm.id)?.blocker;
  const site = lookUpId(instant.tables.sites, flowCauseOf(vm, instant));
  // Once a failover is under way, nobody waits for the lost site any longer.
  if (site && blocker && blocker.kind !== 'siteFailover') return site.name;
  if (isFrozenIn(instant, vm.id)) return 'storage';
  return blocker && LACKS[blocker.kind === 'obstacle' ? blocker.obstacle.kind : blocker.kind];
};

const LOSS_WAITS: Partial<Record<LossBlocker['step'], string>> = {
  containment: 'containment',
  directory: 'the directory',
  backupServer: 'the backup server',
  hardware: 'new hardware',
  room: 'a host',
};

const lossTexts = ({ way, step }: LossBlocker, machine: string): string[] => {
  if (way === 'none') return [`No copy of ${machine}`, 'No copy'];
  if (step === 'copying') return [`Restoring ${machine}`, 'Restoring'];
  if (step === 'mounting') return [`Starting ${machine}`, 'Starting'];
  if (step === 'checking') return [`Checking ${machine}`, 'Checking'];
  if (step === 'installing') return [`Installing ${machine}`, 'Installing'];
  return [...[LOSS_WAITS[step] ?? [], machine].flat().map((thing) => `Waits for ${thing}`), 'Waiting'];
};

/** Names the machines of which a service needs one. */
const eitherText = (ids: readonly VmId[], { tables }: Instant): string =>
  ids.length > 2 ? 'any of its machines' : ids.map(nameOfIn(tables)).toSorted(compareTexts).join(' or ');

const awaitedTexts = (
  { member, vm: id, standIns, service, reconnectsAt }: AwaitedMember,
  instant: Instant,
  layout: TileLayout,
) => {
  if (reconnectsAt !== null)
    return [`Reconnects in ${timeLeftText(reconnectsAt - instant.at)}`, 'Reconnecting'];
  const server = member && lookUpId(instant.tables.servers, member);
  if (server?.equipment) return [`Waits for ${server.name}`, 'Waiting'];
  const vm = id === null ? undefined : instant.tables.vms.get(id);
  const blocker = vm && blockedIn(instant, vm.id)?.blocker;
  if (blocker?.kind === 'encrypted') return ['Encrypted'];
  const names = vm && !layout.isPlain ? eitherText([vm.id, ...standIns], instant) : undefined;
  if (blocker?.kind === 'filesLost') return lossTexts(blocker, names ?? 'its machine');
  const things = [
    vm && lackOf(vm, instant),
    service,
    service?.split(' ').at(-1),
    names,
    'its machine',
    'machine',
  ];
  return [...things.flatMap((thing) => (thing ? `Waits for ${thing}` : [])), 'Waiting'];
};

const notesOf = (service: UsedService, instant: Instant, layout: TileLayout): string[] => {
  const { state, awaited, machines, down } = service;
  const left = `${machines - down} of ${machines}`;
  switch (toneOf(service, instant.at)) {
    case 'error':
      return awaited ? awaitedTexts(awaited, instant, layout) : [state];
    case 'warning':
      if (service.isSlow) return ['Slow'];
      return [...(down > 0 && !layout.isPlain ? [`${left} machines`] : []), 'Still works'];
    case 'good':
      return ['Available'];
    case 'ok':
      return [];
  }
};

const labelOf = (service: UsedService, instant: Instant, layout: TileLayout): string => {
  const { name, state, sessions, stopped } = service;
  const users = formatQuantity(sessions, 'user');
  const note = notesOf(service, instant, layout).at(0) ?? state;
  return `${name}: ${state}, ${stopped > 0 ? `${formatCount(waitingShareOf(service))} of ${users} waiting` : users}${note === state ? '' : `. ${note}`}`;
};

const WORST_FIRST = ['error', 'warning', 'good', 'ok'];

const worstFirst = (services: readonly UsedService[], at: number): UsedService[] =>
  services.toSorted(
    (a, b) =>
      WORST_FIRST.indexOf(toneOf(a, at)) - WORST_FIRST.indexOf(toneOf(b, at)) ||
      waitingShareOf(b) - waitingShareOf(a),
  );

/**
 * Sorts the services by their claim to a tile: the costliest, then the costliest one on each guest cluster, then the others
 * by cost. A guest cluster is built for a service that must not stop, and only a tile shows what its failover saves.
 */
const byClaim = (services: readonly UsedService[], { vms }: Tables): UsedService[] => {
  const ranked = services.toSorted((a, b) => (a.rank ?? services.length) - (b.rank ?? services.length));
  const clustersOf = (it: UsedService) =>
    [...it.vms, ...it.neededVms].flatMap((id) => vms.get(id)?.guestCluster ?? []);
  const first = ranked.flatMap(clustersOf).map((id) => ranked.find((it) => clustersOf(it).includes(id))!);
  return [...new Set([ranked[0], ...first, ...ranked])];
};

/**
 * Groups the services into tiles. Which services have a tile of their own depends only on their rank, so that no failure
 * moves a tile. They keep the datacenter's order, and the last tile has the rest.
 */
const groupsOf = (
  services: readonly UsedService[],
  { at, tables }: Instant,
  { count }: TileLayout,
): UsedService[][] => {
  if (services.length <= count) return services.map((service) => [service]);
  const ranked = byClaim(services, tables);
  const named = ranked.slice(0, count - 1);
  return [
    ...services.filter((it) => named.includes(it)).map((it) => [it]),
    worstFirst(ranked.slice(count - 1), at),
  ];
};

export const serviceTilesOf = (
  all: readonly UsedService[],
  instant: Instant,
  layout: TileLayout,
): ServiceTile[] => {
  const largest = Math.max(1, ...all.map(({ sessions }) => sessions));
  const each = Math.max(PERSON.sessions, Math.ceil(largest / PERSON.max));
  // No wire leads to equipment.
  const isSilent =
    layout.isBare &&
    all.every(({ stopped }) => stopped > 0) &&
    !instant.tables.servers.values().some(({ equipment }) => equipment?.down);
  return groupsOf(all, instant, layout).map((services) => {
    const [worst] = services;
    const [tone, waiting, isRest] = [toneOf(worst, instant.at), waitingShareOf(worst), services.length > 1];
    const isQuiet = isRest && tone === 'ok';
    const working = isRest || layout.isPlain ? [] : [formatCount(worst.sessions)];
    // An audience would add up the counts of services, and arrive at more people than the company has.
    const waits = layout.isPlain ? ['waiting'] : [`${formatCount(waiting)} waiting`, formatCount(waiting)];
    return {
      key: isRest ? '' : worst.name,
      title: isQuiet ? `${services.length} more` : worst.name,
      others: isQuiet ? 0 : services.length - 1,
      tone,
      isPartly: services.some(({ stopped }) => stopped < 1),
      // Services share users, so their counts are never added up.
      people: Math.ceil(Math.max(...services.map(({ sessions }) => sessions)) / each),
      waiting: Math.ceil(waiting / each),
      counts: waiting > 0 && !isRest ? waits : working,
      notes: isSilent ? [] : notesOf(worst, instant, layout),
      label: services.map((service) => labelOf(service, instant, layout)).join('; '),
      services,
    };
  });
};
