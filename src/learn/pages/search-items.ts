/** The items of Learn as the search lists them. */
import { GLOSSARY } from '../../simulation/domain/terms/glossary.ts';
import type { HelpItem } from '../../console/features/commands/search/help.ts';
import { COURSE } from '../model/course.ts';
import { itemKeyOf, KIND_NAMES, type LearnItem } from '../model/item.ts';
import { LESSON_TERMS } from '../model/term-lessons.ts';
import { ITEMS } from './catalog.ts';
import { SETUP_AGENDA_KEY } from './learn-dialog.ts';

/** Returns the extra names that find a lesson: its number and the terms that it teaches. Other Learn items have none. */
const otherNamesOf = ({ kind, id }: LearnItem): string[] =>
  COURSE.flatMap((lesson, index) =>
    kind === 'lesson' && lesson.id === id
      ? [`lesson ${index + 1}`, ...LESSON_TERMS[lesson.id].map((word) => `${GLOSSARY[word].title} lesson`)]
      : [],
  );

const AGENDA: HelpItem = {
  id: 'agenda',
  key: SETUP_AGENDA_KEY,
  title: 'Agenda for this datacenter',
  summary: 'Its lessons, disasters and nights on call, as one file for a new colleague.',
  note: 'For trainers',
  names: ['Agenda for this datacenter', 'train a colleague', 'onboarding', 'class'],
  context: 'trainer training',
};

const OF_TOPICS = ITEMS.map((item): HelpItem => ({
  id: `${item.kind}-${item.id}`,
  key: itemKeyOf(item),
  title: item.title,
  summary: item.facts,
  note: KIND_NAMES[item.kind],
  names: [item.title, ...otherNamesOf(item)],
  context: `${item.kind} ${item.kind}s`,
}));

export const SEARCH_ITEMS: readonly HelpItem[] = [...OF_TOPICS, AGENDA];
