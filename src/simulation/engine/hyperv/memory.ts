/**
 * The memory of hosts and their machines. For a machine with Dynamic Memory, only the guaranteed part is recorded;
 * `domain/machines/dynamic-memory.ts` distributes the rest on demand.
 */
import { balanceMemory, type MemoryState } from '../../domain/machines/dynamic-memory.ts';
import {
  DEMAND_BY_APP,
  memorySettingsOf,
  type DynamicMemory,
  type MemorySettings,
} from '../../domain/machines/memory-settings.ts';
import type { HostId, VmId } from '../../domain/ids.ts';
import { guaranteedMB, vmMemoryMB } from '../../domain/hosts/memory.ts';
import type { Vm, VmPhase } from '../../domain/records/virtual-machines.ts';
import { can } from '../../domain/versions/versions.ts';
import { vmHost } from '../../domain/machines/vm-status.ts';
import { sum } from '../../../lib/format/numbers.ts';
import { freeMemoryMB, memoryOf } from '../hardware/free-memory.ts';
import { freeSpaceMB } from '../hardware/lun-space.ts';
import { versionOn } from '../hardware/version.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { keyedRandom } from '../kernel/random.ts';
import { shift } from '../kernel/series.ts';
import type { World } from '../kernel/world.ts';
import { indexBy } from '../kernel/indexes.ts';

/** Returns the current memory state of each machine with Dynamic Memory on a host. */
export const dynamicMemoryOn = (world: ReadWorld, host: HostId): Map<VmId, MemoryState> =>
  balanceMemory(
    freeMemoryMB({ world }, host),
    world.hosts[host].vms.map((id) => world.vms[id]),
    world.now,
  );

/** Returns the memory that a machine has now, or would need to start or be restored, in MiB. */
export const assignedMB = (world: ReadWorld, id: VmId): number => {
  const vm = world.vms[id];
  const host = vmHost(vm.phase);
  if (vm.dynamicMemory === null || vm.heldMB !== null || host === null) return guaranteedMB(vm);
  return dynamicMemoryOn(world, host).get(id)!.assignedMB;
};

/** Returns a machine's assigned memory, with the demand and status that its guest reports. */
export const memoryState = (world: ReadWorld, id: VmId): MemoryState => {
  const host = vmHost(world.vms[id].phase);
  const state = host === null ? undefined : dynamicMemoryOn(world, host).get(id);
  return (
    state ?? { assignedMB: host === null ? 0 : guaranteedMB(world.vms[id]), demandMB: null, status: null }
  );
};

const withDynamicMemory = indexBy(
  'vms',
  ({ dynamicMemory, phase }) => dynamicMemory !== null && vmHost(phase),
);

/** Returns the memory that a host's machines have beyond their guaranteed amounts, in MiB. */
export const balloonedMB = (world: ReadWorld, host: HostId): number => {
  let sum = 0;
  if (withDynamicMemory.sum(world, host) > 0)
    for (const [id, state] of dynamicMemoryOn(world, host))
      sum += vmMemoryMB(state.assignedMB) - vmMemoryMB(guaranteedMB(world.vms[id]));
  return sum;
};

/** Whether the memory file holds a saved state, or is being written or read, in this phase. */
export const holdsState = (kind: VmPhase['kind']): boolean =>
  kind === 'saving' || kind === 'saved' || kind === 'restoring';

/**
 * Returns the size of the file that holds a machine's memory when it is saved. The file exists from the machine's
 * start, to reserve the space.
 */
export const stateFileMB = (
  vm: Pick<Vm, 'ramMB' | 'heldMB' | 'memoryFileMB'> & { phase: { kind: VmPhase['kind'] } },
): number => {
  const { kind } = vm.phase;
  if (kind === 'off') return 0;
  return holdsState(kind) ? guaranteedMB(vm) : (vm.memoryFileMB ?? vm.ramMB);
};

/** From 2012 R2, space is reserved only for a virtual machine that is to be saved (R-1365), or that has Dynamic Memory. */
export const needsMemoryFile = (
  world: ReadWorld,
  { offlineAction, dynamicMemory }: ReadWorld['vms'][string],
  { id }: ReadWorld['hosts'][string],
): boolean =>
  offlineAction === 'save' || dynamicMemory !== null || !can(versionOn(world, id), 'memoryFileOnlyForSave');

const ADJUSTABLE_PHASES: ReadonlySet<string> = new Set([
  'booting',
  'applicationStarting',
  'ready',
  'applicationFailed',
]);

const hasShell = (world: ReadWorld, { id, migration }: Pick<Vm, 'id' | 'migration'>): boolean =>
  migration !== null && world.hosts[world.migrations[migration].to].shells.includes(id);

/**
 * Returns the amount at which a machine's memory is fixed in a phase, or null. Memory cannot be adjusted while the
 * guest is not executing or is migrating.
 */
const heldIn = (world: ReadWorld, vm: Vm, phase: VmPhase): number | null => {
  if (hasShell(world, vm)) return vm.heldMB;
  if (phase.kind === 'off' || phase.kind === 'starting') return null;
  if (phase.kind === 'running' && ADJUSTABLE_PHASES.has(phase.guest.kind)) return null;
  const heldMB = assignedMB(world, vm.id);
  if (phase.kind !== 'saving') return heldMB;
  // A file that did not grow with the memory (`memoryFileGrows`) grows now, and the guest releases any memory that does
  // not fit.
  return Math.min(heldMB, stateFileMB(vm) + Math.max(0, freeSpaceMB(world, vm.luns[0])));
};

/** Fixes or releases the memory of a machine with Dynamic Memory, and updates its host's memory series. */
export const holdMemory = (ctx: Ctx, vm: Vm, heldMB: number | null): void => {
  const before = vmMemoryMB(guaranteedMB(vm));
  vm.heldMB = heldMB;
  const host = vmHost(vm.phase);
  const change = vmMemoryMB(guaranteedMB(vm)) - before;
  if (host !== null && change !== 0) shift(ctx.world as World, memoryOf(host), change);
};

/** Calls `holdMemory` for the phase that a machine is entering. */
export const holdFor = (ctx: Ctx, vm: Vm, phase: VmPhase): void =>
  holdMemory(ctx, vm, heldIn(ctx.world, vm, phase));

/** How far demand varies around its default when jitter is on. A fifth either way is our own model. */
const SPREAD = 0.2;
const HOURS = 24;

const demandFactor = (seed: ReadWorld['seed'], id: VmId, hour: number): number =>
  1 - SPREAD + 2 * SPREAD * keyedRandom(seed, 'memoryDemand', id, hour);

/** Returns the demand around which `withDemand` has varied the hours of a machine's day. */
export const defaultDemandMB = (
  { seed }: Pick<ReadWorld, 'seed'>,
  id: VmId,
  { demandMB }: DynamicMemory,
): number =>
  demandMB.length === 1
    ? demandMB[0]
    : Math.round(sum(demandMB) / sum(demandMB.map((_, hour) => demandFactor(seed, id, hour))));

/** Adds a day of memory demand to the settings. It is drawn once for each hour, so that it depends on nothing else. */
export const withDemand = (
  { seed, timing }: Pick<ReadWorld, 'seed' | 'timing'>,
  { id, app }: Pick<Vm, 'id' | 'app'>,
  settings: MemorySettings,
  defaultMB: number = DEMAND_BY_APP[app],
): DynamicMemory => ({
  ...memorySettingsOf(settings),
  demandMB: timing.jitter
    ? Array.from({ length: HOURS }, (_, hour) => Math.round(defaultMB * demandFactor(seed, id, hour)))
    : [defaultMB],
});
