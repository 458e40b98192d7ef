/** The manual's search. It matches any part of a word, because people look for such things as `Get-VM`, R-104 and 1135. */

/** A section of a page. The first one of a page has no heading. Each paragraph or row of `text` is a line. */
export type Passage = {
  page: string;
  title: string;
  heading?: string;
  anchor?: string;
  text: string;
  /** The page is about the project or its code, not about using the product. */
  isOfProject?: true;
};

/** `isInText` is true if the headings alone do not contain every word. */
export type SearchHit = { passage: Passage; excerpt: string; isInText: boolean };

const EXCERPT = { before: 40, length: 160 };

/** The words of a question that say nothing about its topic. */
const FILLER = /^(a|an|the|of|to|in|is|are|do|does|i|my|how|what|why)$/;

/** Returns the significant words of a query. A plural's "s" is removed, so that the singular matches too. */
export const queryWordsOf = (query: string): string[] => {
  const all = query.toLowerCase().match(/[\p{L}\d](\S*[\p{L}\d])?/gu) ?? [];
  const significant = all.filter((word) => !FILLER.test(word));
  return (significant.length > 0 ? significant : all).map((word) =>
    word.replace(/(?<=\p{L}{2}[^sui])s$/u, ''),
  );
};

/** Matches any of the words or its plural, and keeps the match when a text is split by it. */
export const wordPatternOf = (words: readonly string[]): RegExp =>
  new RegExp(`((?:${words.map((word) => word.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|')})s?)`, 'i');

const countIn = (text: string, words: readonly string[]): number => {
  const lower = text.toLowerCase();
  return words.filter((word) => lower.includes(word)).length;
};

/** Returns the first item whose text contains the most words. */
export const bestMatchOf = <T>(
  items: readonly T[],
  textOf: (item: T) => string,
  words: readonly string[],
) => {
  const counts = items.map((item) => countIn(textOf(item), words));
  return items.at(counts.indexOf(Math.max(...counts)));
};

const excerptOf = (line: string, words: readonly string[]): string => {
  const at = line.search(wordPatternOf(words));
  const start = at > EXCERPT.before ? line.lastIndexOf(' ', at - EXCERPT.before) + 1 : 0;
  const end = line.indexOf(' ', start + EXCERPT.length);
  return `${start > 0 ? '… ' : ''}${end === -1 ? line.slice(start) : `${line.slice(start, end)} …`}`;
};

/**
 * Scores a passage. A word counts most in its heading, especially a short one, then in the page title, then in the best
 * line. The number of mentions counts least.
 */
const scoreOf = (
  { title, heading = title, text }: Passage,
  line: string,
  words: readonly string[],
): number => {
  const inHeading = countIn(heading, words);
  const mentions = text.split(wordPatternOf(words)).length >> 1;
  return (
    inHeading * (10 + 4 / heading.split(' ').length) +
    3 * countIn(title, words) +
    2 * countIn(line, words) +
    mentions / (mentions + 3)
  );
};

/** Whether a passage follows all those for users: one about the project does, unless the query names its page. */
const isAside = ({ isOfProject, title }: Passage, words: readonly string[]): boolean =>
  isOfProject === true && countIn(title, words) < words.length;

/** The passages that have every word, the best first. */
export const find = (passages: readonly Passage[], words: readonly string[]): SearchHit[] =>
  passages
    .filter(({ title, heading = '', text }) => countIn(`${title} ${heading} ${text}`, words) === words.length)
    .map((passage) => {
      const line = bestMatchOf(passage.text.split('\n'), String, words)!;
      return { passage, line, rank: Number(isAside(passage, words)), score: scoreOf(passage, line, words) };
    })
    .toSorted((a, b) => a.rank - b.rank || b.score - a.score)
    .map(({ passage, line }) => ({
      passage,
      excerpt: excerptOf(line, words),
      isInText: countIn(`${passage.title} ${passage.heading ?? ''}`, words) < words.length,
    }));
