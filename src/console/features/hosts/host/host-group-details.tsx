/** The details of the host group that is selected in the tree. */
import { hostGroupPath } from '../../../../simulation/domain/hosts/host-groups.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import type { HostGroup } from '../../../../simulation/domain/records/hardware.ts';
import { formatCount, formatMB } from '../../../../lib/format/format.ts';
import { useAll } from '../../../store/hooks.tsx';
import type { HostRow } from '../../../store/selectors/hosts/host-rows.ts';
import { PropertyList } from '../../../ui/controls/property-list.tsx';
import { Tabs } from '../../../ui/controls/tabs.tsx';
import type { ViewProps } from '../../../ui/layout/view-props.ts';
import type { HostSlots } from '../slots.ts';

type HostGroupDetailsProps = Pick<ViewProps, 'tab' | 'onTab'> & {
  group: HostGroup;
  /** Includes the hosts of subgroups. */
  hosts: readonly HostRow[];
  slots: HostSlots;
};

export function HostGroupDetails({ group, hosts, tab, onTab, slots }: HostGroupDetailsProps) {
  const groups = useAll('hostGroups');
  const clusters = new Set(hosts.flatMap(({ clusterName }) => clusterName || []));
  const children = groups.filter(({ parent }) => parent === group.id);
  const properties = [
    { name: 'Path', value: hostGroupPath(new Map(groups.map((it) => [it.id, it])), group.id) },
    { name: 'Host groups', value: listed(children.map(({ name }) => name)) || 'None' },
    { name: 'Clusters', value: listed([...clusters]) || 'None' },
    { name: 'Hosts', value: formatCount(hosts.length) },
    { name: 'Memory', value: formatMB(hosts.reduce((sum, { ramMB }) => sum + ramMB, 0)) },
  ];
  return (
    <Tabs
      label={`Details of ${group.name}`}
      subject={group.name}
      value={tab}
      onChange={onTab}
      tabs={[
        {
          id: 'overview',
          title: 'Properties',
          content: () => <PropertyList title="Host group" properties={properties} />,
        },
        { id: 'events', title: 'Events', content: () => slots.events(group.id) },
      ]}
    />
  );
}
