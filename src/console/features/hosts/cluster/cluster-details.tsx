import type { CommandName } from '../../../api-hooks/run-action.tsx';
import { isValidationTab } from '../../../../simulation/domain/validation/tab.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import type { ClusterHealth } from '../../../store/selectors/clusters/cluster-health.ts';
import { useEntity } from '../../../store/hooks.tsx';
import { Tabs } from '../../../ui/controls/tabs.tsx';
import type { ViewProps } from '../../../ui/layout/view-props.ts';
import { ClusterNetworks } from './cluster-networks.tsx';
import { ClusterOverview } from './cluster-overview.tsx';
import { ClusterServices } from './cluster-services.tsx';
import { ClusterUpdates } from './cluster-updates.tsx';
import type { HostSlots } from '../slots.ts';

type ClusterDetailsProps = Pick<ViewProps, 'tab' | 'onTab' | 'goTo'> & {
  slots: HostSlots;
  onCommand: (name: CommandName, on: string) => void;
};

/** The details of the cluster that is selected in the tree. */
export function ClusterDetails(props: ClusterDetailsProps & { cluster: ClusterHealth }) {
  const { cluster, slots, tab, onTab, goTo, onCommand } = props;
  const hasRoles = can(useEntity('clusters', cluster.id)?.os, 'roles');
  return (
    <Tabs
      label={`Details of ${cluster.name}`}
      subject={cluster.name}
      value={isValidationTab(tab) ? 'validation' : tab}
      onChange={onTab}
      tabs={[
        {
          id: 'overview',
          title: 'Properties',
          content: () => <ClusterOverview health={cluster} goTo={goTo} />,
        },
        {
          id: 'services',
          title: hasRoles ? 'Roles' : 'Services and Applications',
          content: () => <ClusterServices id={cluster.id} onCommand={onCommand} />,
        },
        {
          id: 'networks',
          title: 'Networks',
          content: () => <ClusterNetworks id={cluster.id} onCommand={onCommand} />,
        },
        {
          id: 'updates',
          title: 'Updates',
          content: () => <ClusterUpdates id={cluster.id} onCommand={onCommand} goTo={goTo} />,
        },
        { id: 'validation', title: 'Validation', content: () => slots.validation(cluster.id) },
        { id: 'performance', title: 'Performance', content: () => slots.performance(cluster.id) },
        { id: 'events', title: 'Events', content: () => slots.events(cluster.id) },
      ]}
    />
  );
}
