/** The steps in which the trainer works in the console, and the editor lists what it has recorded. */
import { keepPreviousData, useMutation, useQuery } from '@tanstack/react-query';
import { SIM_EVENTS } from '../../../simulation/domain/events.ts';
import { nextId, type Draft, type Takeover } from '../../model/draft.ts';
import { withEarlierRepairs } from '../../model/draft-moves.ts';
import { useTimeText } from '../../../console/store/clock.ts';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import { Button } from '../../../console/ui/controls/button.tsx';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import { changeDraft } from './draft-store.ts';
import { OWN_QUERY } from './own-query.ts';
import { StepPanel } from './step-panel.tsx';
import type { EditorStepProps, DrillEditorService } from './editor-service.ts';

/** Queries the recording, again after each action and whenever another history is opened. */
const useRecording = (workshop: DrillEditorService, takeover: Takeover | null) => {
  const latest = useDatacenter(({ datacenter, epoch, events }) =>
    [datacenter?.run, epoch, events.findLast(({ kind }) => SIM_EVENTS[kind].area === 'order')?.id].join(),
  );
  return useQuery({
    queryKey: ['recording', takeover, latest],
    queryFn: async () => (await workshop.record(takeover)).recording,
    placeholderData: keepPreviousData,
    ...OWN_QUERY,
  });
};

type RecordedProps = { title: string; lines?: readonly { at: number; text: string }[]; none: string };

function Recorded({ title, lines = [], none }: RecordedProps) {
  const timeText = useTimeText();
  return (
    <section className="trainer-stack">
      <h3>{title}</h3>
      {lines.length === 0 && <p className="ui-muted">{none}</p>}
      <ol className="trainer-lines" aria-label={title} aria-live="polite">
        {lines.map(({ at, text }, place) => (
          <li key={place}>
            <span className="ui-muted">{timeText(at)}</span> {text}
          </li>
        ))}
      </ol>
    </section>
  );
}

export function BreakStep({ draft, workshop }: EditorStepProps<Draft>) {
  const { data, error } = useRecording(workshop, null);
  const isPast = useDatacenter(({ past }) => past !== null);
  const takeOver = async () => {
    if (isPast)
      throw new Error('The console shows the past. Choose Continue from here, or return to the present.');
    await workshop.pause();
    changeDraft({ ...(await workshop.record(null)), mistakes: [], step: 'solve' });
  };
  return (
    <StepPanel
      step="break"
      intro="Prepare the open datacenter: inject a fault (Ctrl+I), and let the clock run until the learner should take over. Faults stay hidden from the learner. A drill about maintenance needs no fault."
      next={{ label: 'The learner takes over here', run: takeOver }}
      error={error}
    >
      <Recorded title="Before the learner takes over" lines={data?.hidden} none="Nothing yet." />
      {draft.recording && (
        <>
          <p>A new takeover replaces your solution and your typical mistakes. Your texts stay.</p>
          <Button onClick={() => changeDraft({ step: 'solve' })}>Keep the earlier takeover</Button>
        </>
      )}
    </StepPanel>
  );
}

function ReturnButton({ draft, workshop }: EditorStepProps) {
  const { mutate, error } = useMutation({
    mutationFn: async () => changeDraft({ takeover: await workshop.returnTo(draft.recording) }),
  });
  return (
    <>
      <Button onClick={() => mutate()}>Return to the takeover</Button>
      {error && <FormProblem>{error.message}</FormProblem>}
    </>
  );
}

export function SolveStep({ draft, workshop }: EditorStepProps) {
  const { data, error } = useRecording(workshop, draft.takeover);
  const solved = async () => {
    await workshop.pause();
    const { recording } = await workshop.record(draft.takeover);
    if (recording.moves.length === 0)
      throw new Error('The solution has no action yet. Solve the problem in the console first.');
    changeDraft({ recording: withEarlierRepairs(recording, draft.recording), step: 'repairs' });
  };
  const later = data?.hidden.slice(
    draft.recording.hidden.filter(({ at }) => at <= draft.recording.takeoverMs).length,
  );
  return (
    <StepPanel
      step="solve"
      intro="Start the clock, and do what a learner should do. Your actions are recorded as the solution. If you heal a fault, the learner must request a repair for it."
      next={{ label: 'This is the solution', run: solved }}
      error={error}
    >
      <Recorded title="Your solution" lines={data?.moves} none="No action yet." />
      {!!later?.length && <Recorded title="Hidden, during the drill" lines={later} none="" />}
      <ReturnButton draft={draft} workshop={workshop} />
      {draft.recording.moves.length > 0 && (
        <Button onClick={() => changeDraft({ step: 'repairs' })}>Keep the earlier solution</Button>
      )}
    </StepPanel>
  );
}

export function MistakeStep({ draft, workshop }: EditorStepProps) {
  const { data, error } = useRecording(workshop, draft.takeover);
  const made = async () => {
    await workshop.pause();
    const { moves } = (await workshop.record(draft.takeover)).recording;
    const signs = await workshop.proposeSigns(draft, moves);
    if (signs.length === 0)
      throw new Error('So far, this does not differ from your solution. Make the mistake first.');
    const mistake = { id: nextId('mistake', draft.mistakes), title: '', feedback: '', moves, signs, sign: 0 };
    changeDraft({ mistakes: [...draft.mistakes, mistake], step: 'try' });
  };
  return (
    <StepPanel
      step="mistake"
      intro="The datacenter was opened again at the takeover. Do what learners often do wrong. The previous datacenter is under File, Open."
      next={{ label: 'This is the mistake', run: made }}
      error={error}
    >
      <Recorded title="The mistake" lines={data?.moves} none="No action yet." />
      <ReturnButton draft={draft} workshop={workshop} />
    </StepPanel>
  );
}
