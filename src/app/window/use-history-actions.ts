import { useClient } from '../../console/api-hooks/client.tsx';
import { useReplacement } from '../../console/api-hooks/commands.ts';
import { useBranchMutation, useGoToTime, useSwitchBranch } from '../../console/api-hooks/timeline.ts';
import { useDatacenter, useStore } from '../../console/store/hooks.tsx';
import { useNotOwner } from '../../console/store/selectors/rows.ts';
import type { Action } from '../../console/ui/menus/action.ts';
import { useNotify } from '../../console/ui/layout/notices.tsx';
import { lastChange } from '../../console/datacenters/lazy-files.ts';

/** The actions for time travel and Undo, for the bottom bar, the search and the keyboard. */
export const useHistoryActions = () => {
  const isPast = useDatacenter(({ past }) => past !== null);
  const readOnly = useNotOwner();
  const goToTime = useGoToTime();
  const switchTo = useSwitchBranch();
  const notify = useNotify();
  const store = useStore();
  const { report } = useClient();
  const { mutateAsync } = useBranchMutation('undo');
  const { mutateAsync: undoChange } = useReplacement<void, unknown>(() => lastChange.undo());
  const undo = async () => {
    const { epoch, status } = store.getState();
    // An action that an internal error dropped is newer than any change of design, so it is undone first.
    if (!(status.kind === 'crashed' && status.before?.lost) && (await undoChange())) return;
    const { text, keptAs } = await mutateAsync({});
    const action = { label: `Switch to ${keptAs.name}`, run: () => switchTo(keptAs.id) };
    // Waits for the jump in time, which dismisses all notices. Its frame can arrive after this response.
    const report = () => {
      if (store.getState().epoch === epoch) return;
      stop();
      notify({ kind: 'info', title: 'The last action was undone', text, action, about: 'now' });
    };
    const stop = store.subscribe(report);
    report();
  };
  return {
    undo: {
      id: 'undo',
      label: 'Undo the last action',
      shortcut: 'Ctrl+Z',
      disabled: readOnly,
      run: () => void undo().catch(report),
    },
    back: {
      id: 'go-back',
      label: 'Go back in time',
      icon: 'rewind',
      shortcut: 'Ctrl+,',
      run: () => void goToTime('previous'),
    },
    now: {
      id: 'now',
      label: 'Back to now',
      shortcut: 'Esc',
      disabled: isPast ? undefined : 'The window already shows the present.',
      run: () => void goToTime('live'),
    },
  } satisfies Record<string, Action>;
};
