import { createDiagnoser } from '../../engine/answers/diagnosis/diagnose.ts';
import { impactIn } from '../../engine/answers/impact.ts';
import { buildInSlices } from '../../engine/build.ts';
import { createEngine, reopenEngine, restoreEngine } from '../../engine/engine.ts';
import { checkInvariants } from '../../engine/invariants.ts';
import { runTimedAction, refusedActionText } from '../../engine/wiring/by-name.ts';
import { timedActionsOf } from '../../engine/random-faults.ts';
import { answerInSlices, hashInSlices } from '../../engine/answers/queries.ts';
import { storedForm } from '../../engine/stored/form.ts';
import { storedText } from '../../engine/stored/text.ts';
import type { EngineParts } from '../environment.ts';
import { ADDITIONS } from '../../../app/workers/subjects.ts';

/** The real engine, as the worker's entry point provides it. */
export const parts: EngineParts = {
  ...ADDITIONS,
  ready: async () => {},
  createEngine,
  *createInSlices(scenario) {
    return restoreEngine(yield* buildInSlices(scenario, scenario.seed));
  },
  reopenEngine,
  storedForm,
  storedText,
  answer: answerInSlices,
  timedActionsOf: timedActionsOf,
  runTimedAction,
  refusedActionText,
  createDiagnoser,
  impactIn,
  checkInvariants,
  stateHash: hashInSlices,
};
