/** The items of Learn as the search lists them. */
import { GLOSSARY } from '../../simulation/domain/terms/glossary.ts';
import type { HelpItem } from '../../console/features/commands/search/help.ts';
import { COURSE } from '../model/course.ts';
import { itemKeyOf, KIND_NAMES, type LearnItem } from '../model/item.ts';
import { LESSON_TERMS } from '../model/term-lessons.ts';
import { ITEMS } from './catalog.ts';

/** Returns the extra names that find a lesson: its number and the terms that it teaches. Other Learn items have none. */
const otherNamesOf = ({ kind, id }: LearnItem): string[] =>
  COURSE.flatMap((lesson, index) =>
    kind === 'lesson' && lesson.id === id
      ? [`lesson ${index + 1}`, ...LESSON_TERMS[lesson.id].map((word) => `${GLOSSARY[word].title} lesson`)]
      : [],
  );

export const SEARCH_ITEMS: readonly HelpItem[] = ITEMS.map((item) => ({
  id: `${item.kind}-${item.id}`,
  key: itemKeyOf(item),
  title: item.title,
  summary: item.facts,
  note: KIND_NAMES[item.kind],
  names: [item.title, ...otherNamesOf(item)],
  context: `${item.kind} ${item.kind}s`,
}));
