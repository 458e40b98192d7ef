/** Lists the branches, to switch between them, rename and delete them. */
import { useId, useRef, useState } from 'react';
import { useBranchMutation } from '../../api-hooks/timeline.ts';
import type { BranchInfo } from '../../../simulation/domain/replay/timeline.ts';
import { useClockText } from '../../store/clock.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';
import { laneResultText, useLanes, type BranchLane } from './lanes.ts';
import { NameForm } from './name-form.tsx';
import { useOutline } from './use-outline.ts';

type BranchesDialogProps = {
  onContinue: () => void;
  onCompare: (branch: string) => void;
  onClose: () => void;
};

export function BranchesDialog({ onContinue, onCompare, onClose }: BranchesDialogProps) {
  const outline = useOutline(null);
  const lanes = useLanes(outline);
  const close = useRef<HTMLButtonElement>(null);
  return (
    <Dialog
      title="Branches"
      open
      wide
      onClose={onClose}
      description="Each branch is one history of this datacenter. Only the current branch runs; the others stay paused where you left them."
      buttons={
        <>
          <Button icon="branch" onClick={onContinue}>
            Continue from here…
          </Button>
          <Button ref={close} onClick={onClose}>
            Close
          </Button>
        </>
      }
    >
      <ul className="time-branches">
        {lanes.map((lane) => (
          <Row
            key={lane.id}
            lane={lane}
            isLoaded={outline !== undefined}
            others={lanes.filter((one) => one !== lane)}
            onSwitched={onClose}
            onCompare={() => onCompare(lane.id)}
            onDelete={() => close.current?.focus()}
          />
        ))}
      </ul>
      <p className="ui-muted">
        Outage is the time in which a failure kept at least one virtual machine down. Compare shows downtime,
        which is summed over all virtual machines.
      </p>
    </Dialog>
  );
}

type RowProps = {
  lane: BranchLane;
  isLoaded: boolean;
  others: readonly BranchInfo[];
  onSwitched: () => void;
  onCompare: () => void;
  onDelete: () => void;
};

function Row({ lane, isLoaded, others, onSwitched, onCompare, onDelete }: RowProps) {
  const { id, name, forkedAt, end, isCurrent } = lane;
  const clockText = useClockText();
  const form = useId();
  const renameButton = useRef<HTMLButtonElement>(null);
  const [step, setStep] = useState<'naming' | 'deleting' | null>(null);
  const switching = useBranchMutation('switchBranch');
  const renaming = useBranchMutation('renameBranch');
  const deleting = useBranchMutation('deleteBranch');
  const problem = switching.error ?? renaming.error ?? deleting.error;
  const params = { id };
  const isNaming = step === 'naming';
  const deleteText = step === 'deleting' ? 'Delete permanently' : 'Delete';
  const rename = (to: string) => {
    renaming.mutate({ params, body: { name: to } });
    renameButton.current?.focus();
    setStep(null);
  };
  const remove = () => {
    if (step !== 'deleting') return setStep('deleting');
    deleting.mutate({ params });
    onDelete();
  };
  return (
    <li aria-label={name} aria-current={isCurrent}>
      <div>
        {isNaming ? (
          <NameForm id={form} label={`New name for ${name}`} first={name} others={others} onName={rename} />
        ) : (
          <>
            <strong>{name}</strong> {isCurrent && '(current)'}
            <p className="ui-muted">
              {isLoaded
                ? `${clockText(forkedAt)} to ${clockText(end)} · ${laneResultText(lane)}`
                : 'Loading…'}
            </p>
          </>
        )}
        {problem && (
          <p role="alert" className="time-problem">
            {problem.message}
          </p>
        )}
      </div>
      {!isCurrent && !isNaming && (
        <>
          <Button
            aria-label={`Switch to ${name}`}
            onClick={() => switching.mutate({ params }, { onSuccess: onSwitched })}
          >
            Switch
          </Button>
          <Button aria-label={`Compare with ${name}`} onClick={onCompare}>
            Compare
          </Button>
          <Button
            look={step === 'deleting' ? 'danger' : 'plain'}
            aria-label={`${deleteText}: ${name}`}
            onClick={remove}
          >
            {deleteText}
          </Button>
        </>
      )}
      <Button
        ref={renameButton}
        aria-label={isNaming ? undefined : `Rename ${name}`}
        onClick={() => setStep(isNaming ? null : 'naming')}
      >
        {isNaming ? 'Cancel' : 'Rename'}
      </Button>
      {isNaming && (
        <Button look="primary" submit form={form}>
          Rename the branch
        </Button>
      )}
    </li>
  );
}
