/** The datacenter behind a design, at the instant from which its failures are played. */

import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { DesignSource } from '../model/table.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { RisksJob } from '../../risks/model/analysis.ts';
import { restoreEngine } from '../../../simulation/engine/engine.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { needsRepair } from '../../risks/worker/setup.ts';
import { savedAtStart, savedOf } from '../../risks/worker/job.ts';
import { openForAnalysis } from '../../risks/worker/open.ts';
import { atRest } from '../../../simulation/replay/play/repairs/at-rest.ts';
import { appliedWithQuote } from './applied/answer.ts';
import { setupOf } from '../../../simulation/replay/setup/setup-of.ts';

/**
 * Advances to a full minute. Heartbeats and health checks repeat within a minute, so results would otherwise depend on
 * the starting second.
 */
const atFullMinute = (world: World): World => {
  if (world.now % MINUTE === 0) return world;
  const engine = restoreEngine(world);
  engine.runUntil(Math.ceil(world.now / MINUTE) * MINUTE);
  return engine.world;
};

export const repaired = (world: World, file: Scenario): World =>
  needsRepair(world, file) ? atRest(restoreEngine(world)) : atFullMinute(world);

/** Returns the job (a saved datacenter) of a design. */
export const jobOf = (job: RisksJob, source: DesignSource): RisksJob => {
  if (source.kind !== 'open' && source.scenario) return { saved: savedAtStart(source.scenario) };
  const opened = openForAnalysis(job.saved);
  const result =
    source.kind === 'fixed'
      ? { ...appliedWithQuote(opened, source.trial), actions: [] }
      : { ...opened.history, world: opened.world };
  if ('reason' in result) throw new Error(result.reason);
  const { scenario, world, actions } = result;
  return { saved: savedOf(scenario, repaired(world, scenario), actions) };
};

/** The failures of a design are played on its setup, as those of the table of Risks are. */
export const setupOfDesign = (job: RisksJob, source: DesignSource): Scenario => {
  const { world, history } = openForAnalysis(jobOf(job, source).saved);
  return source.kind === 'open' ? setupOf(world, history.scenario) : history.scenario;
};
