import type { FaultKind, FaultOf } from '../../domain/faults.ts';
import type { CauseId } from '../../domain/ids.ts';
import type { Refusal, RefusalCode } from '../../domain/refusals.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';

/**
 * What a fault does to the hardware, a guest, or a process of a node. The rule emits events; the wiring defines their
 * consequences.
 */
export type FaultRule<K extends FaultKind> = {
  /** Refuses if nothing could fail this way. The targets of the fault are known to exist. */
  check(world: ReadWorld, fault: FaultOf<K>): Refusal | null;
  /**
   * Whether the fault can be injected again while active, to fail one more part. Omitted if there is only one such
   * part.
   */
  again?(world: ReadWorld, fault: FaultOf<K>): boolean;
  inject(ctx: Ctx, fault: FaultOf<K>, cause: CauseId): void;
  /** Not called for instantaneous faults. `since` is when the fault began. */
  heal(ctx: Ctx, fault: FaultOf<K>, cause: CauseId, since: SimMs): void;
};

/** Refuses because of a field of the fault. */
export const refuseFault = (because: RefusalCode, field: string, facts: Refusal['facts']): Refusal => ({
  ok: false,
  because,
  field: `fault.${field}`,
  facts,
});
