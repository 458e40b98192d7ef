/** The steps of `npm test`. `test-more.ts` has all others. */
import {
  BUILD,
  ENGINE_TYPES,
  FORMAT,
  MAIN_JOURNEY,
  QUICK_TESTS,
  SIZE,
  TYPES_AND_LINT,
  UNUSED_CODE,
} from './steps/steps.ts';
import { takeSteps } from './steps/take.ts';

await takeSteps({
  together: [
    [TYPES_AND_LINT, FORMAT, ENGINE_TYPES],
    [BUILD, SIZE, MAIN_JOURNEY, UNUSED_CODE],
  ],
  afterward: [QUICK_TESTS],
});
