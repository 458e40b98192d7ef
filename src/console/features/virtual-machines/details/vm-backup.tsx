/** The last backup of a virtual machine, one that is in progress, and its last restore. */
import {
  type BackupWork,
  type Restore,
  backupsOf,
  DEFAULT_KEPT_BACKUPS,
} from '../../../../simulation/domain/backup/backup.ts';
import { timeLeftText } from '../../../../simulation/domain/diagnosis/wording.ts';
import { isEncrypted } from '../../../../simulation/domain/machines/encryption.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { copyLossText } from '../../../../simulation/domain/array-replication/loss.ts';
import { timeLeftMs } from '../../../../simulation/domain/machines/countdown.ts';
import { flowFraction } from '../../../../simulation/domain/machines/vm-status.ts';
import { passThroughLuns } from '../../../../simulation/domain/machines/virtual-disks.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { formatDuration } from '../../../../lib/format/format.ts';
import { useClockText } from '../../../store/clock.ts';
import { useDatacenter, useEntity, useNameOf, useNow } from '../../../store/hooks.tsx';
import { ProgressBar } from '../../../ui/controls/progress-bar.tsx';
import { PropertyList } from '../../../ui/controls/property-list.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';

const STAGES: Record<BackupWork['stage'], string> = {
  saving: 'Saving its state',
  snapshot: 'Taking a snapshot',
  reading: 'Backing up',
  writing: 'Restoring',
  starting: 'Starting after the restore',
};

function Progress({ vm, work }: { vm: Vm; work: BackupWork }) {
  const [flow, now] = [useEntity('flows', work.flow), useNow()];
  const leftMs = timeLeftMs(
    useDatacenter(({ countdowns }) => countdowns.backup[vm.id]),
    now,
  );
  if (!flow) return STAGES[work.stage];
  const left = leftMs === null ? 'waiting for storage' : `${timeLeftText(leftMs)} left`;
  return (
    <ProgressBar
      label={STAGES[work.stage]}
      fraction={flowFraction(flow, now)}
      text={`${STAGES[work.stage]}: ${left}`}
    />
  );
}

const restoreText = (vm: Vm, { at, workLostMs, downtimeMs }: Restore): string =>
  isEncrypted(vm, at)
    ? 'its data was encrypted'
    : `lost ${copyLossText({ workLostMs })}${downtimeMs === null ? '' : `; unavailable for ${formatDuration(downtimeMs)}`}`;

export function VmBackup({ vm }: { vm: Vm }) {
  const { lastBackup, backupWork, lastRestore } = vm;
  const leftOut = passThroughLuns(vm).map(useNameOf());
  const clock = useClockText();
  return (
    <PropertyList
      title="Backup"
      properties={[
        { name: 'Last backup', word: 'backup', value: lastBackup ? clock(lastBackup.at) : 'None' },
        ...((vm.earlierBackups ?? vm.keepBackups)
          ? [
              {
                name: 'Backups kept',
                value: `${backupsOf(vm).length}, at most ${vm.keepBackups ?? DEFAULT_KEPT_BACKUPS}`,
              },
            ]
          : []),
        ...(leftOut.length > 0
          ? [
              {
                name: 'Not in backups',
                value: <StatusBadge status="warning" text={`${listed(leftOut)} (pass-through)`} />,
              },
            ]
          : []),
        ...(backupWork ? [{ name: 'In progress', value: <Progress vm={vm} work={backupWork} /> }] : []),
        ...(lastRestore
          ? [{ name: 'Last restore', value: `${clock(lastRestore.at)}: ${restoreText(vm, lastRestore)}` }]
          : []),
      ]}
    />
  );
}
