/**
 * F-60: a guest asks for all the processors or all the memory that it has. The amount stays the same until the fault is
 * healed, so giving the virtual machine more brings its utilization down.
 */
import type { VmId } from '../../domain/ids.ts';
import type { Refusal } from '../../domain/refusals.ts';
import { setSurge } from '../hyperv/surge.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { refuseFault, type FaultRule } from './fault-rule.ts';
import { checkGuestRuns } from './vm-checks.ts';

const checkHasStaticMemory = (world: ReadWorld, id: VmId): Refusal | null => {
  const { name, dynamicMemory } = world.vms[id];
  return dynamicMemory && refuseFault('memory-is-dynamic', 'vm', { vm: name });
};

export const cpuSurge: FaultRule<'cpuSurge'> = {
  check: (world, { vm }) => checkGuestRuns(world, vm),
  inject: (ctx, { vm }) => setSurge(ctx, vm, 'processors', ctx.world.vms[vm].vcpus),
  heal: (ctx, { vm }) => setSurge(ctx, vm, 'processors', 0),
};

export const memorySurge: FaultRule<'memorySurge'> = {
  check: (world, { vm }) => checkGuestRuns(world, vm) ?? checkHasStaticMemory(world, vm),
  inject: (ctx, { vm }) => setSurge(ctx, vm, 'memoryMB', ctx.world.vms[vm].ramMB),
  heal: (ctx, { vm }) => setSurge(ctx, vm, 'memoryMB', 0),
};
