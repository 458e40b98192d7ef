/** Forecasts what happens to each running virtual machine if its host loses power now. */
import type { Blocker, Obstacle } from '../../../domain/diagnosis.ts';
import type { SimEvent, SimEventName } from '../../../domain/events.ts';
import type { ExcludedHost, RestartForecast, StayDownReason } from '../../../domain/forecasts/forecast.ts';
import type { GroupId, HostId, NodeId, VmId } from '../../../domain/ids.ts';
import { pastStopsOf } from '../../../domain/outages/freezes.ts';
import { outagePhasesOf, outageStepsOf } from '../../../domain/outages/outage-steps.ts';
import type { Outage, Vm } from '../../../domain/records/virtual-machines.ts';
import type { SimMs } from '../../../domain/units.ts';
import { isActive, isServing, vmHost } from '../../../domain/machines/vm-status.ts';
import { same } from '../../../../lib/same.ts';
import { isApart } from '../../../domain/sites/reach.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { memberAbsence } from '../../checks/absence.ts';
import { obstacleOn } from '../../checks/obstacles.ts';
import { isPossibleOwner, lacksVmVersion } from '../../cluster/groups/failover-policy.ts';
import { reachesLun } from '../../hardware/lun-access.ts';
import { startFailure } from '../../hyperv/start-checks.ts';
import { eventsSince } from '../../kernel/history.ts';
import type { World } from '../../kernel/world.ts';
import { blockerOf } from '../diagnosis/machines.ts';
import { HORIZON_MS, MAX_WORK } from './play.ts';
import { countedSpan, samples } from './samples.ts';

const LIMITS = { ms: HORIZON_MS, work: MAX_WORK };

const NO_RESTART = { to: null, downtime: null, phases: [] };

const OBSTACLES: Partial<Record<Obstacle['kind'], StayDownReason>> = {
  memory: 'memory',
  array: 'storage',
  pool: 'storage',
  lun: 'storage',
  fileSharing: 'storage',
  notPresented: 'storage',
  otherSite: 'storage',
  noPath: 'storage',
};

const reasonOf = (blocker: Blocker): StayDownReason | undefined => {
  switch (blocker.kind) {
    case 'notClustered':
      return 'unprotected';
    case 'clusterStopped':
      return 'clusterDown';
    case 'noOwner':
    case 'noEsxHost':
      return 'noHost';
    case 'site':
      return 'storage';
    case 'obstacle':
      // Hosts with different obstacles have no reason in common.
      return (blocker.others === 0 && OBSTACLES[blocker.obstacle.kind]) || 'obstacle';
    case 'idle':
      return blocker.why === 'noAutoStart' ? 'noAutoStart' : undefined;
    default:
      return undefined;
  }
};

const barOf = (world: World, group: GroupId, id: NodeId): ExcludedHost['why'] | null => {
  const { host, cluster, paused, quarantine } = world.nodes[id];
  if (lacksVmVersion(world, group, id)) return 'vmVersion';
  if (!isPossibleOwner(world, group, id)) return 'notOwner';
  if (quarantine) return 'quarantined';
  if (world.clusters[cluster].component === null || memberAbsence(world, id) !== null) return 'noMember';
  if (!paused) return null;
  return world.hosts[host].maintenance === null ? 'paused' : 'maintenance';
};

/** A node that is not a member has no shared volume mounted, so its paths count instead. */
const couldRun = (world: World, vm: Vm, host: HostId): boolean =>
  obstacleOn(world, vm, host) === null ||
  (vm.luns.every((lun) => reachesLun(world, host, world.luns[lun])) &&
    startFailure(world, vm, world.hosts[host]) === null);

/**
 * Returns the excluded nodes that could run the machine. A diagnosis considers only the nodes that the cluster would
 * choose from.
 */
const barredFor = (world: World, vm: Vm, group: GroupId): ExcludedHost[] =>
  world.clusters[world.groups[group].cluster].nodes.flatMap((node) => {
    const { host } = world.nodes[node];
    const why = world.hosts[host].power.kind === 'on' && barOf(world, group, node);
    return why && couldRun(world, vm, host) ? { host, why } : [];
  });

const OF_HOSTS: readonly StayDownReason[] = ['noHost', 'memory', 'storage', 'obstacle'];

const hasOtherSite = (world: World, vm: Vm, group: GroupId): boolean =>
  world.clusters[world.groups[group].cluster].nodes.some((node) => {
    const host = world.hosts[world.nodes[node].host];
    return host.power.kind === 'on' && isApart(host, world.arrays[world.luns[vm.luns[0]].array]);
  });

type Stay = Pick<RestartForecast, 'why' | 'barred' | 'otherSite'>;

const stayOf = (world: World, vm: Vm): Stay => {
  const why = reasonOf(blockerOf(world, vm));
  if (!why) return {};
  if (vm.group === null || !OF_HOSTS.includes(why)) return { why };
  const barred = barredFor(world, vm, vm.group);
  const otherSite = hasOtherSite(world, vm, vm.group);
  return { why, ...(barred.length > 0 && { barred }), ...(otherSite && { otherSite }) };
};

/** A virtual machine at the end of one play, with the events of that play. */
type End = { vm: Vm; events: readonly SimEvent[]; stay: Stay };

const waitOf = (world: World, { vm, events }: End): SimMs | undefined => {
  const { lastHost } = world.vms[vm.id];
  if (vm.esx) {
    const declared = events.find(({ kind, ids }) => kind === 'haHostFailed' && ids.host === lastHost);
    return declared && declared.at - world.now;
  }
  const [began, ended] = ['groupUnmonitored', 'isolationEnded'].map((name) =>
    events.find(({ kind, ids }) => kind === name && ids.group === vm.group),
  );
  return began && ended && ended.at - began.at;
};

const ARRIVALS: readonly SimEventName[] = [
  'vmStarting',
  'vmRestored',
  'liveMigrationCompleted',
  'vmotionCompleted',
];

/** Returns the machine's host when the outage ended. It may have moved again while the play waited for the others. */
const hostAt = ({ vm, events }: End, { endedBy }: Outage): HostId =>
  events.findLast(({ id, kind, ids }) => ids.vm === vm.id && id <= endedBy! && ARRIVALS.includes(kind))?.ids
    .host ?? vm.lastHost;

const restartOf = (world: World, id: VmId, ends: readonly End[]): RestartForecast => {
  const back = ends.flatMap((end) => {
    const outage = pastStopsOf(end.vm).findLast(({ to }) => to! > world.now);
    return outage ? [{ ...end, outage, host: hostAt(end, outage), ms: outage.to! - world.now }] : [];
  });
  if (back.length === 0 || back.length < ends.length) {
    const down = ends.filter(({ vm }) => !isActive(vm.phase)).length;
    const cutOff = ends.filter(({ vm }) => isActive(vm.phase) && !vm.connected);
    if (down === 0 && cutOff.length > 0) {
      const to = cutOff[0].vm.lastHost;
      const isCertain = ends.every(({ vm }) => vm.lastHost === to);
      const waitMs = waitOf(world, cutOff[0]);
      return {
        ...NO_RESTART,
        vm: id,
        outcome: 'unreachable',
        to: isCertain ? to : null,
        ...(waitMs && { waitMs }),
      };
    }
    const outcome = down === 0 ? 'unknown' : down === ends.length ? 'staysDown' : 'uncertain';
    const isAlike = ends.every(({ stay }) => same(stay, ends[0].stay));
    return { ...NO_RESTART, vm: id, outcome, ...(isAlike && ends.at(0)?.stay) };
  }
  const downtime = countedSpan(back.map(({ ms }) => ms));
  const typical = back.find(({ ms }) => ms === downtime.ms)!;
  const { vm, events, host } = typical;
  const { frozenUntil: _, ...outage } = typical.outage;
  const waitMs = waitOf(world, typical);
  const steps = outageStepsOf(vm, { ...outage, from: world.now }, events);
  return {
    vm: id,
    outcome: 'restarts',
    to: back.every((one) => one.host === host) ? host : null,
    downtime,
    phases: outagePhasesOf(steps, outage.to!, world.luns[vm.luns[0]].kind === 'csv'),
    ...(waitMs && { waitMs }),
  };
};

const isSettled = (vm: Vm): boolean =>
  isActive(vm.phase) ? isServing(vm) : vm.group === null && !vm.esx?.restart;

export function* forecastRestarts(
  world: World,
  host: HostId,
  mayBeRough = false,
): Sliced<RestartForecast[] | null> {
  if (!Object.hasOwn(world.hosts, host)) return null;
  const { cluster, vms } = world.hosts[host];
  const hit = vms.filter((vm) => isActive(world.vms[vm].phase));
  // Caches the reasons for plays that end alike. Diagnosing every play costs a tenth more with 8,000 machines.
  const reasons = new Map<string, Stay[]>();
  const { outcomes: played, isRough } = yield* samples(
    world,
    {
      clusters: [cluster],
      limits: LIMITS,
      mayBeRough,
      start: (engine) => engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host } }).ok || null,
      isOver: (copy) => hit.every((vm) => !(vm in copy.vms) || isSettled(copy.vms[vm])),
    },
    (after) => {
      const events = eventsSince(after.history, world.nextFact);
      // A virtual machine that is being created is deleted if that fails.
      const left = hit.map((id) => (id in after.vms ? after.vms[id] : null));
      const ending = [
        cluster && after.clusters[cluster].component === null,
        left.map((vm) => vm && vmHost(vm.phase)),
      ].join();
      const stays =
        reasons.get(ending) ?? left.map((vm) => (vm && !isActive(vm.phase) ? stayOf(after, vm) : {}));
      reasons.set(ending, stays);
      return left.map((vm, i): End | null => vm && { vm, events, stay: stays[i] });
    },
  );
  const restarts = hit.map((vm, i): RestartForecast => {
    const ends = played.map((all) => all[i]);
    return ends.every((end) => end !== null)
      ? restartOf(world, vm, ends)
      : { ...NO_RESTART, vm, outcome: 'staysDown' };
  });
  const isOpen = (i: number) => restarts[i].outcome === 'uncertain';
  const someStayDown = played.every((all) => all.some((end, i) => isOpen(i) && !isActive(end!.vm.phase)));
  return restarts.map((one, i) => ({
    ...one,
    ...(someStayDown && isOpen(i) && { someStayDown }),
    ...(isRough && { isRough }),
  }));
}
