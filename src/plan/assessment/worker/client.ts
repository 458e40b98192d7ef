/** Assesses a table in the pool, because a large one takes seconds. */
import { asking } from '../../../lib/workers/shared-pool.ts';
import type { AssessmentQuestion } from './question.ts';
import type { assessmentTasks } from './tasks.ts';

export const requestAssessment = (question: AssessmentQuestion, signal?: AbortSignal) =>
  asking<typeof assessmentTasks>('assessment')('answer', [question], { signal });
