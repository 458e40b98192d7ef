/**
 * Simulates ahead on a copy of the datacenter, to see whether and when things happen. Unlike a forecast, the copy makes
 * the same random draws as the original, so a countdown does not jump and stays valid until the next action.
 */
import { MINUTE, type SimMs } from '../../../domain/units.ts';
import { eventsSince } from '../../kernel/history.ts';
import { lazyCopy } from '../../kernel/lazy-copy.ts';
import type { World } from '../../kernel/world.ts';
import { engineOn, type Engine } from '../../wiring/core.ts';
import { lazyEngineParts } from '../../wiring/lazy-rules.ts';
import { wiring } from '../../wiring/wiring.ts';
import { MAX_WORK } from '../forecast/play.ts';

/**
 * An administrator's actions, applied at the start and after each event. Questions whose repairs have the same name
 * share a run.
 */
export type LookAheadRepair = { name: string; make: (engine: Engine) => void };

export type LookAheadQuestion = {
  name: string;
  until: SimMs;
  repair?: LookAheadRepair;
  /** Called after each event. Returns null while the answer is still open. */
  happens: (world: World) => boolean | null;
};

/** Predicted times by question name. A name is missing if it does not happen or was too expensive to predict. */
export type LookAheadTimes = ReadonlyMap<string, SimMs>;

/** The fixed cost of copying the world, in queue entries. */
const COPY_WORK = 100;
/** Runs of up to this many queue entries are repeated after every event. */
const CHEAP_WORK = 1_000;

/** A run cannot be interrupted within one instant, in which thousands of virtual machines may resume or fail over. */
const MAX_QUESTIONS = 500;

/** Simulates a copy, adds the answers to `times`, and returns the cost in queue entries. */
const play = (
  world: World,
  questions: readonly LookAheadQuestion[],
  times: Map<string, SimMs>,
  work: number,
): number => {
  const copy = lazyCopy(world);
  const engine = engineOn(copy, wiring, () => lazyEngineParts);
  let open = questions;
  try {
    for (let seenNextEventId = 0; ;) {
      if (copy.nextFact !== seenNextEventId) {
        questions[0].repair?.make(engine);
        seenNextEventId = copy.nextFact;
        open = open.filter(({ name, until, happens }) => {
          const outcome = copy.now <= until && happens(copy);
          if (outcome) times.set(name, copy.now);
          return outcome === null;
        });
      }
      const at = engine.nextAt() ?? Infinity;
      if (open.every(({ until }) => until < at) || copy.nextSeq - world.nextSeq > work) break;
      engine.runUntil(at);
    }
  } catch {
    // A bug ahead will stop the real simulation when it gets there. The state before it must still be shown.
  }
  return copy.nextSeq - world.nextSeq + COPY_WORK;
};

type Played = { names: ReadonlySet<string>; times: LookAheadTimes; nextFact: number; keptUntil: SimMs };

/** Whether cached answers still hold. Only an action changes the future, and only its events have no cause. */
const isCurrent = ({ nextFact, keptUntil }: Played, world: World): boolean =>
  nextFact === world.nextFact ||
  (world.now < keptUntil && eventsSince(world.history, nextFact).every(({ cause }) => cause !== 0));

/** Answers the questions. Frames ask after every event, so expensive answers are cached for up to a simulated minute. */
const answer = (
  lastPlayed: WeakMap<World, Played>,
  world: World,
  questions: readonly LookAheadQuestion[],
): LookAheadTimes => {
  const last = lastPlayed.get(world);
  if (last && isCurrent(last, world) && questions.every(({ name }) => last.names.has(name)))
    return last.times;
  const times = new Map<string, SimMs>();
  let work = 0;
  for (const some of Map.groupBy(questions, ({ repair }) => repair?.name).values())
    if (work <= MAX_WORK && some.length <= MAX_QUESTIONS) work += play(world, some, times, MAX_WORK);
  lastPlayed.set(world, {
    names: new Set(questions.map(({ name }) => name)),
    times,
    nextFact: world.nextFact,
    keptUntil: work > CHEAP_WORK ? Math.min(world.now + MINUTE, ...times.values()) : 0,
  });
  return times;
};

/** Returns a look-ahead with its own cache, so that callers with different questions do not evict each other. */
export const createLookAhead = () => {
  const lastPlayed = new WeakMap<World, Played>();
  return (world: World, questions: readonly LookAheadQuestion[]) => answer(lastPlayed, world, questions);
};

export const lookAhead = createLookAhead();
