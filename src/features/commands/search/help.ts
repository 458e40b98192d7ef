/** What the search knows besides actions and objects: words, lessons, drills, pages of the manual and Windows event IDs. */
import { EVENT_MEANINGS } from '../../../domain/outages/event-meanings.ts';
import { eventsOf, type Fact } from '../../../domain/facts.ts';
import { COURSE } from '../../../domain/learn/course.ts';
import { DRILLS } from '../../../domain/learn/drills.ts';
import { LESSON_WORDS } from '../../../domain/learn/word-lessons.ts';
import { WORDS } from '../../../domain/words.ts';
import { formatQuantity } from '../../../format/format.ts';
import type { Result } from './entries.ts';
import { scoreOf, splitWords, typedWord } from './matching.ts';

export type HelpDoors = {
  manualPages: readonly { title: string; page: string }[];
  onWord: (title: string) => void;
  /** Begins a lesson or a drill. */
  onLearn: (id: string) => void;
  onEvents: (id: string) => void;
};

/** `isAsked`: the text asks for help, as opposed to only having a word in common with it. */
export type Help = { results: Result[]; isAsked: boolean };

const MOST = 6;
const QUESTION = new Set(
  splitWords('what whats s is are does mean means meaning explain define definition why about'),
);
const KINDS = new Set(splitWords('glossary lesson lessons drill drills'));

type Topic = Omit<Result, 'target'> & { names: readonly string[]; context: string; run: () => void };

const topicsOf = ({ manualPages, onWord, onLearn }: HelpDoors): Topic[] => [
  ...Object.entries(WORDS).map(([id, { title, text, also = [] }]): Topic => ({
    id: `word-${id}`,
    icon: 'book',
    title,
    summary: text,
    note: 'Glossary',
    names: [title, ...also],
    context: 'glossary',
    run: () => onWord(title),
  })),
  ...COURSE.map(({ id, title }, index): Topic => ({
    id: `lesson-${id}`,
    icon: 'hint',
    title: `Lesson ${index + 1}: ${title}`,
    summary: '',
    note: 'Lesson',
    names: [`lesson ${index + 1}`, title, ...LESSON_WORDS[id].map((word) => `${WORDS[word].title} lesson`)],
    context: 'lessons',
    run: () => onLearn(id),
  })),
  ...DRILLS.map(({ id, title, level, takes }): Topic => ({
    id: `drill-${id}`,
    icon: 'hint',
    title: `Drill: ${title}`,
    summary: `Level ${level} of 3. Takes ${takes}.`,
    note: 'Drill',
    names: [title],
    context: 'drill drills',
    run: () => onLearn(id),
  })),
  ...manualPages.map(({ title, page }): Topic => ({
    id: `manual-${page}`,
    icon: 'book',
    title: `Manual: ${title}`,
    summary: '',
    note: page.startsWith('rules/') ? 'Rules' : 'Manual',
    names: [title],
    context: 'manual',
    run: () => open(`manual/${page}`, '_blank', 'noopener'),
  })),
];

const resultOf = ({ id, icon, title, summary, note, run }: Omit<Topic, 'names' | 'context'>): Result => ({
  id,
  icon,
  title,
  summary,
  note,
  target: { action: { id, label: title, run } },
});

/** A window knows only the newest events. */
const countText = (id: string, facts: readonly Fact[]): string => {
  const count = facts.filter((fact) => eventsOf(fact).some((event) => String(event.id) === id)).length;
  return count === 0
    ? 'None among the recent events.'
    : `Show ${formatQuantity(count, 'recent event')} with this ID.`;
};

const eventResults = (words: readonly string[], facts: readonly Fact[], { onEvents }: HelpDoors): Result[] =>
  [...new Set(words)]
    .filter((id) => Object.hasOwn(EVENT_MEANINGS, id))
    .map((id) =>
      resultOf({
        id: `event-${id}`,
        icon: 'info',
        title: `Event ${id}`,
        summary: `${EVENT_MEANINGS[id]} ${countText(id, facts)}`,
        note: 'Windows event',
        run: () => onEvents(id),
      }),
    );

const ranked = (topics: readonly Topic[], words: readonly string[], withSlips: boolean): Result[] => {
  const typed = words.map((word) => typedWord(word, withSlips));
  const scoreOfTopic = ({ names, context }: Topic) =>
    scoreOf(typed, { names: names.map(splitWords), context: splitWords(context), description: [] });
  return topics
    .map((topic) => ({ topic, score: scoreOfTopic(topic) }))
    .filter(({ score }) => score > 0)
    .toSorted((a, b) => b.score - a.score)
    .map(({ topic }) => resultOf(topic));
};

export const helpFor = (query: string, facts: readonly Fact[], doors: HelpDoors): Help => {
  const all = splitWords(query).slice(0, 12);
  const events = eventResults(all, facts, doors);
  if (events.length > 0) return { results: events, isAsked: true };
  const words = all.filter((word) => !QUESTION.has(word));
  if (words.length === 0) return { results: [], isAsked: false };
  const topics = topicsOf(doors);
  const exact = ranked(topics, words, false);
  const results = exact.length > 0 ? exact : ranked(topics, words, true);
  const isAsked = words.length < all.length || words.some((word) => KINDS.has(word));
  return { results: isAsked ? results : results.slice(0, MOST), isAsked };
};
