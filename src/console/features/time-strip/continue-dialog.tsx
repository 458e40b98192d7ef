/** The dialog that creates a branch at the time that the window shows. */
import { useEffect } from 'react';
import { usePlaybackControl } from '../../api-hooks/commands.ts';
import { useBranchMutation } from '../../api-hooks/timeline.ts';
import { freeBranchName } from '../../../simulation/domain/replay/timeline.ts';
import { useClockText } from '../../store/clock.ts';
import type { DatacenterStore } from '../../store/datacenter-store.ts';
import { useDatacenter, useNow, useOpeningState, useStore } from '../../store/hooks.tsx';
import { resumeFilm } from '../../store/window/film.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';
import { NameForm } from './name-form.tsx';
import { NoBranchDialog } from './no-branch-dialog.tsx';

/** `isForAction` means that the user started an action in the past, which waits for this dialog's answer. */
type ContinueDialogProps = { isForAction?: boolean; onClose: (hasContinued: boolean) => void };

export function ContinueDialog(props: ContinueDialogProps) {
  const drill = useDatacenter(({ exercise }) => (exercise?.kind === 'drill' ? exercise : null));
  return drill ? (
    <NoBranchDialog drill={drill} onClose={() => props.onClose(false)} />
  ) : (
    <NewBranchDialog {...props} />
  );
}

/** The frame of the new branch can come before or after the reply, and ends any film. */
const resumeFilmAfter = (left: string, store: DatacenterStore): void => {
  const resume = () => {
    const state = store.getState();
    if (state.branch === left || state.past !== null) return;
    stop();
    resumeFilm(state);
  };
  const stop = store.subscribe(resume);
  resume();
};

function NewBranchDialog({ isForAction, onClose }: ContinueDialogProps) {
  const { branch, branches, past, transport } = useOpeningState();
  const time = useClockText()(useNow());
  const create = useBranchMutation('createBranch');
  const { mutate: orderClock } = usePlaybackControl();
  const isReplaying = past !== null && transport.mode === 'playing';
  useEffect(() => {
    if (isReplaying) orderClock({ kind: 'pause' });
  }, [isReplaying, orderClock]);
  const store = useStore();
  const onSuccess = () => {
    // An action that waits for the branch starts its own film.
    if (!isForAction) resumeFilmAfter(branch, store);
    onClose(true);
  };
  const begins = isForAction
    ? `The past cannot be changed, but your action can start a new branch at ${time}.`
    : `A new branch begins at ${time}.`;
  return (
    <Dialog
      title="Continue from here"
      open
      onClose={() => onClose(false)}
      description={`${begins} The branch ${branches.find(({ id }) => id === branch)?.name} is kept, and you can switch back to it at any time.`}
      buttons={
        <>
          <Button onClick={() => onClose(false)}>Cancel</Button>
          <Button look="primary" submit form="time-continue">
            Continue from {time}
          </Button>
        </>
      }
    >
      <NameForm
        id="time-continue"
        label="Name of the new branch"
        first={freeBranchName('What if', branches)}
        others={branches}
        onName={(name) => !create.isPending && create.mutate({ body: { name } }, { onSuccess })}
      />
      {create.error && (
        <p role="alert" className="time-problem">
          {create.error.message}
        </p>
      )}
    </Dialog>
  );
}
