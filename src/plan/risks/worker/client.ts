/** Runs the tasks of Risks in the pool, and distributes the cases and remedies of an analysis among its workers. */
import type { Analysis, RisksJob } from '../model/analysis.ts';
import type { Watch } from '../../../lib/watch.ts';
import { shareOut, type Piece } from '../../../lib/workers/share-out.ts';
import { asking, sharedPool } from '../../../lib/workers/shared-pool.ts';
import { AnalysisAgenda } from './agenda.ts';
import type { RiskTasks } from './tasks.ts';

/** Each worker holds the whole datacenter, and several copies of it while it tests changes. */
const MAX_WORKERS = 16;

export const askRisks = asking<RiskTasks>('risks');

/** See `FindRisks`. */
export const findRisks = async (job: RisksJob, watch: Watch<Analysis>, pool = sharedPool()) => {
  let agenda: AnalysisAgenda | undefined;
  const report = () => {
    if (!agenda!.isComplete) watch.onProgress?.(agenda!.analysis());
  };
  const open: Piece<RiskTasks> = async (ask) => {
    const survey = await ask('open', [job]);
    agenda ??= new AnalysisAgenda(survey);
    report();
  };
  const next = (): Piece<RiskTasks> | undefined => {
    const question = agenda!.next();
    if (!question) return undefined;
    return async (ask) => {
      agenda!.add(await ask('answer', [question]));
      report();
    };
  };
  await shareOut(pool, { subject: 'risks', open, next, ahead: 2, maxWorkers: MAX_WORKERS }, watch);
  return agenda?.analysis(true) ?? null;
};
