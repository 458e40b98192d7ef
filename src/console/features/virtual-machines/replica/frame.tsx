/** The frame of the dialogs for replicas and copies: a button that starts several actions as one gesture, and their script. */
import { useState, type ComponentProps } from 'react';
import { useRunSimultaneously } from '../../../api-hooks/simultaneous-actions.ts';
import { ViewScript } from '../../../api-hooks/view-script.tsx';
import type { ScriptAction } from '../../../../api/client/script-action.ts';
import type { ReplicaJob } from '../../../../simulation/domain/replica/action-rows.ts';
import type { VmId } from '../../../../simulation/domain/ids.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { useNameOf } from '../../../store/hooks.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { ActionDialog } from '../../../components/action-dialog.tsx';
import { CopyThreats } from '../../../api-hooks/copy-threats.tsx';
import { ActionProgress } from '../../../components/long-work.tsx';

export type ReplicaDialogProps = { vms: readonly VmId[]; onClose: () => void };

export const useSubject = (vms: readonly VmId[]): string => {
  const nameOf = useNameOf();
  return vms.length === 1 ? nameOf(vms[0]) : formatQuantity(vms.length, 'virtual machine');
};

export type ReplicaAction = Extract<
  ScriptAction,
  { name: ReplicaJob | 'turnOffVm' | 'configureVmReplication' }
>;

type FrameProps = Pick<
  ComponentProps<typeof ActionDialog>,
  'title' | 'description' | 'topic' | 'children' | 'onClose' | 'label' | 'blocked'
> & {
  orders: readonly ScriptAction[];
  isDangerous?: boolean;
};

export function Frame({ orders, isDangerous, children, ...dialog }: FrameProps) {
  const runSimultaneously = useRunSimultaneously();
  const [isSending, setSending] = useState(false);
  const start = async () => {
    if (isSending) return;
    setSending(true);
    if (await runSimultaneously(orders)) dialog.onClose();
    setSending(false);
  };
  return (
    <ActionDialog
      topic="Hyper-V Replica"
      {...dialog}
      height={36}
      look={isDangerous ? 'danger' : 'primary'}
      onConfirm={() => void start()}
      otherButtons={<Button onClick={dialog.onClose}>Close</Button>}
    >
      {children}
      {orders.map(({ name, args }, i) => (
        <CopyThreats key={i} action={{ name, fields: args }} />
      ))}
      <ActionProgress />
      <ViewScript orders={() => (orders.length > 0 ? orders : null)} />
    </ActionDialog>
  );
}
