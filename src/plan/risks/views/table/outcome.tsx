/** One result: the time until a service is back, and its lost work if that misses the target. */
import type { Cell } from '../../../../simulation/domain/failures/outcome.ts';
import { cellText } from '../../model/table/text.ts';
import { isMiss } from '../../../../simulation/domain/failures/judge.ts';
import { Icon } from '../../../../console/ui/controls/icons.tsx';
import './outcome.css';

type Props = { cell: Cell; showsLoss?: boolean; marksMet?: boolean };

export function Outcome({ cell, showsLoss = cell.misses.lostWork, marksMet }: Props) {
  const [{ time, loss }, { verdict, misses, overload, downtimeMs }] = [cellText(cell), cell];
  return (
    <span className="risk-outcome" data-verdict={verdict}>
      {isMiss(cell) && <Icon name="warning" title="Missed" />}
      {marksMet && verdict === 'met' && <Icon name="check" title="Met" />}
      <b data-over={misses.downtime || (downtimeMs === null && verdict !== 'unknown') || undefined}>
        {time}
      </b>{' '}
      {verdict !== 'noCopy' && (showsLoss || overload) && (
        <small data-over={misses.lostWork || misses.load || undefined}>{loss}</small>
      )}
    </span>
  );
}
