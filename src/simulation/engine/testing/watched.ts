/** Wraps an engine in all checkers. Each settled instant is checked, and the first violation ends the run. */
import type { Scenario } from '../../domain/scenario.ts';
import type { Refusal } from '../../domain/refusals.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Args } from '../../protocol/commands.ts';
import { createEngine, type Engine } from '../engine.ts';
import { checkInvariants } from '../invariants.ts';
import { stateHash } from '../kernel/hash.ts';
import { InvariantError } from '../kernel/invariant.ts';
import type { Wiring } from '../kernel/kernel.ts';
import type { History } from './oracle.ts';
import { phasesOf } from './phases.ts';
import { watchSometimes } from './sometimes.ts';
import { count, newTally, type Tally } from './tally.ts';
import { watchTrace } from './trace-watch.ts';
import { watchIntents } from './watch-intents.ts';
import { watchPast } from './watch-past.ts';

export type Outcome = { ok: true } | Refusal;

export type Watched = {
  readonly engine: Engine;
  /** The violations, with their times; empty if there are none. */
  readonly wrong: string[];
  readonly instants: number;
  readonly tally: Tally;
  /** The number of actions run. */
  readonly orders: number;
  /** What the oracle needs to know about the run. */
  readonly history: History;
  /** Runs all checks on the settled instant. Like the other methods, returns true if there is no violation. */
  sound(): boolean;
  reach(at: SimMs): boolean;
  /** Runs an action and checks the result. A refused action must change nothing (I-26). */
  order(name: string, give: (engine: Engine) => Outcome): boolean;
  note(...wrong: string[]): boolean;
  excuse: (because: string) => void;
};

/** The state is hashed before and after a refusal at only one in this many settled instants, because hashing is slow. */
const HASHED = 5;

/** Returns how many instants apart invariants are checked. The cost of a check grows with the number of machines. */
const sparse = (machines: number): number => Math.ceil(machines / 64) || 1;

type Options = { seed?: string; wires?: Wiring; hashed?: number };

export const watched = (scenario: Scenario, options: Options = {}): Watched => {
  const { hashed = HASHED } = options;
  const tally = newTally();
  const meets = watchSometimes();
  const bare = createEngine(scenario, options);
  const intents = watchIntents(bare.world);
  const engine: Engine = {
    ...bare,
    order: (name, args) => {
      const during = name === 'injectFault' ? phasesOf(bare.world) : [];
      const reply = bare.order(name, args);
      if (!reply.ok) return reply;
      intents.ordered(name, args);
      for (const phase of during)
        count(tally.faults, `${(args as Args<'injectFault'>).fault.kind} | ${phase}`);
      return reply;
    },
  };
  const watch = watchTrace(engine.world);
  const { past, told } = watchPast();
  const every = sparse(scenario.vms.length);
  const wrong: string[] = [];
  let instants = 0;
  let actionCount = 0;

  const note = (...texts: string[]): boolean => {
    for (const text of texts) wrong.push(`${engine.world.now} ms: ${text}`);
    return wrong.length === 0;
  };
  const guarded = (act: () => void): boolean => {
    try {
      act();
      return wrong.length === 0;
    } catch (stopped) {
      // Any other error is a bug too, and also needs its seed and a shrunk case.
      return note(stopped instanceof InvariantError ? stopped.message : `error: ${(stopped as Error).stack}`);
    }
  };
  const sound = (): boolean => {
    const { events } = engine.takeChanges();
    instants += 1;
    for (const event of events) {
      count(tally.facts, event.kind);
      for (const met of meets(event, engine.world)) count(tally.sometimes, met);
    }
    told(engine.world, events);
    return note(
      ...(instants % every === 0 ? checkInvariants(engine.world) : []),
      ...watch.see(engine.world, events),
      ...intents.told(events),
    );
  };
  const reach = (at: SimMs): boolean =>
    guarded(() => {
      for (let next = engine.nextAt(); next !== null && next <= at; next = engine.nextAt()) {
        engine.runUntil(next);
        if (!sound()) return;
      }
      engine.runUntil(at);
    });
  return {
    engine,
    wrong,
    tally,
    history: { stopped: intents.stopped, waiting: intents.waiting, past },
    get instants() {
      return instants;
    },
    get orders() {
      return actionCount;
    },
    excuse: (because) => count(tally.excused, because),
    sound,
    reach,
    note,
    order: (name, give) =>
      guarded(() => {
        const before = instants % hashed === 0 ? stateHash(engine.world) : null;
        actionCount += 1;
        const outcome = give(engine);
        if (outcome.ok) count(tally.accepted, name);
        else {
          count(tally.refused, `${name}: ${outcome.because}`);
          if (before !== null && stateHash(engine.world) !== before)
            note(`I-26 a refused ${name} changed something`);
        }
        sound();
      }),
  };
};
