/** Describes an agenda from a link or a file, and asks whose it is. */
import { useCallback } from 'react';
import { useOpening } from '../../../console/api-hooks/opening.ts';
import type { LazyFiles } from '../../../console/datacenters/lazy-files.ts';
import { useStore } from '../../../console/store/hooks.tsx';
import { openSetup } from './open-setup.ts';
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

type IncomingAgendaProps = {
  files: LazyFiles;
  from: IncomingSource;
  onLearn: () => void;
  onClose: () => void;
};

const ON_PLATFORM = {
  field: '',
  reason: 'This page belongs to a course of your learning platform, which has its own agenda.',
  next: 'Open the other agenda outside of the course.',
};

function Confirm({
  read,
  files,
  onLearn,
  onClose,
}: Omit<IncomingAgendaProps, 'from'> & { read: ReadAgenda & { ok: true } }) {
  const agendas = useAgendas((state) => state.agendas);
  const store = useStore();
  const { start, problem, isLost, kept } = useOpening(async (choose: () => void, keep) => {
    for (const drill of read.drills) await saveDrill(drill);
    const opened = read.setup
      ? await openSetup(await files(), store, read.setup, keep)
      : ({ ok: true } as const);
    if (opened.ok) choose();
    return opened;
  }, onLearn);
  return (
    <LearnerDialog
      agenda={read}
      begun={agendas}
      onContinue={(id) => void start(() => chooseAgenda(id, read))}
      onBegin={(name) => void start(() => beginAgenda(name, read))}
      onClose={onClose}
      otherButton={<Button onClick={onClose}>Cancel</Button>}
    >
      {read.setup && kept && <p>{kept}</p>}
      {agendas.some(({ items }) => items.some((id) => !read.items.includes(id))) && (
        <p>
          If you continue, this agenda replaces your earlier one. To hand that one in later, open its link
          again.
        </p>
      )}
      {problem !== null && (
        <FormProblem>
          {problem} {isLost && 'To open the agenda anyway, begin or continue it again.'}
        </FormProblem>
      )}
    </LearnerDialog>
  );
}

export function IncomingAgenda({ files, from, onLearn, onClose }: IncomingAgendaProps) {
  const read = useRead(
    useCallback(() => askTrainer('readAgenda', [from.type === 'link' ? from.hash : from.bytes]), [from]),
  );
  const isLoaded = useAgenda() !== undefined;
  if (read === null || !isLoaded) return <ReadingDialog from={from} onClose={onClose} />;
  if (!read.ok || isOnPlatform())
    return <RefusedDialog from={from} problems={read.ok ? [ON_PLATFORM] : read.problems} onClose={onClose} />;
  return <Confirm read={read} files={files} onLearn={onLearn} onClose={onClose} />;
}
