import type { Draft } from '../../model/draft.ts';
import { HINT_PRICE } from '../../../simulation/domain/exercise/drill.ts';
import { changeDraft } from './draft-store.ts';
import { DraftTextField } from './fields.tsx';
import { DraftQuestions } from './questions.tsx';
import { StepPanel } from './step-panel.tsx';
import type { EditorStepProps } from './editor-service.ts';

const HINTS = ['Where to look.', 'What to look for.', 'What to do.'];

export function TextsStep({ draft }: EditorStepProps) {
  const of = (field: 'title' | 'story' | 'task' | 'debrief') => ({
    value: draft[field],
    onChange: (text: string) => changeDraft({ [field]: text } as Partial<Draft>),
  });
  return (
    <StepPanel
      step="texts"
      intro="A drill needs a title, a story and a task. An empty line begins a paragraph, and *stars* make a label bold."
      next={{ label: 'Try out', run: () => changeDraft({ step: 'try' }) }}
    >
      <DraftTextField label="Title" max={100} {...of('title')} />
      <DraftTextField
        label="Story"
        hint="Read before the clock starts. Do not name the cause."
        max={4_000}
        rows={4}
        {...of('story')}
      />
      <DraftTextField
        label="Task"
        hint="Stays in the panel during the drill."
        max={2_000}
        rows={3}
        {...of('task')}
      />
      {HINTS.map((hint, place) => (
        <DraftTextField
          key={hint}
          label={`Hint ${place + 1}`}
          hint={`${hint} It costs ${HINT_PRICE} points.`}
          max={1_000}
          rows={2}
          value={draft.hints[place]}
          onChange={(text) => changeDraft({ hints: draft.hints.with(place, text) })}
        />
      ))}
      <DraftTextField
        label="Debrief"
        hint="What to remember. Shown after Finish."
        max={4_000}
        rows={3}
        {...of('debrief')}
      />
      <DraftQuestions draft={draft} />
    </StepPanel>
  );
}
