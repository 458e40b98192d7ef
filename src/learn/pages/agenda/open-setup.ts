import { same } from '../../../lib/same.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { DatacenterFiles } from '../../../console/datacenters/datacenter-files.ts';
import type { StartResult } from '../../../console/datacenters/exercises.ts';
import type { DatacenterStore } from '../../../console/store/datacenter-store.ts';

/** Waits for the first frame of the next run, which would close a dialog that was opened before it. */
const runAfter = (store: DatacenterStore, before: number | undefined): Promise<void> =>
  new Promise((resolve) => {
    const check = () => {
      if (store.getState().datacenter?.run === before) return;
      stop();
      resolve();
    };
    const stop = store.subscribe(check);
    check();
  });

/**
 * Opens the setup of an agenda, like `Exercises.begin`. A learner who opens the same agenda again already has it, and
 * keeps the history and any open lesson or drill.
 */
export const openSetup = async (
  { exercises, mine }: DatacenterFiles,
  store: DatacenterStore,
  scenario: Scenario,
  keep: boolean,
): Promise<StartResult> => {
  if (same(await exercises.ownScenario().catch(() => null), scenario)) return { ok: true };
  const before = store.getState().datacenter?.run;
  const opened = await mine.open({ scenario, past: null }, keep);
  if (!opened.ok) return opened;
  if (keep) mine.keepOpen();
  await runAfter(store, before);
  return opened;
};
