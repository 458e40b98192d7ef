/** A row for each cluster of an import, with its hosts, its margin and its part of the price. */
import { clusterTable, MAX_DETAILED_CLUSTERS, listedColumnIn } from '../../model/cluster-text.ts';
import type { DesignColumn, Recommendation } from '../../model/recommend.ts';
import { PaperPage } from '../../../../console/components/paper/page.tsx';
import { PaperFigures } from '../../../../console/components/paper/table.tsx';
import { ourName } from '../../model/alternatives.ts';

/** The number of clusters that fit on the page to be signed. */
export const MAX_CLUSTERS = 5;

type ClustersProps = { decision: Recommendation; column: DesignColumn; max?: number; title?: string };

export function Clusters({ decision, column, max, title = 'Cluster' }: ClustersProps) {
  const { heads, rows } = clusterTable(column, decision, max);
  return <PaperFigures head={[title, ...heads]} rows={rows} />;
}

export function AllClusters({ decision }: Pick<ClustersProps, 'decision'>) {
  const column = listedColumnIn(decision);
  const { length } = column.design.clusters ?? [];
  return (
    length > MAX_DETAILED_CLUSTERS && (
      <PaperPage
        title="Clusters"
        headline={`All ${length} clusters`}
        detail={`${ourName(column, decision)}. Those that change come first, and then the fullest.`}
      >
        <Clusters decision={decision} column={column} />
      </PaperPage>
    )
  );
}
