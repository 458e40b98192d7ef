/** Opens the dialog that creates, clones or deploys a virtual machine. */
import { jobLabel } from '../../../simulation/domain/actions/job-labels.ts';
import type { DeployJob } from '../../../simulation/domain/actions/provisioning.ts';
import type { JobId, LibraryItemId, VmId } from '../../../simulation/domain/ids.ts';
import { cleanName } from '../../../simulation/domain/names.ts';
import { useStore } from '../../store/hooks.tsx';
import { useNotify } from '../../ui/layout/notices.tsx';
import { LibraryCopyDialog } from './wizard/copy-dialog.tsx';
import { NewVmWizard } from './wizard/new-vm-wizard.tsx';
import type { EarlierVmSettings } from './wizard/use-deployment.ts';

type DeployDialogProps = {
  action: DeployJob;
  /** The id of the virtual machine or library item that it was opened on; empty for none. */
  subject: string;
  earlier?: EarlierVmSettings;
  onShow: (vm: VmId) => void;
  onClose: () => void;
};

export function DeployDialog({ action, subject, earlier, onShow, onClose }: DeployDialogProps) {
  const notify = useNotify();
  const store = useStore();
  const show = (name: string) => {
    const vm = [...store.getState().tables.vms.values()].find((it) => it.name === cleanName(name));
    if (vm) onShow(vm.id);
  };
  const onDone = (name: string, job: JobId) => {
    notify({
      kind: 'info',
      title: `${jobLabel(action)}: ${name}`,
      text: `Job ${job.slice('job:'.length)} started.`,
      about: job,
      action: { label: `Show ${name}`, run: () => show(name) },
    });
    onClose();
  };
  const item = subject as LibraryItemId;
  if (action === 'createVm')
    return (
      <NewVmWizard item={subject === '' ? null : item} earlier={earlier} onDone={onDone} onClose={onClose} />
    );
  const original = action === 'cloneVm' ? { vm: subject as VmId } : { libraryItem: item };
  return <LibraryCopyDialog original={original} earlier={earlier} onDone={onDone} onClose={onClose} />;
}
