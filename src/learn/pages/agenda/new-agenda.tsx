/** Connects the trainer's agenda to the code that makes, stores and sends it. */
import { useNotify } from '../../../console/ui/layout/notices.tsx';
import type { LazyFiles } from '../../../console/datacenters/lazy-files.ts';
import type { AgendaFile } from '../../model/agenda-file.ts';
import { askTrainer } from '../../trainer/client.ts';
import { AgendaDialog } from '../../views/agenda/agenda-dialog.tsx';
import { jsonBlob, saveDrill } from '../trainer/saved-drills.ts';
import { SendAgenda } from '../trainer/send.tsx';
import { useOwnDrills } from '../trainer/use-own-drills.ts';
import { offersWith } from './offers.ts';
import { useAgendaDraft } from './use-agenda-draft.ts';

/** Adds the drills to My drills, where Results finds them. Returns whether the browser has stored all. */
const saveDrills = async (file: AgendaFile): Promise<boolean> => {
  const read = await askTrainer('readAgenda', [jsonBlob(file)]);
  if (!read.ok) return false;
  const stored: boolean[] = [];
  for (const drill of read.drills) stored.push(await saveDrill(drill));
  // A local file keeps real names only in memory, until its user agrees.
  return stored.every((isStored) => isStored && !globalThis.heldWrites?.mustHold());
};

const NOT_STORED = {
  kind: 'error',
  title: 'This browser has not stored the drills of the agenda',
  text: 'Results needs them to check what your learners hand in.',
  next: 'Keep the file of the agenda, and add it to Results.',
} as const;

type NewAgendaProps = { files: LazyFiles; isForSetup?: boolean; onClose: () => void };

export function NewAgenda({ files, isForSetup = false, onClose }: NewAgendaProps) {
  const { data: own } = useOwnDrills();
  const editing = useAgendaDraft(files, isForSetup);
  const notify = useNotify();
  const { file } = editing.draft;
  const onSend = () =>
    void saveDrills(file)
      .catch(() => false)
      .then((isStored) => isStored || notify(NOT_STORED));
  return (
    <AgendaDialog
      {...editing}
      offers={offersWith(own ?? [])}
      send={<SendAgenda file={file} onSend={onSend} />}
      onClose={onClose}
    />
  );
}
