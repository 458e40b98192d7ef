/** Plays the datacenter of a lesson on its own engine: what the learner has done, and what will follow from it. */
import type { SimEvent } from '../../simulation/domain/events.ts';
import type { Scenario, TimedAction } from '../../simulation/domain/scenario.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import type { JournalEntry } from '../../simulation/protocol/commands.ts';
import { updateTally } from '../../simulation/replay/conditions/tally.ts';
import { createPlayer, type Player, type Step } from '../../simulation/replay/play/player.ts';
import { newTake, type Take } from '../../present/story/take.ts';

/** `actions` are those of the learner. The timed actions of the datacenter are in `scenario`. */
export type LessonHistory = { scenario: Scenario; actions: readonly JournalEntry[]; now: SimMs };

/** `times`: when each action is taken. */
export type LessonRun = Take & { events: SimEvent[]; player: Player; times: SimMs[] };

export const stepOfAction = (action: TimedAction): Step => ({
  at: action.at,
  take: (engine) => void runTimedAction(engine, action),
});

const ofAction = ({ at, name, args }: JournalEntry): Step => ({
  at,
  take: (engine) => void engine.order(name, args),
});

/** `more` run after the history. A refused action is skipped, because the learner may have done that part. */
export const lessonRunOf = (
  { scenario, actions }: Omit<LessonHistory, 'now'>,
  more: TimedAction[] = [],
): LessonRun => {
  const take = newTake(scenario, null);
  const events: SimEvent[] = [];
  const steps = [...scenario.orders.map(stepOfAction), ...actions.map(ofAction), ...more.map(stepOfAction)];
  const player = createPlayer(
    take.engine,
    steps.toSorted((a, b) => a.at - b.at),
    { afterInstant: () => events.push(...updateTally(take.tally, take.engine)) },
  );
  return { ...take, events, player, times: steps.map(({ at }) => at) };
};
