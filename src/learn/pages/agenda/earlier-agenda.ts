/** Converts the one agenda that earlier versions kept in the progress, in local storage. */
import { bestMarks, type Marks, type SavedAgenda } from '../../model/agenda.ts';
import type { LearnerProgress } from '../../model/progress.ts';
import { ownFolder } from './agenda-database.ts';
import { browserLearnerId } from './learner-id.ts';

export const earlierAgendaId = (): string => `earlier ${ownFolder()}`;

/** Its lessons were those of the progress, and its learner had no name before handing in. */
export const earlierAgendaIn = ({ agenda, lessons, watched }: LearnerProgress): SavedAgenda | undefined => {
  if (!agenda) return undefined;
  const { title, items, attempts, resumed } = agenda;
  const marks: Marks[] = [
    ...attempts.map(({ item, score }) => ({ [item]: score })),
    ...watched.map((id) => ({ [id]: 'watched' as const })),
    ...lessons.map((id) => ({ [id]: 'completed' as const })),
  ];
  return {
    id: earlierAgendaId(),
    learnerId: browserLearnerId(),
    begunAt: '',
    title,
    items,
    attempts,
    marks: bestMarks(resumed, ...marks),
    starts: bestMarks(...attempts.map((one) => ({ [one.item]: one.attempts ?? 1 }))),
  };
};
