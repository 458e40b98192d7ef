import { trackChange, type LazyFiles } from '../../console/datacenters/lazy-files.ts';
import type { AppliedChanges } from './applied-changes.ts';

const loadChanges = async (files: LazyFiles): Promise<AppliedChanges> =>
  (await import('./applied-changes.ts')).createAppliedChanges(await files());

/** Runs a change of design from Plan, which Undo then reverts. */
export const changeDesign = <T>(
  files: LazyFiles,
  change: (changes: AppliedChanges) => Promise<T>,
): Promise<T> => trackChange(loadChanges(files).then(change));
