/** The failures of two hosts, as a grid with one stop for the Tab key. */
import { memo, useState, type KeyboardEvent, type SyntheticEvent } from 'react';
import type { Analysis, FailureCase, CaseCell } from '../model/analysis.ts';
import { caseTitle, cellLabel, caseCellText, verdictLabel, downReasonsText } from '../model/text.ts';
import { spotAfter, type MatrixPosition, type HostPairMatrix } from './squares.ts';
import { CALCULATED_SIGN, VERDICT_APPEARANCES, NOT_YET, VerdictBadge } from './verdict.tsx';
import type { WatchFailure } from './risk-list.tsx';
import './host-matrix.css';

/** With more hosts, columns have numbers instead of names, and cells have signs instead of words. */
export const MAX_HOSTS_WITH_LABELS = 8;

type BoxProps = MatrixPosition & {
  failure?: FailureCase;
  cell: CaseCell | null;
  hasWords: boolean;
  isStop: boolean;
};

const signOf = ({ isCalculated, verdict }: CaseCell): string =>
  isCalculated ? CALCULATED_SIGN : VERDICT_APPEARANCES[verdict].sign;

const Box = memo(function Box({ row, column, failure, cell, hasWords, isStop }: BoxProps) {
  const label = cell && cellLabel(cell);
  const description = cell ? [...new Set([verdictLabel(cell), label])].join(', ') : NOT_YET;
  return (
    <td
      tabIndex={isStop ? 0 : -1}
      data-row={row}
      data-column={column}
      data-verdict={failure ? cell?.verdict : 'none'}
      data-calculated={cell?.isCalculated}
      aria-label={failure ? `${caseTitle(failure)}: ${description}` : 'No such failure'}
    >
      {cell && (hasWords ? <VerdictBadge cell={cell} text={label!} /> : signOf(cell))}
    </td>
  );
});

const spotOf = ({ target }: SyntheticEvent): MatrixPosition | null => {
  const box = (target as Element).closest('td');
  return box && { row: Number(box.dataset.row), column: Number(box.dataset.column) };
};

type HostMatrixProps = {
  label: string;
  /** The corner header, which says what the rows are. */
  corner: string;
  square: HostPairMatrix;
  analysis: Analysis;
  watch: WatchFailure;
};

export function HostMatrix({ label, corner, square, analysis: { cases, cells }, watch }: HostMatrixProps) {
  const { hosts, places } = square;
  const hasWords = hosts.length <= MAX_HOSTS_WITH_LABELS;
  const [stop, setStop] = useState<MatrixPosition>({ row: 0, column: 1 });
  const [describedIndex, setDescribedIndex] = useState<number | null>(null);
  const placeOf = (event: SyntheticEvent) => {
    const spot = spotOf(event);
    return spot && places[spot.row][spot.column];
  };
  const play = (event: SyntheticEvent) => {
    const place = placeOf(event);
    if (place !== null && cells[place] && cells[place].verdict !== 'unknown') watch(place);
  };
  const point = (event: SyntheticEvent) => setDescribedIndex(placeOf(event) ?? describedIndex);
  const onKeyDown = (event: KeyboardEvent<HTMLTableElement>) => {
    const to = spotAfter(event, stop, hosts.length);
    if (to) event.currentTarget.querySelectorAll('td')[to.row * hosts.length + to.column].focus();
    else if (event.key === 'Enter' || (event.key === ' ' && !event.ctrlKey)) play(event);
    else return;
    event.preventDefault();
  };
  return (
    <div className="weak-matrix" data-size={hasWords ? 'words' : 'signs'}>
      <div>
        <table
          // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-to-interactive-role -- ARIA builds a grid on a table
          role="grid"
          aria-label={label}
          onClick={play}
          onKeyDown={onKeyDown}
          onPointerMove={point}
          onFocus={(event) => {
            setStop(spotOf(event) ?? stop);
            point(event);
          }}
        >
          <thead>
            <tr>
              <th scope="col">{corner}</th>
              {hosts.map((host, column) => (
                <th key={host} scope="col" aria-label={host}>
                  {hasWords ? host : column + 1}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {hosts.map((host, row) => (
              <tr key={host}>
                <th scope="row" aria-label={host}>
                  {!hasWords && <span>{row + 1}</span>}
                  {host}
                </th>
                {places[row].map((place, column) => (
                  <Box
                    key={hosts[column]}
                    row={row}
                    column={column}
                    failure={place === null ? undefined : cases[place]}
                    cell={place === null ? null : cells[place]}
                    hasWords={hasWords}
                    isStop={row === stop.row && column === stop.column}
                  />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <CellDescription
        failure={describedIndex === null ? null : cases[describedIndex]}
        cell={describedIndex === null ? null : cells[describedIndex]}
      />
    </div>
  );
}

/** Describes the hovered or focused cell in whole sentences. */
function CellDescription({ failure, cell }: { failure: FailureCase | null; cell: CaseCell | null }) {
  return (
    <p className="weak-told">
      {failure === null ? (
        <span className="ui-muted">Choose a cell to watch its failure.</span>
      ) : (
        <>
          <strong>{caseTitle(failure)}.</strong>{' '}
          {cell ? `${caseCellText(cell)} ${downReasonsText(cell.reasons)}` : `${NOT_YET}.`}
        </>
      )}
    </p>
  );
}
