/**
 * The Hyper-V Replica menu entries for the selected virtual machines. An entry is listed only if it fits the state of
 * one of them.
 */
import type { RunAction } from '../../../api-hooks/run-action.tsx';
import { directActions } from '../../../../simulation/domain/actions.ts';
import type { VmId } from '../../../../simulation/domain/ids.ts';
import { choicesOfferText, offerText } from '../../../../simulation/domain/forecasts/offers.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { lacksDisks, outgrownDisks } from '../../../../simulation/domain/replica/disks.ts';
import {
  isRemovedAt,
  isUnawareOfFailover,
  MAX_FAILOVER_VMS,
  type Replica,
  type ReplicaFailoverChoice,
  hasFormerPrimary,
} from '../../../../simulation/domain/replica/replica.ts';
import type { Action } from '../../../ui/menus/action.ts';
import type { IconName } from '../../../ui/controls/icons.tsx';
import type { OpenForm } from '../actions/vm-forms.ts';

/** Steps that discard something or cannot be undone in Hyper-V, so a dialog explains them first. */
export type ReplicaStep =
  | 'cancelFailover'
  | 'completeFailover'
  | 'markAsReplica'
  | 'reverseVmReplication'
  | 'deleteOtherCopy'
  | 'startReplica'
  | 'removeVmReplication';

/** `prepared` finishes a planned failover whose first step was taken separately. `former` returns to the former primary. */
export type ReplicaFailoverKind = ReplicaFailoverChoice['kind'] | 'prepared' | 'former';

export type ReplicaDialogOf = {
  vms: VmId[];
  /** In the failover of a whole site, the machines that have no replica. */
  staying?: VmId[];
  /** The machines whose replicas are connected to their network before an unplanned failover. */
  connect?: VmId[] | undefined;
  replica: 'enable' | ReplicaFailoverKind | ReplicaStep;
};

type ActionWithoutDialog =
  | 'startInitialReplication'
  | 'importInitialReplica'
  | 'suspendVmReplication'
  | 'resumeVmReplication'
  | 'resyncVmReplication'
  | 'expandReplica'
  | 'stopTestFailover'
  | 'turnOffReplica';

export type ReplicaCallbacks = {
  order: RunAction;
  onDialog: (dialog: ReplicaDialogOf) => void;
  onCommand: OpenForm;
  readOnly: string | undefined;
};

type Row = {
  label: string;
  icon: IconName;
  outlastsRemoval?: true;
  fits: (replica: Replica, vm: Vm) => boolean;
} & ({ sends: ActionWithoutDialog } | { opens: ReplicaDialogOf['replica'] });

const isPrimary = ({ mode }: Replica): boolean => mode === 'Primary';
const isAt =
  (...stages: Replica['stage'][]) =>
  ({ stage }: Replica): boolean =>
    stages.includes(stage);
const isUnprepared = (it: Replica): boolean => isPrimary(it) && it.stage !== 'prepared';

const ROWS: readonly Row[] = [
  { label: 'Test failover', icon: 'play', opens: 'test', fits: (it) => isPrimary(it) && it.test === null },
  {
    label: 'Stop test failover',
    outlastsRemoval: true,
    icon: 'stop',
    sends: 'stopTestFailover',
    fits: (it) => it.test !== null,
  },
  { label: 'Planned failover', icon: 'migrate', opens: 'planned', fits: isUnprepared },
  {
    label: 'Unplanned failover',
    outlastsRemoval: true,
    icon: 'migrate',
    opens: 'unplanned',
    fits: (it) => isUnprepared(it) && !isRemovedAt(it, 'replica'),
  },
  {
    label: 'Start other copy',
    outlastsRemoval: true,
    icon: 'play',
    opens: 'startReplica',
    fits: (it) => isPrimary(it) && isRemovedAt(it, 'replica'),
  },
  {
    label: 'Return to former primary',
    outlastsRemoval: true,
    icon: 'rewind',
    opens: 'former',
    fits: (it, vm) => hasFormerPrimary(it) && vm.phase.kind !== 'running',
  },
  { label: 'Finish planned failover', icon: 'migrate', opens: 'prepared', fits: isAt('prepared') },
  {
    label: 'Cancel failover',
    outlastsRemoval: true,
    icon: 'rewind',
    opens: 'cancelFailover',
    fits: isAt('prepared', 'failedOver'),
  },
  { label: 'Complete failover', icon: 'check', opens: 'completeFailover', fits: isAt('failedOver') },
  {
    label: 'Turn off former primary',
    outlastsRemoval: true,
    icon: 'stop',
    sends: 'turnOffReplica',
    fits: (it) => it.trouble === 'twoCopies',
  },
  { label: 'Mark as replica', icon: 'array', opens: 'markAsReplica', fits: isUnawareOfFailover },
  {
    label: 'Reverse replication',
    icon: 'refresh',
    opens: 'reverseVmReplication',
    fits: (it) => !isPrimary(it) && !isUnawareOfFailover(it),
  },
  { label: 'Start first copy', icon: 'play', sends: 'startInitialReplication', fits: isAt('ready') },
  {
    label: 'Import first copy',
    icon: 'lun',
    sends: 'importInitialReplica',
    fits: (it) => it.firstCopy?.step === 'exported',
  },
  {
    label: 'Resynchronize',
    icon: 'refresh',
    sends: 'resyncVmReplication',
    fits: (it) => it.stage === 'waiting' || it.paused !== null,
  },
  {
    label: 'Expand replica',
    icon: 'lun',
    sends: 'expandReplica',
    fits: (it, vm) => isPrimary(it) && outgrownDisks(vm, it.machine).length > 0,
  },
  {
    label: 'Pause replication',
    icon: 'pause',
    sends: 'suspendVmReplication',
    fits: (it) => it.paused === null && isAt('comparing', 'copying', 'replicating')(it),
  },
  {
    label: 'Resume replication',
    icon: 'play',
    sends: 'resumeVmReplication',
    fits: (it) => it.paused !== null,
  },
  { label: 'Remove replication', icon: 'remove', opens: 'removeVmReplication', fits: () => true },
  {
    label: 'Delete other copy',
    icon: 'remove',
    outlastsRemoval: true,
    opens: 'deleteOtherCopy',
    fits: (it) => it.removedAt !== undefined,
  },
];

const TOO_MANY = `Select at most ${MAX_FAILOVER_VMS} virtual machines.`;

const entryOf = (
  row: Row,
  vms: VmId[],
  of: number,
  { order, onDialog, readOnly }: ReplicaCallbacks,
): Action => {
  const label = `${row.label}${vms.length < of ? ` (${vms.length} of ${of})` : ''}`;
  const entry = {
    icon: row.icon,
    disabled: readOnly ?? (vms.length > MAX_FAILOVER_VMS ? TOO_MANY : undefined),
  };
  if ('opens' in row) {
    // Only actions without input are checked here. A dialog with input shows the engine's refusal itself.
    const plain = directActions('vm').find((name) => name === row.opens);
    const run = () => onDialog({ vms, replica: row.opens });
    return { ...entry, id: row.opens, label: `${label}…`, asks: plain && offerText(plain, vms), run };
  }
  const run = () => {
    for (const vm of vms) void order(row.sends, { vm });
  };
  return { ...entry, id: row.sends, label, asks: offerText(row.sends, vms), run };
};

export const replicaEntries = (all: readonly Vm[], callbacks: ReplicaCallbacks): Action[] => {
  const [first] = all;
  if (all.length === 1 && first.testOf) return [entryOf(ROWS[1], [first.testOf], 1, callbacks)];
  const entries = (row: Row, some: readonly Vm[]) =>
    some.length === 0
      ? []
      : [
          entryOf(
            row,
            some.map(({ id }) => id),
            all.length,
            callbacks,
          ),
        ];
  const settings: Action = {
    id: 'configureVmReplication',
    label: 'Replication settings…',
    icon: 'settings',
    disabled: callbacks.readOnly,
    run: () => callbacks.onCommand('configureVmReplication', first.id),
  };
  const firstCopy: Action = {
    ...settings,
    id: 'firstCopy',
    label: 'First copy later or on media…',
    run: () => callbacks.onCommand('startInitialReplication', first.id),
  };
  const allDisks: Action = {
    id: 'allDisks',
    label: 'Copy all disks',
    icon: 'lun',
    disabled: callbacks.readOnly,
    asks: choicesOfferText({
      of: 'configureVmReplication',
      field: 'allDisks',
      given: { vm: first.id },
      only: 'true',
    }),
    run: () => void callbacks.order('configureVmReplication', { vm: first.id, allDisks: true }),
  };
  return [
    ...entries(
      { label: 'Enable replication', icon: 'array', opens: 'enable', fits: () => true },
      all.filter(({ replica, testOf }) => !replica && !testOf),
    ),
    ...ROWS.flatMap((row) =>
      entries(
        row,
        all.filter(
          (vm) => vm.replica && row.fits(vm.replica, vm) && (!vm.replica.removedAt || row.outlastsRemoval),
        ),
      ),
    ),
    ...(all.length === 1 && first.replica?.trouble === 'noCopy' ? [firstCopy] : []),
    ...(all.length === 1 && lacksDisks(first) ? [allDisks] : []),
    ...(all.length === 1 && first.replica?.mode === 'Primary' ? [settings] : []),
  ];
};
