/**
 * Finds how many nodes a cluster can lose. It plays the loss of each node, then of each pair and so on, until a loss is
 * not tolerated. Counting votes would miss a witness that only one node reaches, a node without storage, a paused node,
 * and memory.
 */
import type { Tolerance } from '../../../domain/clusters/tolerance.ts';
import type { ClusterId, HostId, VmId } from '../../../domain/ids.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import { stopOf } from '../../../domain/outages/freezes.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { componentsOf } from '../../cluster/membership/component.ts';
import { vmsOf } from '../../cluster/resources/resource.ts';
import { eventsSince } from '../../kernel/history.ts';
import { firstAt } from '../../kernel/queue.ts';
import { readEach } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { blockerOf } from '../diagnosis/machines.ts';
import { standInLosses } from './alike-hosts.ts';
import { HORIZON_MS, MAX_WORK, playTypical, type ForecastAction } from './play.ts';

/** The Overview asks after every event, so a larger cluster is not played at all. */
const MAX_MACHINES = 200;
/** Every set of up to this many hosts can be played. */
const FEW_HOSTS = 5;
/** The fixed cost of copying the world, in queue entries. */
const COPY_WORK = 50;

function* setsOf(hosts: readonly HostId[], size: number): Generator<HostId[]> {
  if (size === 0) return yield [];
  for (const [i, host] of hosts.entries())
    for (const rest of setsOf(hosts.slice(i + 1), size - 1)) yield [host, ...rest];
}

const countSets = (among: number, size: number): number =>
  size === 0 ? 1 : (countSets(among - 1, size - 1) * among) / size;

/**
 * `unserved` lists the `vms` that run but are unavailable, for example with a stopped application. They survive a loss
 * if they still run.
 */
type Experiment = {
  cluster: ClusterId;
  vms: readonly VmId[];
  unserved: ReadonlySet<VmId>;
  work: number;
  resumed?: HostId;
};

type Ending = { after: World; keepsQuorum: boolean; up: VmId[]; work: number };

const losing = (
  cluster: ClusterId,
  hosts: readonly HostId[],
  work: number,
  resumed?: HostId,
): ForecastAction<unknown> => ({
  clusters: [cluster],
  limits: { ms: HORIZON_MS, work },
  start: (engine) => {
    if (resumed) engine.order('resumeNode', { host: resumed });
    return hosts.map((host) => engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host } }));
  },
  isOver: () => false,
});

const hasStopped = (before: World, after: World, cluster: ClusterId): boolean =>
  after.clusters[cluster].component === null ||
  eventsSince(after.history, before.nextFact).some(
    ({ kind, ids }) => kind === 'clusterDown' && ids.cluster === cluster,
  );

/** Plays the loss of `hosts`. `up` lists the `vms` that end up available. Returns null if the play exceeds `work`. */
function* withoutHosts(
  world: World,
  { cluster, vms, unserved, work, resumed }: Experiment,
  hosts: readonly HostId[],
): Sliced<Ending | null> {
  const { world: after } = (yield* playTypical(world, losing(cluster, hosts, work, resumed)))!;
  if ((firstAt(after.queue) ?? Infinity) <= world.now + HORIZON_MS) return null;
  const left = vms.filter((vm) => vm in after.vms);
  return {
    after,
    keepsQuorum: !hasStopped(world, after, cluster),
    up: readEach(after.vms, left).flatMap((vm) =>
      isServing(vm) || (unserved.has(vm.id) && vm.phase.kind === 'running') ? vm.id : [],
    ),
    work: after.nextSeq - world.nextSeq + COPY_WORK,
  };
}

/** Returns the hosts whose loss alone stops the cluster. A play ends with the stop, so each is short. */
function* neededAmong(world: World, cluster: ClusterId, hosts: readonly HostId[]): Sliced<HostId[]> {
  const needed: HostId[] = [];
  for (const host of hosts) {
    const { world: after } = (yield* playTypical(world, {
      ...losing(cluster, [host], MAX_WORK / hosts.length),
      isOver: ({ clusters }) => clusters[cluster].component === null,
    }))!;
    if (hasStopped(world, after, cluster)) needed.push(host);
  }
  return needed;
}

/** Returns the hosts whose loss alone leaves some of `vms` down, checking as many as `work` allows. */
function* neededByVmsAmong(world: World, experiment: Experiment, hosts: readonly HostId[]): Sliced<HostId[]> {
  const needed: HostId[] = [];
  let left = experiment.work;
  for (const host of hosts) {
    const ending = yield* withoutHosts(world, { ...experiment, work: left }, [host]);
    if (ending === null) break;
    if (ending.up.length < experiment.vms.length) needed.push(host);
    left -= ending.work;
    if (left < ending.work) break;
  }
  return needed;
}

const staysDown = (after: World, id: VmId): boolean =>
  id in after.vms &&
  !isServing(after.vms[id]) &&
  after.vms[id].phase.kind !== 'running' &&
  blockerOf(after, after.vms[id]).kind !== 'stopped';

const awaitsSite = (world: World, id: VmId): boolean =>
  Object.values(world.sites).some(
    ({ failover }) => failover?.endedAt === null && failover.vms.includes(id),
  ) && !isServing(world.vms[id]);

const UNKNOWN: Tolerance = { nodes: null, limit: null };

const experimentAfter = ({ up, after }: Ending, cluster: ClusterId): Experiment => ({
  cluster,
  vms: up,
  unserved: new Set(up.filter((vm) => !isServing(after.vms[vm]))),
  work: MAX_WORK,
});

/** Whether the loss of the fullest host is tolerated only because its machines wait for the `booting` hosts. */
function* countsOn(
  world: World,
  experiment: Experiment,
  running: readonly HostId[],
  booting: readonly HostId[],
): Sliced<boolean> {
  const fullest = running.find((host) => !booting.includes(host));
  const ending = fullest && (yield* withoutHosts(world, experiment, [...booting, fullest]));
  return Boolean(ending && ending.up.length < experiment.vms.length);
}

/** Returns the paused node, if its pause is the only reason why the loss of one host leaves virtual machines down. */
function* pauseBehind(
  world: World,
  experiment: Experiment,
  { nodes, limit, needed, neededByVms }: Tolerance,
): Sliced<HostId | undefined> {
  const resumed = world.clusters[experiment.cluster].nodes
    .map((node) => world.nodes[node])
    .find(({ paused }) => paused)?.host;
  if (!resumed || nodes !== 0 || needed || !limit?.keepsQuorum) return undefined;
  const hosts = neededByVms ?? limit.hosts;
  for (const host of hosts) {
    const ending = yield* withoutHosts(
      world,
      { ...experiment, resumed, work: experiment.work / hosts.length },
      [host],
    );
    if (!ending?.keepsQuorum || ending.up.length < experiment.vms.length) return undefined;
  }
  return resumed;
}

/** Returns a number of hosts that a large cluster can lose, from a few plays instead of one for each set. */
function* sureLosses(
  world: World,
  cluster: ClusterId,
  running: readonly HostId[],
  idle: Ending,
): Sliced<number> {
  if (running.length <= FEW_HOSTS) return 0;
  const experiment = experimentAfter(idle, cluster);
  const survives = function* (losses: readonly HostId[][]): Sliced<boolean> {
    for (const hosts of losses) {
      const ending = yield* withoutHosts(world, experiment, hosts);
      if (!ending?.keepsQuorum || ending.up.length < idle.up.length) return false;
    }
    return true;
  };
  const sizes = standInLosses(idle.after, cluster, running, idle.up);
  for (const losses of sizes) if (yield* survives(losses)) return losses[0].length;
  return 0;
}

function* search(
  world: World,
  cluster: ClusterId,
  running: readonly HostId[],
  idle: Ending,
): Sliced<Tolerance> {
  const experiment = experimentAfter(idle, cluster);
  let work = (running.length > FEW_HOSTS ? 2 : 1) * MAX_WORK - idle.work;
  const sure = yield* sureLosses(world, cluster, running, idle);
  for (let size = sure + 1; size <= running.length; size += 1) {
    const untried = { nodes: size === 1 ? null : size - 1, limit: null };
    let left = countSets(running.length, size);
    for (const hosts of setsOf(running, size)) {
      const ending = yield* withoutHosts(world, { ...experiment, work }, hosts);
      if (ending === null) return untried;
      const { keepsQuorum, up } = ending;
      const down = idle.up.length - up.length;
      if (!keepsQuorum || down > 0) {
        const needed = size === 1 ? yield* neededAmong(world, cluster, running) : [];
        const found = { nodes: size - 1, limit: { hosts, keepsQuorum, down } };
        if (needed.length > 0) return { ...found, needed };
        if (size > 1 || !keepsQuorum) return found;
        const rest = running.slice(running.indexOf(hosts[0]) + 1);
        const others = yield* neededByVmsAmong(world, { ...experiment, work }, rest);
        return others.length === 0 ? found : { ...found, neededByVms: [...hosts, ...others] };
      }
      [work, left] = [work - ending.work, left - 1];
      if (left * ending.work > 2 * work) return untried;
    }
  }
  return UNKNOWN;
}

export function* toleranceOf(world: World, cluster: ClusterId): Sliced<Tolerance | null> {
  if (!Object.hasOwn(world.clusters, cluster)) return null;
  const { nodes, groups } = world.clusters[cluster];
  const all = nodes.map((node) => world.hosts[world.nodes[node].host]);
  if (sumOf(all, ({ vms }) => vms.length) > MAX_MACHINES) return UNKNOWN;
  // Fullest hosts first, since their loss is the most likely to end the search. The records in `all` are valid only
  // until the first play.
  const running = all
    .filter(({ power }) => power.kind !== 'off')
    .toSorted((a, b) => b.vms.length - a.vms.length)
    .map(({ id }) => id);
  const booting = all.flatMap(({ id, power }) => (power.kind === 'booting' ? id : []));
  const roles = groups.flatMap((group) => vmsOf(world, group));
  // A baseline play: machines that stay down anyway do not count against a loss.
  const idle = yield* withoutHosts(
    world,
    { cluster, vms: roles, unserved: new Set(roles), work: MAX_WORK },
    [],
  );
  if (idle === null) return UNKNOWN;
  if (!idle.keepsQuorum) return { nodes: 0, limit: { hosts: [], keepsQuorum: false, down: 0 } };
  const found = yield* search(world, cluster, running, idle);
  // Until a partition is resolved, a play may be survived only by the side that is losing.
  if (found.nodes !== 0 && componentsOf(world, cluster).length > 1) return UNKNOWN;
  if (roles.some((vm) => staysDown(idle.after, vm) || awaitsSite(world, vm)))
    return { ...found, isMoot: true };
  const awaits =
    found.nodes &&
    booting.length > 0 &&
    (yield* countsOn(world, experimentAfter(idle, cluster), running, booting));
  if (awaits) return { ...found, awaits: booting };
  const paused = yield* pauseBehind(world, experimentAfter(idle, cluster), found);
  if (paused) return { ...found, paused };
  const stopped = roles.filter(
    (vm) => vm in idle.after.vms && stopOf(idle.after.vms[vm]) && !idle.up.includes(vm),
  ).length;
  return found.nodes && stopped > 1 ? { ...found, stopped } : found;
}
