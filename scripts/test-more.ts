/** `npm run test:more`: what `npm test` leaves out. `.ci/run` calls both. */
import { BUILD, journeys, swarm, SWEEP_TESTS } from './steps/steps.ts';
import { takeSteps } from './steps/take.ts';
import { buildIsStale, ensureBrowser } from './toolchain.mjs';

await ensureBrowser();
await takeSteps({
  together: [],
  afterward: [
    ...(buildIsStale() ? [BUILD] : []),
    { name: 'installed package', budget: 30, args: ['scripts/check-package.ts'] },
    SWEEP_TESTS,
    swarm(600, 10, 45),
    journeys('other', 600),
  ],
});
