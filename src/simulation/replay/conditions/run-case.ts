/**
 * Runs a scenario with its timed actions and expectations as fast as possible. A refused action is a line of the trace.
 */
import { newTally, recordAction, updateTally } from './tally.ts';
import { watch } from './watch.ts';
import type { SimEvent } from '../../domain/events.ts';
import { eventText, traceLine, traceTime } from '../../domain/outages/event-text.ts';
import { refusalText, type Refusal } from '../../domain/refusals.ts';
import { reasonAndNext } from '../../domain/refusals/refusal-info.ts';
import type { Scenario, ScenarioExpectation, TimedAction } from '../../domain/scenario.ts';
import type { SimMs } from '../../domain/units.ts';
import { createEngine, type Engine } from '../../engine/engine.ts';
import { checkInvariants } from '../../engine/invariants.ts';
import { stateHash } from '../../engine/kernel/hash.ts';
import { invariant, InvariantError } from '../../engine/kernel/invariant.ts';
import type { Wiring } from '../../engine/kernel/kernel.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { runTimedAction } from '../../engine/wiring/by-name.ts';
import { timedActionsOf } from '../../engine/random-faults.ts';
import { createPlayer } from '../play/player.ts';

export type TraceLine = { text: string; data: Record<string, unknown> };

export type CaseResult = {
  engine: Engine;
  lines: TraceLine[];
  /** Expectations that were not met and rules that were broken. */
  wrong: string[];
  hash: string;
};

type Timed =
  | { at: SimMs; order: TimedAction; place: number }
  | { at: SimMs; expectation: ScenarioExpectation; place: number };

/**
 * Sorts actions and expectations by time. Within an instant, actions come first, and each kind keeps its order in the
 * file.
 */
const agenda = (scenario: Scenario): Timed[] =>
  [
    ...timedActionsOf(scenario).map((action, index): Timed => ({
      at: action.at,
      order: action,
      place: index,
    })),
    ...scenario.expect.map((expectation, index): Timed => ({
      at: expectation.at,
      expectation,
      place: index,
    })),
  ]
    .filter(({ at }) => at <= scenario.untilMs)
    .toSorted((a, b) => a.at - b.at);

const eventLine = (event: SimEvent, engine: Engine): TraceLine => {
  const nameOf = nameIn(engine.world);
  return { text: traceLine(event, nameOf), data: { ...event, text: eventText(event, nameOf) } };
};

const refusedLine = (at: SimMs, action: TimedAction, refusal: Refusal): TraceLine => {
  const text = refusalText(refusal);
  const { reason, next } = text;
  return {
    text: `${traceTime(at)}  refused   ${action.do}: ${reasonAndNext(text)}`,
    data: { at, refused: refusal.because, order: action.do, field: refusal.field, reason, next },
  };
};

/** How many virtual machines are checked per instant on average, so that large datacenters do not become slow. */
const CHECKED_PER_INSTANT = 500;

/** The engine from which a run continues. `given` has the indexes of the file's timed actions that have already started. */
export type CaseStart = { engine: Engine; given: ReadonlySet<number> };

/** Runs to the end and checks the invariants on the way. A broken invariant ends the run. */
export const runCase = (scenario: Scenario, wires?: Wiring, start?: CaseStart): CaseResult => {
  const engine = start?.engine ?? createEngine(scenario, { wires });
  const from = engine.world.now;
  const isToCome = (item: Timed) =>
    item.at >= from && !('order' in item && start?.given.has(item.place) === true);
  const every = Math.ceil(scenario.vms.length / CHECKED_PER_INSTANT) || 1;
  let instants = 0;
  const lines: TraceLine[] = [];
  const wrong: string[] = [];
  const tally = newTally(engine.world);
  const expected = watch(engine.world, tally, scenario.expect);
  const traceEvents = () => {
    for (const event of updateTally(tally, engine)) lines.push(eventLine(event, engine));
  };
  const check = () => {
    const broken = checkInvariants(engine.world);
    invariant(broken.length === 0, broken.join('; '));
  };
  const checkInstant = () => {
    traceEvents();
    expected.look();
    instants += 1;
    if (instants % every === 0) check();
  };
  const act = (item: Timed) => {
    // Checks before each action, because a condition may hold, or be broken, only between two actions of one instant.
    checkInstant();
    if ('order' in item) {
      const outcome = runTimedAction(engine, item.order);
      recordAction(tally, item.order, item.place, outcome);
      traceEvents();
      if (!outcome.ok) lines.push(refusedLine(item.at, item.order, outcome));
    } else {
      for (const line of expected.verdict(item.expectation))
        wrong.push(`${traceTime(item.at)}  expect[${item.place}] ${line}`);
    }
  };
  const steps = agenda(scenario)
    .filter(isToCome)
    .map((item) => ({ at: item.at, take: () => act(item) }));
  try {
    expected.look();
    createPlayer(engine, steps, { afterInstant: checkInstant }).runUntil(Math.max(from, scenario.untilMs));
    traceEvents();
    check();
  } catch (broken) {
    if (!(broken instanceof InvariantError)) throw broken;
    traceEvents();
    wrong.push(
      `${traceTime(engine.world.now)}  the simulation stopped because of an internal error: ${broken.message}`,
    );
  }
  return { engine, lines, wrong, hash: stateHash(engine.world) };
};
