/** Connects the Learn dialog to the code that starts its items. */
import { use } from 'react';
import { TopicsDialog } from '../views/topics/topics-dialog.tsx';
import { useDatacenter } from '../../console/store/hooks.tsx';
import type { ViewProps } from '../../console/ui/layout/view-props.ts';
import { chooseFile } from '../../console/datacenters/choose-file.ts';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import type { OpenedDialog } from './learn-dialog.ts';
import {
  chooseAgenda,
  isOfAnotherLearner,
  mustAskForLearner,
  useAgenda,
  useAgendas,
} from './agenda/agenda-store.ts';
import { LearnerAgenda } from './agenda/agenda.tsx';
import { AskForLearner } from './agenda/learner.tsx';
import { itemsWith } from './agenda/offers.ts';
import { openItemOf } from './agenda/open-item.ts';
import { beginItem, unfinishedTitle } from './items.ts';
import { watchStory } from '../../present/story-address.ts';
import { OwnDrills } from './trainer/own-drills.tsx';
import { useOwnDrills } from './trainer/use-own-drills.ts';
import { useTrainerActions } from './trainer/use-trainer-actions.ts';

type LearnProps = Pick<ViewProps, 'goTo'> & {
  asked?: string;
  watched?: string;
  files: LazyFiles;
  onOpen: (dialog: OpenedDialog | null) => void;
};

const CHANGE_LEARNER = { id: 'learner', label: 'Change the learner…', run: () => chooseAgenda(undefined) };

export function Learn({ asked, watched, files: load, goTo, onOpen }: LearnProps) {
  const files = use(load());
  const openTitle = useDatacenter(({ exercise }) => exercise && unfinishedTitle(exercise));
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const { actions: forTrainers, showEditor } = useTrainerActions(files.exercises, onOpen);
  const { data: own } = useOwnDrills();
  const hasOwnDrills = Boolean(own?.length);
  const agenda = useAgenda();
  const mustAsk = useAgendas(mustAskForLearner);
  const hasLearners = useAgendas((state) => mustAskForLearner({ ...state, chosen: undefined }));
  const item = useDatacenter(({ exercise }) => openItemOf(exercise)?.item);
  const turn = useDatacenter(({ exercise }) => openItemOf(exercise)?.turn ?? 0);
  const isOfAnother = useAgendas((state) => item !== undefined && isOfAnotherLearner(state, { item, turn }));
  const onClose = () => onOpen(null);
  // The panel of an open lesson or drill asks itself.
  if (mustAsk) return item === undefined && <AskForLearner onClose={onClose} />;
  // Waits for the user's own drills, because the agenda may contain some, and the focus moves to its next item only once.
  if (agenda === undefined || (agenda && !own)) return null;
  return (
    <TopicsDialog
      items={itemsWith(agenda ? own : [])}
      asked={asked}
      watched={watched}
      openTitle={isOfAnother ? null : openTitle}
      begin={(item, keep) => {
        if (item.kind === 'question') goTo('overview');
        return beginItem(files, item, keep);
      }}
      onStory={(id) => {
        if (isRedacted) return onOpen({ kind: 'present' });
        onClose();
        watchStory(id);
      }}
      onCall={() => onOpen({ kind: 'on-call' })}
      forTrainers={forTrainers}
      chooseFile={chooseFile}
      ownDrills={
        hasOwnDrills && <OwnDrills exercises={files.exercises} onEdit={showEditor} onClose={onClose} />
      }
      agenda={agenda && { ...agenda, page: <LearnerAgenda agenda={agenda} own={own!} /> }}
      forLearners={hasLearners ? [CHANGE_LEARNER] : []}
      onClose={onClose}
    />
  );
}
