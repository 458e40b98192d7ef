/** The headline, the tiles and the picture of each cluster, for paper, and the fix to start with. */
import type { ReactNode } from 'react';
import type { Analysis, Trial } from '../../domain/weak-points/analysis.ts';
import { cardOf } from '../../domain/weak-points/page/card.ts';
import { firstRisk, firstRow, pageOf } from '../../domain/weak-points/page/page.ts';
import { fixOf } from '../../domain/weak-points/page/risk.ts';
import { rowsOf } from '../../domain/weak-points/page/rows.ts';
import { inOrder } from '../../domain/weak-points/page/tiles.ts';
import type { Drawing } from '../plan-picture/drawing.ts';
import { marksOfRisk } from '../plan-picture/marks.ts';
import { PlanPicture } from '../plan-picture/plan-picture.tsx';
import { membersOf } from './members.ts';
import { RiskTiles } from './risk-tiles.tsx';

/** `part`: the cluster that the page Risks opens with, which has its place on the first page of the Report, or all others. */
type RisksSummaryProps = {
  analysis: Analysis;
  drawings: readonly Drawing[];
  part: 'first' | 'others';
  price: (trial: Trial) => ReactNode;
};

export function RisksSummary({ analysis, drawings, part, price }: RisksSummaryProps) {
  const rows = rowsOf(analysis, membersOf(drawings));
  const first = firstRow(analysis, rows, false);
  const ordered = [first, ...(part === 'first' ? [] : rows.filter((row) => row !== first))];
  return ordered.map((row) => {
    const page = pageOf(analysis, rows, row);
    const risk = firstRisk(page);
    const marks = marksOfRisk(analysis, risk);
    const shown = page.tiles.find(({ id }) => id === risk?.kind);
    // The second platform of a cluster has the same picture.
    const isDrawn = ordered.find(({ cluster }) => cluster === row.cluster) === row;
    const picture = isDrawn && (
      <div className="risks-pictured">
        {drawings
          .filter(({ cluster }) => cluster === row.cluster)
          .map((drawing, i) => (
            <PlanPicture key={i} drawing={drawing} marks={marks} />
          ))}
        {shown && (
          <p className="ui-muted">
            In the picture: {shown.title}.{marks.fix && ' Dashed blue is the proposed fix.'}
          </p>
        )}
      </div>
    );
    // It is printed only if the first page has no room for it.
    if (part === 'others' && row === first)
      return (
        <div key={row.id} className="risks-summary risks-moved">
          {picture}
        </div>
      );
    const advised = inOrder(page.risks).find(fixOf);
    const fix = advised && cardOf(analysis, row, advised).fix;
    return (
      <div key={row.id} className="risks-summary">
        <h3>{page.sentence}</h3>
        <p className="ui-muted">
          {page.detail}
          {part === 'first' &&
            rows.length > 1 &&
            ` This is one of ${rows.length} results; the details have the others.`}
        </p>
        <RiskTiles tiles={page.tiles} />
        {picture}
        {fix && (
          <div className="risks-advice">
            Proposed, and not part of this design or its price: <b>{fix.heading}.</b> {fix.text}{' '}
            {price(fix.trial)}
          </div>
        )}
      </div>
    );
  });
}
