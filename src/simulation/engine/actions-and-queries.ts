/** The parts of the engine that are needed only for actions, queries and integrity checks. */
export { lazyEngineParts } from './wiring/lazy-rules.ts';
export { createDiagnoser } from './answers/diagnosis/diagnose.ts';
export { impactIn } from './answers/impact.ts';
export { checkInvariants } from './invariants.ts';
export { optimizeWorld } from './kernel/optimize-world.ts';
export { runTimedAction, refusedActionText } from './wiring/by-name.ts';
export { timedActionsOf } from './random-faults.ts';
export { answerInSlices, hashInSlices } from './answers/queries.ts';
export { readWorld } from './stored/read.ts';
export { storedText } from './stored/text.ts';
