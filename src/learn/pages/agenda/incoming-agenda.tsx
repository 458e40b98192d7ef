/** Describes an agenda from a link or a file, and asks whose it is. */
import { useMutation } from '@tanstack/react-query';
import { useCallback } from 'react';
import { LearnerDialog } from '../../views/agenda/learner-dialog.tsx';
import type { ReadAgenda } from '../../trainer/agenda-file.ts';
import { askTrainer } from '../../trainer/client.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import type { IncomingSource } from '../../../console/datacenters/datacenter-files.ts';
import { ReadingDialog, RefusedDialog, useRead } from '../../../console/datacenters/reading.tsx';
import { saveDrill } from '../trainer/saved-drills.ts';
import { isOnPlatform } from './agenda-database.ts';
import { beginAgenda, chooseAgenda, useAgenda, useAgendas } from './agenda-store.ts';

type IncomingAgendaProps = { from: IncomingSource; onLearn: () => void; onClose: () => void };

const ON_PLATFORM = {
  field: '',
  reason: 'This page belongs to a course of your learning platform, which has its own agenda.',
  next: 'Open the other agenda outside of the course.',
};

function Confirm({
  read,
  onLearn,
  onClose,
}: Omit<IncomingAgendaProps, 'from'> & { read: ReadAgenda & { ok: true } }) {
  const agendas = useAgendas((state) => state.agendas);
  const { mutate, error, isPending } = useMutation({
    mutationFn: async (choose: () => void) => {
      for (const drill of read.drills) await saveDrill(drill);
      choose();
      onLearn();
    },
  });
  return (
    <LearnerDialog
      agenda={read}
      begun={agendas}
      onContinue={(id) => mutate(() => chooseAgenda(id, read))}
      onBegin={(name) => !isPending && mutate(() => beginAgenda(name, read))}
      onClose={onClose}
      otherButton={<Button onClick={onClose}>Cancel</Button>}
    >
      {agendas.some(({ items }) => items.some((id) => !read.items.includes(id))) && (
        <p>
          If you continue, this agenda replaces your earlier one. To hand that one in later, open its link
          again.
        </p>
      )}
      {error && <FormProblem>{error.message}</FormProblem>}
    </LearnerDialog>
  );
}

export function IncomingAgenda({ from, onLearn, onClose }: IncomingAgendaProps) {
  const read = useRead(
    useCallback(() => askTrainer('readAgenda', [from.type === 'link' ? from.hash : from.bytes]), [from]),
  );
  const isLoaded = useAgenda() !== undefined;
  if (read === null || !isLoaded) return <ReadingDialog from={from} onClose={onClose} />;
  if (!read.ok || isOnPlatform())
    return <RefusedDialog from={from} problems={read.ok ? [ON_PLATFORM] : read.problems} onClose={onClose} />;
  return <Confirm read={read} onLearn={onLearn} onClose={onClose} />;
}
