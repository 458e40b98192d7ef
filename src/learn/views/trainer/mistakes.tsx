/** The typical mistakes that a trainer has played, with their feedback. */
import type { DrillVerdict } from '../../../simulation/domain/exercise/attempt.ts';
import type { DraftMistake } from '../../model/draft.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { changeDraft } from './draft-store.ts';
import { changedAt, DraftTextField, Tick } from './fields.tsx';

export function Mistakes({ mistakes, verdicts }: { mistakes: DraftMistake[]; verdicts?: DrillVerdict[] }) {
  return mistakes.map(({ id, title, feedback, signs, sign, isDangerous = false }, place) => {
    const change = (changes: Partial<DraftMistake>) =>
      changeDraft({ mistakes: changedAt(mistakes, place, changes) });
    const score = verdicts?.at(place)?.score;
    return (
      <fieldset key={id} className="trainer-stack trainer-card">
        <legend>
          Mistake {place + 1}
          {score !== undefined && ` scores ${formatQuantity(score, 'point')}`}
        </legend>
        <DraftTextField
          label="What went wrong"
          max={200}
          value={title}
          onChange={(text) => change({ title: text })}
        />
        <DraftTextField
          label="Feedback"
          hint="{downtime} and {longest} are filled in from the learner’s attempt."
          max={2_000}
          rows={3}
          value={feedback}
          onChange={(text) => change({ feedback: text })}
        />
        <Tick isOn={isDangerous} onChange={(isOn) => change({ isDangerous: isOn })}>
          Dangerous: it fails the drill
        </Tick>
        <fieldset className="trainer-stack">
          <legend>Show it when</legend>
          {signs.map(({ text }, option) => (
            <label key={text} className="trainer-tick">
              <input
                type="radio"
                name={id}
                checked={option === sign}
                onChange={() => change({ sign: option })}
              />
              <span>{text}</span>
            </label>
          ))}
        </fieldset>
        <Button onClick={() => changeDraft({ mistakes: mistakes.toSpliced(place, 1) })}>
          Remove the mistake
        </Button>
      </fieldset>
    );
  });
}
