/**
 * Starts the timed actions of a datacenter file. Each starts once everything else at its time has happened, like an
 * action of a user: it is recorded if it is accepted, and reported if it is refused.
 */
import type { Scenario, TimedAction } from '../../domain/scenario.ts';
import type { Engine } from '../../engine/wiring/core.ts';
import type { JournalEntry, Reply } from '../../protocol/commands.ts';
import { createPlayer } from '../../replay/play/player.ts';
import { timedActionKey } from '../../replay/timeline/timed-action-key.ts';
import type { EngineParts } from '../environment.ts';

type Timed = { order: TimedAction; key: string };

/** Returns the actions that have not started yet, for a simulation that continues at `now`. */
const remainingActions = (
  actions: readonly TimedAction[],
  run: number,
  now: number,
  startedKeys: ReadonlySet<string>,
): Timed[] =>
  actions
    .map((action, index): Timed => ({ order: action, key: timedActionKey(run, index) }))
    .filter(({ order, key }) => order.at >= now && !startedKeys.has(key))
    .toSorted((a, b) => a.order.at - b.order.at);

export type OnAccepted = (
  entry: JournalEntry,
  reply: Reply<JournalEntry['name']>,
  key: string | null,
) => void;

/** Returns an engine that reports each action that it accepts. */
export const journalling = (
  engine: Engine,
  key: string | null,
  accepted: OnAccepted,
): Pick<Engine, 'world' | 'order'> => ({
  world: engine.world,
  order: (name, args) => {
    const at = engine.world.now;
    const reply = engine.order(name, args);
    // Name and arguments came as a pair, which the compiler cannot follow.
    if (reply.ok) accepted({ at, name, args } as JournalEntry, reply as Reply<JournalEntry['name']>, key);
    return reply;
  },
});

type Options = {
  parts: EngineParts;
  scenario: Scenario;
  run: number;
  given: ReadonlySet<string>;
  accepted: OnAccepted;
  refused: (sentence: string) => void;
};

/** Whether a datacenter has timed actions. Most have none, so the code that starts them is loaded only when needed. */
export const hasScript = ({ orders, randomFaults }: Scenario): boolean =>
  orders.length > 0 || randomFaults.length > 0;

/** Returns an engine that also starts the timed actions of the file when it runs. */
export const withScript = (engine: Engine, options: Options): Engine => {
  const { parts, scenario, run, given, accepted, refused } = options;
  if (!hasScript(scenario)) return engine;
  const script = remainingActions(parts.timedActionsOf(scenario), run, engine.world.now, given);

  const runAction = ({ order, key }: Timed) => {
    const outcome = parts.runTimedAction(journalling(engine, key, accepted), order);
    if (!outcome.ok) refused(parts.refusedActionText(engine.world.now, order, outcome));
  };
  const steps = script.map((timed) => ({ at: timed.order.at, take: () => runAction(timed) }));
  const { nextAt, runUntil, step } = createPlayer(engine, steps);
  return { ...engine, nextAt, runUntil, step };
};
