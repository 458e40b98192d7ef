/** The stage that the job on a disaster is in. */
import type { RecoveryWork } from '../../../domain/backup/disaster.ts';
import type { CauseId, FaultId } from '../../../domain/ids.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { Ctx } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';

/** Begins a stage, and schedules its end unless `ms` is null. */
export const beginStage = (
  ctx: Ctx,
  fault: FaultId,
  { ms, ...work }: Omit<RecoveryWork, 'since' | 'until'> & { ms: SimMs | null },
  cause: CauseId,
): void => {
  const { now } = ctx.world;
  ctx.edit('faults', fault).work = { ...work, since: now, until: ms === null ? null : now + ms };
  if (ms !== null) ctx.after(ms, 'recovery.stageEnds', { fault }, { class: PRIORITY.fault, cause });
};
