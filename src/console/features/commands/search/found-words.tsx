/** Lists the glossary terms that match the query, by title or by a synonym. */
import { GLOSSARY, type GlossaryTerm } from '../../../../simulation/domain/terms/glossary.ts';
import { Explained } from '../../../ui/text/explained.tsx';

/** One or two letters match almost everything. */
const MIN_QUERY_LENGTH = 3;
const MAX_WORDS = 4;

const found = (query: string): GlossaryTerm[] => {
  const wanted = query.trim().toLowerCase();
  if (wanted.length < MIN_QUERY_LENGTH) return [];
  return (Object.keys(GLOSSARY) as GlossaryTerm[])
    .filter((word) => {
      const { title, also = [] } = GLOSSARY[word];
      return [title, ...also].some((name) => name.toLowerCase().includes(wanted));
    })
    .slice(0, MAX_WORDS);
};

export function FoundWords({ query }: { query: string }) {
  const words = found(query);
  if (words.length === 0) return null;
  return (
    <p className="search-words">
      Related terms:
      {words.map((word) => (
        <Explained key={word} word={word}>
          {GLOSSARY[word].title}
        </Explained>
      ))}
    </p>
  );
}
