/** Load balancing: nodes above a limit give up their smallest virtual machines to the least loaded ones (R-1390). */
import type { ClusterId, HostId, VmId } from '../../../domain/ids.ts';
import { clusterRolesOf } from '../../../domain/roles/settings.ts';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import {
  isWithinPeak,
  maxProcessorsOf,
  PARENT_LOAD,
  type LoadMoment,
  hostLoad,
  type LoadedVm,
} from '../../../domain/load/utilization.ts';
import { breaksRule } from '../../cluster/groups/affinity.ts';
import { rivals } from '../../cluster/groups/failover-policy.ts';
import { isActiveNode } from '../../cluster/resources/resource.ts';
import { isFull } from '../../hyperv/virtual-machine.ts';
import type { Ctx, ReadWorld, Rule, Rules } from '../../kernel/context.ts';
import { momentsIn } from '../../load/present.ts';
import { checkLive } from '../../checks/live-checks.ts';
import { hasRefused, whyNodeUnfit } from '../placement/targets.ts';
import { carriedMB, demandOf } from '../placement/score.ts';
import { BALANCE_EVERY_MS, balancesRegularly, loadLimit } from './build.ts';
import { checkIn, untilNext, whenDue, workingGroups } from './checks.ts';
import { movableOn } from './drain.ts';
import { queueLiveMigration, queuedIn } from './queue.ts';
import { indexBy } from '../../kernel/indexes.ts';
import { vmHost } from '../../../domain/machines/vm-status.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { comingMB } from '../placement/coming.ts';
import { speedOf } from '../../../domain/load/speed.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';

const WHILE_BUSY_MS = 10 * SECOND;
const MINUTES_BACK = [0, 1, 2, 3, 4];

/** A node's load after the planned moves. */
type Loaded = { host: ReadWorld['hosts'][string]; memoryMB: number; processors: number };
type Demand = Pick<Loaded, 'memoryMB' | 'processors'>;

const shareOf = ({ host, memoryMB, processors }: Loaded, more: Demand = { memoryMB: 0, processors: 0 }) =>
  Math.max((memoryMB + more.memoryMB) / host.ramMB, (processors + more.processors) / host.logicalCpus);

const hostsOf = (world: ReadWorld, cluster: ClusterId): Loaded['host'][] =>
  world.clusters[cluster].nodes
    .filter((node) => isActiveNode(world, node) && !world.nodes[node].paused)
    .map((node) => world.hosts[world.nodes[node].host]);

/** In hundredths of a processor. Dynamic Memory has no such simple limit, so it counts as more than any host has. */
const peaksByHost = indexBy(
  'vms',
  ({ phase }) => vmHost(phase),
  (vm) => (vm.dynamicMemory ? 1e9 : Math.ceil(100 * maxProcessorsOf(vm)) + 1),
);

/** A recovery that takes weeks balances every half hour, and adding up the loads took a third of its reads. */
const staysBelow = (world: ReadWorld, host: Loaded['host'], limit: number): boolean => {
  const processors = (PARENT_LOAD.processors + peaksByHost.sum(world, host.id) / 100) / speedOf(host);
  const memoryMB = host.ramMB - freeMemoryMB({ world }, host.id) + comingMB(world, host.id);
  return shareOf({ host, memoryMB, processors }) < limit;
};

const loadsOf = (world: ReadWorld, hosts: Loaded['host'][], moments: readonly LoadMoment[]): Loaded[] =>
  hosts.map((host) => {
    const machines = host.vms.map((id): LoadedVm => {
      const { app, vcpus, ramMB, load, surge, phase } = world.vms[id];
      return { id, app, vcpus, ramMB, load, surge, phase };
    });
    const processors = sumOf(moments, (at) => hostLoad(host, machines, at).processors) / moments.length;
    return { host, memoryMB: carriedMB(world, host.id), processors };
  });

type Plan = Map<VmId, HostId>;

const suits = (world: ReadWorld, vm: VmId, host: Loaded['host'], plan: Plan): boolean => {
  const { group, lastHost } = world.vms[vm];
  const moved = new Map([...plan].map(([one, to]) => [world.vms[one].group!, world.hosts[to].node!]));
  const rule = world.groups[group!].role?.affinityRule;
  const hasPartnerPlanned = [...moved.keys()].some(
    (other) => rule && world.groups[other].role?.affinityRule?.name === rule.name,
  );
  return (
    host.site === world.hosts[lastHost].site &&
    !hasPartnerPlanned &&
    !isFull(world, host) &&
    !hasRefused(world, vm, host.id) &&
    (checkLive(world, vm, host.id) ?? whyNodeUnfit(world, vm, host.id)) === null &&
    rivals(world, group!, host.node!, moved).length === 0 &&
    !breaksRule(world, group!, host.node!)
  );
};

type Run = { loads: Loaded[]; limit: number; moment: LoadMoment; plan: Plan };

/** Chooses the virtual machines that leave an overloaded node, and records their targets in the plan. */
const relieve = (world: ReadWorld, from: Loaded, { loads, limit, moment, plan }: Run): VmId[] => {
  const smallestFirst = movableOn(world, from.host.id)
    .map((vm) => ({ vm, demand: demandOf(world, [vm], moment) }))
    .toSorted((a, b) => a.demand.memoryMB - b.demand.memoryMB);
  return smallestFirst.flatMap(({ vm, demand }) => {
    if (shareOf(from) <= limit) return [];
    const to = loads
      .filter((one) => one !== from && shareOf(one, demand) <= Math.min(limit, 1))
      .toSorted((a, b) => shareOf(a) - shareOf(b))
      .find(({ host }) => suits(world, vm, host, plan));
    if (to === undefined) return [];
    for (const what of ['memoryMB', 'processors'] as const) {
      from[what] -= demand[what];
      to[what] += demand[what];
    }
    plan.set(vm, to.host.id);
    return vm;
  });
};

/** Loads mean little while virtual machines are moving. */
const isBusy = (world: ReadWorld, cluster: ClusterId): boolean =>
  queuedIn(world, cluster).length > 0 || workingGroups.sum(world, cluster) > 0;

const balance = (check: 'balance' | 'balanceOnJoin'): Rule<'cluster'> =>
  whenDue(check, (ctx, id) => {
    const { world } = ctx;
    const cluster = world.clusters[id];
    const isOn =
      check === 'balance' ? balancesRegularly(cluster) : clusterRolesOf(cluster).balancing !== 'off';
    if (!isOn || cluster.component === null || cluster.updateRun?.cau) return;
    if (isBusy(world, id)) return checkIn(ctx, id, check, WHILE_BUSY_MS);
    const momentAt = momentsIn(world);
    const moments = MINUTES_BACK.map((back) => momentAt(Math.max(0, world.now - back * MINUTE)));
    // No load is below zero, so the limit is never lower than this.
    const lowest = loadLimit(cluster, [0]);
    const hosts = hostsOf(world, id);
    const near = moments.every(isWithinPeak) ? hosts.filter((it) => !staysBelow(world, it, lowest)) : hosts;
    const nearLoads = loadsOf(world, near, moments);
    if (nearLoads.every((one) => shareOf(one) <= lowest)) return;
    const loads = near.length === hosts.length ? nearLoads : loadsOf(world, hosts, moments);
    const shares = loads.map((one) => shareOf(one));
    const run: Run = { loads, limit: loadLimit(cluster, shares), moment: moments[0], plan: new Map() };
    for (const from of loads.toSorted((a, b) => shareOf(b) - shareOf(a))) {
      const percent = Math.ceil(100 * shareOf(from));
      const vms = shareOf(from) > run.limit ? relieve(world, from, run) : [];
      if (vms.length === 0) continue;
      const data = { count: vms.length, percent, limit: Math.floor(100 * run.limit) };
      const cause = ctx.emit('nodeBalanced', { host: from.host.id }, { data });
      for (const vm of vms) queueLiveMigration(ctx, vm, { to: run.plan.get(vm)!, job: null, cause });
    }
  });

export const balanceRules: Rules = {
  'roles.balance': balance('balance'),
  'roles.balanceOnJoin': balance('balanceOnJoin'),
  'roles.nodeJoined': (ctx, { cluster }) => checkIn(ctx, cluster, 'balanceOnJoin', 0),
};

/**
 * Schedules load balancing for the next half hour. A run is simulated only if something has happened since the last
 * one, and has no causing event.
 */
export const scheduleBalancing = (ctx: Ctx, cluster: ClusterId): void => {
  if (balancesRegularly(ctx.world.clusters[cluster]))
    checkIn(ctx, cluster, 'balance', untilNext(ctx.world, BALANCE_EVERY_MS), 0);
};
