import { useRunAction } from '../../api-hooks/run-action.tsx';
import type { JobRow } from '../../store/selectors/job-rows.ts';
import { useReadOnly } from '../../store/selectors/rows.ts';
import { useTables } from '../../store/use-tables.ts';
import type { Action } from '../../ui/menus/action.ts';
import { lazyValue } from '../../ui/loading/lazy.tsx';
import type { JobActionCallbacks } from './job-actions.ts';

/** Loads the entries lazily, so that the grid does not wait for them. */
const [useEntries, JobActionsMissing] = lazyValue(() => import('./job-actions.ts'));
export { JobActionsMissing };

/** Returns the actions of a job, or null while they are loading. */
export const useJobActions = (
  callbacks: JobActionCallbacks,
): ((job: JobRow | undefined) => Action[] | null) => {
  const entries = useEntries();
  const tables = useTables();
  const runAction = useRunAction();
  const readOnly = useReadOnly();
  return (job) => {
    if (!job) return [];
    return entries && entries.jobActions(job, { tables, runAction, callbacks, readOnly });
  };
};
