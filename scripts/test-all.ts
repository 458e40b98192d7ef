/** The steps of `npm test`, in the order in which it is cheapest to fail. */
import {
  BUILD,
  ENGINE_TYPES,
  FORMAT,
  journeys,
  swarm,
  TYPES_AND_LINT,
  UNIT_TESTS,
  UNUSED_CODE,
} from './steps/steps.ts';
import { takeSteps } from './steps/take.ts';

await takeSteps({
  together: [
    [TYPES_AND_LINT],
    [BUILD, { name: 'size', budget: 5, args: ['scripts/size.mjs'] }, ENGINE_TYPES, FORMAT, UNUSED_CODE],
  ],
  afterward: [UNIT_TESTS, swarm(30, 1, 10), journeys('main', 60)],
});
