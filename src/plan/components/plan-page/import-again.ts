import { useReadOnly } from '../../../console/store/selectors/rows.ts';
import type { Action } from '../../../console/ui/menus/action.ts';

/** Returns the entry of the More menu that reopens the review, or none for a datacenter that was not imported. */
export const useImportAgain = (run: (() => void) | undefined): Action[] => {
  const disabled = useReadOnly();
  return run ? [{ id: 'import', label: 'Import again…', icon: 'folder', disabled, run }] : [];
};
