/** A saved datacenter, ready for its cases to be played with and without changes. */
import type { RisksJob } from '../model/analysis.ts';
import { reopenEngine } from '../../../simulation/engine/engine.ts';
import { copy } from '../../../simulation/engine/kernel/copy.ts';
import { runTimedAction } from '../../../simulation/engine/wiring/by-name.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import type { History } from '../../../simulation/what-if/history.ts';
import { foundFaults, isChangedBy } from './imported.ts';
import { Testbed } from './testbed.ts';
import { Variants } from './variants.ts';

/** The datacenter as it was saved, and the history that led to it. */
export const openForAnalysis = ({ datacenter, state, actions, at, shown }: RisksJob['saved']) => {
  const read = parseScenario(datacenter);
  if (!read.ok) throw new Error(read.problems[0].reason);
  const { scenario } = read;
  const engine = reopenEngine(copy(state), null);
  // Until its clock runs, a datacenter has not taken the timed actions of its first instant.
  if (at === 0 && Object.keys(engine.world.faults).length === 0 && actions.length === 0)
    for (const action of foundFaults(scenario)) runTimedAction(engine, action);
  // The cast is safe: the simulation has accepted these actions.
  const history = { scenario, actions: actions as History['actions'], at, shown };
  return { history, world: engine.world };
};

export const openForCases = (saved: RisksJob['saved']) => {
  const { history, world } = openForAnalysis(saved);
  const isChanged = isChangedBy(history.actions, history.scenario);
  const testbed = new Testbed(world, { origins: history.scenario, isChanged });
  return { testbed, variants: new Variants(history) };
};
