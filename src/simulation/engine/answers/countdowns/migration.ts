/** Estimates when running migrations will end. */
import { guaranteedMB, vmMemoryMB } from '../../../domain/hosts/memory.ts';
import type { FlowId, HostId } from '../../../domain/ids.ts';
import type { Countdown } from '../../../domain/machines/countdown.ts';
import { flowIdOf, vmHost } from '../../../domain/machines/vm-status.ts';
import type { Flow, Migration, Vm } from '../../../domain/records/virtual-machines.ts';
import type { SimMs } from '../../../domain/units.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { timingOf } from '../../kernel/timing.ts';
import type { World } from '../../kernel/world.ts';
import { isHeldUp } from './held-up.ts';
import { taskEndsOf, restOf } from './shared-work.ts';

/** The transfers of one host share its storage link, and each gets faster when another one ends. */
const transferEnds = (world: World, { host, kind }: Flow): [FlowId, SimMs][] => {
  const all = world.hosts[host].vms
    .flatMap((id) => flowIdOf(world.vms[id]) ?? [])
    .flatMap((id) => world.flows[id] ?? [])
    .filter((flow) => flow.kind === kind && !flow.stalled);
  const capacity = all.reduce((sum, { rate }) => sum + rate, 0);
  const tasks = all.map((flow) => restOf(flow, world.now));
  return taskEndsOf(tasks, capacity).map((end, i) => [all[i].id, end]);
};

/**
 * Whether another live migration has overlapped with this one on either host. The predicted time assumes exclusive use
 * of the links throughout.
 */
const sharesLinks = (world: World, { id, from, to, live, startedAt }: Migration): boolean =>
  live !== null &&
  Object.values(world.migrations).some(
    (other) =>
      other.live !== null &&
      other.id !== id &&
      (other.endedAt ?? Infinity) > startedAt &&
      [other.from, other.to].some((host) => host === from || host === to),
  );

const nodeOn = (world: World, host: HostId) => {
  const { node } = world.hosts[host];
  return node ? world.nodes[node] : undefined;
};

/**
 * Whether a fault may delay or fail the migration: a hung node, a disk that Chkdsk must check on the target, any fault
 * since its start, or a fault on its hosts or its virtual machine.
 */
const isAtRisk = (world: World, { vm, from, to, startedAt }: Migration): boolean =>
  [from, to].some((host) => nodeOn(world, host)?.hungUntil) ||
  world.vms[vm].luns.some((id) => world.luns[id].kind === 'plain' && world.luns[id].checkMs > 0) ||
  allOf(world.faults).some(
    ({ fault, since }) =>
      since >= startedAt ||
      Object.values(fault)
        .flat()
        .some((id) => id === vm || id === from || id === to),
  );

/**
 * Whether either node's cluster service is not running, the target accepts no more groups, or a third node's virtual
 * machines are moving and may take the target's memory. VMware hosts have no nodes.
 */
const isDisturbed = (world: World, { phase }: Vm, { from, to, startedAt }: Migration): boolean => {
  const [source, target] = [from, to].map((host) => nodeOn(world, host));
  const isGoingDown = world.hosts[to].goingDown !== null;
  if (world.hosts[to].esx) return isGoingDown;
  if (target?.phase.kind !== 'active') return true;
  if (vmHost(phase) === to) return false;
  if (isGoingDown || target.paused || source?.phase.kind !== 'active') return true;
  return world.clusters[target.cluster].nodes
    .map((id) => world.nodes[id])
    .some(
      (it) =>
        it !== source && (it.leaving !== null || (it.phase.kind === 'stopped' && it.phase.since > startedAt)),
    );
};

/**
 * Whether the target lacks memory for the virtual machine or has already passed it on. Only simulating ahead can show
 * where and when it arrives.
 */
const isTurnedAway = (world: World, vm: Vm, { to, phase }: Migration): boolean => {
  const on = vmHost(vm.phase);
  if (on === to || world.hosts[to].shells.includes(vm.id)) return false;
  return (
    (phase.kind === 'restoring' && on !== null) || freeMemoryMB({ world }, to) < vmMemoryMB(guaranteedMB(vm))
  );
};

/** Returns a function that gives the countdown of a migrating virtual machine at this instant, or null. */
export const migrationCountdowns = (world: World) => {
  const ends = new Map<FlowId, SimMs>();
  const endOf = (flow: Flow): SimMs => {
    if (!ends.has(flow.id)) for (const [id, end] of transferEnds(world, flow)) ends.set(id, end);
    return (ends.get(flow.id) ?? Infinity) + (flow.kind === 'restore' ? timingOf(world).restoreResume : 0);
  };
  const stepsOf = ({ phase }: Vm, migration: Migration, flow: Flow | null): Countdown => {
    if (phase.kind === 'restoring' && phase.read) return { until: phase.until ?? world.now, laterMs: [] };
    const { startedAt, savedAt, restoringAt, predicted, drawn, live } = migration;
    const [presentMs, ...laterMs] = [
      predicted.saveMs * drawn.save,
      predicted.ownerMs * drawn.owner,
      live ? 0 : predicted.restoreMs * drawn.restore,
    ].slice(restoringAt !== null ? 2 : savedAt !== null ? 1 : 0);
    const until = flow && !live ? endOf(flow) : (restoringAt ?? savedAt ?? startedAt) + presentMs;
    return { until, laterMs, overdueAt: until + presentMs / 2 };
  };
  return (vm: Vm): Countdown | null => {
    const migration = vm.migration && world.migrations[vm.migration];
    if (!migration || !(migration.from in world.hosts && migration.to in world.hosts)) return null;
    if (isDisturbed(world, vm, migration) || isTurnedAway(world, vm, migration)) return null;
    const id = flowIdOf(vm);
    const flow = id && world.flows[id];
    if (flow?.stalled || isHeldUp(world, vm) || sharesLinks(world, migration)) return null;
    return { ...stepsOf(vm, migration, flow), ...(isAtRisk(world, migration) && { isHeld: true }) };
  };
};
