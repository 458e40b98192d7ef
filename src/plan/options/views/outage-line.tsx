/** The line below the table, which prices the worst outage that remains. */
import type { ReactNode } from 'react';
import {
  isLeftOut,
  plainCurrency,
  roughText,
} from '../../../simulation/domain/business-figures/amount-text.ts';
import { HOUR_ORIGIN_LABELS } from '../../../simulation/domain/business-figures/hour-text.ts';
import { referenceIn } from '../model/recommend.ts';
import { noWayBackText } from '../model/cell-text.ts';
import { hasNoWayBack } from '../model/table.ts';
import { worstOutage } from '../model/text.ts';
import { formatCount } from '../../../lib/format/format.ts';
import type { ComparedDesigns } from './compared.ts';
import { FigureInput } from './figure-inputs.tsx';

function Outage({ decision, workingHour }: ComparedDesigns) {
  const { recommended, closest, isComplete, currency } = decision;
  if (!isComplete) return 'the worst outage costs …';
  const column = recommended ?? closest ?? referenceIn(decision);
  const [worst, whose] = [
    worstOutage(column, workingHour),
    recommended ? '' : ` with ${column.design.phrase}`,
  ];
  if (worst && hasNoWayBack(worst.outcome))
    return `${worst.phrase} leaves ${noWayBackText(worst.outcome)}${whose}, which no amount expresses.`;
  if (isLeftOut(currency)) return 'the sender left out all amounts. Enter your figure.';
  if (workingHour === 0) return 'what would an outage cost you? Enter your figure.';
  if (!worst) return `no outage is known${whose}.`;
  return (
    <>
      {worst.phrase} costs{' '}
      <b>
        {worst.outcome.assumed.length > 0 && '~'}
        {roughText(worst.cost, currency)}
      </b>{' '}
      in downtime{whose}.
    </>
  );
}

export function AssumedNote({ decision }: ComparedDesigns) {
  return (
    <small className="cost-assumed">{decision.isRepaired && 'With all faults repaired. '}~ assumed</small>
  );
}

export function OutageLine({ note, ...run }: ComparedDesigns & { note?: ReactNode }) {
  const { money, workingHour, hourFrom } = run;
  const isShown = workingHour > 0 && !isLeftOut(money.currency);
  return (
    <div className="cost-outage">
      <div>
        At {plainCurrency(money.currency)}
        <FigureInput
          name="costOfWorkingHour"
          money={money}
          isInSentence
          placeholder={isShown ? formatCount(workingHour) : undefined}
        />{' '}
        a working hour{hourFrom !== 'entered' && isShown && ` (${HOUR_ORIGIN_LABELS.assumed})`},{' '}
        <Outage {...run} />
      </div>
      {note}
    </div>
  );
}
