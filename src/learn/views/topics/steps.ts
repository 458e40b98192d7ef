/** The learner's steps, on the path or on a trainer's agenda: which are done, and which one comes next. */
import { bestScoreIn, lessonStateIn, type Agenda } from '../../model/agenda.ts';
import { PASSING_SCORE } from '../../../simulation/domain/exercise/drill.ts';
import { itemKeyOf, type LearnItem } from '../../model/item.ts';
import { bestScore, lessonState, type LearnerProgress } from '../../model/progress.ts';
import type { LessonState } from '../../model/result.ts';
import { pathThrough } from './path.ts';

export type LearnStep = {
  item: LearnItem;
  isDone: boolean;
  /** Tried but not done, and proposed again only after all other steps. */
  isPutOff?: boolean;
  /** Such as "watched" or "passed, 80". An item that was never finished has none. */
  status?: string;
};

const drillStep = (item: LearnItem, best: number | null): LearnStep =>
  best === null
    ? { item, isDone: false }
    : {
        item,
        isDone: best >= PASSING_SCORE,
        status: `${best >= PASSING_SCORE ? '' : 'not '}passed, ${best}`,
      };

const lessonStep = (item: LearnItem, state: LessonState): LearnStep =>
  state === 'completed'
    ? { item, isDone: true, status: 'done' }
    : { item, isDone: false, isPutOff: true, status: 'only watched' };

/** A sample, a night on call and the practice have no end, so they are never done. */
export const learnStepOf = (item: LearnItem, progress: LearnerProgress): LearnStep => {
  if (item.kind === 'drill') return drillStep(item, bestScore(progress, item.id));
  const state = item.kind === 'lesson' && lessonState(progress, item.id);
  if (state) return lessonStep(item, state);
  if (progress.watched.includes(itemKeyOf(item))) return { item, isDone: true, status: 'watched' };
  return item.standIn !== undefined && progress.watched.includes(item.standIn)
    ? { item, isDone: true, status: 'watched on 2008' }
    : { item, isDone: false };
};

/**
 * Leaves out the items that this browser lacks. Only results that the trainer gets count, and a failed drill does not
 * hold up a class.
 */
const agendaSteps = (items: readonly LearnItem[], agenda: Agenda): LearnStep[] =>
  agenda.items.flatMap((id) => {
    const item = items.find((one) => itemKeyOf(one) === id);
    const state = lessonStateIn(agenda, id);
    if (item?.kind === 'lesson') return state ? lessonStep(item, state) : { item, isDone: false };
    if (item?.kind !== 'drill') return [];
    const best = bestScoreIn(agenda, id);
    return { ...drillStep(item, best), isPutOff: best !== null };
  });

/** Returns the steps of the agenda if there is one, and otherwise those of the path. */
export const learnStepsOf = (
  items: readonly LearnItem[],
  progress: LearnerProgress,
  agenda?: Agenda | null,
): LearnStep[] =>
  agenda ? agendaSteps(items, agenda) : pathThrough(items).map((item) => learnStepOf(item, progress));

const isDue = ({ isDone, isPutOff }: LearnStep): boolean => !isDone && !isPutOff;

/** Returns the steps from the item with the key `current` to the end of its topic. */
const restOfTopic = (steps: readonly LearnStep[], current: string | undefined): LearnStep[] => {
  const from = steps.findIndex(({ item }) => itemKeyOf(item) === current);
  const rest = from < 0 ? [] : steps.slice(from);
  const end = rest.findIndex(({ item }) => item.topic !== rest[0].item.topic);
  return end < 0 ? rest : rest.slice(0, end);
};

/** A learner who is at the item `current` finishes its topic before the steps that were skipped. */
export const nextOf = (steps: readonly LearnStep[], current?: string): LearnStep | undefined =>
  [...restOfTopic(steps, current), ...steps].find(isDue) ?? steps.find(({ isDone }) => !isDone);
