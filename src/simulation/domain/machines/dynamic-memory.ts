/**
 * Dynamic Memory, which Hyper-V has from Windows Server 2008 R2 with Service Pack 1: a host takes memory from guests
 * that don't need it and gives it to those that do. Rebalancing takes no simulated time; assignments are calculated on
 * demand.
 *
 * Sources: "Hyper-V Dynamic Memory Configuration Guide" (TechNet, ff817651), and the blog of its program manager
 * (blogs.msdn.microsoft.com/virtual_pc_guy, 5 August and 29 October 2010).
 */
import { GUESTS } from './guests.ts';
import type { VmId } from '../ids.ts';
import type { DynamicMemory } from './memory-settings.ts';
import { guaranteedMB, vmMemoryMB } from '../hosts/memory.ts';
import type { GuestPhase, Vm } from '../records/virtual-machines.ts';
import { HOUR, MINUTE, type SimMs } from '../units.ts';

/**
 * As in Hyper-V Manager. `OK`: the full buffer is assigned. `Low`: less than that. `Warning`: less than the demand, so
 * the guest pages.
 */
export type MemoryStatus = 'OK' | 'Low' | 'Warning';

export type MemoryState = {
  assignedMB: number;
  /** Excludes the buffer; null if the guest reports no demand. */
  demandMB: number | null;
  status: MemoryStatus | null;
};

type Machine = Readonly<
  Pick<
    Vm,
    'id' | 'guest' | 'integrationServices' | 'ramMB' | 'heldMB' | 'memoryFileMB' | 'memoryFileGrows'
  > & {
    phase: { readonly kind: Vm['phase']['kind']; readonly guest?: { readonly kind: GuestPhase['kind'] } };
    dynamicMemory:
      | (Readonly<Omit<DynamicMemory, 'demandMB'>> & { readonly demandMB: readonly number[] })
      | null;
  }
>;

const AWAKE: ReadonlySet<GuestPhase['kind']> = new Set<GuestPhase['kind']>([
  'applicationStarting',
  'ready',
  'applicationFailed',
]);

/** Whether a guest reports its demand and can be resized: it is supported, and its integration components are running. */
const reportsDemand = ({ phase, guest, integrationServices, dynamicMemory }: Machine): boolean =>
  dynamicMemory !== null &&
  integrationServices &&
  GUESTS[guest].dynamicMemory &&
  phase.kind === 'running' &&
  AWAKE.has(phase.guest!.kind);

/** Returns the demand at a time, interpolated between full hours. It is constant within a minute, so all callers agree. */
export const memoryDemandAt = (demandMB: readonly number[], now: SimMs): number => {
  const minutes = Math.floor(now / MINUTE);
  const hour = Math.floor(now / HOUR);
  const [from, to] = [demandMB[hour % demandMB.length], demandMB[(hour + 1) % demandMB.length]];
  return Math.round(from + ((to - from) * (minutes % 60)) / 60);
};

type Need = { needMB: number; weight: number };

/**
 * Distributes free memory by weight, in whole MiB and never more than is free. No machine gets more than it needs; its
 * surplus goes to the others.
 */
export const distributeByWeight = (freeMB: number, needs: readonly Need[]): number[] => {
  const got = needs.map(() => 0);
  // Adding 1 lets a machine with weight 0 get the memory that no other needs.
  const weights = needs.map(({ weight }) => weight + 1);
  const order = needs
    .map((_, i) => i)
    .toSorted((a, b) => needs[a].needMB * weights[b] - needs[b].needMB * weights[a] || a - b);
  let left = Math.max(0, freeMB);
  let weight = weights.reduce((sum, it) => sum + it, 0);
  for (const i of order) {
    got[i] = Math.min(needs[i].needMB, Math.floor((left * weights[i]) / weight));
    left -= got[i];
    weight -= weights[i];
  }
  return got;
};

const within = (mb: number, { ramMB, dynamicMemory }: Machine): number =>
  Math.max(ramMB, Math.min(dynamicMemory!.maximumMB, mb));

const withBuffer = (demandMB: number, bufferPercent: number): number =>
  Math.ceil((demandMB * (100 + bufferPercent)) / 100);

/** Whether a machine's memory, and with it its memory file, currently follows the guest's demand. */
export const isAdjusting = (vm: Machine): boolean =>
  vm.memoryFileGrows && vm.heldMB === null && reportsDemand(vm);

/** Returns the memory that a machine with Dynamic Memory requests at a time: demand plus buffer, within its settings. */
export const requestedMB = (vm: Machine, at: SimMs): number =>
  within(withBuffer(memoryDemandAt(vm.dynamicMemory!.demandMB, at), vm.dynamicMemory!.bufferPercent), vm);

/**
 * Returns how much of `mb` above the startup RAM a machine can get. The limits are its maximum and the size of its
 * memory file, which must be able to hold a save.
 */
const beyondStartup = (mb: number, vm: Machine): number =>
  Math.min(within(mb, vm), vm.memoryFileGrows ? (vm.memoryFileMB ?? vm.ramMB) : Infinity) - vm.ramMB;

const overheadMB = (ramMB: number): number => vmMemoryMB(ramMB) - ramMB;

const statusOf = (assignedMB: number, demandMB: number, wantedMB: number): MemoryStatus =>
  assignedMB < demandMB ? 'Warning' : assignedMB < wantedMB ? 'Low' : 'OK';

/**
 * Assigns memory to one host's machines with Dynamic Memory: demands first, then buffers. `freeMB`: the host's memory
 * beyond each machine's `guaranteedMB`.
 */
export const balanceMemory = (
  freeMB: number,
  machines: readonly Machine[],
  now: SimMs,
): Map<VmId, MemoryState> => {
  const all = machines
    .filter(({ dynamicMemory }) => dynamicMemory !== null)
    .map((vm) => {
      const { demandMB: hours, bufferPercent, weight } = vm.dynamicMemory!;
      const demandMB = reportsDemand(vm) ? memoryDemandAt(hours, now) : null;
      const wantedMB = demandMB === null ? 0 : withBuffer(demandMB, bufferPercent);
      const takes = demandMB !== null && vm.heldMB === null;
      const needMB = takes ? beyondStartup(demandMB, vm) : 0;
      const moreMB = takes ? beyondStartup(wantedMB, vm) - needMB : 0;
      return { vm, demandMB, wantedMB, weight, needMB, moreMB };
    });
  const overheads = all.reduce(
    (sum, { vm, needMB, moreMB }) => sum + overheadMB(vm.ramMB + needMB + moreMB) - overheadMB(vm.ramMB),
    0,
  );
  const needs = distributeByWeight(freeMB - overheads, all);
  const leftMB = needs.reduce((left, it) => left - it, freeMB - overheads);
  const buffers = distributeByWeight(
    leftMB,
    all.map(({ moreMB, weight }) => ({ needMB: moreMB, weight })),
  );
  return new Map(
    all.map(({ vm, demandMB, wantedMB }, i) => {
      const assignedMB = guaranteedMB(vm) + needs[i] + buffers[i];
      const status = demandMB === null ? null : statusOf(assignedMB, demandMB, wantedMB);
      return [vm.id, { assignedMB, demandMB, status }];
    }),
  );
};
