/** Filters the glossary's entries by the search text. */
import { EVENT_MEANINGS } from '../../../simulation/domain/outages/event-meanings.ts';
import { COUNTERPARTS, type Counterpart } from '../../../simulation/domain/vmware/counterparts.ts';
import { GLOSSARY, type GlossaryTerm } from '../../../simulation/domain/terms/glossary.ts';

const ALPHABETICAL = (Object.keys(GLOSSARY) as GlossaryTerm[]).toSorted((a, b) =>
  GLOSSARY[a].title.localeCompare(GLOSSARY[b].title, 'en'),
);

const has = (text: string, query: string): boolean =>
  query.split(/\s+/).every((part) => text.toLowerCase().includes(part));

/**
 * Returns the matching terms: an exact title first, then matches in a title or synonym, then matches in the
 * explanation.
 */
export const wordsFor = (typed: string): GlossaryTerm[] => {
  const query = typed.trim().toLowerCase();
  const tests: ((word: GlossaryTerm) => boolean)[] = [
    (word) => GLOSSARY[word].title.toLowerCase() === query,
    (word) => [GLOSSARY[word].title, ...(GLOSSARY[word].also ?? [])].some((name) => has(name, query)),
    (word) => has(GLOSSARY[word].text, query),
  ];
  return [...new Set(tests.flatMap((fits) => ALPHABETICAL.filter(fits)))];
};

export const counterpartsFor = (typed: string): Counterpart[] =>
  COUNTERPARTS.filter(({ title, also = '' }) =>
    has(`vmware vsphere ${title} ${also}`, typed.trim().toLowerCase()),
  );

export const eventsFor = (typed: string): [id: string, meaning: string][] =>
  (Object.entries(EVENT_MEANINGS) as [string, string][]).filter(([id, meaning]) =>
    has(`event id ${id} ${meaning}`, typed.trim().toLowerCase()),
  );
