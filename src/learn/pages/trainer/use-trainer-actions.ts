import { useReplacement } from '../../../console/api-hooks/commands.ts';
import { NEW_DRAFT } from '../../model/draft.ts';
import { openDraft, useDrillDraft } from '../../views/trainer/draft-store.ts';
import type { Action } from '../../../console/ui/menus/action.ts';
import { chooseFile } from '../../../console/datacenters/choose-file.ts';
import { SETUP_AGENDA, type OpenedDialog } from '../learn-dialog.ts';
import type { Exercises } from '../../../console/datacenters/exercises.ts';

/**
 * The actions of the For trainers menu. `showEditor` closes Learn and leaves any lesson or drill, whose panel occupies
 * the editor's place.
 */
export const useTrainerActions = (exercises: Exercises, onOpen: (dialog: OpenedDialog | null) => void) => {
  const { draft } = useDrillDraft();
  const leaving = useReplacement(exercises.leave);
  const showEditor = () => {
    leaving.mutate();
    onOpen(null);
  };
  const unfinished = draft?.step === 'send' ? null : draft;
  const actions: Action[] = [
    { id: 'setup-agenda', label: 'Agenda for this datacenter…', run: () => onOpen(SETUP_AGENDA) },
    { id: 'agenda', label: 'Agenda for a class…', run: () => onOpen({ kind: 'agenda' }) },
    {
      id: 'new-drill',
      label: unfinished ? 'Continue my draft' : 'New drill',
      run: () => {
        openDraft(unfinished ?? NEW_DRAFT);
        showEditor();
      },
    },
    {
      id: 'open-drill',
      label: 'Open a drill file…',
      run: () => chooseFile((bytes) => onOpen({ kind: 'read', from: { type: 'read', bytes } })),
    },
    { id: 'results', label: 'Results…', run: () => onOpen({ kind: 'results' }) },
  ];
  return { actions, showEditor };
};
