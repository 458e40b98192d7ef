/** `npm run test:more`: what `npm test` leaves out. `.ci/run` calls both. */
import { BUILD, journeys, swarm, sweepTests, TYPES } from './steps/steps.ts';
import { takeSteps } from './steps/take.ts';
import { buildIsStale, ensureBrowser } from './toolchain.mjs';

await ensureBrowser();
await takeSteps({
  together: [
    [TYPES],
    [
      ...(buildIsStale() ? [BUILD] : []),
      { name: 'installed package', budget: 30, args: ['scripts/check-package.ts'] },
    ],
  ],
  afterward: [sweepTests(), swarm(600, 10, 45), journeys('other', 900)],
});
