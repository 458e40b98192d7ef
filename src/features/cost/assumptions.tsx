/**
 * The collapsible section Assumptions: the assumed times behind each "~", the company figures behind the cost of an
 * hour, and the conditions of the designs.
 */
import { useState } from 'react';
import { importedCostsText, type CostedFile } from '../../domain/import/imported-costs.ts';
import { FIGURE_NAMES } from '../../domain/money/figures.ts';
import type { FigureName } from '../../domain/money/money.ts';
import { assumedIn, conditionsOf } from '../../domain/cost/assumed.ts';
import type { Recommendation } from '../../domain/cost/recommend.ts';
import type { ComparedDesigns } from './compared.ts';
import { FigureInputs } from './figure-inputs.tsx';
import { SupportEnd } from '../../components/plan-page/support-end.tsx';

const COMPANY: FigureName[] = ['employees', 'hourOfWork', 'dependencePercent', 'salesPerDay'];

/**
 * Returns the assumed times that get a field. A field stays once shown, because editing its time empties the cells
 * until they are simulated again.
 */
const useAssumedTimes = ({ all }: Recommendation): FigureName[] => {
  const [shown, setShown] = useState<FigureName[]>(['backupHours']);
  const used = assumedIn(all);
  const names = FIGURE_NAMES.filter((name) => shown.includes(name) || used.includes(name));
  if (names.length > shown.length) setShown(names);
  return names;
};

export function Assumptions({ decision, money, job, targetsAssumed }: ComparedDesigns) {
  // The caveats of an import name the end of support that its files show.
  const isImported = (job.saved.datacenter as CostedFile).assumptions !== undefined;
  const sentences = [
    importedCostsText(job.saved.datacenter as CostedFile),
    'A cell shows the virtual machine that is down longest, in the worst single failure of its row.',
    ...conditionsOf(decision, targetsAssumed),
  ];
  return (
    <>
      <FigureInputs title="Assumed times" names={useAssumedTimes(decision)} money={money} />
      <FigureInputs title="The company, for the cost of an hour" names={COMPANY} money={money} />
      <ul className="cost-reasons">{sentences.map((text) => text && <li key={text}>{text}</li>)}</ul>
      {!isImported && <SupportEnd />}
    </>
  );
}
