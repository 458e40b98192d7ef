/** Runs the user's actions and recovery plans on the open datacenter. */
import { messageOf } from '../../../lib/message-of.ts';
import { isStored, type RecoveryStep } from '../../domain/outages/recovery-plan.ts';
import type { CommandName, JournalEntry, Reply } from '../../protocol/commands.ts';
import { gestureIn } from '../../protocol/gesture.ts';
import type { CommandMessage, LinkError } from '../../protocol/messages.ts';
import type { GestureStart } from '../../replay/timeline/timeline.ts';
import { appendAction, setRecord } from './changes.ts';
import { linkError, type SessionContext } from './context.ts';

/** Limits the length of the journal. No user starts this many actions; only a script can. */
const MAX_COMMANDS = 50_000;

export const UNDONE = linkError(
  'gesture-undone',
  'Undo has taken back the gesture that this request belongs to.',
);

/** Replaces the steps of the recovery plan, and takes those that are due now. Resolves when they are stored. */
export const setPlan = async (
  ctx: SessionContext,
  planned: RecoveryStep[],
  plannedBy?: GestureStart,
): Promise<void> => {
  const plan = ctx.current?.plan;
  if (!plan || planned.length + plan.left().length === 0) return;
  plan.set(planned);
  const stored = setRecord(ctx, () => ({ planned: planned.filter(isStored), plannedBy }));
  try {
    plan.engine.runUntil(plan.engine.world.now);
  } catch (cause) {
    ctx.fail(cause);
  }
  await Promise.all([stored, ctx.lastStep]);
};

/** Runs an action. If the engine accepts it, the reply waits until it is stored, so that a reload cannot lose it. */
export const runCommand = async (
  ctx: SessionContext,
  { name, args, idempotencyKey: key }: CommandMessage,
): Promise<Reply<CommandName> | LinkError> => {
  const run = ctx.current;
  if (run?.crash) return linkError('crashed', run.crash.message);
  if (!run?.engine) return linkError('no-datacenter', 'No datacenter is open.');
  if (run.entries.length >= MAX_COMMANDS)
    return linkError(
      'storage-failed',
      `This datacenter has reached the limit of ${MAX_COMMANDS.toLocaleString('en')} actions.`,
    );
  if (ctx.undone.has(gestureIn(key) ?? '')) return UNDONE;
  const no = run.drillController?.refusesAction(name, args);
  if (no) return no;
  // The cast is safe because name and arguments came as a pair, which the compiler cannot follow.
  const entry = { at: run.engine.world.now, name, args } as JournalEntry;
  let reply: Reply<CommandName>;
  try {
    reply = run.engine.order(name, args);
  } catch (cause) {
    ctx.fail(cause, { entry, key });
    return linkError('crashed', messageOf(cause));
  }
  const noted = run.drillController?.note(entry, reply.ok);
  if (!reply.ok) {
    await noted;
    return reply;
  }
  ctx.revision += 1;
  // The rest of a recovery plan is dropped, because it was tested on a datacenter without this action.
  await ctx.gate.during(() => Promise.all([setPlan(ctx, []), appendAction(ctx, run, { entry, key, reply })]));
  return reply;
};
