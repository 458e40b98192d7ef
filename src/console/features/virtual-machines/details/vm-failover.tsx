/** The failover settings of a virtual machine's group and resource. */
import { maxFailovers } from '../../../../simulation/domain/clusters/failover-threshold.ts';
import { POLICIES_2008, policiesOf } from '../../../../simulation/domain/clusters/policies.ts';
import type { NodeId } from '../../../../simulation/domain/ids.ts';
import type { Group, Resource } from '../../../../simulation/domain/records/groups.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { useEntity, useNameOf } from '../../../store/hooks.tsx';
import { formatDuration } from '../../../../lib/format/format.ts';
import { PropertyList } from '../../../ui/controls/property-list.tsx';
import { roleProperties } from '../properties/role-properties.ts';

export function VmFailover({ vm }: { vm: Vm }) {
  const nameOf = useNameOf();
  const group = useEntity('groups', vm.group);
  const cluster = useEntity('clusters', group?.cluster);
  const resource = useEntity('resources', vm.resource);
  if (!group || !cluster || !resource) return null;
  const named = (nodes: readonly NodeId[], none: string) => nodes.map(nameOf).join(', ') || none;
  const failoverLimit = maxFailovers(group, cluster);
  return (
    <PropertyList
      title="Failover"
      word="failover"
      properties={[
        { name: 'Preferred owners', word: 'preferredOwners', value: named(group.preferredOwners, 'None') },
        {
          name: 'Possible owners',
          word: 'possibleOwners',
          value: named(resource.possibleOwners ?? [], 'All nodes'),
        },
        {
          name: 'Anti-affinity class',
          word: 'antiAffinity',
          value: group.antiAffinity.join(', ') || 'None',
        },
        ...roleProperties(group, cluster),
        { name: 'Failback', word: 'failback', value: failbackText(group) },
        {
          name: 'Failovers',
          word: 'maximumFailures',
          value: `At most ${failoverLimit} in ${formatDuration(group.failoverPeriodMs)}, then the group stays Failed`,
        },
        { name: 'Automatic start', value: startText(group) },
        { name: 'Response to failure', word: 'restartPolicy', value: restartText(resource) },
        { name: 'Health checks', value: healthCheckText(resource) },
      ]}
    />
  );
}

/** Auto start applies after a failover, and persistent mode when the cluster starts. */
const startText = ({ autoStart, persistent, role }: Group): string => {
  if (role?.priority === 'none') return 'Never';
  const times = [persistent && 'when the cluster starts', autoStart && 'after a failover'].filter(Boolean);
  return times.length === 0 ? 'Never' : times.join(' and ').replace(/^./, (first) => first.toUpperCase());
};

const hour = (of: number): string => `${String(of).padStart(2, '0')}:00`;

const failbackText = ({ autoFailback, failbackWindow }: Group): string => {
  if (!autoFailback) return 'Off';
  if (failbackWindow === null) return 'Immediately';
  const { start, end } = failbackWindow;
  return `Between ${hour(start)} and ${hour(start === end ? (end + 1) % 24 : end)}`;
};

const restartText = (resource: Resource): string => {
  const { restartAction, restartThreshold, restartPeriodMs } = policiesOf(resource);
  if (restartAction === 0) return 'None: the virtual machine stays Failed';
  const restarts = `${restartThreshold === 1 ? 'One restart' : `${restartThreshold} restarts`} in ${formatDuration(restartPeriodMs)}`;
  return restartAction === 1 ? `${restarts}, no failover` : `${restarts}, then failover`;
};

const healthCheckText = (resource: Resource): string => {
  const { looksAliveMs, isAliveMs } = policiesOf(resource);
  const isDefault = looksAliveMs === POLICIES_2008.looksAliveMs && isAliveMs === POLICIES_2008.isAliveMs;
  const text = `Basic every ${formatDuration(looksAliveMs)}, thorough every ${formatDuration(isAliveMs)}`;
  return isDefault ? text : `${text} (not the default)`;
};
