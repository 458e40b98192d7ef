/** The headline, the tiles and the picture of each cluster, for paper. The picture has the first fix. */
import type { Analysis } from '../../domain/weak-points/analysis.ts';
import { firstRisk, pageOf } from '../../domain/weak-points/page/page.ts';
import { rowsOf } from '../../domain/weak-points/page/rows.ts';
import type { Drawing } from '../plan-picture/drawing.ts';
import { marksOfRisk } from '../plan-picture/marks.ts';
import { PlanPicture } from '../plan-picture/plan-picture.tsx';
import { membersOf } from './members.ts';
import { RiskTiles } from './risk-tiles.tsx';

export function RisksSummary({ analysis, drawings }: { analysis: Analysis; drawings: readonly Drawing[] }) {
  const rows = rowsOf(analysis, membersOf(drawings));
  return rows.map((row) => {
    const page = pageOf(analysis, rows, row);
    // The second platform of a cluster has the same picture.
    const own = rows.find(({ cluster }) => cluster === row.cluster) === row ? drawings : [];
    return (
      <div key={row.id} className="risks-summary">
        <h3>{page.sentence}</h3>
        <p className="ui-muted">{page.detail}</p>
        <RiskTiles tiles={page.tiles} />
        {own
          .filter(({ cluster }) => cluster === row.cluster)
          .map((drawing, i) => (
            <PlanPicture key={i} drawing={drawing} marks={marksOfRisk(analysis, firstRisk(page))} />
          ))}
      </div>
    );
  });
}
