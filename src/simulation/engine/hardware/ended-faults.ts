/** Faults that end without a repair, because the state that they affected is gone. */
import { SELF_ENDING_FAULT_LABELS } from '../../domain/faults/self-ending.ts';
import type { Fault } from '../../domain/faults.ts';
import type { ArrayId, CauseId, VmId } from '../../domain/ids.ts';
import type { Ctx } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';

type SelfEndingFault = Extract<Fault, { kind: keyof typeof SELF_ENDING_FAULT_LABELS }>;

/** Ends the faults of these kinds on a virtual machine or an array. */
export const endFaults = (
  ctx: Ctx,
  on: VmId | ArrayId,
  kinds: readonly SelfEndingFault['kind'][],
  cause: CauseId,
): void => {
  for (const { id, fault } of allOf(ctx.world.faults)) {
    const kind = kinds.find((one) => one === fault.kind);
    if (kind === undefined) continue;
    const it = fault as SelfEndingFault;
    const [hit, ids, { name: subject }] =
      'vm' in it
        ? [it.vm, { vm: it.vm }, ctx.world.vms[it.vm]]
        : [it.array, { array: it.array }, ctx.world.arrays[it.array]];
    if (hit !== on) continue;
    ctx.remove('faults', id);
    ctx.emit('faultHealed', ids, { data: { fault: SELF_ENDING_FAULT_LABELS[kind], subject }, cause });
  }
};
