/** The page that is signed: what to buy, what it achieves, and which risks remain. */
import type { ReactNode } from 'react';
import { useAnswer } from '../../../../console/api-hooks/use-current.ts';
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { amountText } from '../../../../simulation/domain/business-figures/amount-text.ts';
import type { Money } from '../../../../simulation/domain/business-figures/money.ts';
import { termText } from '../../../../simulation/domain/business-figures/plan-text.ts';
import { outcomeTimeText } from '../../model/cell-text.ts';
import { targetText, roundedTimeText } from '../../../../simulation/domain/targets/time-text.ts';

import { pricedConditions } from '../../model/conditions.ts';
import type { DesignColumn, Recommendation } from '../../model/recommend.ts';
import { acceptedRisks, needsOnCall, untargetedRisks } from '../../model/remaining.ts';
import { cashSaved, paybackMonths, setbacksOf } from '../../model/replacing.ts';
import { type BillLine, type FailureOutcome, staffTimeIn } from '../../model/table.ts';
import { TARGET_ROW_LABELS, TARGET_ROWS } from '../../../../simulation/domain/targets/targets.ts';
import { beyondTodayText, decisionOf, type Decision } from '../../model/text.ts';
import { upgradeIn } from '../../model/upgrade.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';

import { Icon } from '../../../../console/ui/controls/icons.tsx';
import { Clusters, MAX_CLUSTERS } from './clusters.tsx';
import { PaperPage } from '../../../../console/components/paper/page.tsx';
import { PaperFigures, Table } from '../../../../console/components/paper/table.tsx';
import { useWordLimit, type SignedTexts } from './word-limit.ts';
import { appliedTargetText } from '../../model/judge.ts';

type Chosen = { decision: Recommendation; column: DesignColumn; targetsAssumed?: boolean };

const lostText = ({ lostWorkMs, downtimeMs, kind }: FailureOutcome): string => {
  if (lostWorkMs > 0) return `Up to ${roundedTimeText(lostWorkMs)}`;
  return downtimeMs === 0 || kind === 'patching' ? 'None' : 'Only unsaved';
};

const basisText = (outcome: FailureOutcome): string => {
  if (needsOnCall(outcome)) return ', manual';
  return outcome.assumed.length > 0 ? ', assumed' : '';
};

function TargetsMet({ decision, column: { cells } }: Chosen) {
  const targets = decision.targets!;
  const met = TARGET_ROWS.filter((row) => cells[row]!.status === 'met');
  const allowed =
    targets.lostWorkMinutes === null
      ? 'no limit'
      : `${targetText(targets.lostWorkMinutes).toLowerCase()} allowed`;
  return (
    met.length > 0 && (
      <Table head={['Targets met', 'Downtime allowed', 'Result', `Work lost (${allowed})`]}>
        {met.map((row) => (
          <tr key={row}>
            <th scope="row">
              <Icon name="check" />
              {TARGET_ROW_LABELS[row]}
            </th>
            <td>{appliedTargetText(cells[row]!)}</td>
            <td>
              <b>{outcomeTimeText(cells[row]!, 'about ')}</b>
              {basisText(cells[row]!)}
            </td>
            <td>{lostText(cells[row]!)}</td>
          </tr>
        ))}
      </Table>
    )
  );
}

/** Short labels for the lines whose details are in the order at the top of the page. */
const IN_ORDER: Partial<Record<BillLine['key'], string>> = {
  hosts: 'Host hardware',
  storage: 'Storage',
  network: 'Network',
  licenses: 'Licenses',
  retiring: 'Retirement',
};

const PAYMENTS = ['now', 'perYear'] as const;

function Purchase({
  decision: { currency },
  column: { bill, design },
  isBudget,
}: Chosen & { isBudget: boolean }) {
  // The rows of several clusters use up the page's words, so labels are short. The next page has the details.
  const isBrief = (design.clusters?.length ?? 0) > 1;
  const labelOf = (line: BillLine) =>
    IN_ORDER[line.key] ??
    line.label +
      (line.key === 'running' && !isBrief
        ? ` (${amountText(staffTimeIn([line]), currency)} staff time)`
        : '');
  const row = (label: string, amount: number, isSum = false) => ({
    label,
    cells: [amountText(amount, currency)],
    isSum,
  });
  const heads = {
    now: [isBudget ? 'Estimated costs' : 'What we pay', 'Now'],
    perYear: ['Running costs', 'Yearly'],
  };
  return (
    <div className="decision-payments">
      {PAYMENTS.filter((when) => bill[when] > 0).map((when) => (
        <PaperFigures
          key={when}
          head={heads[when]}
          rows={[
            ...bill.lines.flatMap((line) => (line[when] > 0 ? row(labelOf(line), line[when]) : [])),
            row('Total', bill[when], true),
          ]}
        />
      ))}
    </div>
  );
}

const caveatsOf = ({ decision, column, targetsAssumed }: Chosen): string[] => [
  ...(targetsAssumed ? ['The targets are assumed.'] : []),
  ...pricedConditions(column, decision),
  ...column.design.caveats,
];

const toConfirm = (all: readonly string[], shown: readonly string[]) => {
  const rest = shown.length < all.length && (shown.length > 0 ? 'More on page 2.' : 'see page 2.');
  return all.length > 0 ? [{ title: 'To confirm', harm: sentences(...shown, rest) }] : [];
};

/** Names the risk, because the sentence may be printed apart from it. */
const otherwiseOf = ({ title, otherwise }: { title: string; otherwise?: string }): string =>
  otherwise ? `${title}: ${otherwise}` : '';

type RisksProps = Chosen & { accepted: ReturnType<typeof acceptedRisks>; signed: SignedTexts };

function Risks({ accepted, signed, ...chosen }: RisksProps) {
  const { decision, column } = chosen;
  const setbacks = setbacksOf(column, decision);
  const { keeps, clusters, hosts } = column.design;
  // Not for an import, whose cluster rows already show the margins.
  if (
    (keeps || (decision.alreadyOwned && hosts < decision.yours.design.hosts)) &&
    !clusters &&
    setbacks.length === 0
  )
    setbacks.push('less spare capacity');
  const risks: { title: string; harm: string; otherwise?: string }[] = [
    ...(setbacks.length > 0 ? [{ title: 'Worse than now', harm: `${setbacks.join('; ')}.` }] : []),
    ...accepted.map((it) => (signed.moved.includes(otherwiseOf(it)) ? { ...it, otherwise: '' } : it)),
    ...untargetedRisks(column),
    ...toConfirm(caveatsOf(chosen), signed.caveats),
  ];
  return (
    <section className="decision-risks">
      <h4>Risks we accept</h4>
      {risks.map(({ title, harm, otherwise }) => (
        <p key={title}>
          <Icon name="warning" />
          <span>
            <b>{title}:</b> {harm} {otherwise}
          </span>
        </p>
      ))}
    </section>
  );
}

/** The assumed facts of an import, all of them: the signature rests on them. */
function Conditions({ decision: { inquiry } }: Chosen) {
  return (
    inquiry !== undefined &&
    inquiry.conditions.length > 0 && (
      <p>
        <b>Conditions:</b> {inquiry.conditions.map(({ text }) => text).join(' ')}
      </p>
    )
  );
}

function Order({ steps }: Decision) {
  return (
    <ul className="decision-order" aria-label="Order">
      {steps.map(({ verb, items }) => (
        <li key={verb}>
          <b>{verb}:</b> {items.join('; ')}
        </li>
      ))}
    </ul>
  );
}

export function DecisionPage({
  picture,
  workingHour,
  money,
  ...chosen
}: Chosen & { money: Money; picture: ReactNode; workingHour: number }) {
  const {
    decision,
    column: { bill },
  } = chosen;
  const year = useAnswer('enteredMoney').data?.basis.priceYear;
  const { perYearToday = 0 } = bill;
  const order = decisionOf(decision, workingHour)!;
  const isBudget = order.findOut.length > 0;
  const accepted = acceptedRisks(chosen.column, decision, workingHour);
  const { inPage, ...signed } = useWordLimit(
    [...order.reasons.slice(1).reverse(), ...accepted.map(otherwiseOf)].filter(Boolean),
    caveatsOf(chosen),
  );
  const detail = sentences(...order.reasons.filter((it) => !signed.moved.includes(it)));
  const months = paybackMonths(chosen.column, decision);
  const sums = [
    {
      label: isBudget ? 'At the start' : 'Due now',
      amount: bill.now,
      today: 0,
      note:
        months !== null &&
        months > 1 &&
        `Repaid in ${formatQuantity(months, 'month')} from ${amountText(cashSaved(chosen.column), decision.currency)} cash saved yearly`,
    },
    { label: 'Each year', amount: bill.perYear, today: perYearToday },
    {
      label: `Over ${termText(decision)}`,
      amount: bill.total,
      // If Windows must be upgraded, continuing as today is not an option to compare with.
      today: upgradeIn(bill) > 0 ? 0 : decision.years * perYearToday,
    },
  ];
  return (
    <PaperPage
      title={isBudget ? 'Budget estimate' : 'Decision'}
      {...order}
      detail={detail}
      list={<Order {...order} />}
    >
      <dl className="report-figures">
        {sums.map(({ label, amount, today, note }) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>
              <b>{amountText(amount, decision.currency)}</b>

              {today > 0 && <p>{beyondTodayText(amount - today, decision.currency)}</p>}
              {note && <p>{note}</p>}
            </dd>
          </div>
        ))}
      </dl>
      {/* An import gets its clusters instead, because most of the picture would be assumed. */}
      {chosen.column.design.clusters ? <Clusters {...chosen} max={MAX_CLUSTERS} /> : picture}
      <TargetsMet {...chosen} />
      <Purchase {...chosen} isBudget={isBudget} />
      <Risks {...chosen} accepted={accepted} signed={signed} />
      <Conditions {...chosen} />
      {isBudget ? (
        <p>
          <b>To sign, answer in Plan, Cost:</b> {order.findOut.join(' ')}
        </p>
      ) : (
        <p className="decision-signed">
          <span>Approved by</span> <span>Date</span> <span>Signature</span>
        </p>
      )}
      <footer ref={inPage}>
        Simulated by Failover Lab.{' '}
        {money.quote > 0
          ? 'Prices before tax, scaled to our quote.'
          : `Estimated ${year} prices before tax: get a quote.`}
      </footer>
    </PaperPage>
  );
}
