/** Shrinks a history with a false statement to a short datacenter file, and sweeps such files. */
import { createEngine } from '../../simulation/engine/engine.ts';
import { formatFileDuration } from '../../simulation/scenario/schema/duration.ts';
import type { History } from '../../simulation/engine/testing/random-history.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import type { JournalEntry } from '../../simulation/protocol/commands.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { caseOf, type CaseFile } from '../random-runs/case-file.ts';
import { shrinkWith, type CounterExample } from '../random-runs/shrink.ts';
import { CHECKS } from './checks.ts';
import { sweep } from './sweep.ts';

/** Runs a file's actions. Returns null for an invalid file, which shrinking often produces. */
export const historyOf = (file: CaseFile): History | null => {
  const read = parseScenario(file);
  if (!read.ok) return null;
  const { scenario } = read;
  const engine = createEngine(scenario);
  const journal: JournalEntry[] = [];
  const order: typeof engine.order = (name, args) => {
    const reply = engine.order(name, args);
    if (reply.ok) journal.push({ at: engine.world.now, name, args } as JournalEntry);
    return reply;
  };
  for (const timed of scenario.orders.toSorted((a, b) => a.at - b.at)) {
    engine.runUntil(timed.at);
    runTimedAction({ world: engine.world, order }, timed);
  }
  engine.runUntil(Math.max(scenario.untilMs, engine.world.now));
  return { scenario, journal, engine };
};

/** Extracts a message's check and kind of mistake. The time and the details vary while shrinking. */
const kindOf = (untrue: string): string[] =>
  untrue
    .split(': ')
    .slice(1, 3)
    .map((part) => part.replaceAll(/\S*[\dA-Z]{2}\S*/g, '#'));

/** Shrinks a history, running only the check that found the false statement. */
export const shrinkHistory = (history: History, untrue: string, checks = CHECKS): CounterExample => {
  const [name] = kindOf(untrue);
  const own = name in checks ? { [name]: checks[name] } : checks;
  const until = formatFileDuration(history.engine.world.now);
  return shrinkWith(
    { ...caseOf(history.scenario, history.journal), until },
    {
      isSameKind: (text) => kindOf(text).join() === kindOf(untrue).join(),
      play: (file) => {
        const played = historyOf(file);
        return { wrong: played && sweep(played, own), now: played?.engine.world.now ?? 0, healing: [] };
      },
    },
  );
};
