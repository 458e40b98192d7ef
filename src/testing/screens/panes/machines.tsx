import { ConnectPane } from '../../../console/features/connect/connect-pane.tsx';
import { DeployDialog } from '../../../console/features/library/deploy-dialog.tsx';
import { LibraryView } from '../../../console/features/library/library-view.tsx';
import { ConvertDialog } from '../../../console/features/virtual-machines/actions/convert-dialog.tsx';
import { DeleteDialog } from '../../../console/features/virtual-machines/actions/delete-dialog.tsx';
import { LoseMemoryDialog } from '../../../console/features/virtual-machines/actions/lose-memory-dialog.tsx';
import { MigrateDialog } from '../../../console/features/virtual-machines/migrate/migrate-dialog.tsx';
import { PropertiesDialog } from '../../../console/features/virtual-machines/properties/properties-dialog.tsx';
import { ReplicaDialog } from '../../../console/features/virtual-machines/replica/replica-dialog.tsx';
import { ReplicaTab } from '../../../console/features/virtual-machines/replica/replica-tab.tsx';
import { VirtualMachinesView } from '../../../console/features/virtual-machines/virtual-machines-view.tsx';
import { VmJobs } from '../../../console/features/virtual-machines/details/vm-jobs.tsx';
import { VmOverview } from '../../../console/features/virtual-machines/details/vm-overview.tsx';
import { VmStorage } from '../../../console/features/virtual-machines/details/vm-storage.tsx';
import { VmSummary } from '../../../console/features/virtual-machines/details/vm-summary.tsx';
import { WhyPane } from '../../../console/features/why/why-pane.tsx';
import { recordsOfKind } from '../../../console/store/hooks.tsx';
import { AROUND, nothing, withId, type Pane } from './pane.ts';

export const MACHINE_PANES: Record<string, Pane> = {
  'vm-list': ([id]) => <VirtualMachinesView {...AROUND} selected={id ?? null} />,
  'vm-summary': ([id]) => <VmSummary {...AROUND} id={id} />,
  'vm-properties': ([id], store) => <VmOverview {...AROUND} vm={withId(recordsOfKind(store, 'vms'), id)} />,
  'vm-storage': ([id], store) => <VmStorage {...AROUND} vm={withId(recordsOfKind(store, 'vms'), id)} />,
  'vm-jobs': ([id], store) => <VmJobs {...AROUND} vm={withId(recordsOfKind(store, 'vms'), id)} />,
  'vm-why': ([id]) => <WhyPane {...AROUND} vm={id} />,
  'vm-connect': ([vm]) => (
    <ConnectPane
      {...AROUND}
      connection={{ vm, run: 1, since: 0 }}
      problem={null}
      onMigrate={nothing}
      onDock={nothing}
    />
  ),
  'vm-migrate': (ids) => <MigrateDialog {...AROUND} vms={ids} />,
  'vm-delete': (ids) => <DeleteDialog {...AROUND} vms={ids} />,
  'vm-convert': ([id]) => <ConvertDialog {...AROUND} vm={id} />,
  'vm-lose-memory': ([order, ...ids]) => <LoseMemoryDialog {...AROUND} order={order} vms={ids} />,
  'vm-change': ([id]) => <PropertiesDialog {...AROUND} id={id} />,
  'replica-tab': ([id], store) => {
    const vm = withId(recordsOfKind(store, 'vms'), id);
    return <ReplicaTab vm={vm} replica={vm.replica!} callbacks={AROUND} />;
  },
  'replica-dialog': ([step, ...ids]) => <ReplicaDialog {...AROUND} replica={step} vms={ids} />,
  library: ([id]) => <LibraryView {...AROUND} selected={id ?? null} />,
  deploy: ([action, id]) => <DeployDialog {...AROUND} action={action} subject={id ?? ''} />,
};
