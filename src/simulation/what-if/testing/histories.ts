/** Histories for tests, in two forms: as the journal of a console, and as a datacenter file with timed actions. */
import type { Scenario, TimedAction } from '../../domain/scenario.ts';
import { MINUTE, type SimMs } from '../../domain/units.ts';
import { createEngine, type Engine } from '../../engine/engine.ts';
import { shownChecksum } from '../../engine/kernel/shown-checksum.ts';
import { runTimedAction } from '../../engine/wiring/by-name.ts';
import { diceOf } from '../../engine/testing/dice.ts';
import { mixOf, nextWait, ACTION_GENERATORS } from '../../engine/testing/random-actions.ts';
import { randomScenario } from '../../engine/testing/random-scenario.ts';
import { fileOf, named, scenarioIn } from '../../../testing/random-runs/case-file.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import type { History } from '../history.ts';
import type { InterruptibleWork } from '../replay.ts';

export const finished = <T>(work: InterruptibleWork<T>): T => {
  for (;;) {
    const next = work.next();
    if (next.done) return next.value;
  }
};

/** Returns the history of the actions that `act` gives to an engine. */
export const recorded = (datacenter: Scenario, until: SimMs, act: (engine: Engine) => void) => {
  const scenario = scenarioIn(fileOf(datacenter));
  const engine = createEngine(scenario);
  const actions: JournalEntry[] = [];
  const orders: TimedAction[] = [];
  act({
    ...engine,
    order: (name, args) => {
      const entry = { at: engine.world.now, name, args } as JournalEntry;
      const order = named(engine, entry);
      const reply = engine.order(name, args);
      if (reply.ok) {
        actions.push(entry);
        orders.push(order);
      }
      return reply;
    },
  });
  engine.runUntil(until);
  const history: History = { scenario, actions, at: until, shown: shownChecksum(engine.world) };
  return { history, engine, file: { ...scenario, orders, untilMs: until } };
};

/** Returns the history in which a user started these actions. */
export const historyOf = (scenario: Scenario, orders: TimedAction[], until = 10 * MINUTE): History =>
  recorded(scenario, until, (engine) => {
    for (const order of orders) {
      engine.runUntil(order.at);
      const reply = runTimedAction(engine, order);
      if (!reply.ok) throw new Error(`${order.do} was refused: ${reply.because}`);
    }
  }).history;

const RANDOM_MS = 45 * MINUTE;

const drawn = (seed: string) => {
  const scenario = randomScenario(seed);
  const dice = diceOf(`${seed}/history`);
  if (dice.roll() < 0.5)
    for (const host of scenario.hosts) host.nics = host.nics.filter(({ name }) => name !== 'VM 2');
  return { scenario, dice };
};

/** Returns the datacenter of a random history without running the history. */
export const datacenterOf = (seed: string): Scenario => scenarioIn(fileOf(drawn(seed).scenario));

export const randomHistory = (seed: string) => {
  const { scenario, dice } = drawn(seed);
  const mix = mixOf(dice);
  return recorded(scenario, RANDOM_MS, (engine) => {
    for (let at = nextWait(engine, dice); at < RANDOM_MS; at += nextWait(engine, dice)) {
      engine.runUntil(at);
      const name = dice.roll() < 0.4 ? dice.pick(['injectFault', 'healFault'] as const) : dice.pick(mix);
      const order = ACTION_GENERATORS[name](engine, dice);
      if (order) engine.order(order.name, order.args as never);
    }
  });
};
