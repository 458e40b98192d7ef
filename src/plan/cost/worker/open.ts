/** The datacenter behind a design, at the instant from which its failures are played. */

import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { DesignSource } from '../model/table.ts';
import { stopOf } from '../../../simulation/domain/outages/freezes.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { RisksJob } from '../../risks/model/analysis.ts';
import { restoreEngine } from '../../../simulation/engine/engine.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { isOutOfRepair } from '../../risks/worker/broken.ts';
import { savedAtStart, savedOf } from '../../risks/worker/job.ts';
import { openForAnalysis } from '../../risks/worker/open.ts';
import { atRest } from '../../years/worker/at-rest.ts';
import { appliedWithQuote } from './applied/answer.ts';

/**
 * Whether to repair the datacenter before judging it: if a failure has stopped a machine, or anything is broken. An
 * import keeps its broken parts unless there is such a stop. A freeze is none: an imported dead path begins with one.
 */
export const needsRepair = (world: World, { assumptions }: Scenario): boolean =>
  Object.values(world.vms).some((vm) => stopOf(vm)?.planned === false) ||
  (!assumptions && isOutOfRepair(world));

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

/** Returns the job (a saved datacenter) on which the Risks page replays a failure of a design. */
export const jobOf = (job: RisksJob, source: DesignSource): RisksJob => {
  if (source.kind !== 'open' && source.scenario) return { saved: savedAtStart(source.scenario) };
  const { history, world } = openForAnalysis(job.saved);
  const result = source.kind !== 'fixed' ? { made: history, world } : appliedWithQuote(history, source.trial);
  if ('reason' in result) throw new Error(result.reason);
  const { scenario, actions } = result.made;
  return { saved: savedOf(scenario, repaired(result.world, scenario), actions) };
};
