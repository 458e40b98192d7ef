/** Tables of the actions that were refused with the change, and of the virtual machines whose results differ. */
import { useState } from 'react';
import type {
  Comparison,
  Difference,
  MeasuredDowntime,
  VmOutcome,
  Pair,
} from '../../../simulation/domain/replay/comparison.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { useClockText } from '../../store/clock.ts';
import { Button } from '../../ui/controls/button.tsx';
import { formatCount } from '../../../lib/format/format.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { PlainTable, type TableColumn } from '../../ui/controls/plain-table.tsx';
import { StatusBadge } from '../../ui/controls/status-badge.tsx';
import { differenceOf, memoryText, outcomeDowntime, outcomeStateText } from './result-text.ts';

function Both({ left, right }: { left: string; right: string }) {
  if (left === right) return <span className="ui-muted">{left}</span>;
  return (
    <>
      {left}
      <span aria-hidden="true"> → </span>
      <span className="ui-visually-hidden"> on the left, </span>
      <b>{right}</b>
      <span className="ui-visually-hidden"> on the right</span>
    </>
  );
}

const column = (
  title: string,
  text: (own: VmOutcome, other: VmOutcome) => string,
): TableColumn<Difference> => ({
  title,
  cell: ({ left, right }) => <Both left={text(left, right)} right={text(right, left)} />,
});

type Named = Pair<VmOutcome | MeasuredDowntime> & { name: string };

const DOWNTIME: TableColumn<Named>[] = [
  {
    title: 'Downtime',
    cell: ({ left, right }) => <Both left={outcomeDowntime(left)} right={outcomeDowntime(right)} />,
  },
  {
    title: 'Difference',
    cell: (row) => {
      const difference = differenceOf(row);
      const none = row.left.isStillDown ? 'cannot tell yet' : 'none';
      return difference ? <StatusBadge {...difference} /> : <span className="ui-muted">{none}</span>;
    },
  },
];

const COLUMNS: TableColumn<Difference>[] = [
  { title: 'Virtual Machine', cell: ({ name }) => name },
  column('Host', ({ host }) => host ?? 'none'),
  column('State', outcomeStateText),
  column('Memory', memoryText),
  ...DOWNTIME,
];

/** Rows are shown in pages, because thousands at once would stall the browser. */
const PAGE = 200;

function LongTable<Row>({
  rows,
  first = PAGE,
  ...table
}: Parameters<typeof PlainTable<Row>>[0] & { first?: number }) {
  const [shown, show] = useState(first);
  return (
    <div>
      <PlainTable {...table} rows={rows.slice(0, shown)} />
      {rows.length > first && (
        <Button onClick={() => show(shown < rows.length ? shown + PAGE : first)}>
          {shown < rows.length
            ? `Show ${Math.min(PAGE, rows.length - shown)} more`
            : `Show only the first ${first}`}
        </Button>
      )}
    </div>
  );
}

type DifferencesProps = { comparison: Comparison; sentences: string; goTo: (at: SimMs) => void };

export function Differences({ comparison, sentences, goTo }: DifferencesProps) {
  const clock = useClockText();
  const { applications, differences, differsFrom, vms, until, right } = comparison;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <section className="compare-tables" aria-label="Differences" tabIndex={0}>
      <div className="compare-failure">
        <p>{sentences}</p>
        {differsFrom !== null && <Button onClick={() => goTo(differsFrom)}>Go to first difference</Button>}
      </div>
      {right.refused.length > 0 && (
        <LongTable
          title={`Actions refused on the right: ${formatCount(right.refused.length)}`}
          first={3}
          rows={right.refused.map((action, place) => ({ ...action, place }))}
          rowId={({ place }) => String(place)}
          columns={[
            {
              title: 'Time',
              cell: ({ at }) => <LinkButton onClick={() => goTo(at)}>{clock(at)}</LinkButton>,
            },
            { title: 'Action on the Left', cell: ({ action }) => action },
            { title: 'Reason', cell: ({ reason }) => reason },
          ]}
        />
      )}
      {applications.length > 0 && (
        <LongTable<Named>
          title={`Applications of guest clusters that differ: ${formatCount(applications.length)}`}
          rows={applications}
          rowId={({ name }) => name}
          columns={[{ title: 'Guest Cluster', cell: ({ name }) => name }, ...DOWNTIME]}
        />
      )}
      <LongTable
        title={`Virtual machines that differ at ${clock(until)}: ${formatCount(differences.length)} of ${formatCount(vms)}`}
        rows={differences}
        rowId={({ name }) => name}
        columns={COLUMNS}
        emptyText="Host, state, memory and downtime are the same on both sides."
      />
    </section>
  );
}
