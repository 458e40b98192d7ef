/** The headline, the tiles and the picture of each cluster, for paper. The picture has the first fix. */
import type { Analysis } from '../../domain/weak-points/analysis.ts';
import { firstRisk, firstRow, pageOf } from '../../domain/weak-points/page/page.ts';
import { rowsOf } from '../../domain/weak-points/page/rows.ts';
import type { Drawing } from '../plan-picture/drawing.ts';
import { marksOfRisk } from '../plan-picture/marks.ts';
import { PlanPicture } from '../plan-picture/plan-picture.tsx';
import { membersOf } from './members.ts';
import { RiskTiles } from './risk-tiles.tsx';

/** `part`: the cluster that the page Risks opens with, which has its place on the first page of the Report, or all others. */
type RisksSummaryProps = { analysis: Analysis; drawings: readonly Drawing[]; part: 'first' | 'others' };

export function RisksSummary({ analysis, drawings, part }: RisksSummaryProps) {
  const rows = rowsOf(analysis, membersOf(drawings));
  const first = firstRow(analysis, rows, false);
  const ordered = [first, ...rows.filter((row) => row !== first)];
  return (part === 'first' ? [first] : ordered.slice(1)).map((row) => {
    const page = pageOf(analysis, rows, row);
    const risk = firstRisk(page);
    const marks = marksOfRisk(analysis, risk);
    const shown = page.tiles.find(({ id }) => id === risk?.kind);
    // The second platform of a cluster has the same picture.
    const own = ordered.find(({ cluster }) => cluster === row.cluster) === row ? drawings : [];
    return (
      <div key={row.id} className="risks-summary">
        <h3>{page.sentence}</h3>
        <p className="ui-muted">{page.detail}</p>
        {part === 'first' && rows.length > 1 && (
          <p>This page has only one of {rows.length} results. The details have the others.</p>
        )}
        <RiskTiles tiles={page.tiles} />
        {own
          .filter(({ cluster }) => cluster === row.cluster)
          .map((drawing, i) => (
            <PlanPicture key={i} drawing={drawing} marks={marks} />
          ))}
        {own.length > 0 && shown && (
          <p className="ui-muted">
            In the picture: {shown.title}.
            {marks.fix && ' Dashed blue is a proposed fix, which is not part of this design or its price.'}
          </p>
        )}
      </div>
    );
  });
}
