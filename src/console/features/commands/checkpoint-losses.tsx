/** Warns how much work is lost by restoring a checkpoint, before the user submits the form. */
import type { VmId } from '../../../simulation/domain/ids.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import { useClockText } from '../../store/clock.ts';
import { useEntity, useNow } from '../../store/hooks.tsx';

/** Shows nothing until a checkpoint is chosen. */
export function CheckpointLosses({ vm: id, name }: { vm: unknown; name: unknown }) {
  const vm = useEntity('vms', id as VmId);
  const [now, clock] = [useNow(), useClockText()];
  const checkpoint = vm?.checkpoints.findLast((it) => !it.deleted && it.name === name);
  return (
    checkpoint && (
      <p>
        <strong>
          {vm!.name} goes back {formatDuration(now - checkpoint.at)}, and loses all work since{' '}
          {clock(checkpoint.at)}.
        </strong>
      </p>
    )
  );
}
