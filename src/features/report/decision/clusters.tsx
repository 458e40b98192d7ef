/** A row for each cluster of an import, with its hosts, its margin and its part of the price. */
import { clusterTable } from '../../../domain/targets/cluster-text.ts';
import type { Column, Recommendation } from '../../../domain/targets/recommend.ts';
import { Page } from './page.tsx';
import { Table } from './table.tsx';

/** The page that is signed has room for so many. */
export const MOST_CLUSTERS = 4;

type ClustersProps = { decision: Recommendation; column: Column; most?: number; title?: string };

export function Clusters({ decision, column, most, title = 'Cluster' }: ClustersProps) {
  const { heads, rows } = clusterTable(column, decision, most);
  return (
    rows.length > 0 && (
      <Table head={[title, ...heads]}>
        {rows.map(({ label, cells, isSum }, i) => (
          <tr key={i} data-sum={isSum || undefined}>
            <th scope="row">{label}</th>
            {cells.map((cell, k) => (
              <td key={heads[k]}>{cell}</td>
            ))}
          </tr>
        ))}
      </Table>
    )
  );
}

export function AllClusters({ decision }: Pick<ClustersProps, 'decision'>) {
  const column = decision.recommended ?? decision.closest ?? decision.yours;
  const { length } = column.design.clusters ?? [];
  return (
    length > MOST_CLUSTERS && (
      <Page
        title="Clusters"
        headline={`All ${length} clusters`}
        detail={`${column.name}. The fullest come first.`}
      >
        <Clusters decision={decision} column={column} />
      </Page>
    )
  );
}
