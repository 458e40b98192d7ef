/** Connects the learner's agenda page to the code that hands in the results. */
import { attemptsAt, lessonStateIn, type Agenda } from '../../model/agenda.ts';
import type { HandIn } from '../../model/result.ts';
import { isPrivateDrill } from '../../../simulation/domain/import/real-names.ts';
import { AgendaPage } from '../../views/agenda/agenda-page.tsx';
import { askTrainer } from '../../trainer/client.ts';
import { exportData } from '../../../console/ui/export/export-data.ts';
import { PlatformNote } from '../../scorm/platform-note.tsx';
import { useIsReported } from '../../scorm/reporting.ts';
import { resultExportContent } from '../trainer/saved-drills.ts';
import { isOnPlatform } from './agenda-database.ts';
import { chooseAgenda, removeChosenAgenda } from './agenda-store.ts';
import { offersWith } from './offers.ts';
import { StorageProblem } from './result-note.tsx';

type LearnerAgendaProps = { agenda: Agenda; own: Parameters<typeof offersWith>[0] };

const asFile = (file: HandIn) => resultExportContent(file, file.agenda ?? 'Agenda');

export function LearnerAgenda({ agenda, own }: LearnerAgendaProps) {
  const isReported = useIsReported();
  const offers = offersWith(own);
  const rows = agenda.items.flatMap((id) => {
    const offer = offers.find((one) => one.id === id);
    const done = lessonStateIn(agenda, id);
    return offer ? { ...offer, ...(done && { done }) } : [];
  });
  const handIn = async (learner: string) => {
    const items = rows.map((row) => ({ ...row, attempts: attemptsAt(agenda, row.id) }));
    const { learnerId, title, datacenter } = agenda;
    const savedAt = new Date().toISOString();
    const work = { learner, learnerId, savedAt, agenda: title, datacenter: datacenter?.name, items };
    const exportRequest = {
      isReal: datacenter?.isPrivate === true || rows.some(({ file }) => isPrivateDrill(file)),
      isReply: datacenter !== undefined,
      real: async () => asFile((await askTrainer('writeHandIn', [work])).file),
      neutral: async () => {
        const { file, names } = await askTrainer('writeHandIn', [work, true]);
        return { ...asFile(file), names };
      },
    };
    return (await exportData({ kind: 'result', ...exportRequest })) === 'sent';
  };
  return (
    <AgendaPage
      learner={agenda}
      missing={agenda.items.length - rows.length}
      isReported={isReported}
      notes={
        <>
          <PlatformNote />
          <StorageProblem />
        </>
      }
      handIn={handIn}
      ownership={
        isOnPlatform()
          ? null
          : { onChange: () => chooseAgenda(undefined), onRemove: () => void removeChosenAgenda() }
      }
    />
  );
}
