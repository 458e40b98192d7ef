/**
 * Computes what flows in a picture at one instant, before layout: work from each service to its machines, the piles of
 * waiting work, and heartbeats. Dots are symbolic, and do not count requests.
 */
import type { HostId, VmId } from '../../../simulation/domain/ids.ts';
import type { AwaitedMember, UsedService } from '../../../simulation/domain/services/work.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { vmCondition } from '../../store/selectors/vms/vm-condition.ts';
import { flowCauseOf, type Cause } from './causes.ts';
import { heartbeatsAmong, type Beat } from './heartbeat-ways.ts';
import type { FlowTone } from './marks.ts';
import { isBack, type ServiceTile } from './service-tiles.ts';

/** The work that one tile sends to one thing. */
export type WorkPath = {
  tile: string;
  /** Null if the destination is unknown, as in a drill. */
  to: Cause | HostId | null;
  /** The machine that the work is for. It waits there if the picture does not show `to`. */
  vm: VmId | null;
  tone: Exclude<FlowTone, 'busy'>;
  /** The number of dots in transit. `piled` is the number in the pile at the end. */
  dots: number;
  piled: number;
};

/** `cut`: the hosts that no work reaches. */
export type Flow = { ways: WorkPath[]; cut: HostId[]; beats: Beat[] };

/** A person sends a dot every 10 s, which travels for 5 s. */
export const DOT = { everyMs: 10_000, travelMs: 5_000, max: 24 };
export const PILE = { perPerson: 3, max: 15, drainMs: 2_000 };

const piledIn = ({ wait }: UsedService, people: number, at: number): number => {
  if (wait === null) return 0;
  const sent = Math.ceil((people * Math.max(1, (wait.to ?? at) - wait.from)) / DOT.everyMs);
  const left = wait.to === null ? 1 : Math.max(0, 1 - (at - wait.to) / PILE.drainMs);
  return Math.ceil(left * Math.min(sent, PILE.perPerson * people, PILE.max));
};

const isAvailable = (id: VmId, state: DatacenterState): boolean => {
  const vm = state.tables.vms.get(id);
  return vm !== undefined && vmCondition(vm, state) === 'available';
};

const servingIn = ({ vms }: UsedService, state: DatacenterState): VmId[] =>
  vms.filter((id) => isAvailable(id, state));

/** While a service reconnects, its dependency is back, and the work waits at the service's own machine. */
const machineOf = (awaited: AwaitedMember | null, service: UsedService, state: DatacenterState) =>
  awaited?.reconnectsAt ? servingIn(service, state).at(0) : awaited?.vm;

const endOf = (service: UsedService, state: DatacenterState): Pick<WorkPath, 'to' | 'vm'> => {
  const id = machineOf(service.awaited, service, state);
  const vm = id && state.tables.vms.get(id);
  return vm ? { to: flowCauseOf(vm, state), vm: vm.id } : { to: null, vm: null };
};

/** `dotsOf` returns the number of dots that a number of people keep in transit. */
type Context = { state: DatacenterState; dotsOf: (people: number) => number };

const waitsOf = ({ key, services, waiting }: ServiceTile, { state, dotsOf }: Context): WorkPath[] =>
  services
    .filter(({ stopped }) => stopped > 0)
    .map((service, i) => {
      const own = i === 0 ? waiting : Math.min(1, service.sessions);
      const piled = piledIn(service, own, state.at);
      return { tile: key, ...endOf(service, state), tone: 'error', dots: dotsOf(own), piled };
    });

/** Slow work goes on, but queues at its bottleneck. */
const queuesOf = ({ key, services, people }: ServiceTile, { dotsOf }: Context): WorkPath[] =>
  services
    .filter(({ isSlow, stopped }) => isSlow && stopped === 0)
    .map(({ slowAt }, i) => {
      const own = i === 0 ? people : 1;
      return { tile: key, to: slowAt, vm: null, tone: 'warning', dots: dotsOf(own), piled: own };
    });

/** Returns the end of a service's green wire: the machine at which its work waited last, if that is back. */
const returnedIn = (service: UsedService, state: DatacenterState): VmId | null => {
  const id = machineOf(service.lastAwaited, service, state);
  return id && isAvailable(id, state) ? id : null;
};

const worksOf = ({ key, services, people, waiting }: ServiceTile, { state, dotsOf }: Context): WorkPath[] => {
  const working = services.filter(({ stopped, isSlow }) => stopped < 1 && !isSlow);
  const isNews = services.length === 1 && working[0]?.stopped === 0 && isBack(working[0], state.at);
  const serving = state.isRedacted ? working.map(() => null) : working.flatMap((it) => servingIn(it, state));
  const ends = [...new Set([...(isNews ? [returnedIn(working[0], state)] : []), ...serving])];
  const dots = dotsOf(people - waiting);
  return ends.map((to, i) => ({
    tile: key,
    to,
    vm: to,
    tone: isNews && i === 0 ? 'good' : 'ok',
    dots: Math.ceil((dots - i) / ends.length) || 0,
    piled: isNews && i === 0 ? piledIn(services[0], people, state.at) : 0,
  }));
};

/** The path of a clicked tile: to the machines of its service, and to those that it needs. */
const chosenOf = ({ key, services }: ServiceTile, { state }: Context): WorkPath[] =>
  [...new Set([...services[0].vms, ...services[0].neededVms])]
    .filter((id) => state.tables.vms.has(id))
    .map((to) => ({ tile: key, to, vm: to, tone: 'chosen', dots: 0, piled: 0 }));

const isCut = (id: HostId, { hosts }: Tables): boolean => {
  const { power, nics } = hosts.get(id)!;
  const ports = nics.filter(({ purpose }) => purpose === 'guest');
  return power.kind !== 'on' || (ports.length > 0 && ports.every(({ link }) => link !== 'up'));
};

/** `shown`: the hosts whose wires are drawn, in the order of the picture. `chosen`: the key of a clicked tile. */
export const flowOf = (
  state: DatacenterState,
  tiles: readonly ServiceTile[],
  shown: readonly HostId[],
  chosen: string | null = null,
): Flow => {
  const { tables, isRedacted } = state;
  const hosts = shown.filter((id) => tables.hosts.has(id));
  const everyone = Math.max(
    1,
    sumOf(tiles, ({ people }) => people),
  );
  // Leave headroom below `DOT.max`, because each tile may round up twice.
  const scale = Math.min(DOT.travelMs / DOT.everyMs, (DOT.max - tiles.length) / everyone);
  const context = { state, dotsOf: (people: number) => Math.ceil(people * scale) };
  const waysOf = (tile: ServiceTile) =>
    [waitsOf, queuesOf, worksOf, ...(tile.key === chosen ? [chosenOf] : [])].flatMap((of) =>
      of(tile, context),
    );
  return {
    ways: tiles.flatMap(waysOf),
    cut: hosts.filter((id) => isCut(id, tables)),
    beats: heartbeatsAmong(isRedacted ? [] : hosts, tables),
  };
};

/** For an audience, all work that waits for the machines of a dead host lies at that host. `hostOf` knows only those machines. */
export const atDeadHosts = (flow: Flow, hostOf: ReadonlyMap<string, HostId>): Flow => ({
  ...flow,
  ways: flow.ways.map((way) =>
    way.tone === 'error' && hostOf.has(way.to!) ? { ...way, to: hostOf.get(way.to!)! } : way,
  ),
});
