/** The path through Learn: its stations, and the order of their steps. */
import { COURSE } from '../../model/course.ts';
import { itemKeyOf, type LearnItem } from '../../model/item.ts';
import { TOPICS, type TopicId } from '../../model/topics.ts';

export type Station = {
  id: TopicId | 'harder';
  group: string;
  title: string;
  /** The items that the path takes here, in order. */
  steps: LearnItem[];
  /** The topic's other items. */
  others: LearnItem[];
};

/** This lesson comes first, because it explains the terms that all other items use. */
const FIRST_LESSON = 'what-a-cluster-is';

/** The number of opening topics whose first round has no medium drill, to spare beginners. */
const GENTLE_TOPICS = 3;

const firstRoundOf = (items: readonly LearnItem[], takesMedium: boolean): LearnItem[] => {
  const story = items.find(({ kind }) => kind === 'story');
  const medium = takesMedium && items.find(({ level }) => level === 2);
  return items
    .filter((one) => one === story || one.kind === 'lesson' || one.level === 1 || one === medium)
    .toSorted((a, b) => Number(b.id === FIRST_LESSON) - Number(a.id === FIRST_LESSON));
};

/**
 * Each topic is a station with its first story, its lessons, its easy drills and, after the gentle topics, one medium
 * drill. The last station has the other drills, the hard ones last.
 */
export const stationsOf = (items: readonly LearnItem[]): Station[] => {
  const topics = TOPICS.map(({ id, group, title }, place) => {
    const all = items.filter(({ topic }) => topic === id);
    const steps = firstRoundOf(all, place >= GENTLE_TOPICS);
    return { id, group, title, steps, others: all.filter((one) => !steps.includes(one)) };
  });
  const left = topics.flatMap(({ others }) => others);
  const steps = [2, 3].flatMap((level) => left.filter((one) => one.level === level));
  return [...topics, { id: 'harder', group: 'Second round', title: 'Harder drills', steps, others: [] }];
};

export const pathThrough = (items: readonly LearnItem[]): LearnItem[] =>
  stationsOf(items).flatMap(({ steps }) => steps);

/** Finds the item that a URL names, by its key or, for a lesson, by its number. */
export const itemNamed = (items: readonly LearnItem[], name: string): LearnItem | undefined => {
  const key = COURSE.find((_, index) => String(index + 1) === name)?.id ?? name;
  return items.find((one) => itemKeyOf(one) === key);
};
