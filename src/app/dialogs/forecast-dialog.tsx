/** Opens the dialog with the forecast for an action that was chosen in the search. */
import type { ClusterId, HostId, SiteId, VmId } from '../../simulation/domain/ids.ts';
import type { ClusterOs } from '../../simulation/domain/versions/cluster-os.ts';
import type { ForecastRequest } from '../../console/features/commands/steps.ts';
import { useHostRows } from '../../console/store/selectors/rows.ts';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { useRoute } from '../../console/routing/routing.ts';

export const FaultDialog = lazyComponent(
  async () => (await import('../../console/features/faults/fault-dialog.tsx')).FaultDialog,
);
export const MigrateDialog = lazyComponent(
  async () =>
    (await import('../../console/features/virtual-machines/migrate/migrate-dialog.tsx')).MigrateDialog,
);
const DeployDialog = lazyComponent(
  async () => (await import('../../console/features/library/deploy-dialog.tsx')).DeployDialog,
);
const HOST_DIALOGS = {
  evacuateNode: lazyComponent(
    async () => (await import('../../console/features/hosts/actions/evacuate-dialog.tsx')).EvacuateDialog,
  ),
  startMaintenanceMode: lazyComponent(
    async () =>
      (await import('../../console/features/hosts/actions/maintenance-dialog.tsx')).MaintenanceDialog,
  ),
  pauseNode: lazyComponent(
    async () => (await import('../../console/features/hosts/actions/pause-dialog.tsx')).PauseDialog,
  ),
};
const UpdateDialog = lazyComponent(
  async () => (await import('../../console/features/hosts/actions/update-dialog.tsx')).UpdateDialog,
);
const UpgradeDialog = lazyComponent(
  async () => (await import('../../console/features/hosts/actions/upgrade-dialog.tsx')).UpgradeDialog,
);
const DeleteDialog = lazyComponent(
  async () =>
    (await import('../../console/features/virtual-machines/actions/delete-dialog.tsx')).DeleteDialog,
);
const ConvertDialog = lazyComponent(
  async () =>
    (await import('../../console/features/virtual-machines/actions/convert-dialog.tsx')).ConvertDialog,
);
const AddHostDialog = lazyComponent(
  async () => (await import('../../console/features/hosts/setup/add-host-dialog.tsx')).AddHostDialog,
);
const CreateClusterDialog = lazyComponent(
  async () =>
    (await import('../../console/features/hosts/setup/create-cluster-dialog.tsx')).CreateClusterDialog,
);
const WAYS = { migrate: null, quickMigrate: 'quick', liveMigrate: 'live', vmotion: 'live' } as const;
const FailoverDialog = lazyComponent(
  async () => (await import('../../console/features/sites/failover-dialog.tsx')).FailoverDialog,
);
export const CopyDialog = lazyComponent(
  async () => (await import('../../console/features/virtual-machines/copies/copy-dialog.tsx')).CopyDialog,
);
export const ReplicaDialog = lazyComponent(
  async () =>
    (await import('../../console/features/virtual-machines/replica/replica-dialog.tsx')).ReplicaDialog,
);

export function ForecastDialog({
  action,
  subject,
  to,
  earlier,
  onClose,
}: ForecastRequest & { onClose: () => void }) {
  const host = useHostRows().find(({ id }) => id === subject);
  const { go } = useRoute();
  const show = (selected: VmId) =>
    go({ view: 'virtual-machines', selected, tab: null, within: null, query: '' });
  switch (action) {
    case 'migrate':
    case 'quickMigrate':
    case 'vmotion':
    case 'liveMigrate':
      return (
        <MigrateDialog
          vms={[subject as VmId]}
          way={WAYS[action]}
          to={to as HostId | undefined}
          onClose={onClose}
        />
      );
    case 'createVm':
    case 'cloneVm':
    case 'deployVm':
      return (
        <DeployDialog action={action} subject={subject} earlier={earlier} onShow={show} onClose={onClose} />
      );
    case 'convertVm':
      return <ConvertDialog vm={subject as VmId} onClose={onClose} />;
    case 'deleteVm':
      return <DeleteDialog vms={[subject as VmId]} onClose={onClose} />;
    case 'injectFault:nodePowerLoss':
      return <FaultDialog host={subject as HostId} open onClose={onClose} />;
    case 'addHost':
      return <AddHostDialog on={subject} onClose={onClose} />;
    case 'createCluster':
      return <CreateClusterDialog onClose={onClose} />;
    case 'failOverSite':
      return (
        <FailoverDialog
          site={subject as SiteId}
          to={(to || null) as SiteId | null}
          toReplicas={(choice) => <ReplicaDialog {...choice} onClose={onClose} />}
          onClose={onClose}
        />
      );
    case 'updateCluster':
      return <UpdateDialog cluster={subject as ClusterId} earlier={earlier} onClose={onClose} />;
    case 'upgradeCluster':
      return (
        <UpgradeDialog cluster={subject as ClusterId} goal={to as ClusterOs | undefined} onClose={onClose} />
      );
    default: {
      const HostDialog = HOST_DIALOGS[action];
      return host && <HostDialog host={host} onClose={onClose} />;
    }
  }
}
