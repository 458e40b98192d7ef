/** The course, with the means to begin its lessons and drills. */
import { use } from 'react';
import { CourseDialog } from '../../features/learn/course/course-dialog.tsx';
import { useDatacenter } from '../../store/hooks.tsx';
import { chooseFile } from '../datacenters/choose-file.ts';
import type { FilesLater } from '../datacenters/files-later.ts';
import type { Opened } from '../dialogs.tsx';
import { beginItem, unfinishedTitle } from './items.ts';
import { OwnDrills } from './trainer/own-drills.tsx';
import { useTrainerActions } from './trainer/use-trainer-actions.ts';

type LearnProps = { asked?: string; files: FilesLater; onOpen: (dialog: Opened | null) => void };

export function Learn({ asked, files, onOpen }: LearnProps) {
  const { exercises } = use(files());
  const openTitle = useDatacenter(({ exercise }) => exercise && unfinishedTitle(exercise));
  const { actions: forTrainers, showEditor } = useTrainerActions(exercises, onOpen);
  return (
    <CourseDialog
      asked={asked}
      openTitle={openTitle}
      begin={(item, keep) => beginItem(exercises, item, keep)}
      onCall={() => onOpen({ kind: 'on-call' })}
      forTrainers={forTrainers}
      chooseFile={chooseFile}
      onClose={() => onOpen(null)}
    >
      <OwnDrills exercises={exercises} onEdit={showEditor} onClose={() => onOpen(null)} />
    </CourseDialog>
  );
}
