/** The steps of `npm test`, in the order in which it is cheapest to fail. */
import { BUILD, FORMAT, journeys, lint, swarm, TYPES, UNIT_TESTS, UNUSED_CODE } from './steps/steps.ts';
import { takeSteps } from './steps/take.ts';

await takeSteps({
  together: [
    [...TYPES, FORMAT, UNUSED_CODE],
    [BUILD, { name: 'size', budget: 5, args: ['scripts/size.mjs'] }, lint()],
  ],
  afterward: [UNIT_TESTS, swarm(100, 2, 10), journeys('main', 150)],
});
