/** Makes an engine the open datacenter, and records the actions that its script, drill or recovery plan starts. */
import type { Engine } from '../../engine/wiring/core.ts';
import { keyInGesture } from '../../protocol/gesture.ts';
import type { Running } from './begin.ts';
import { drills } from './drills.ts';
import { appendAction, fullRecordOf, setExercise, setRecord } from './changes.ts';
import type { SessionContext } from './context.ts';
import { nextIndex, type Datacenter, type PlaybackSetting } from './datacenter.ts';
import { reportRefusal } from './notices.ts';
import { stepsToCome, withPlan, type PlanRunner } from './planned.ts';
import { withScript, type OnAccepted } from './script.ts';

type ToAdopt = Running & {
  /** After an internal error, this holds the error and the entries that were left out to get back before it. */
  stop?: Pick<Datacenter, 'crash' | 'lost'>;
};

const scriptedEngine = (
  ctx: SessionContext,
  { engine, record, entries }: Running,
  accepted: OnAccepted,
): Engine =>
  withScript(engine, {
    parts: ctx.parts,
    scenario: record.scenario,
    run: record.run,
    given: new Set(entries.flatMap(({ key }) => (key === null ? [] : [key]))),
    accepted,
    refused: (sentence) => reportRefusal(ctx, sentence),
  });

/** Returns the key of a plan's next step. It names the gesture that started the plan, so that Undo finds the step. */
const keyOfStep = ({ current }: SessionContext): string | null =>
  current?.record.plannedBy
    ? keyInGesture(String(nextIndex(current)), current.record.plannedBy.gesture)
    : null;

const createPlanRunner = (ctx: SessionContext, engine: Engine): PlanRunner =>
  withPlan(engine, {
    accepted: (entry, reply) => {
      ctx.revision += 1;
      if (ctx.current) ctx.lastStep = appendAction(ctx, ctx.current, { entry, key: keyOfStep(ctx), reply });
    },
    threw: (cause, entry) => ctx.fail(cause, { entry, key: keyOfStep(ctx) }),
    ended: () => void setRecord(ctx, () => ({ planned: [] })),
  });

/** Makes `found` the open datacenter. Returns the engine to play, which also starts the timed actions. */
export const adopt = (ctx: SessionContext, found: ToAdopt): Engine => {
  const { record, entries, engine, tree, stop } = found;
  for (const { key, reply } of entries) if (key !== null && reply !== null) ctx.replies.remember(key, reply);
  const accepted: OnAccepted = (entry, reply, key) =>
    void (ctx.current && appendAction(ctx, ctx.current, { entry, key, reply }));
  const drillController = drills?.drillControllerOf(found, {
    parts: ctx.parts,
    accepted,
    setExercise: (exercise, setting) => setExercise(ctx, exercise, setting),
    continueWith: (next, setting) => continueWith(ctx, next, setting),
    stored: () => ctx.current?.record.exercise,
  });
  const plan = createPlanRunner(ctx, drillController?.engine ?? scriptedEngine(ctx, found, accepted));
  plan.set(stepsToCome(record.planned ?? [], engine.world.now, entries));
  ctx.revision += 1;
  ctx.current = { record, engine: plan.engine, entries, tree, crash: null, plan, drillController, ...stop };
  if (found.notice !== null) ctx.notices = [...ctx.notices, found.notice];
  return plan.engine;
};

/** Continues the open datacenter at another position or on another branch, and stores it. */
export const continueWith = (ctx: SessionContext, next: ToAdopt, setting: PlaybackSetting): Promise<void> =>
  ctx.gate.during(async () => {
    const endsCrash = ctx.current?.crash && !next.stop;
    ctx.opened(adopt(ctx, next), setting);
    if (endsCrash) ctx.noticed();
    const all = fullRecordOf(ctx);
    if (all) await ctx.recorder.replace(all);
  });
