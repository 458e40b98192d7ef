import { FaultDialog } from '../../../console/features/faults/fault-dialog.tsx';
import { AddHostDialog } from '../../../console/features/hosts/setup/add-host-dialog.tsx';
import { ClusterNetworks } from '../../../console/features/hosts/cluster/cluster-networks.tsx';
import { ClusterOverview } from '../../../console/features/hosts/cluster/cluster-overview.tsx';
import { ClusterServices } from '../../../console/features/hosts/cluster/cluster-services.tsx';
import { ClusterUpdates } from '../../../console/features/hosts/cluster/cluster-updates.tsx';
import { CreateClusterDialog } from '../../../console/features/hosts/setup/create-cluster-dialog.tsx';
import { EvacuateDialog } from '../../../console/features/hosts/actions/evacuate-dialog.tsx';
import { HostOverview } from '../../../console/features/hosts/host/host-overview.tsx';
import { HostStorage } from '../../../console/features/hosts/host/host-storage.tsx';
import { HostSummary } from '../../../console/features/hosts/host/host-summary.tsx';
import { HostVms } from '../../../console/features/hosts/host/host-vms.tsx';
import { HostsView } from '../../../console/features/hosts/hosts-view.tsx';
import { MaintenanceDialog } from '../../../console/features/hosts/actions/maintenance-dialog.tsx';
import { PauseDialog } from '../../../console/features/hosts/actions/pause-dialog.tsx';
import { UpdateDialog } from '../../../console/features/hosts/actions/update-dialog.tsx';
import { ReplicationPart } from '../../../console/features/performance/replication-part.tsx';
import { FailoverDialog } from '../../../console/features/sites/failover-dialog.tsx';
import { SitesView } from '../../../console/features/sites/sites-view.tsx';
import { ArrayOverview } from '../../../console/features/storage/array-details.tsx';
import { LunDialog } from '../../../console/features/storage/lun-dialog.tsx';
import { LunOverview } from '../../../console/features/storage/lun-overview.tsx';
import { LunSummary } from '../../../console/features/storage/lun-summary.tsx';
import { LunVms } from '../../../console/features/storage/lun-vms.tsx';
import { StorageView } from '../../../console/features/storage/storage-view.tsx';
import { ValidationTab } from '../../../console/features/validation/validation.tsx';
import { clusterHealth } from '../../../console/store/selectors/clusters/cluster-health.ts';
import { hostRows } from '../../../console/store/selectors/hosts/host-rows.ts';
import { lunRows } from '../../../console/store/selectors/storage/lun-rows.ts';
import { useMeasuredHosts } from '../../../console/store/selectors/hosts/measured-hosts.ts';
import { AROUND, nothing, withId, type Pane } from './pane.ts';

function HostProperties({ id }: { id: string }) {
  return <HostOverview row={withId(useMeasuredHosts(), id)} />;
}

export const HARDWARE_PANES: Record<string, Pane> = {
  'host-list': ([id]) => <HostsView {...AROUND} selected={id ?? null} />,
  'host-summary': ([id], store) => <HostSummary {...AROUND} row={withId(hostRows(store), id)} actions={[]} />,
  'host-properties': ([id]) => <HostProperties id={id} />,
  'host-vms': ([id], store) => <HostVms {...AROUND} host={withId(hostRows(store), id)} />,
  'host-storage': ([id], store) => <HostStorage {...AROUND} host={withId(hostRows(store), id)} />,
  'host-kill': ([id]) => <FaultDialog {...AROUND} host={id ?? null} open />,
  'host-pause': ([id], store) => <PauseDialog {...AROUND} host={withId(hostRows(store), id)} />,
  'host-evacuate': ([id], store) => <EvacuateDialog {...AROUND} host={withId(hostRows(store), id)} />,
  'host-maintenance': ([id], store) => <MaintenanceDialog {...AROUND} host={withId(hostRows(store), id)} />,
  'host-add': ([id]) => <AddHostDialog {...AROUND} on={id} />,
  'cluster-create': () => <CreateClusterDialog {...AROUND} />,
  'cluster-properties': ([id], store) => (
    <ClusterOverview {...AROUND} health={withId(clusterHealth(store), id)} />
  ),
  'cluster-roles': ([id]) => <ClusterServices {...AROUND} id={id} />,
  'cluster-networks': ([id]) => <ClusterNetworks {...AROUND} id={id} />,
  'cluster-updates': ([id]) => <ClusterUpdates {...AROUND} id={id} />,
  'cluster-update': ([id]) => <UpdateDialog {...AROUND} cluster={id} />,
  'cluster-validation': ([id]) => <ValidationTab {...AROUND} cluster={id} tab="findings" />,
  'lun-list': ([id]) => <StorageView {...AROUND} selected={id ?? null} />,
  'lun-summary': ([id], store) => <LunSummary {...AROUND} row={withId(lunRows(store), id)} />,
  'lun-properties': ([id], store) => <LunOverview {...AROUND} row={withId(lunRows(store), id)} />,
  'lun-vms': ([id], store) => <LunVms {...AROUND} row={withId(lunRows(store), id)} />,
  'lun-dialog': ([kind, id], store) => (
    <LunDialog {...AROUND} of={{ kind, lun: withId(lunRows(store), id) }} />
  ),
  'array-new-lun': ([array]) => <LunDialog {...AROUND} of={{ kind: 'create', array, within: null }} />,
  'array-properties': ([id]) => <ArrayOverview id={id} />,
  'array-replication': ([id]) => <ReplicationPart array={id} />,
  'site-list': () => <SitesView {...AROUND} picture={null} onDetails={nothing} onReplica={AROUND.onDialog} />,
  'site-failover': ([id]) => <FailoverDialog {...AROUND} site={id} to={null} toReplicas={nothing} />,
};
