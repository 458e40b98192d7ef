/**
 * The fold of conditions: what the signature rests on, the facts of an import, the assumed times behind each "~", and
 * the company figures behind the cost of an hour.
 */
import { useState } from 'react';
import { importedCostsText, type CostedFile } from '../../../simulation/domain/import/imported-costs.ts';
import { FIGURE_NAMES } from '../../../simulation/domain/business-figures/figures.ts';
import type { FigureName } from '../../../simulation/domain/business-figures/money.ts';
import { assumedIn, conditionsOf } from '../model/assumed.ts';
import type { Recommendation } from '../model/recommend.ts';
import type { Fact } from '../../inventory-facts/model/fact.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { AnswerForm } from '../../inventory-facts/views/answer-form.tsx';
import type { ComparedDesigns } from './compared.ts';
import { FigureInputs } from './figure-inputs.tsx';
import type { Asking } from './use-asking.ts';
import { SupportEnd } from '../../components/plan-page/support-end.tsx';

const COMPANY: FigureName[] = ['employees', 'hourOfWork', 'dependencePercent', 'salesPerDay'];

/**
 * Returns the assumed times that get a field. A field stays once shown, because editing its time empties the cells
 * until they are simulated again.
 */
const useAssumedTimes = ({ all }: Recommendation): FigureName[] => {
  const [shown, setShown] = useState<FigureName[]>([]);
  const used = assumedIn(all);
  const names = FIGURE_NAMES.filter((name) => shown.includes(name) || used.includes(name));
  if (names.length > shown.length) setShown(names);
  return names;
};

export const conditionsTitle = ({ inquiry }: Recommendation): string =>
  inquiry?.conditions.length ? formatQuantity(inquiry.conditions.length, 'condition') : 'Conditions';

type AnsweringProps = Pick<Asking, 'disabled' | 'answer'>;

/** The last list stays while a new one is calculated, so that what was typed into it is not lost. */
function Facts({ inquiry, disabled, answer }: AnsweringProps & Pick<Recommendation, 'inquiry'>) {
  const [known, setKnown] = useState(inquiry);
  if (inquiry && inquiry !== known) setKnown(inquiry);
  if (!known) return null;
  const { conditions, questions } = known;
  // What is printed, asked or answered must not hide among the details.
  const counts = ({ key, origin }: Fact) =>
    origin === 'answered' || [...conditions, ...questions].some(({ fact }) => fact.key === key);
  const facts = known.facts.map((it) => (it.origin === 'read' ? it : { ...it, isDetail: !counts(it) }));
  return (
    <>
      {conditions.length > 0 && (
        <p>
          <b>Printed above the signature:</b> {conditions.map(({ text }) => text).join(' ')}
        </p>
      )}
      <AnswerForm facts={facts} disabled={disabled} onAnswers={answer} />
    </>
  );
}

export function Conditions({ run, ...asking }: AnsweringProps & { run: ComparedDesigns }) {
  const { decision, money, job, targetsAssumed } = run;
  // The caveats of an import name the end of support that its files show.
  const isImported = (job.saved.datacenter as CostedFile).assumptions !== undefined;
  const sentences = [
    importedCostsText(job.saved.datacenter as CostedFile),
    'A cell shows the virtual machine that is down longest, in the worst single failure of its row.',
    ...conditionsOf(decision, targetsAssumed),
  ];
  return (
    <>
      <Facts inquiry={decision.inquiry} {...asking} />
      <FigureInputs title="Assumed times" names={useAssumedTimes(decision)} money={money} />
      <FigureInputs title="The company, for the cost of an hour" names={COMPANY} money={money} />
      <ul className="cost-reasons">{sentences.map((text) => text && <li key={text}>{text}</li>)}</ul>
      {!isImported && <SupportEnd />}
    </>
  );
}
