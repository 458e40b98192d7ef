/** The clusters of an import as the rows of a table, for Cost and for the paper. */
import { formatCount, formatPercent, formatQuantity } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { amountText } from '../money/amount-text.ts';
import type { Column, Recommendation } from './recommend.ts';
import type { ClusterRow, Fullness } from './table.ts';

const hostsText = (hosts: ClusterRow['hosts']): string => {
  const sizes = new Set(hosts.map(({ cores, ramGB }) => `${cores} cores, ${formatCount(ramGB)} GB`));
  return sizes.size === 1 ? `${hosts.length} × ${[...sizes][0]}` : `${hosts.length} of ${sizes.size} sizes`;
};

const shareText = ({ share, isAssumed }: Fullness): string =>
  share === null ? 'unknown' : `${isAssumed ? '~' : ''}${formatPercent(share)}`;

const marginText = ({ margin }: ClusterRow): string =>
  margin ? `Memory ${shareText(margin.memory)}, CPU ${shareText(margin.processors)}` : 'No failover';

const fullnessOf = ({ margin }: ClusterRow): number =>
  margin ? Math.max(margin.memory.share ?? 1, margin.processors.share ?? 1) : 1;

/** The fullest come first. Beyond `most` rows, the others share one. A single cluster has no price of its own. */
export const clusterTable = (
  { design, bill }: Column,
  { currency, years }: Recommendation,
  most = Infinity,
) => {
  const all = (design.clusters ?? []).toSorted((a, b) => fullnessOf(b) - fullnessOf(a));
  const named = all.length > most ? all.slice(0, most - 1) : all;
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
      'Without the largest host',
      ...(split ? [formatQuantity(years, 'year')] : []),
    ],
    rows: [
      ...named.map((it) =>
        row(it.name, [formatCount(it.machines), hostsText(it.hosts), marginText(it)], priceOf(it)),
      ),
      ...(others.length > 0 ? [row(`${others.length} more`, counts(others), sumOf(others, priceOf))] : []),
      ...(split
        ? [
            row(hasOtherHosts ? 'Other hosts, shared parts' : 'Shared parts', ['', '', ''], split.shared),
            row('Total', hasOtherHosts ? ['', '', ''] : counts(all), bill.total, true),
          ]
        : []),
    ],
  };
};
