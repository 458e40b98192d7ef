/** The one button of a line: its failover, its repair, or the way back. */
import { useRunAction, type CommandName } from '../../api-hooks/run-action.tsx';
import { offerText } from '../../../simulation/domain/forecasts/offers.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { MAX_FAILOVER_VMS } from '../../../simulation/domain/replica/replica.ts';
import type { CopyDirection, CopyLine, CopyStep } from '../../../simulation/domain/sites/copy-lines.ts';
import { useReadOnly } from '../../store/selectors/rows.ts';
import { useTables } from '../../store/use-tables.ts';
import { Button } from '../../ui/controls/button.tsx';
import { useVerdict } from '../../ui/menus/checked.ts';
import { unreplicatedIn } from '../../view-models/picture/replica-flows.ts';

const LABELS: Record<CopyStep, string> = {
  failOverSite: 'Fail over…',
  planned: 'Fail over…',
  unplanned: 'Fail over…',
  resyncReplication: 'Resynchronize…',
  resumeVmReplication: 'Resume replication',
  resyncVmReplication: 'Resynchronize',
  startInitialReplication: 'Start first copy',
  turnOffReplica: 'Turn off former primary',
  markAsReplica: 'Mark as replica…',
  reverseVmReplication: 'Reverse replication…',
};

type WithDialog = 'planned' | 'unplanned' | 'markAsReplica' | 'reverseVmReplication';

export type StepCallbacks = {
  onCommand: (name: CommandName, on: string | null) => void;
  onReplica: (dialog: { replica: WithDialog; vms: VmId[]; staying: VmId[] }) => void;
};

type StepButtonProps = StepCallbacks & { line: CopyLine; direction: CopyDirection };

export function SiteStepButton({ line, direction, onCommand, onReplica }: StepButtonProps) {
  const runAction = useRunAction();
  const readOnly = useReadOnly();
  const tables = useTables();
  const { step, vms } = line;
  const array = direction.arrays.find((id) => tables.arrays.get(id)?.replication?.suspended);
  const isFailover = step === 'failOverSite' || step === 'planned' || step === 'unplanned';
  // A dialog with choices shows the engine's refusal itself.
  const hasChoices = isFailover || step === 'reverseVmReplication';
  const verdict = useVerdict(
    hasChoices ? undefined : offerText(step, array ?? vms.slice(0, MAX_FAILOVER_VMS)),
  );
  const reason = readOnly ?? verdict?.reason;
  const run = () => {
    switch (step) {
      case 'failOverSite':
        return onCommand(step, direction.site);
      case 'resyncReplication':
        return onCommand(step, array!);
      case 'planned':
      case 'unplanned':
      case 'markAsReplica':
      case 'reverseVmReplication': {
        const staying = line === direction ? unreplicatedIn(tables, direction.site).map(({ id }) => id) : [];
        return onReplica({ replica: step, vms: vms.slice(0, MAX_FAILOVER_VMS), staying });
      }
      default:
        for (const vm of vms) void runAction(step, { vm });
    }
  };
  return (
    <Button
      look={isFailover ? 'plain' : 'primary'}
      aria-disabled={reason !== undefined}
      title={reason}
      onClick={() => reason === undefined && run()}
    >
      {LABELS[step]}
    </Button>
  );
}
