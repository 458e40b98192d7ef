/** The groups of the filters pane in Hosts. */
import { hostOs, OS_YEARS } from '../../../simulation/domain/versions/cluster-os.ts';
import { useAll } from '../../store/hooks.tsx';
import type { HostRow } from '../../store/selectors/hosts/host-rows.ts';
import { yesOrNo, type FilterGroup } from '../../ui/grid/filters.ts';
import { hostBadgeOf, isEvacuating } from './host-columns.tsx';

const statusOf = (row: HostRow): string =>
  isEvacuating(row) ? 'Evacuating' : hostBadgeOf(row.status, row.node).text;

export const useHostFilters = (): FilterGroup<HostRow>[] => {
  const clusters = new Map(useAll('clusters').map((cluster) => [cluster.id, cluster]));
  // As in Properties, a wrong installation is left for validation to find.
  const systemOf = ({ esx, install, os, cluster }: HostRow): string =>
    esx ? install : `Server ${OS_YEARS[hostOs({ os, otherOs: false }, cluster && clusters.get(cluster))]}`;
  return [
    { title: 'Status', valuesOf: (row) => [statusOf(row)], normal: 'OK' },
    { title: 'Operating system', valuesOf: (row) => [systemOf(row)] },
    yesOrNo('Clustered', ({ clusterName }) => clusterName !== ''),
  ];
};
