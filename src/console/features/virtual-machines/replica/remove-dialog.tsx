/** Removes a replication at one end, or at both. */
import { useState } from 'react';
import { FormRow } from '../../../ui/controls/form-row.tsx';
import { ReplicaLosses } from '../../../api-hooks/replica-losses.tsx';
import { Frame, useSubject, type ReplicaDialogProps } from './frame.tsx';

const WAYS = {
  both: [
    'At both ends, and delete the other copy',
    'Replication ends, and the other copy is deleted. The copy that is in use stays where it is.',
  ],
  primary: [
    'Only at the primary',
    'The primary stops logging its writes. The replica stays as it is, and is no longer updated.',
  ],
  replica: [
    'Only at the replica',
    'The replica keeps its latest data, and loses its other recovery points. The primary is not told.',
  ],
} as const;
type Way = keyof typeof WAYS;

export function RemoveDialog({ vms, onClose }: ReplicaDialogProps) {
  const [way, setWay] = useState<Way>('both');
  const title = `Remove the replication of ${useSubject(vms)}`;

  const actions = vms.map(
    (vm) => ({ name: 'removeVmReplication', args: { vm, ...(way !== 'both' && { end: way }) } }) as const,
  );
  return (
    <Frame {...{ title, orders: actions, onClose }} label={title} isDangerous description={WAYS[way][1]}>
      <FormRow label="Remove">
        {(control) => (
          <select {...control} value={way} onChange={({ target }) => setWay(target.value as Way)}>
            {Object.entries(WAYS).map(([value, [label]]) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
        )}
      </FormRow>
      {way === 'both' && <ReplicaLosses action="removeVmReplication" vms={vms} />}
    </Frame>
  );
}
