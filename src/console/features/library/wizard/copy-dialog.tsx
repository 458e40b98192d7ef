/** The dialog that clones a virtual machine, or deploys one that is stored in the library. */
import { useState } from 'react';
import { STORAGE_FIELDS } from '../../../../simulation/domain/machines/deployment.ts';
import { ViewScript } from '../../../api-hooks/view-script.tsx';
import type { JobId, LibraryItemId, VmId } from '../../../../simulation/domain/ids.ts';
import type { PlannedVm } from '../../../../simulation/domain/load/placement.ts';
import type { Tables } from '../../../store/datacenter-store.ts';
import { useNameOf, useOpeningState } from '../../../store/hooks.tsx';
import { ActionDialog } from '../../../components/action-dialog.tsx';
import { ForecastPart, HostPart, StoragePart } from './destination.tsx';
import { firstUnusedName } from './draft.ts';
import { CheckField, Problem, problemAt, TextField } from './fields.tsx';
import { WizardPage } from './page.tsx';
import { useDeployment, type EarlierVmSettings, type DeploymentAction } from './use-deployment.ts';
import './wizard.css';

export type CopySource = { vm: VmId } | { libraryItem: LibraryItemId };

/** Returns the proposed name and the machine that the hosts are rated for, or null if the original does not exist. */
const startOf = (tables: Tables, original: CopySource): { name: string; planned: PlannedVm } | null => {
  if ('vm' in original) {
    const vm = tables.vms.get(original.vm);
    if (!vm) return null;
    const { ramMB, vcpus, group, disks } = vm;
    const diskMB = Math.ceil(disks.reduce((sum, { usedMB }) => sum + usedMB, ramMB));
    const name = firstUnusedName(tables, (n) => `${vm.name.slice(0, 54)}-COPY${n === 1 ? '' : n}`);
    return { name, planned: { ramMB, vcpus, diskMB, highlyAvailable: group !== null } };
  }
  const item = tables.library.get(original.libraryItem);
  if (!item?.hardware) return null;
  const highlyAvailable = item.hardware.highlyAvailable && tables.clusters.size > 0;
  const diskMB = Math.ceil(item.filesMB) + item.hardware.ramMB;
  return { name: item.name, planned: { ...item.hardware, diskMB, highlyAvailable } };
};

const CLONE_TEXT = 'Its disks and settings are copied as they are now. The original stays available.';
const DEPLOY_TEXT = 'Its files move from the library to a host.';

type CopyDialogProps = {
  original: CopySource;
  earlier?: EarlierVmSettings;
  onDone: (name: string, job: JobId) => void;
  onClose: () => void;
};

export function LibraryCopyDialog({ original, earlier, onDone, onClose }: CopyDialogProps) {
  const { tables } = useOpeningState();
  const nameOf = useNameOf();
  const [first] = useState(() => startOf(tables, original));
  const [name, setName] = useState(earlier?.name ?? first?.name ?? '');
  const [highlyAvailable, setHighlyAvailable] = useState(
    earlier?.highlyAvailable ?? first?.planned.highlyAvailable ?? false,
  );
  const isClone = 'vm' in original;
  const wanted: DeploymentAction = isClone
    ? { name: 'cloneVm', args: { ...original, name, highlyAvailable } }
    : { name: 'deployVm', args: { ...original, name, highlyAvailable } };
  const deployment = useDeployment(
    wanted,
    first && { ...first.planned, highlyAvailable },
    (job) => onDone(name, job),
    earlier,
  );
  const { problem, blocked, send, host, order } = deployment;
  const obstacle = blocked ?? (problem?.field ? 'Correct the problem above first.' : undefined);
  const title = isClone ? `Clone ${nameOf(original.vm)}` : `Deploy ${nameOf(original.libraryItem)}`;
  const isAtField = problemAt(problem, 'name', 'host', ...STORAGE_FIELDS) !== undefined;
  return (
    <ActionDialog
      title={title}
      topic="Clone virtual machine"
      description={isClone ? CLONE_TEXT : DEPLOY_TEXT}
      height={52}
      wide
      onClose={onClose}
      label={host === null ? title : `${title} to ${nameOf(host)}`}
      blocked={obstacle}
      onConfirm={send}
    >
      <WizardPage title={title} onEnter={() => obstacle === undefined && send()}>
        {!isAtField && <Problem text={problem?.text} />}
        <TextField label="Name" problem={problemAt(problem, 'name')} value={name} onChange={setName} />
        <StoragePart deployment={deployment} />
        <CheckField
          label="Make this virtual machine highly available"
          checked={highlyAvailable}
          onChange={setHighlyAvailable}
        />
        <ForecastPart deployment={deployment} name={name} />
        {first && <HostPart deployment={deployment} />}
        <ViewScript orders={() => [order]} />
      </WizardPage>
    </ActionDialog>
  );
}
