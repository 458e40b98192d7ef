/** Services against the six failures. A heading or a cell chooses its case for the picture and the card. */
import { useState } from 'react';
import type { Cell } from '../../../../simulation/domain/failures/outcome.ts';
import {
  FAILURE_KINDS,
  type FailureKind,
  type Strike,
  strikeTitle,
  FAILURE_CLASSES,
  FAILURE_LABELS,
} from '../../../../simulation/domain/failures/strike.ts';
import { Outcome } from './outcome.tsx';
import { Icon } from '../../../../console/ui/controls/icons.tsx';
import type { RiskTable } from '../../model/table/table.ts';
import { rangeText } from '../../model/table/attack.ts';
import { resultText, allowedText } from '../../model/table/text.ts';
import { SHOWN_ROWS, worstRows } from '../../model/table/rows.ts';
import { capitalizeFirst } from '../../../../simulation/domain/text/listed.ts';
import { LinkButton } from '../../../../console/ui/controls/link-button.tsx';
import { worstCellOf } from '../../model/table/columns.ts';
import { FAILURE_ICONS } from '../../../components/failure-icons.ts';
import './outcome-table.css';

/** Each follows "Allowed". */
const WHEN: Record<FailureKind, string> = {
  host: 'for a host',
  storage: 'for storage',
  patching: 'for patching',
  array: 'in a disaster',
  site: 'in a fire',
  ransomware: 'in an attack',
};

/** Without a subject, the choice stands for the worst case of its failure. */
type Props = { table: RiskTable; chosen: FailureKind; onChoose: (strike: Strike) => void };

const tipOf = (cell: Cell): string => {
  const range = rangeText([cell]);
  return `${cell.service}. ${strikeTitle(cell.strike)}: ${resultText(cell)}${range ? `; ${range} in real recoveries` : ''}`;
};

function ResultCell({
  cell,
  isChosen,
  onChoose,
}: Pick<Props, 'onChoose'> & { cell: Cell | undefined; isChosen: boolean }) {
  if (!cell)
    return (
      <td data-chosen={isChosen || undefined} className="risk-waiting">
        Playing…
      </td>
    );
  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions -- the keyboard reaches every case through the heading and the picture
    <td data-chosen={isChosen || undefined} title={tipOf(cell)} onClick={() => onChoose(cell.strike)}>
      <Outcome cell={cell} />
    </td>
  );
}

export function OutcomeTable({ table, chosen, onChoose, isSingle }: Props & { isSingle: boolean }) {
  const [showsAll, setShowsAll] = useState(false);
  const { shown, rest } = worstRows(table, showsAll ? Infinity : SHOWN_ROWS);
  const failures = isSingle ? [chosen] : FAILURE_KINDS;
  const hasTargets = table.services.some((it) => it.hasTargets);
  const cellsOf = (cellIn: (failure: FailureKind) => Cell | undefined) =>
    failures.map((it) => (
      <ResultCell key={it} cell={cellIn(it)} isChosen={!isSingle && it === chosen} onChoose={onChoose} />
    ));
  return (
    <table className="risk-table" aria-label="Services and failures">
      <thead>
        {!isSingle && (
          <tr className="risk-classes" aria-hidden="true">
            <td colSpan={hasTargets ? 2 : 1} aria-label="Services" />
            {Array.from(
              Map.groupBy(failures, (it) => FAILURE_CLASSES[it]),
              ([name, { length }]) => (
                <td key={name} colSpan={length}>
                  <span>{name}</span>
                </td>
              ),
            )}
          </tr>
        )}
        <tr>
          <th scope="col">Downtime</th>
          {hasTargets && (
            <th scope="col" className="risk-allowed">
              Allowed <span>{WHEN[chosen]}</span>
            </th>
          )}
          {failures.map((failure) => (
            <th key={failure} scope="col" data-chosen={(!isSingle && failure === chosen) || undefined}>
              <button
                type="button"
                aria-pressed={failure === chosen}
                onClick={() => onChoose({ failure, subject: null })}
              >
                <Icon name={FAILURE_ICONS[failure]} />
                {FAILURE_LABELS[failure]}
              </button>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {shown.map((index) => {
          const { name, allowed } = table.services[index];
          const { time, loss } = allowedText(allowed[chosen]);
          return (
            <tr key={index}>
              <th scope="row">{name}</th>
              {hasTargets && (
                <td className="risk-allowed" title={loss ? `${time}; ${loss} at most` : undefined}>
                  {time === 'Any' && loss ? capitalizeFirst(loss) : time}
                </td>
              )}
              {cellsOf((failure) => table.columns[failure]?.cells[index])}
            </tr>
          );
        })}
        {rest && (
          <tr>
            <th scope="row" colSpan={hasTargets ? 2 : 1}>
              <LinkButton onClick={() => setShowsAll(true)}>{`${rest.count} more`}</LinkButton>
            </th>
            {cellsOf((failure) => rest.cells[failure])}
          </tr>
        )}
      </tbody>
    </table>
  );
}

/** On a phone: each failure with its worst result. */
export function FailureList({ table, onChoose }: Omit<Props, 'chosen'>) {
  return (
    <ul className="risk-failures" aria-label="Failures">
      {FAILURE_KINDS.map((failure) => {
        const cells = table.columns[failure]?.cells;
        return (
          <li key={failure}>
            <button type="button" onClick={() => onChoose({ failure, subject: null })}>
              <Icon name={FAILURE_ICONS[failure]} />
              <strong>{FAILURE_LABELS[failure]}</strong>{' '}
              {cells ? <Outcome cell={worstCellOf(table, cells)} /> : <span>Playing…</span>}
              <Icon name="chevron-right" size={12} />
            </button>
          </li>
        );
      })}
    </ul>
  );
}
