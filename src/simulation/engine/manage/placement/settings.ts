/** The actions that change how hosts are rated, and the queries of load and placement. */
import type { PlacementJob } from '../../../domain/actions/placement.ts';
import {
  CLUSTER_RESERVE_AMOUNTS,
  GOAL_NAMES,
  RATED_RESOURCES,
  RESERVE_AMOUNTS,
  WEIGHT_AMOUNTS,
  type Amounts,
} from '../../../domain/load/placement.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import type { PlacementQueries } from '../../../protocol/placement.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import type { World } from '../../kernel/world.ts';
import { hostStatuses, vmStatuses } from './readings.ts';
import {
  accept,
  checkInOrder,
  checkKnownHost,
  refuse,
  checkKnownCluster,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { memoryReserve } from '../../checks/memory-reserve.ts';
import { completeStep, type JobSubject } from '../../vmm/job.ts';
import { ratingsInSlices } from './ratings.ts';
import { placementOf, reservesOf } from './score.ts';
import { slotsOf } from './slot-nodes.ts';

const changed = <T extends object>(present: T, input: Partial<T>): T => ({
  ...present,
  ...Object.fromEntries(Object.entries(input).filter(([, value]) => value !== undefined)),
});

const checkRange = <K extends string>(
  amounts: Amounts<K>,
  values: Record<NoInfer<K>, number>,
): CheckResult => {
  for (const field of Object.keys(amounts) as K[]) {
    const [[what, least, most], value] = [amounts[field], values[field]];
    if (!Number.isInteger(value) || value < least || value > most)
      return refuse('amount-out-of-range', field, { what, value, least, most });
  }
  return null;
};

const checkDiffers = <T extends object>(present: T, next: T, field: string, what: string): CheckResult =>
  (Object.keys(next) as (keyof T)[]).every((key) => present[key] === next[key])
    ? refuse('nothing-to-change', field, { what })
    : null;

/** Emits the change and completes the job. These settings belong to VMM, so the host or cluster may be down. */
const saved = (ctx: Ctx, kind: PlacementJob, on: JobSubject, what: string) => {
  const { cause, job } = accept(ctx, kind, on);
  const ids = { ...(on.host && { host: on.host }), ...(on.cluster && { cluster: on.cluster }) };
  completeStep(ctx, job, ctx.emit('placementConfigured', ids, { data: { what }, cause }));
  return { ok: true, value: { job } } as const;
};

const configurePlacement: CommandRule<'configurePlacement'> = (ctx, input) => {
  const present = placementOf(ctx.world);
  const next = changed(present, input);
  const weights = RATED_RESOURCES.map((resource) => next[`${resource}Weight`]);
  const refusal =
    checkRange(WEIGHT_AMOUNTS, next) ??
    (weights.some((weight) => weight > 0) ? null : refuse('no-placement-weight', 'cpuWeight', {})) ??
    checkDiffers(present, next, 'goal', 'Placement');
  if (refusal) return refusal;
  (ctx.world as World).placement = next;
  const [cpu, memory, disk, network] = weights;
  const what = `${GOAL_NAMES[next.goal]}, with weights of ${cpu} for CPU, ${memory} for memory, ${disk} for disk I/O and ${network} for network`;
  return saved(ctx, 'configurePlacement', { subject: 'All Hosts' }, what);
};

const configureHostReserves: CommandRule<'configureHostReserves'> = (ctx, { host, ...input }) => {
  const { world } = ctx;
  const next = () => changed(reservesOf(world, host), input);
  const refusal = checkInOrder(
    () => checkKnownHost(world, host, 'host'),
    () =>
      checkRange(
        { ...RESERVE_AMOUNTS, memoryMB: [RESERVE_AMOUNTS.memoryMB[0], 0, world.hosts[host].ramMB] },
        next(),
      ),
    () => checkDiffers(reservesOf(world, host), next(), 'host', world.hosts[host].name),
  );
  if (refusal) return refusal;
  const reserves = next();
  ctx.edit('hosts', host).reserves = reserves;
  const { cpuPercent, memoryMB, diskSpaceMB, maximumIops, networkPercent } = reserves;
  const what = `${world.hosts[host].name} reserves ${cpuPercent} % of its CPU, ${memoryMB} MB of memory, ${diskSpaceMB} MB of disk space and ${networkPercent} % of its network, with a maximum of ${maximumIops} I/Os per second`;
  return saved(ctx, 'configureHostReserves', { host }, what);
};

const configureClusterReserve: CommandRule<'configureClusterReserve'> = (ctx, { cluster: id, nodes }) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => checkKnownCluster(world, id),
    () =>
      checkDiffers({ nodes: world.clusters[id].reserveNodes }, { nodes }, 'nodes', world.clusters[id].name),
    () =>
      checkRange(
        { nodes: [CLUSTER_RESERVE_AMOUNTS.nodes[0], 0, world.clusters[id].nodes.length - 1] },
        { nodes },
      ),
  );
  if (refusal) return refusal;
  ctx.edit('clusters', id).reserveNodes = nodes;
  const state = slotsOf(world, id).isOverCommitted ? 'Over-committed' : 'OK';
  const what = `${world.clusters[id].name} has a reserve of ${formatQuantity(nodes, 'node')}, and is ${state}`;
  return saved(ctx, 'configureClusterReserve', { cluster: id }, what);
};

export const placementActions = { configurePlacement, configureHostReserves, configureClusterReserve };

export const placementAnswers: {
  [N in Exclude<keyof PlacementQueries, 'ratings' | 'loadHistory'>]: (
    world: ReadWorld,
    args: PlacementQueries[N]['args'],
  ) => PlacementQueries[N]['answer'];
} = {
  placementSettings: (world) => ({ ...placementOf(world) }),
  hostReserves: (world, { host }) =>
    Object.hasOwn(world.hosts, host) ? { ...reservesOf(world, host) } : null,
  clusterReserve: (world, { cluster }) =>
    checkKnownCluster(world, cluster) ? null : { nodes: world.clusters[cluster].reserveNodes },
  clusterSlots: (world, { cluster }) => (checkKnownCluster(world, cluster) ? null : slotsOf(world, cluster)),
  memoryReserve: (world, { cluster, paused }) =>
    checkKnownCluster(world, cluster) ??
    (paused && !Object.hasOwn(world.hosts, paused)
      ? refuse('unknown-host', 'paused', { id: paused })
      : memoryReserve(world, cluster, paused)),
  vmStatuses,
  hostStatuses,
};

export function* checkedRatings(
  world: ReadWorld,
  request: PlacementQueries['ratings']['args'],
): Sliced<PlacementQueries['ratings']['answer']> {
  const id = 'vms' in request ? request.vms.find((vm) => !Object.hasOwn(world.vms, vm)) : undefined;
  return id === undefined ? yield* ratingsInSlices(world, request) : refuse('unknown-vm', 'vms', { id });
}
