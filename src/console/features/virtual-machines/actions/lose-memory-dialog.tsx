/** Confirms an action that discards the memory of several virtual machines. */
import { useRunAction } from '../../../api-hooks/run-action.tsx';
import { ViewScript } from '../../../api-hooks/view-script.tsx';
import { useDatacenter, useNameOf } from '../../../store/hooks.tsx';
import { Bar } from '../../../ui/controls/bar.tsx';
import { ActionDialog } from '../../../components/action-dialog.tsx';
import { formatCount, formatQuantity } from '../../../../lib/format/format.ts';
import { ForecastSentence } from '../../../ui/controls/forecast-sentence.tsx';
import type { MemoryLoss } from './selection-actions.ts';

const LABELS: Record<MemoryLoss['order'], { verb: string; cost: string }> = {
  turnOffVm: {
    verb: 'Turn off',
    cost: 'will be turned off immediately and lose everything in memory. To avoid this, use Save state or Shut down instead.',
  },
  resetVm: {
    verb: 'Reset',
    cost: 'will restart immediately and lose everything in memory. To avoid this, use Shut down, then Start.',
  },
  discardSavedState: {
    verb: 'Discard the saved state of',
    cost: 'will lose their saved memory. The next time they start, they boot instead of continuing where they left off.',
  },
};

const MAX_NAMED = 24;

export function LoseMemoryDialog({ order: name, vms, onClose }: MemoryLoss & { onClose: () => void }) {
  const runAction = useRunAction();
  const nameOf = useNameOf();
  const { verb, cost } = LABELS[name];
  const count = formatQuantity(vms.length, 'virtual machine');
  const all = useDatacenter(({ tables }) => tables.vms.size);
  const confirm = () => {
    for (const vm of vms) void runAction(name, { vm });
    onClose();
  };
  return (
    <ActionDialog
      title={`${verb} ${count}`}
      onClose={onClose}
      description={`${count} ${cost}`}
      label={`${verb} ${count}`}
      look="danger"
      onConfirm={confirm}
    >
      <p>
        {vms.slice(0, MAX_NAMED).map(nameOf).join(', ')}
        {vms.length > MAX_NAMED && ` and ${formatCount(vms.length - MAX_NAMED)} more`}
      </p>
      <ForecastSentence>
        <strong>
          {formatCount(vms.length)} of {formatCount(all)}
        </strong>{' '}
        virtual {all === 1 ? 'machine' : 'machines'} in the datacenter{' '}
        {vms.length === 1 ? 'loses its' : 'lose their'} memory.
      </ForecastSentence>
      <Bar tone="error" fraction={vms.length / all} />
      <ViewScript orders={() => vms.map((vm) => ({ name, args: { vm } }))} />
    </ActionDialog>
  );
}
