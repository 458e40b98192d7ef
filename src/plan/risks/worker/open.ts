/** A saved datacenter, ready for its cases to be played with and without changes. */
import type { RisksJob } from '../model/analysis.ts';
import { reopenEngine } from '../../../simulation/engine/engine.ts';
import { copy } from '../../../simulation/engine/kernel/copy.ts';
import { runTimedAction } from '../../../simulation/engine/wiring/by-name.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import type { History } from '../../../simulation/what-if/history.ts';
import { foundFaults } from '../../../simulation/domain/import/found-faults.ts';
import { isChangedBy } from './imported.ts';
import { isUntouched, type OpenedDatacenter } from './setup.ts';
import { Testbed } from './testbed.ts';
import { Variants } from './variants.ts';

/** Returns the datacenter that a history has led to, from its stored state. */
export const openHistory = (history: History, state: { version: number }): OpenedDatacenter => {
  const engine = reopenEngine(copy(state), null);
  // Until its clock runs, a datacenter has not taken the timed actions of its first instant.
  if (isUntouched(history) && Object.keys(engine.world.faults).length === 0)
    for (const action of foundFaults(history.scenario)) runTimedAction(engine, action);
  return { history, world: engine.world };
};

export const openForAnalysis = ({ datacenter, state, actions, at, shown }: RisksJob['saved']) => {
  const read = parseScenario(datacenter);
  if (!read.ok) throw new Error(read.problems[0].reason);
  // The cast is safe: the simulation has accepted these actions.
  return openHistory({ scenario: read.scenario, actions: actions as History['actions'], at, shown }, state);
};

export const openForCases = (saved: RisksJob['saved']) => {
  const opened = openForAnalysis(saved);
  const { scenario, actions } = opened.history;
  const testbed = new Testbed(opened.world, { origins: scenario, isChanged: isChangedBy(actions, scenario) });
  return { testbed, variants: new Variants(opened) };
};
