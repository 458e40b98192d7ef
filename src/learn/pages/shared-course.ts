/** Receives a drill or an agenda in a shared HTML file, adds its drills to Learn, and reports to a learning platform. */
import { asShared, refusedContent, type SharedKind } from '../../console/sharing/shared-kind.ts';
import type { ShownExercise } from '../../simulation/domain/exercise/exercise.ts';
import { newDrillSession } from '../model/drill-session.ts';
import { startReporting, TROUBLES, useReporting } from '../scorm/reporting.ts';
import { askTrainer } from '../trainer/client.ts';
import { chosenAgenda, isBegunHere, offerAgenda, useAgendas } from './agenda/agenda-store.ts';
import { openItemOf } from './agenda/open-item.ts';
import type { LearnDialog } from './learn-dialog.ts';
import { nextTurn } from './items.ts';
import { saveDrill } from './trainer/saved-drills.ts';

/** False if the open lesson or drill is left over from another attempt of the learning platform, or from a review. */
const isUnderWay = (exercise: ShownExercise | null): boolean => {
  if (!exercise) return false;
  const open = openItemOf(exercise);
  const state = useAgendas.getState();
  return open === null || open.isAtStart || chosenAgenda(state) === undefined || isBegunHere(state, open);
};

export const sharedDrill: SharedKind = async (content) => {
  const read = await askTrainer('readDrill', [content.file]);
  if (!read.ok) return refusedContent(read.problems);
  await saveDrill(read);
  const { identity, title } = read.drill;
  return {
    open: (open) => {
      const { scenario, exercise } = newDrillSession(read.drill, null, nextTurn(identity));
      return open(scenario, null, null, { exercise });
    },
    arrive: async () => {
      await startReporting({ title, items: [identity], isSingleDrill: true }, content.isPackage === true);
    },
    greet: ({ exercise, isFirstVisit, notify, onOpen }) => {
      // The page of an agenda says so itself.
      const { trouble } = useReporting.getState();
      if (trouble) notify({ kind: 'error', title: 'Your result is not reported', text: TROUBLES[trouble] });
      if (!isFirstVisit && !isUnderWay(exercise)) onOpen(asShared(content));
    },
  };
};

/** Returns the lessons and drills of an agenda that can earn a grade, and the setup on which it opens. */
export const receiveAgenda = async (file: Blob) => {
  const read = await askTrainer('readAgenda', [file]);
  if (!read.ok) return refusedContent(read.problems);
  for (const drill of read.drills) await saveDrill(drill);
  const { title, items, datacenter, setup } = read;
  return { title, items, datacenter, setup, isSingleDrill: false };
};

export const sharedAgenda: SharedKind<LearnDialog> = async (content) => {
  const received = await receiveAgenda(content.file);
  if ('reason' in received) return received;
  const { setup, ...course } = received;
  return {
    ...(setup && { open: (open) => open(setup, null, null) }),
    arrive: async () => {
      if (!(await startReporting(course, content.isPackage === true))) await offerAgenda(course);
    },
    greet: ({ exercise, onOpen }) => {
      if (!isUnderWay(exercise)) onOpen({ kind: 'learn' });
    },
  };
};
