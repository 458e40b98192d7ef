/** Hosts as they run virtual machines. */
import type { NodeId, VmId } from '../../domain/ids.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import type { Ctx, ReadWorld } from '../../engine/kernel/context.ts';
import { always, idle, off, type SwitchedOff } from './off.ts';

/** Each machine is taken for another one where memory is shared out. */
const forEach =
  (other: (vm: Vm) => Vm): SwitchedOff['by'] =>
  (real) =>
  (freeMB, machines, now) =>
    real(freeMB, (machines as Vm[]).map(other), now);

export const MACHINE_SWITCHES: readonly SwitchedOff[] = [
  off(
    'R-622',
    'nothing grows beside a disk that has a checkpoint',
    'a-checkpoint-fills-its-lun',
    ['hyperv/vm-files.ts', 'changeFiles'],
    idle,
  ),
  off(
    'R-321',
    'every processor stays awake',
    'idle-processors-are-parked',
    ['../domain/power.ts', 'canPark'],
    always(false),
  ),
  off(
    'R-312',
    'the manager finds a node for nothing',
    'maintenance-mode',
    ['orders/placement.ts', 'placeVm'],
    always({ why: 'nobody looks' }),
  ),
  off(
    'R-316',
    'what leaves a paused node finds none to go to',
    'a-node-is-emptied',
    ['orders/placement.ts', 'placeVm'],
    always({ why: 'nobody looks' }),
  ),
  off(
    'R-311',
    'what runs on the host is not saved',
    'maintenance-mode-in-2008',
    ['hyperv/saved-state.ts', 'startSave'],
    idle,
  ),
  off(
    'R-314',
    'the cluster moves no group to a host in maintenance mode',
    'maintenance-mode',
    ['cluster/failover-policy.ts', 'isEligible'],
    (real) => (world, group, node) => {
      const { hosts, nodes } = world as ReadWorld;
      return hosts[nodes[node as NodeId].host].maintenance === null && real(world, group, node);
    },
  ),
  off(
    'R-313',
    'the job fails, and the host never comes back into service',
    'maintenance-mode-fails',
    ['orders/evacuation.ts', 'evacuationEnds'],
    idle,
  ),
  off(
    'R-317',
    'what is copied live arrives all the same',
    'a-live-migration-is-canceled',
    ['hyperv/live-migration.ts', 'turnBack'],
    idle,
  ),
  off(
    'R-505',
    'a node runs any number of machines',
    'as-many-as-a-host-runs',
    ['hyperv/virtual-machine.ts', 'isFull'],
    always(false),
  ),
  off(
    'R-505',
    'a node of R2 runs no more machines than were supported at first',
    'more-than-sixty-four-on-a-node',
    ['../domain/limits.ts', 'mostRunning'],
    always(64),
  ),
  off(
    'R-511',
    'what a machine has beyond its startup RAM is lost when it is saved',
    'dynamic-memory',
    ['hyperv/memory.ts', 'holdFor'],
    idle,
  ),
  off(
    'R-513',
    'a guest without integration components is given memory',
    'dynamic-memory',
    ['../domain/dynamic-memory.ts', 'balanceMemory'],
    forEach((vm) => ({ ...vm, integrationServices: true })),
  ),
  off(
    'R-512',
    'all machines weigh the same',
    'dynamic-memory-is-short',
    ['../domain/dynamic-memory.ts', 'balanceMemory'],
    forEach((vm) => ({ ...vm, dynamicMemory: vm.dynamicMemory && { ...vm.dynamicMemory, weight: 0 } })),
  ),
  off(
    'R-514',
    'settings are accepted and not written',
    'dynamic-memory-is-set',
    ['orders/memory.ts', 'configureMemory'],
    always({ ok: true, value: { job: 'job:1' } }),
  ),
  off(
    'R-623',
    'a restored checkpoint changes nothing',
    'checkpoints',
    ['hyperv/checkpoint-orders.ts', 'goBack'],
    idle,
  ),
  off('R-624', 'deleted checkpoints are never merged', 'checkpoints', ['hyperv/merge.ts', 'mergeLook'], idle),
  off(
    'R-624',
    'a merge goes on whatever happens',
    'merging-is-interrupted',
    ['hyperv/file-work.ts', 'fileWorkBreaks'],
    idle,
  ),
  off(
    'R-626',
    'a disk stays as it is, whatever is written',
    'disks-are-converted',
    ['hyperv/disk-work.ts', 'diskDone'],
    idle,
  ),
  off(
    'R-627',
    'a conversion goes on without its disk',
    'a-conversion-is-interrupted',
    ['hyperv/disk-work.ts', 'diskWorkFails'],
    idle,
  ),
  off(
    'R-629',
    'disks are counted by their LUNs, one on each',
    'data-disks-fill-their-lun',
    ['../domain/virtual-disks.ts', 'layDisks'],
    (real) =>
      (...args) =>
        (real(...args) as unknown[]).slice(0, (args[0] as { luns: unknown[] }).luns.length),
  ),
  off(
    'R-630',
    'disks come and go whatever the machine does',
    'disks-are-added-while-it-runs',
    ['../domain/disk-places.ts', 'plugObstacle'],
    always(null),
  ),
  off(
    'R-631',
    'a new disk is attached to whatever runs by then',
    'a-disk-that-nobody-gets',
    ['../domain/disk-places.ts', 'plugObstacle'],
    always(null),
  ),
  off(
    'R-632',
    'a machine depends on no LUN beside its own',
    'disks-are-added-while-it-is-off',
    ['cluster/resource.ts', 'diskOf'],
    always(null),
  ),
  off(
    'R-625',
    'nobody warns of checkpoints of domain controllers',
    'checkpoints-that-nobody-supports',
    ['hardware/directory.ts', 'isController'],
    always(false),
  ),
  off(
    'F-26',
    'a guest that stopped does not boot again',
    'guest-stop-error',
    ['hyperv/inside.ts', 'stopError'],
    idle,
  ),
  off('F-27', 'no guest ever hangs', 'guest-hang', ['hyperv/inside.ts', 'hang'], idle),
  off(
    'F-28',
    'nobody notices that a guest was shut down',
    'shut-down-from-inside',
    ['hyperv/health.ts', 'noticeLater'],
    idle,
  ),
  off(
    'F-31',
    'memory is never short',
    'memory-taken-from-the-host',
    ['hyperv/memory.ts', 'freeMemoryMB'],
    always(1_000_000),
  ),
  off(
    'R-80',
    'the state is gone before the machine runs',
    'target-dies-while-restoring',
    ['hyperv/saved-state.ts', 'abandonRestore'],
    idle,
  ),
  off(
    'R-710',
    'the group of a migration stays where it is',
    'quick-migration',
    ['cluster/group.ts', 'ownerChanges'],
    idle,
  ),
  off(
    'R-05',
    'a migration is never refused',
    'refused',
    ['orders/vm-checks.ts', 'checkMigration'],
    always(null),
  ),
  off(
    'R-302',
    'every host waits 20 minutes',
    'much-memory-more-patience',
    ['../domain/shutdown-timeout.ts', 'defaultShutdownMs'],
    always(1_200_000),
  ),
  off(
    'R-515',
    'memory grows without its file',
    'a-memory-file-without-room',
    ['../domain/dynamic-memory.ts', 'balanceMemory'],
    forEach((vm) => ({ ...vm, memoryFileMB: Infinity })),
  ),
  off(
    'R-515',
    'space that is freed reaches no memory file',
    'a-memory-file-without-room',
    ['hyperv/memory-file.ts', 'extendWaitingFiles'],
    idle,
  ),
  off('R-503', 'a paused guest keeps running', 'pause-and-resume', ['hyperv/power.ts', 'pause'], idle),
  off(
    'F-33',
    'a machine is connected wherever it is',
    'virtual-network-missing',
    ['hyperv/virtual-machine.ts', 'replug'],
    idle,
  ),
  off(
    'R-105',
    'links of ports for machines concern nobody',
    'guests-lose-their-network',
    ['hyperv/virtual-machine.ts', 'guestLinksChange'],
    idle,
  ),
  off(
    'R-81',
    'the start of a machine notes no features',
    'processors-that-lack-a-feature',
    ['hyperv/saved-state.ts', 'startRestore'],
    idle,
  ),
  off(
    'R-81',
    'whatever processor a saved state began on, any other will do',
    'memory-needs-its-processors',
    ['hyperv/processors.ts', 'offersWhatItUses'],
    always(true),
  ),
  off('R-82', 'a state is never discarded', 'saved-state-corrupt', ['hyperv/power.ts', 'discardState'], idle),
  off('R-501', 'a reset does nothing', 'application-crash-unseen', ['hyperv/guest.ts', 'guestBooted'], idle),
  off(
    'R-510',
    'a state is restored on whatever there is',
    'processor-compatibility',
    ['hyperv/saved-state.ts', 'startRestore'],
    idle,
  ),
  off(
    'F-25',
    'nobody looks whether a machine is alive',
    'worker-process-crash',
    ['hyperv/health.ts', 'looksAlive'],
    idle,
  ),
  off(
    'F-04',
    'machines outlive their cluster service',
    'cluster-service-killed',
    ['hyperv/power.ts', 'dieWithService'],
    idle,
  ),
  off(
    'F-31',
    'memory is never short',
    'no-memory-on-the-target',
    ['hyperv/memory.ts', 'freeMemoryMB'],
    always(1_000_000),
  ),
  off(
    'R-80',
    'a restore that ends tells nobody',
    'quick-migration',
    ['hyperv/saved-state.ts', 'restored'],
    idle,
  ),
  off(
    'F-34',
    'every configuration can be read',
    'configuration-file-corrupt',
    ['cluster/configuration.ts', 'configurationFault'],
    always(null),
  ),
  off(
    'R-507',
    'a shutdown may take for ever',
    'a-guest-that-does-not-shut-down',
    ['hyperv/pending-timeout.ts', 'shutDownStalls'],
    idle,
  ),
  off(
    'R-508',
    'a transfer may stand still for ever',
    'a-transfer-that-stalls',
    ['hyperv/pending-timeout.ts', 'transferWaits'],
    idle,
  ),
  off(
    'F-29',
    'configurations are not looked at',
    'management-service-stopped',
    ['cluster/configuration-health.ts', 'configurationAlive'],
    idle,
  ),
  off(
    'R-502',
    'an application never crashes by itself',
    'application-crash-unseen',
    ['hyperv/guest.ts', 'crashApplication'],
    idle,
  ),
  off(
    'R-504',
    'every service of the integration components is on',
    'integration-services',
    ['../domain/integration.ts', 'integrationOf'],
    always({ shutdown: true, timeSync: true, dataExchange: true, heartbeat: true, backup: true }),
  ),

  off(
    'R-81',
    'a saved state is taken for one of any processor',
    'processors-of-two-vendors',
    ['hyperv/saved-state.ts', 'saved'],
    (real) => (ctx, ids) => {
      real(ctx, ids);
      const { phase } = (ctx as Ctx).edit('vms', (ids as { vm: VmId }).vm);
      if (phase.kind === 'saved') phase.cpu.vendor = 'AMD';
    },
  ),
  off(
    'R-82',
    'every saved state can be read',
    'saved-state-corrupt',
    ['cluster/configuration.ts', 'isCorrupt'],
    always(false),
  ),
];
