/** Runs a datacenter file's actions under all checkers, like a random run. */
import type { TimedAction } from '../../simulation/domain/scenario.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import type { Wiring } from '../../simulation/engine/kernel/kernel.ts';
import { afterHealing } from '../../simulation/engine/testing/after-healing.ts';
import { newTally, type Tally } from '../../simulation/engine/testing/tally.ts';
import { watched } from '../../simulation/engine/testing/watched.ts';
import type { JournalEntry } from '../../simulation/protocol/commands.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import { named, type CaseFile } from './case-file.ts';

export type Play = {
  /** The violations; null if the file is invalid. */
  wrong: string[] | null;
  now: SimMs;
  /** The heal and start actions that ran after the file's actions. */
  healing: TimedAction[];
};

export const playCase = (
  file: CaseFile,
  options: { heal: boolean; wires?: Wiring },
): Play & { tally: Tally } => {
  const read = parseScenario(file);
  if (!read.ok) return { wrong: null, now: 0, healing: [], tally: newTally() };
  const { orders, untilMs } = read.scenario;
  const run = watched(read.scenario, { wires: options.wires, hashed: 1 });
  const { engine } = run;
  const healing: TimedAction[] = [];
  const heal = (order: Omit<JournalEntry, 'at'>): boolean => {
    const entry = { at: engine.world.now, ...order } as JournalEntry;
    healing.push(named(engine, entry));
    return run.order(entry.name, () => engine.order(entry.name, entry.args as never));
  };
  const play = (): boolean =>
    run.sound() &&
    orders
      .toSorted((a, b) => a.at - b.at)
      .every((order) => run.reach(order.at) && run.order(order.do, () => runTimedAction(engine, order))) &&
    run.reach(untilMs);
  if (play() && options.heal) afterHealing(run, heal);
  return { wrong: run.wrong, now: engine.world.now, healing, tally: run.tally };
};
