/** Searches the help: glossary terms, Learn items, manual pages and Windows event IDs. */
import { EVENT_MEANINGS } from '../../../../simulation/domain/outages/event-meanings.ts';
import { windowsEventsOf, type SimEvent } from '../../../../simulation/domain/events.ts';
import { COUNTERPARTS } from '../../../../simulation/domain/vmware/counterparts.ts';
import { GLOSSARY } from '../../../../simulation/domain/terms/glossary.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import type { SearchResult } from './entries.ts';
import { matchScoreOf, splitWords, typedWord } from './matching.ts';

/** A story, lesson or drill. `names` and `context` are the words that find it, and `key` starts it. */
export type HelpItem = Omit<Topic, 'icon' | 'run'> & { key: string };

export type HelpCallbacks = {
  manualPages: readonly { title: string; page: string }[];
  onWord: (title: string) => void;
  items: readonly HelpItem[];
  /** Opens Learn, or starts the item with this key. */
  onLearn: (key?: string) => void;
  onEvents: (id: string) => void;
};

/** `isAsked` is true if the query asks for help, rather than merely sharing a word with a help topic. */
export type HelpResults = { results: SearchResult[]; isAsked: boolean };

const MAX_RESULTS = 6;
const QUESTION = new Set(
  splitWords('what whats s is are does mean means meaning explain define definition why about'),
);
const KINDS = new Set(splitWords('glossary learn lesson lessons drill drills question questions'));

type Topic = Omit<SearchResult, 'target'> & { names: readonly string[]; context: string; run: () => void };

const LEARN_NAMES =
  'learn topics questions lessons drills course faq answers training tutorial practice progress';

const topicsOf = ({ items, manualPages, onWord, onLearn }: HelpCallbacks): Topic[] => [
  {
    id: 'learn',
    icon: 'book',
    title: 'Learn',
    summary: 'Stories, questions, lessons, samples and drills, by topic.',
    note: 'Topics',
    names: LEARN_NAMES.split(' '),
    context: '',
    run: () => onLearn(),
  },
  ...Object.entries(GLOSSARY).map(([id, { title, text, also = [] }]): Topic => ({
    id: `word-${id}`,
    icon: 'book',
    title,
    summary: text,
    note: 'Glossary',
    names: [title, ...also],
    context: 'glossary',
    run: () => onWord(title),
  })),
  ...COUNTERPARTS.map(({ title, text, also }): Topic => ({
    id: `vsphere-${splitWords(title).join('-')}`,
    icon: 'book',
    title,
    summary: text,
    note: 'Glossary',
    // Only the vSphere term is matched, because the Hyper-V term has its own entry.
    names: [title.split(':')[0], ...(also ? [also] : [])],
    context: 'glossary vmware vsphere',
    run: () => onWord(title),
  })),
  ...items.map(({ key, ...item }): Topic => ({
    ...item,
    icon: 'hint',
    run: () => onLearn(key),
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

const resultOf = ({
  id,
  icon,
  title,
  summary,
  note,
  run,
}: Omit<Topic, 'names' | 'context'>): SearchResult => ({
  id,
  icon,
  title,
  summary,
  note,
  target: { action: { id, label: title, run } },
});

/**
 * Returns a sentence that says how many events have this Windows event ID. It says "recent" because a browser window
 * holds only the newest events.
 */
const countText = (id: string, facts: readonly SimEvent[]): string => {
  const count = facts.filter((event) =>
    windowsEventsOf(event).some((event) => String(event.id) === id),
  ).length;
  return count === 0
    ? 'None among the recent events.'
    : `Show ${formatQuantity(count, 'recent event')} with this ID.`;
};

const eventResults = (
  words: readonly string[],
  facts: readonly SimEvent[],
  { onEvents }: HelpCallbacks,
): SearchResult[] =>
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

const ranked = (topics: readonly Topic[], words: readonly string[], withTypos: boolean): SearchResult[] => {
  const typed = words.map((word) => typedWord(word, withTypos));
  const scoreOfTopic = ({ names, context }: Topic) =>
    matchScoreOf(typed, { names: names.map(splitWords), context: splitWords(context), description: [] });
  return topics
    .map((topic) => ({ topic, score: scoreOfTopic(topic) }))
    .filter(({ score }) => score > 0)
    .toSorted((a, b) => b.score - a.score)
    .map(({ topic }) => resultOf(topic));
};

export const helpFor = (query: string, facts: readonly SimEvent[], callbacks: HelpCallbacks): HelpResults => {
  const all = splitWords(query).slice(0, 12);
  const events = eventResults(all, facts, callbacks);
  if (events.length > 0) return { results: events, isAsked: true };
  const words = all.filter((word) => !QUESTION.has(word));
  if (words.length === 0) return { results: [], isAsked: false };
  const topics = topicsOf(callbacks);
  const exact = ranked(topics, words, false);
  // An exact title ranks first, because a title may consist mostly of question words, which the scoring ignores.
  const titleMatchRank = ({ title }: SearchResult) => Number(splitWords(title).join() === all.join());
  const results = (exact.length > 0 ? exact : ranked(topics, words, true)).toSorted(
    (a, b) => titleMatchRank(b) - titleMatchRank(a),
  );
  const isAsked = words.length < all.length || words.some((word) => KINDS.has(word));
  return { results: isAsked ? results : results.slice(0, MAX_RESULTS), isAsked };
};
