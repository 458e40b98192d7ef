/** The results of double failures: two hosts at once, and one host while another is in maintenance. */
import { useMemo } from 'react';
import type { Analysis, CaseVerdict } from '../model/analysis.ts';
import { VERDICT_LABELS } from '../model/text.ts';
import { Caveats, caveatsIn } from './caveats.tsx';
import { HostMatrix, MAX_HOSTS_WITH_LABELS } from './host-matrix.tsx';
import { pairGroupsOf, type PairGroup } from './pair-groups.ts';
import { squaresOf, type HostPairMatrix } from './squares.ts';
import { CALCULATED_SIGN, VERDICT_APPEARANCES } from './verdict.tsx';
import type { WatchFailure } from './risk-list.tsx';

const LABELS = {
  pair: {
    title: 'Two hosts at once',
    corner: 'Lost',
    how: 'The hosts of the row and of the column lose power together.',
  },
  maintenance: {
    title: 'One host in maintenance, another one lost',
    corner: 'In maintenance',
    how: 'The host of the row is emptied and shut down. Then the host of the column loses power.',
  },
};

/**
 * Hidden from screen readers, which read the label of each cell. It omits `losesDisks`: no failover follows the loss of
 * two hosts, so no disk is lost.
 */
const legend = (hasCalculated: boolean) => (
  <ul className="weak-legend" aria-hidden="true">
    {(Object.keys(VERDICT_APPEARANCES) as CaseVerdict[])
      .filter((verdict) => verdict !== 'losesDisks')
      .map((verdict) => (
        <li key={verdict}>
          <span data-verdict={verdict}>{VERDICT_APPEARANCES[verdict].sign}</span>
          {VERDICT_LABELS[verdict]}
        </li>
      ))}
    {hasCalculated && (
      <li>
        <span data-calculated>{CALCULATED_SIGN}</span>
        {VERDICT_LABELS.recovers}: calculated, not played
      </li>
    )}
  </ul>
);

/** With more hosts, the matrix is wider than paper, so print lists the pairs instead. */
const MAX_ON_PAPER = 5;

type DoubleFailuresProps = {
  kind: keyof typeof LABELS;
  analysis: Analysis;
  watch: WatchFailure;
  isPaper: boolean;
};

export function DoubleFailures({ kind, analysis, watch, isPaper }: DoubleFailuresProps) {
  const { cases, cells } = analysis;
  const squares = useMemo(() => squaresOf(cases, kind), [cases, kind]);
  const { title, corner, how } = LABELS[kind];
  const isListed = ({ hosts }: HostPairMatrix) => isPaper && hosts.length > MAX_ON_PAPER;
  const hasWords = squares
    .filter((one) => !isListed(one))
    .map(({ hosts }) => hosts.length <= MAX_HOSTS_WITH_LABELS);
  if (squares.length === 0) return null;
  return (
    <section aria-labelledby={`weak-${kind}`}>
      <h4 id={`weak-${kind}`}>{title}</h4>
      {hasWords.length > 0 && (
        <p className="ui-muted">
          {how} {hasWords.includes(true) && 'Where everything comes back, a cell shows the longest outage.'}
        </p>
      )}
      {hasWords.includes(false) &&
        legend(cells.some((cell, place) => cell?.isCalculated && cases[place].kind === kind))}
      {squares.map((square) => {
        const label = square.cluster === null ? title : `${title}: ${square.cluster}`;
        return (
          <div key={square.cluster}>
            {squares.length > 1 && <h5>{square.cluster}</h5>}
            <Caveats
              topics={caveatsIn(square.places.flat().map((place) => (place === null ? null : cells[place])))}
            />
            {isListed(square) ? (
              <PairList label={label} groups={pairGroupsOf(square, analysis)} />
            ) : (
              <HostMatrix label={label} corner={corner} square={square} analysis={analysis} watch={watch} />
            )}
          </div>
        );
      })}
    </section>
  );
}

function PairList({ label, groups }: { label: string; groups: readonly PairGroup[] }) {
  return (
    <ul className="weak-pairs" aria-label={label}>
      {groups.map(({ heading, worst, pairs }) => (
        <li key={heading}>
          <b>{heading}</b> {worst}
          {pairs.map((text) => (
            <p key={text}>{text}</p>
          ))}
        </li>
      ))}
    </ul>
  );
}
