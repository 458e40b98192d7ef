/** Leads the recipient of a shared HTML file to its content, or says why that cannot be opened. */
import { use, useEffect, useEffectEvent, useState } from 'react';
import type { ShownExercise } from '../../simulation/domain/exercise/exercise.ts';
import { useStore } from '../../console/store/hooks.tsx';
import { Button } from '../../console/ui/controls/button.tsx';
import { FormProblem } from '../../console/ui/controls/form-row.tsx';
import { Dialog } from '../../console/ui/layout/dialog.tsx';
import { useNotify } from '../../console/ui/layout/notices.tsx';
import type { OpenedDialog } from '../dialogs/dialogs.tsx';
import { chosenAgenda, isBegunHere, useAgendas } from '../../learn/pages/agenda/agenda-store.ts';
import { openItemOf } from '../../learn/pages/agenda/open-item.ts';
import { receiveOnce, useArrival } from './arrival.ts';
import { TROUBLES, useReporting } from '../../learn/scorm/reporting.ts';

/** Whether the open lesson or drill is left over from another attempt of the learning platform, or from a review. */
const isLeftOver = (exercise: ShownExercise): boolean => {
  const open = openItemOf(exercise);
  const state = useAgendas.getState();
  return open !== null && !open.isAtStart && chosenAgenda(state) !== undefined && !isBegunHere(state, open);
};

export function Welcome({ onOpen }: { onOpen: (dialog: OpenedDialog) => void }) {
  const received = use(receiveOnce());
  const { isFirstVisit, failure } = useArrival();
  const [isClosed, setClosed] = useState(false);
  const store = useStore();
  const notify = useNotify();
  const open = useEffectEvent(onOpen);
  const greet = useEffectEvent(() => {
    if (!received.ok) return;
    const { trouble } = useReporting.getState();
    // The page of an agenda says so itself.
    if (trouble && received.kind === 'drill')
      notify({ kind: 'error', title: 'Your result is not reported', text: TROUBLES[trouble] });
    const { exercise } = store.getState();
    if (exercise && !isLeftOver(exercise)) return;
    const again: OpenedDialog = { kind: 'read', from: { type: 'read', bytes: received.file } };
    if (received.kind === 'agenda') open({ kind: 'learn' });
    else if (received.kind === 'drill' && !isFirstVisit) open(again);
    else if (received.kind === 'datacenter' && !isFirstVisit)
      notify({
        kind: 'info',
        title: 'You are continuing where you left off',
        text: `This file still contains ${received.title} as it was shared.`,
        action: { label: 'Open it as it was shared…', run: () => open(again) },
        fades: true,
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
