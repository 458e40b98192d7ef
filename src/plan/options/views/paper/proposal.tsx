/** The proposal on paper: a page that stands alone, then the other options, each service, and the bill. */
import type { ReactNode } from 'react';
import {
  type FailureKind,
  FAILURE_KINDS,
  FAILURE_LABELS,
  isEveryday,
} from '../../../../simulation/domain/failures/strike.ts';
import { type ProposalProps, Points, FIRST_CONDITIONS, FirstPage } from './first-page.tsx';
import { verdictOfOption, allowedRangeText } from '../../model/text.ts';
import { amountText } from '../../../../simulation/domain/business-figures/amount-text.ts';
import { PaperFigures } from '../../../../console/components/paper/table.tsx';
import { OptionChanges } from '../option-dialog.tsx';
import type { PlanOption } from '../../model/option.ts';
import type { ServiceRow, Allowed } from '../../../../simulation/domain/failures/judge.ts';
import { billRowsOf, exactText, unitPriceText } from '../../../bill/model/entries.ts';
import { isYearly, NOT_COUNTED } from '../../../bill/model/bill.ts';
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { paymentsText } from '../../model/proposal-text.ts';
import { formatPercent } from '../../../../lib/format/format.ts';
import { conditionsFor } from '../../model/comparison.ts';
import type { Entries } from '../../../bill/views/use-entries.ts';
import { PaperPage } from '../../../../console/components/paper/page.tsx';
import { Footer } from '../../../../console/components/paper/footer.tsx';
import type { Cell } from '../../../../simulation/domain/failures/outcome.ts';
import { termText } from '../../../../simulation/domain/business-figures/plan-text.ts';
import { Outcome } from '../../../risks/views/table/outcome.tsx';
import { limitText } from '../../../../simulation/domain/targets/time-text.ts';
import '../../../../console/components/paper/paper.css';
import './proposal.css';

/** What one sheet holds. */
const PER_PAGE = { services: 6, items: 32 };

const inPages = <Row,>(rows: readonly Row[], size: number): Row[][] => [
  ...Map.groupBy(rows, (_, i) => Math.floor(i / size)).values(),
];

type GridRow = { label: string; isHead?: true; cellOf: (failure: FailureKind) => ReactNode };

const outcomeOf = (cell: Cell | undefined): ReactNode =>
  cell ? <Outcome cell={cell} showsLoss={Boolean(cell.lostWorkMs)} marksMet /> : '–';

const limitsOf = ({ downtimeMs, lostWorkMs }: Allowed, failure: FailureKind): ReactNode => (
  <>
    {downtimeMs === null ? 'any time' : limitText(downtimeMs)}
    {lostWorkMs !== null && !isEveryday(failure) && <small>may lose {limitText(lostWorkMs)}</small>}
  </>
);

function Grid({ title, rows }: { title: string; rows: readonly GridRow[] }) {
  return (
    <div>
      <table className="proposal-grid" aria-label={title}>
        <thead>
          <tr>
            <th scope="col">{title}</th>
            {FAILURE_KINDS.map((failure) => (
              <th key={failure} scope="col">
                {FAILURE_LABELS[failure]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ label, isHead, cellOf }, i) => (
            <tr key={i} data-head={isHead}>
              <th scope="row">{label}</th>
              {FAILURE_KINDS.map((failure) => (
                <td key={failure}>{cellOf(failure)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

type Sheet = { label: string; headline: string; detail: string; content: ReactNode; note: ReactNode };

const KEY = 'A check mark is a target met, and a triangle one missed. “Loses” is the most work lost.';

const optionsSheet = ({ option, comparison }: ProposalProps): Sheet => {
  const { options, currency } = comparison;
  const prices = options.map((it) => ({
    label: `${it.name}: ${it.caption}`,
    cells: [
      verdictOfOption(it),
      ...[it.bill.now, it.bill.perYear, it.bill.total].map((amount) => amountText(amount, currency)),
    ],
    isSum: it === option,
  }));
  return {
    label: 'Options',
    headline: 'The options that we compared',
    detail: `Each was played through the same six failures. Prices are our estimates, unless an offer gives its own. This proposal is “${option.name}”.`,
    content: (
      <>
        <Grid
          title="Downtime"
          rows={[
            {
              label: 'Allowed',
              isHead: true,
              cellOf: (failure) => allowedRangeText(option.services, failure),
            },
            ...options.map(({ name, results }): GridRow => ({
              label: name,
              cellOf: (failure) => outcomeOf(results[failure]!.cell),
            })),
          ]}
        />
        <PaperFigures
          head={['Prices', 'Targets', 'Now', 'Each year', `In ${termText(comparison)}`]}
          rows={prices}
        />
        {option.changes.length > 0 && (
          <section>
            <h4>What this proposal changes</h4>
            <OptionChanges option={option} />
          </section>
        )}
      </>
    ),
    note: KEY,
  };
};

const serviceSheets = ({ option, comparison }: ProposalProps): Sheet[] => {
  const [today] = comparison.options;
  const rowOf = (it: PlanOption, name: string, label: string): GridRow => ({
    label,
    cellOf: (failure) => outcomeOf(it.results[failure]!.cells.find(({ service }) => service === name)),
  });
  const rowsOf = ({ name, allowed }: ServiceRow): GridRow[] => [
    { label: name, isHead: true, cellOf: (failure) => limitsOf(allowed[failure], failure) },
    ...(option === today || comparison.isAssumed
      ? []
      : [rowOf(today, name, comparison.isOwned ? 'Today' : 'As set up')]),
    rowOf(option, name, 'Proposed'),
  ];
  const evenly = Math.ceil(option.services.length / Math.ceil(option.services.length / PER_PAGE.services));
  return inPages(option.services, evenly).map((services, i) => ({
    label: `Services ${i + 1}`,
    headline: 'What it does for each service',
    detail:
      'Beside each service stand its targets. Each time below them is that of the worst failure of its kind.',
    content: <Grid title="Service" rows={services.flatMap(rowsOf)} />,
    note: KEY,
  }));
};

const billSheets = ({ option, comparison }: ProposalProps): Sheet[] => {
  const [{ bill }, { currency, growthPercent }] = [option, comparison];
  const amount = (value: number) => amountText(value, currency);
  const rows = [
    ...billRowsOf(bill).map(({ label, quantity, unitPrice, estimate, isOwn, key, now, perYear }) => ({
      label,
      cells: [
        exactText(quantity),
        isOwn || estimate !== undefined ? (
          unitPriceText(unitPrice, currency)
        ) : (
          <i key="estimate">{unitPriceText(unitPrice, currency)}</i>
        ),
        ...(isYearly(key) ? ['', amount(perYear)] : [amount(now), '']),
      ],
      isSum: false,
    })),
    { label: 'Total', cells: ['', '', amount(bill.now), amount(bill.perYear)], isSum: true },
  ];
  return inPages(rows, PER_PAGE.items).map((shown, i, all) => ({
    label: `Bill ${i + 1}`,
    headline: `The bill: ${amount(bill.total)} over ${termText(comparison)}`,
    detail: sentences(
      `${paymentsText(bill, currency)}.`,
      option.kind === 'suggested' &&
        `What we buy is sized for ${formatPercent(growthPercent / 100)} growth a year.`,
    ),
    content: (
      <>
        <PaperFigures head={['Item', 'Quantity', 'Unit price', 'Now', 'Each year']} rows={shown} />
        {i === all.length - 1 && (
          <Points
            title="This also holds only if"
            items={conditionsFor(option, comparison).slice(FIRST_CONDITIONS)}
          />
        )}
      </>
    ),
    note: `Italic prices are estimates. ${NOT_COUNTED}`,
  }));
};

export function Proposal({ entries, ...props }: ProposalProps & { entries: Entries }) {
  const sheets = [optionsSheet(props), ...serviceSheets(props), ...billSheets(props)];
  const pages = 1 + sheets.length;
  return (
    <div className="proposal">
      <FirstPage {...props} {...{ entries, pages }} />
      <div className="proposal-sheets">
        {sheets.map(({ label, content, note, ...lead }, i) => (
          <PaperPage key={label} title="Proposal" label={`Proposal: ${label}`} {...lead}>
            {content}
            <Footer page={2 + i} pages={pages}>
              {note}
            </Footer>
          </PaperPage>
        ))}
      </div>
    </div>
  );
}
