/** When virtual machines that are starting will be available. */
import type { ArrayId, HostId, VmId } from '../../../domain/ids.ts';
import type { Countdown } from '../../../domain/machines/countdown.ts';
import { GUESTS } from '../../../domain/machines/guests.ts';
import { bootIoRate, bootWork } from '../../../domain/machines/startup.ts';
import { arrivingOn, flowIdOf, vmHost } from '../../../domain/machines/vm-status.ts';
import type { Vm } from '../../../domain/records/virtual-machines.ts';
import { arrayRates } from '../../../domain/storage/array-rates.ts';
import type { SimMs } from '../../../domain/units.ts';
import { readyMs } from '../../hyperv/guest.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { timingOf } from '../../kernel/timing.ts';
import type { World } from '../../kernel/world.ts';
import { isHeldUp } from './held-up.ts';
import { taskEndsOf, restOf, type SharedTask } from './shared-work.ts';
import { isAboutToPause } from '../../hyperv/disk-space.ts';
import { speedOf } from '../../../domain/load/speed.ts';
import { processorLink } from '../../hardware/links.ts';

/** The cost of a prediction grows with the square of the guests that boot from one array. */
const MAX_BOOTS = 150;
/** The typical time from the takeover of a disk until its guest boots. */
const TAKEOVER_MS = 6_000;

const flowOf = (world: World, vm: Vm) => {
  const id = flowIdOf(vm);
  return id === null ? undefined : world.flows[id];
};

/**
 * Returns a function that gives the time at which a host would boot one more machine that is still off. A host can
 * start its machines one after another, so these wait behind those that are already starting.
 */
const startQueuesIn = (world: World) => {
  const { serialStart, coldStart } = timingOf(world);
  const lastStarts = new Map<HostId, SimMs>();
  return (host: HostId): SimMs => {
    const earliest = world.now + TAKEOVER_MS;
    if (!serialStart) return earliest;
    const at = Math.max(earliest, (lastStarts.get(host) ?? world.hosts[host].startSlot) + coldStart);
    lastStarts.set(host, at);
    return at;
  };
};

/** Returns the remaining CPU work of a boot, or null if the guest is neither booting nor about to. */
const processorTask = (world: World, vm: Vm, nextStartOn: (host: HostId) => SimMs): SharedTask | null => {
  const whole = (from: SimMs): SharedTask => ({
    from,
    work: bootWork(vm, 'cpu'),
    cap: vm.vcpus * speedOf(world.hosts[vm.lastHost]),
  });
  if (vm.phase.kind === 'starting') return whole(vm.phase.until);
  if (vm.phase.kind === 'off') {
    const node = vm.group && arrivingOn(world.groups[vm.group]);
    return node && world.nodes[node]?.phase.kind === 'active'
      ? whole(nextStartOn(world.nodes[node].host))
      : null;
  }
  const flow = flowOf(world, vm);
  if (flow?.kind === 'bootCpu') return restOf(flow, world.now);
  return flow?.kind === 'bootDisk' && !flow.stalled ? { ...whole(world.now), work: 0 } : null;
};

/** A machine that is still off will share the processors of the node at which its group is arriving. */
const bootHostOf = ({ groups, nodes }: World, { phase, group }: Vm): HostId =>
  vmHost(phase) ?? nodes[arrivingOn(groups[group!])!].host;

/** Guests share the processors of their host, then the disks of their array, which can double the time of a boot. */
const predictBoots = (world: World, id: ArrayId): Map<VmId, SimMs> => {
  const array = world.arrays[id];
  const nextStartOn = startQueuesIn(world);
  const boots = array.luns.flatMap((lun) =>
    world.luns[lun].vms.flatMap((one) => {
      const vm = world.vms[one];
      const task = vm.luns[0] === lun && processorTask(world, vm, nextStartOn);
      return task ? [{ vm, task, host: bootHostOf(world, vm) }] : [];
    }),
  );
  if (boots.length > MAX_BOOTS) return new Map();
  const reads = [...new Set(boots.map(({ host }) => host))].flatMap((host) => {
    const here = boots.filter((boot) => boot.host === host);
    const ends = taskEndsOf(
      here.map(({ task }) => task),
      world.links[processorLink(host)].capacity,
    );
    return here.map(({ vm }, i) => {
      const flow = flowOf(world, vm);
      const work = flow?.kind === 'bootDisk' ? restOf(flow, world.now).work : bootWork(vm, 'disk');
      return { vm: vm.id, from: ends[i], work, cap: bootIoRate(vm) };
    });
  });
  return new Map(taskEndsOf(reads, arrayRates(array).iops).map((end, i) => [reads[i].vm, end]));
};

/** Whether a site with disks of the virtual machine is failing over. */
export const isSiteFailingOver = (world: ReadWorld, { luns }: ReadWorld['vms'][string]): boolean =>
  luns.some((id) => {
    const { site } = world.arrays[world.luns[id].array];
    return site !== null && world.sites[site].failover?.endedAt === null;
  });

/**
 * Whether the virtual machine will be shut down as soon as it has booted: its group is going offline, or the site of
 * its disks is failing over.
 */
const isToStop = (world: World, vm: Vm): boolean =>
  (vm.group !== null && world.groups[vm.group].work.kind === 'goingOffline') || isSiteFailingOver(world, vm);

/** Returns a function that gives the countdown of a starting virtual machine at this instant, or null. */
export const startCountdowns = (world: World) => {
  const { boot } = timingOf(world);
  const predictions = new Map<ArrayId, Map<VmId, SimMs>>();
  const sharedBootEnd = ({ id, luns }: Vm): SimMs | undefined => {
    const { array } = world.luns[luns[0]];
    if (!predictions.has(array)) predictions.set(array, predictBoots(world, array));
    return predictions.get(array)!.get(id);
  };
  return (vm: Vm): Countdown | null => {
    const step = vm.phase.kind === 'running' ? vm.phase.guest : vm.phase;
    if (step.kind !== 'starting' && step.kind !== 'booting' && step.kind !== 'applicationStarting')
      return null;
    if (isToStop(world, vm) || isHeldUp(world, vm) || isAboutToPause(world, vm.id)) return null;
    const until = step.until ?? world.now;
    if (step.kind === 'applicationStarting') return { until, laterMs: [] };
    const booted =
      boot === 'contended'
        ? sharedBootEnd(vm)
        : until + (step.kind === 'starting' ? boot[GUESTS[vm.guest].install] : 0);
    return booted === undefined ? null : { until: booted, laterMs: [readyMs(world, vm.app)] };
  };
};
