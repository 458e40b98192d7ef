/** What Options calculates in a worker. */
import { PlayCache } from './play-cache.ts';
import { type SuggestionsJob, suggestionsFor, ownOptionsOf } from './suggestions.ts';
import { BuildCache } from './new-designs.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { builtSetupOf } from './built.ts';
import { averagesPairOf } from './averages-pair.ts';
import { keptOnVmware, movedToHyperV } from '../../../simulation/replay/setup/platform.ts';

/** Other targets or prices play the same failures again, so each kind of task keeps the plays of its last run. */
const [ofSuggestions, ofOwn] = [new PlayCache(), new PlayCache()];

export const optionTasks = {
  suggest: (job: SuggestionsJob) =>
    suggestionsFor(job, { cache: ofSuggestions.renew(), builds: new BuildCache() }),
  playOwn: (setup: Scenario) => ownOptionsOf(setup, ofOwn.renew()),
  onPlatform: (setup: Scenario, today: Scenario, staysOnVmware: boolean) =>
    staysOnVmware ? keptOnVmware(setup, today) : movedToHyperV(setup),
  builtSetupOf,
  averagesPairOf,
};
