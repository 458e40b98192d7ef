/** Restarts a job: reads the action that started it from the history, and opens its dialog with the same settings. */
import { useOneTimeAnswer } from '../../api-hooks/one-time-answers.ts';
import type { JobId } from '../../../simulation/domain/ids.ts';
import { useEntity } from '../../store/hooks.tsx';
import { ActionsDialog, type ActionsDialogProps } from './actions-dialog.tsx';

export function RestartDialog({ job: id, ...props }: Omit<ActionsDialogProps, 'help'> & { job: JobId }) {
  const { data, isPending } = useOneTimeAnswer('jobAction', { params: { job: id } });
  const job = useEntity('jobs', id);
  if (isPending) return null;
  // The object to open the dialog on. A job that the datacenter started itself, such as a step of a PRO tip, has no
  // recorded action, so the dialog can only offer the actions for its object.
  const on = job?.vm ?? job?.group ?? job?.guestCluster ?? job?.host ?? job?.cluster ?? job?.lun ?? null;
  return <ActionsDialog {...props} on={on} again={data?.action ?? undefined} />;
}
