/** Removes a replication at one end, or at both. */
import { useState } from 'react';
import { sentences } from '../../../domain/diagnosis/wording.ts';
import type { VmId } from '../../../domain/ids.ts';
import { disksText, joinedFlaws } from '../../../domain/replication/loss.ts';
import { useDatacenter } from '../../../store/hooks.tsx';
import { FormRow } from '../../../ui/controls/form-row.tsx';
import { Frame, useSubject, type Machines } from './frame.tsx';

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

/** A sentence about the disks that a failover has left behind, or nothing. */
export const useOnlyThere = (vms: readonly VmId[]): string =>
  useDatacenter(({ tables }) => {
    const { missingDisks } = joinedFlaws(
      vms.flatMap((vm) => tables.vms.get(vm)?.replica?.lastFailover ?? []),
    );
    return missingDisks ? `This deletes the last copy of ${disksText(missingDisks)}.` : '';
  });

export function RemoveDialog({ vms, onClose }: Machines) {
  const [way, setWay] = useState<Way>('both');
  const title = `Remove the replication of ${useSubject(vms)}`;
  const onlyThere = useOnlyThere(vms);
  const orders = vms.map(
    (vm) => ({ name: 'removeVmReplication', args: { vm, ...(way !== 'both' && { end: way }) } }) as const,
  );
  return (
    <Frame
      {...{ title, orders, onClose }}
      label={title}
      isDangerous
      description={sentences(way === 'both' && onlyThere, WAYS[way][1])}
    >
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
    </Frame>
  );
}
