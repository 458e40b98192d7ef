/** Leads the recipient of a shared HTML file to its content, or says why that cannot be opened. */
import { use, useEffect, useEffectEvent, useState } from 'react';
import { useStore } from '../../console/store/hooks.tsx';
import { Button } from '../../console/ui/controls/button.tsx';
import { FormProblem } from '../../console/ui/controls/form-row.tsx';
import { Dialog } from '../../console/ui/layout/dialog.tsx';
import { useNotify } from '../../console/ui/layout/notices.tsx';
import type { OpenedDialog } from '../parts.tsx';
import { receiveOnce, useArrival } from './arrival.ts';

export function Welcome({ onOpen }: { onOpen: (dialog: OpenedDialog) => void }) {
  const received = use(receiveOnce());
  const { isFirstVisit, failure } = useArrival();
  const [isClosed, setClosed] = useState(false);
  const store = useStore();
  const notify = useNotify();
  const open = useEffectEvent(onOpen);
  const greet = useEffectEvent(() => {
    if (received.ok)
      received.greet?.({
        isFirstVisit,
        exercise: store.getState().exercise,
        notify,
        onOpen: (dialog) => open(dialog),
      });
  });
  useEffect(() => greet(), []);
  const reason = received.ok ? failure : received.reason;
  const close = () => setClosed(true);
  return (
    <Dialog
      title="The shared content cannot be opened"
      open={reason !== undefined && !isClosed}
      onClose={close}
      description="Ask the sender for the file again. You can still use Failover Lab with its samples."
      buttons={<Button onClick={close}>Close</Button>}
    >
      <FormProblem>{reason}</FormProblem>
    </Dialog>
  );
}
