/** Builds the Risks job for a datacenter that is not open in a window. */
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { RisksJob } from '../model/analysis.ts';
import { buildWorld } from '../../../simulation/engine/build.ts';
import { shownChecksum } from '../../../simulation/engine/kernel/shown-checksum.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { storedForm } from '../../../simulation/engine/stored/form.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { foundFaults } from '../../../simulation/domain/import/found-faults.ts';

/** `actions` have led from the file to `world`. */
export const savedOf = (
  scenario: Scenario,
  world: World,
  actions: readonly unknown[],
): RisksJob['saved'] => ({
  datacenter: toFile(scenario),
  actions,
  at: world.now,
  shown: shownChecksum(world),
  state: storedForm(world),
});

/** Returns a datacenter file at its start. Of its timed actions, only the faults that an import found are kept. */
export const savedAtStart = (scenario: Scenario): RisksJob['saved'] => {
  const atRest = { ...scenario, orders: foundFaults(scenario), randomFaults: [], expect: [] };
  return savedOf(atRest, buildWorld(atRest, atRest.seed), []);
};
