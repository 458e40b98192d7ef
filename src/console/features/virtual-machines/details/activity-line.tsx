import type { ReactNode } from 'react';
import { flowIdOf } from '../../../../simulation/domain/machines/vm-status.ts';
import type { Flow, Migration, Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { useAnimationTime, useEntity } from '../../../store/hooks.tsx';
import { activityOf, activityProgress, type Activity } from '../../../store/selectors/vms/vm-activity.ts';
import { ProgressBar } from '../../../ui/controls/progress-bar.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';

const LABELS: Record<Activity['kind'], string> = {
  none: '',
  saving: 'Saving memory to the LUN',
  restoring: 'Restoring memory from the LUN',
  checkpointing: 'Writing memory for a checkpoint',
  merging: 'Merging the files of a deleted checkpoint',
  converting: 'Converting a virtual hard disk',
  expanding: 'Expanding a virtual hard disk',
  creating: 'Creating a virtual hard disk',
  transferring: 'Moving its storage to the target',
  deploying: 'Copying its virtual hard disks',
  settingUp: 'Setting up the guest',
  storing: 'Copying its virtual hard disks to the library',
  fromBackup: 'Restoring its files from the backup',
  changingOwner: 'Changing the owner of the group and its storage',
  preparing: 'Reserving memory on the target node',
  copying: 'Copying memory to the target host',
  switching: 'Paused to switch to the target host',
  powering: 'Starting',
  booting: 'Booting',
  applicationStarting: 'Starting the application',
  shuttingDown: 'Shutting down the guest',
  hung: 'The guest does not respond',
  applicationFailed: 'The application has stopped',
};

const progressText = (activity: Activity): string =>
  activity.kind === 'copying'
    ? `Round ${activity.round}, ${Math.round(activity.leftMB)} MB left, ${Math.round(activity.rateMBs)} MB/s`
    : activity.kind === 'saving' || activity.kind === 'restoring'
      ? `${Math.round(activity.doneMB)} of ${Math.round(activity.totalMB)} MB, ${Math.round(activity.rateMBs)} MB/s`
      : `${activityProgress(activity)} %`;

const only = <T extends { id: unknown }>(one: T | undefined) =>
  new Map(one ? [[one.id as T['id'], one]] : []);

/** Shows the machine's current activity, animated in simulated time, or `otherwise` if there is none. */
export function ActivityLine({ vm, otherwise }: { vm: Vm; otherwise: ReactNode }) {
  const migration = useEntity('migrations', vm.migration);
  const flow = useEntity('flows', flowIdOf(vm) ?? migration?.flow);
  const { kind } = activityOf(vm, tablesOf(flow, migration), 0);
  return kind === 'none' ? otherwise : <Moving vm={vm} flow={flow} migration={migration} />;
}

const tablesOf = (flow: Flow | undefined, migration: Migration | undefined) => ({
  flows: only(flow),
  migrations: only(migration),
});

type MovingProps = { vm: Vm; flow: Flow | undefined; migration: Migration | undefined };

function Moving({ vm, flow, migration }: MovingProps) {
  const now = useAnimationTime();
  const activity = activityOf(vm, tablesOf(flow, migration), now);
  const converts = activity.kind === 'transferring' && vm.move?.converts;
  const label = converts ? 'Converting its disks for Hyper-V' : LABELS[activity.kind];
  return (
    <div className="vm-answer">
      <h3>Activity</h3>
      <StatusBadge
        status={activity.kind === 'hung' || activity.kind === 'applicationFailed' ? 'error' : 'busy'}
        text={label}
      />
      {'fraction' in activity && (
        <ProgressBar label={label} fraction={activity.fraction} text={progressText(activity)} />
      )}
    </div>
  );
}
