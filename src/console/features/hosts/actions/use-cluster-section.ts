/** The section of a cluster in the Actions pane. */

import type { CommandName } from '../../../api-hooks/run-action.tsx';
import { offerText, type OfferedAction } from '../../../../simulation/domain/forecasts/offers.ts';
import { useAll } from '../../../store/hooks.tsx';
import { useReadOnly } from '../../../store/selectors/rows.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import type { Action } from '../../../ui/menus/action.ts';
import type { ViewProps } from '../../../ui/layout/view-props.ts';
import { nextVersion } from '../../../../simulation/domain/versions/rolling-upgrade.ts';
import { useObjectExtras } from '../../../components/picture/object-extras.tsx';

type Section = { title: string; actions: Action[] };

/** Returns a function that builds the section for a cluster id, or no section for any other id. */
export const useClusterSection = (
  onCommand: (name: CommandName, on: string | null) => void,
  goTo: ViewProps['goTo'],
): ((id: string | null) => Section[]) => {
  const clusters = useAll('clusters');
  const hosts = useAll('hosts');
  const readOnly = useReadOnly();
  const extras = useObjectExtras();
  return (id) => {
    const cluster = clusters.find((one) => one.id === id);
    if (!cluster) return [];
    const noBareHost = hosts.some((host) => host.cluster === null && host.esx === null)
      ? undefined
      : 'Every host is already a node of a cluster. Add a host first.';
    const form = (name: CommandName, label: string, icon: Action['icon']): Action => ({
      id: name,
      label,
      icon,
      disabled: readOnly,
      run: () => onCommand(name, cluster.id),
    });
    const asking = (name: OfferedAction, label: string, icon: Action['icon']): Action => ({
      ...form(name, label, icon),
      asks: offerText(name, cluster.id),
    });
    return [
      {
        title: cluster.name,
        actions: [
          ...(extras?.menusOn(cluster.id) ?? []),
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
            disabled: readOnly,
            asks: offerText('changeQuorum', cluster.id),
            run: () => onCommand('changeQuorum', cluster.id),
          },
          {
            id: 'add-node',
            label: 'Add node…',
            icon: 'host',
            disabled: readOnly ?? noBareHost,
            asks: offerText('addNode', cluster.id),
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
          ...((nextVersion(cluster.os) ?? cluster.poolOs)
            ? [form('upgradeCluster', 'Upgrade cluster…', 'refresh')]
            : []),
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
              asking('configureHeartbeat', 'Heartbeat settings…', 'heart'),
              ...(can(cluster.os, 'migrationQueue')
                ? [asking('configureRoles', 'Migration and balancing…', 'migrate')]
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
