/** The frame of each step of the editor. */
import { useMutation } from '@tanstack/react-query';
import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { DRAFT_STEPS, type DraftStep } from '../../model/draft.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { LearnPanel } from '../panel.tsx';
import { changeDraft, closeDraft, discardDraft, useDrillDraft } from './draft-store.ts';
import './trainer.css';

export const STEP_TITLES: Record<DraftStep, string> = {
  break: 'Break something',
  solve: 'Solve it',
  repairs: 'Repairs and time',
  checks: 'Tick what counts',
  texts: 'Write the texts',
  try: 'Try out',
  mistake: 'Play a typical mistake',
  send: 'Send the drill',
};

const NOT_STORED =
  'This browser cannot store the draft. Finish it and save the drill before you close this page.';

type StepPanelProps = {
  step: DraftStep;
  intro: string;
  /** The main button. If `run` rejects, its message is shown. */
  next: { label: string; run: () => unknown };
  /** An error from loading the step's content. */
  error?: Error | null;
  children: ReactNode;
};

function Discard() {
  const [isAsking, setAsking] = useState(false);
  return (
    <p>
      {isAsking && 'The draft cannot be brought back. '}
      <LinkButton onClick={() => setAsking(!isAsking)}>
        {isAsking ? 'Keep the draft' : 'Discard the draft…'}
      </LinkButton>{' '}
      {isAsking && (
        <Button look="danger" onClick={discardDraft}>
          Discard the draft
        </Button>
      )}
    </p>
  );
}

export function StepPanel({ step, intro, next, error, children }: StepPanelProps) {
  const { isStored } = useDrillDraft();
  const advance = useMutation({ mutationFn: async () => next.run() });
  const place = DRAFT_STEPS.indexOf(step === 'mistake' ? 'try' : step);
  const back = step === 'mistake' ? 'try' : DRAFT_STEPS[place - 1];
  const problem = (advance.error ?? error)?.message;
  const start = useRef<HTMLParagraphElement>(null);
  // Takes the focus, because the button that led here was unmounted with its step. An open menu or dialog keeps it,
  // since the editor may load late.
  useLayoutEffect(() => {
    if (!document.activeElement?.closest('[role=menu], [role=menubar], [role=dialog]'))
      start.current?.focus();
  }, []);
  return (
    <LearnPanel
      kicker={`New drill, step ${place + 1} of ${DRAFT_STEPS.length}`}
      title={STEP_TITLES[step]}
      leaveLabel="Close, and keep the draft"
      leaveWord="Close"
      onLeave={closeDraft}
      footer={
        <>
          {problem && (
            <div className="trainer-foot-problem">
              <FormProblem>{problem}</FormProblem>
            </div>
          )}
          {back && <Button onClick={() => changeDraft({ step: back })}>Back</Button>}
          <Button
            look="primary"
            aria-disabled={advance.isPending}
            onClick={() => !advance.isPending && advance.mutate()}
          >
            {next.label}
          </Button>
        </>
      }
    >
      <p ref={start} tabIndex={-1} className="trainer-intro">
        {intro}
      </p>
      {!isStored && <FormProblem>{NOT_STORED}</FormProblem>}
      {children}
      {step !== 'send' && <Discard />}
    </LearnPanel>
  );
}
