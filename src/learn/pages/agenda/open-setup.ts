import { same } from '../../../lib/same.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { DatacenterFiles } from '../../../console/datacenters/datacenter-files.ts';
import type { StartResult } from '../../../console/datacenters/exercises.ts';

/**
 * Opens the setup of an agenda, like `Exercises.begin`. A learner who opens the same agenda again already has it, and
 * keeps the history and any open lesson or drill.
 */
export const openSetup = async (
  { exercises, mine }: DatacenterFiles,
  scenario: Scenario,
  keep: boolean,
): Promise<StartResult> => {
  if (same(await exercises.ownScenario().catch(() => null), scenario)) return { ok: true };
  const opened = await mine.open({ scenario, past: null }, keep);
  if (opened.ok && keep) mine.keepOpen();
  return opened;
};
