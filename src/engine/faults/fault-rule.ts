import type { FaultKind, FaultOf } from '../../domain/faults.ts';
import type { CauseId } from '../../domain/ids.ts';
import type { Refusal } from '../../domain/refusals.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';

/**
 * What a fault does to the hardware, to a guest, or to a process of a node. It tells what happened; what follows from
 * that stands in the wiring.
 */
export type FaultRule<K extends FaultKind> = {
  /** What it names is there. Says no where there is nothing that could fail this way. */
  check(world: ReadWorld, fault: FaultOf<K>): Refusal | null;
  /** Whether another one can fail beside those that did; where it is left out there is one of what it hits. */
  again?(world: ReadWorld, fault: FaultOf<K>): boolean;
  inject(ctx: Ctx, fault: FaultOf<K>, cause: CauseId): void;
  /** Not called for what happens in an instant. `since`: when the fault began. */
  heal(ctx: Ctx, fault: FaultOf<K>, cause: CauseId, since: SimMs): void;
};
