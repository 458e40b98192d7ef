/** The section of a cluster in the Actions pane. */

import type { CommandName } from '../../client/order.tsx';
import { useAll } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/rows.ts';
import { can } from '../../domain/versions.ts';
import type { Action } from '../../ui/action.ts';
import type { ViewProps } from '../../ui/view-props.ts';

type Section = { title: string; actions: Action[] };

/** Returns the section for a cluster, or nothing if the id belongs to something else. */
export const useClusterSection = (
  onCommand: (name: CommandName, on: string | null) => void,
  goTo: ViewProps['goTo'],
): ((id: string | null) => Section[]) => {
  const clusters = useAll('clusters');
  const hosts = useAll('hosts');
  const readOnly = useReadOnly();
  return (id) => {
    const cluster = clusters.find((one) => one.id === id);
    if (!cluster) return [];
    const down =
      cluster.component === null
        ? `${cluster.name} is down. Its configuration cannot be changed until it has quorum.`
        : undefined;
    const nobody = hosts.some((host) => host.cluster === null && host.esx === null)
      ? undefined
      : 'Every host is already a node of a cluster. Add a host first.';
    const form = (name: CommandName, label: string, icon: Action['icon'], obstacle?: string): Action => ({
      id: name,
      label,
      icon,
      disabled: readOnly ?? obstacle,
      run: () => onCommand(name, cluster.id),
    });
    return [
      {
        title: cluster.name,
        actions: [
          {
            id: 'details',
            label: 'Show cluster details',
            icon: 'info',
            run: () => goTo('hosts', null, null, cluster.id),
          },
          {
            id: 'validate',
            label: 'Validate This Cluster',
            icon: 'check',
            run: () => goTo('hosts', null, 'validation', cluster.id),
          },
          {
            id: 'quorum',
            label: 'Configure cluster quorum settings…',
            icon: 'cluster',
            disabled: readOnly ?? down,
            run: () => onCommand('changeQuorum', cluster.id),
          },
          {
            id: 'add-node',
            label: 'Add node…',
            icon: 'host',
            disabled: readOnly ?? down ?? nobody,
            run: () => onCommand('addNode', cluster.id),
          },
          {
            id: 'update',
            label: can(cluster.os, 'clusterAwareUpdating') ? 'Cluster-Aware Updating…' : 'Update cluster…',
            icon: 'refresh',
            word: 'rollingUpdate',
            disabled: readOnly,
            run: () => onCommand('updateCluster', cluster.id),
          },
          {
            id: 'pro',
            label: 'PRO settings…',
            icon: 'hint',
            word: 'proTip',
            disabled: readOnly,
            run: () => onCommand('configurePro', cluster.id),
          },
          {
            id: 'settings',
            label: 'More cluster settings',
            icon: 'settings',
            items: [
              form('configureHeartbeat', 'Heartbeat settings…', 'heart', down),
              ...(can(cluster.os, 'migrationQueue')
                ? [form('configureRoles', 'Migration and balancing…', 'migrate', down)]
                : []),
              form('configureClusterReserve', 'Cluster reserve…', 'settings'),
              form('moveCluster', 'Move to host group…', 'folder'),
            ],
          },
        ],
      },
    ];
  };
};
