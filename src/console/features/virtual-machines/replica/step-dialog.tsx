/** Confirms a step after a failover or at the end of a replication, and says which data it discards. */
import { useDatacenter } from '../../../store/hooks.tsx';
import { ReplicaLosses } from '../../../api-hooks/replica-losses.tsx';
import type { ReplicaStep } from './entries.ts';
import { Frame, useSubject, type ReplicaDialogProps, type ReplicaAction } from './frame.tsx';

type OtherStep = Exclude<ReplicaStep, 'removeVmReplication'>;

const LABELS: Record<OtherStep, [verb: string, does: string]> = {
  cancelFailover: [
    'Cancel the failover of',
    'The replica is turned off, and the former primary is the primary again. Whatever was written to the replica since the failover is lost.',
  ],
  completeFailover: [
    'Complete the failover of',
    'The recovery points are removed, and the failover can no longer be canceled.',
  ],
  markAsReplica: [
    'Give up the former primary of',
    'The former primary becomes the replica, so that replication can be reversed. The work that only it has is lost.',
  ],
  reverseVmReplication: [
    'Reverse the replication of',
    'The copy that is in use now sends its writes to the former primary. After an unplanned failover, all blocks are compared first.',
  ],
  startReplica: [
    'Start the other copy of',
    'It is no longer a replica, and starts with the data that it has.',
  ],
  deleteOtherCopy: [
    'Delete the other copy of',
    'The other copy is deleted, with all that only it has. The copy that is in use stays where it is.',
  ],
};

const UNLOCKS = 'The primary is unlocked, and stays off until you start it. No work is lost.';

export function ReplicaStepDialog({ step, vms, onClose }: ReplicaDialogProps & { step: OtherStep }) {
  const [verb, does] = LABELS[step];
  const unlocks = useDatacenter(
    ({ tables }) =>
      step === 'cancelFailover' && vms.every((vm) => tables.vms.get(vm)?.replica?.stage === 'prepared'),
  );

  const title = `${verb} ${useSubject(vms)}`;
  const actions = vms.map((vm): ReplicaAction =>
    step === 'reverseVmReplication'
      ? { name: step, args: { vm, start: true } }
      : { name: step, args: { vm } },
  );
  const isDangerous = !unlocks && step !== 'reverseVmReplication' && step !== 'completeFailover';
  return (
    <Frame
      {...{ title, orders: actions, isDangerous, onClose }}
      label={title}
      description={unlocks ? UNLOCKS : does}
    >
      <ReplicaLosses action={step} vms={vms} />
    </Frame>
  );
}
