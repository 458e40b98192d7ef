/**
 * Design tables for the tests of bills and sizes. They skip most failure simulations, which would dominate the test
 * time.
 */
import type { newDatacenterFileOf } from '../../../../simulation/domain/new-datacenter/file.ts';
import { withSwitches } from '../../../../simulation/domain/setup/switches.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { runToCompletion } from '../../../../lib/slices.ts';
import type { Requirements } from '../../model/recommend.ts';
import { type DesignCandidate, type DesignTable, FAILURES } from '../../model/table.ts';
import type { RisksJob } from '../../../risks/model/analysis.ts';
import { savedAtStart } from '../../../risks/worker/job.ts';
import { decide, outcomeOf } from '../search.ts';
import { DesignComparison } from '../table.ts';

/** Gives a new datacenter a single switch, and the default domain controller on a separate computer. */
export const withOneSwitch = (file: ReturnType<typeof newDatacenterFileOf>) => ({
  ...withSwitches<Parameters<typeof withSwitches>[0]>(
    file,
    file.hosts.map(({ name }) => name),
    1,
  ),
  servers: undefined,
});

/** Prices the open datacenter and the new designs without simulating any failure. */
export const pricedIn = (scenario: Scenario): DesignTable =>
  DesignComparison.of({ saved: savedAtStart(scenario) })!.table;

/** Prices all designs, simulating only the failures needed to find the fixes. */
export const listedIn = (scenario: Scenario): DesignTable => {
  const comparison = DesignComparison.of({ saved: savedAtStart(scenario) })!;
  runToCompletion(comparison.list());
  return comparison.table;
};

/** Plays all failures of the open datacenter and the wanted designs, and leaves out the others. */
export const playedIn = (scenario: Scenario, isWanted: (design: DesignCandidate) => boolean): DesignTable => {
  const comparison = DesignComparison.of({ saved: savedAtStart(scenario) })!;
  const isKept = (design: DesignCandidate) => design.source.kind === 'open' || isWanted(design);
  runToCompletion(comparison.list());
  for (const { id } of comparison.table.designs.filter(isKept)) {
    const { setup, outcomes } = comparison.entryOf(id);
    for (const kind of FAILURES) outcomes[kind] ??= outcomeOf({ setup, kind });
  }
  const { table } = comparison;
  return { ...table, designs: table.designs.filter(isKept), isComplete: true };
};

/** Plays only the failures that decide the columns for these requirements. Other designs may lack outcomes. */
export const decidedIn = async (job: RisksJob, requirements: Requirements): Promise<DesignTable> => {
  const comparison = DesignComparison.of(job)!;
  await decide(comparison, requirements);
  return { ...comparison.table, isComplete: true };
};
