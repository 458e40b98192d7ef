/** The fold of conditions: what the best option rests on, the facts of an import, and the assumed times behind each "~". */
import { useState } from 'react';
import type { FigureName } from '../../../simulation/domain/business-figures/money.ts';
import type { Fact } from '../../inventory-facts/model/fact.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { AnswerForm } from '../../inventory-facts/views/answer-form.tsx';
import { FigureInputs } from '../../bill/views/figure-inputs.tsx';
import type { Asking } from './use-asking.ts';
import { type OptionComparison, bestIn, conditionsFor } from '../model/comparison.ts';
import type { OptionsRun } from './use-options.ts';
import { useAnswer } from '../../../console/api-hooks/use-current.ts';

const TIMES: FigureName[] = [
  'serverStopsMinutes',
  'arrayFailsMinutes',
  'standbyMinutes',
  'siteDecisionMinutes',
  'arrayReplaceHours',
  'siteDestroyedMinutes',
  'firstRestoreHours',
  'containHours',
];

export const conditionsTitle = (comparison: OptionComparison | null): string => {
  const best = comparison && bestIn(comparison);
  const count = comparison && best ? conditionsFor(best, comparison).length : 0;
  return count > 0 ? formatQuantity(count, 'condition') : 'Conditions';
};

type AnsweringProps = Pick<Asking, 'disabled' | 'answer'>;

/** The last list stays while a new one is calculated, so that what was typed into it is not lost. */
function Facts({ inquiry, disabled, answer }: AnsweringProps & Pick<OptionComparison, 'inquiry'>) {
  const [known, setKnown] = useState(inquiry);
  if (inquiry && inquiry !== known) setKnown(inquiry);
  if (!known) return null;
  const { conditions, questions } = known;
  // What is printed, asked or answered must not hide among the details.
  const counts = ({ key, origin }: Fact) =>
    origin === 'answered' || [...conditions, ...questions].some(({ fact }) => fact.key === key);
  const facts = known.facts.map((it) => (it.origin === 'read' ? it : { ...it, isDetail: !counts(it) }));
  return <AnswerForm facts={facts} disabled={disabled} onAnswers={answer} />;
}

export function Conditions({ run: { comparison }, ...asking }: AnsweringProps & { run: OptionsRun }) {
  const [money, best] = [useAnswer('money').data, comparison && bestIn(comparison)];
  const conditions = comparison && best ? conditionsFor(best, comparison) : [];
  return (
    <>
      {conditions.length > 0 && (
        <>
          <h4>“{best!.name}” holds if</h4>
          <ul className="cost-reasons">
            {conditions.map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        </>
      )}
      {comparison?.leftOut.map((reason) => (
        <p key={reason}>A design is left out. {reason}</p>
      ))}
      <Facts inquiry={comparison?.inquiry} {...asking} />
      {money && <FigureInputs title="Assumed times" names={TIMES} money={money} />}
    </>
  );
}
