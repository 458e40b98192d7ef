/** The clusters of an import as table rows, for the Cost screen and the decision paper. */
import { formatCount, formatPercent, formatQuantity } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { type DesignColumn, type Recommendation, referenceIn } from './recommend.ts';
import type { ClusterRow, Fullness } from './table.ts';

const sizesText = ({ hosts, isGuessed, areCoresGuessed }: ClusterRow): string => {
  const sizes = new Set(
    hosts.map(
      ({ cores, ramGB }) =>
        `${areCoresGuessed && !isGuessed ? '~' : ''}${cores} cores, ${formatCount(ramGB)} GB`,
    ),
  );
  return (
    (sizes.size === 1 ? ` × ${[...sizes][0]}` : ` hosts in ${sizes.size} sizes`) +
    (isGuessed ? ', assumed' : '')
  );
};

const changeText = ({ added: { hosts, ramGB }, replaces }: ClusterRow): string => {
  const parts = [
    replaces > 0 && `replacing ${replaces}`,
    hosts > 0 && `${hosts} new`,
    hosts < 0 && `${-hosts} fewer`,
    ramGB > 0 && `${formatCount(ramGB)} GB to buy`,
  ].filter(Boolean);
  return parts.length > 0 ? ` (${parts.join(', ')})` : '';
};

/** With more clusters, a table of limited length leaves out the sizes of the hosts. */
export const MAX_DETAILED_CLUSTERS = 2;

const shareText = ({ share, isAssumed }: Fullness): string =>
  share === null ? 'unknown' : `${isAssumed ? '~' : ''}${formatPercent(share)}`;

const marginText = ({ margin, hosts }: ClusterRow, isBrief: boolean): string => {
  if (!margin) return hosts.length > 0 ? 'No failover' : '';
  const [memory, cpu] = [margin.memory, margin.processors].map(shareText);
  return isBrief ? `${memory}, ${cpu}` : `Memory ${memory}, CPU ${cpu}`;
};

const fullnessOf = ({ margin }: ClusterRow): number =>
  margin ? Math.max(margin.memory.share ?? 1, margin.processors.share ?? 1) : 1;

/**
 * Clusters that change come first, then the fullest. Those beyond `maxRows` share one row. A single cluster gets no
 * separate price.
 */
export const clusterTable = (
  { design, bill }: DesignColumn,
  { currency, years }: Recommendation,
  maxRows = Infinity,
) => {
  const all = (design.clusters ?? []).toSorted(
    (a, b) =>
      Number(a.machines === 0) - Number(b.machines === 0) ||
      Number(!changeText(a)) - Number(!changeText(b)) ||
      fullnessOf(b) - fullnessOf(a),
  );
  const isBrief = maxRows < Infinity && all.length > MAX_DETAILED_CLUSTERS;
  const named = all.length > maxRows ? all.slice(0, maxRows - 1) : all;
  const [others, split] = [all.slice(named.length), bill.byCluster];
  const priceOf = ({ name }: ClusterRow) => split?.clusters.find((it) => it.name === name)?.total ?? 0;
  const row = (label: string, cells: string[], price: number, isSum = false) => ({
    label,
    cells: split ? [...cells, amountText(price, currency)] : cells,
    isSum,
  });
  const counts = (some: ClusterRow[]) => [
    formatCount(sumOf(some, (it) => it.machines)),
    formatCount(sumOf(some, (it) => it.hosts.length)),
    '',
  ];
  const hasOtherHosts = design.hosts > sumOf(all, ({ hosts }) => hosts.length);
  return {
    heads: [
      'Machines',
      'Hosts',
      isBrief ? 'Memory, CPU after failover' : 'Without the largest host',
      ...(split ? [formatQuantity(years, 'year')] : []),
    ],
    rows: [
      ...named.map((it) =>
        row(
          it.label ?? it.name,
          [
            formatCount(it.machines),
            it.hosts.length + (isBrief || it.hosts.length === 0 ? '' : sizesText(it)) + changeText(it),
            marginText(it, isBrief),
          ],
          priceOf(it),
        ),
      ),
      ...(others.length > 0 ? [row(`${others.length} more`, counts(others), sumOf(others, priceOf))] : []),
      ...(!split && all.length > 0 && design.shape.replicaHosts && hasOtherHosts
        ? [row('Replicas', ['', formatCount(design.shape.replicaHosts), ''], 0)]
        : []),
      ...(split
        ? [
            row(hasOtherHosts ? 'Other hosts, shared parts' : 'Shared parts', ['', '', ''], split.shared),
            row('Total', hasOtherHosts ? ['', '', ''] : counts(all), bill.total, true),
          ]
        : []),
    ],
  };
};

/**
 * Returns the column whose clusters a paper lists. The column for the present hosts may show a design other than the
 * open one.
 */
export const listedColumnIn = (result: Recommendation): DesignColumn => {
  const [{ recommended, closest, columns }, own] = [result, referenceIn(result)];
  return recommended ?? closest ?? columns.find(({ key }) => key === own.key) ?? own;
};
