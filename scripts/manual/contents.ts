/** The navigation beside each page. It is read from the index, so that a new page needs only its row there. */
import { posix } from 'node:path';
import { addressOf, INDEX, pathFrom } from './addresses.ts';
import { escaped, targetsOf, type Page } from './page.ts';

/** `below`: the pages of a folder with an index of its own, such as the rules. */
type Entry = { page: Page; below: Page[] };
export type Chapter = { title: string; entries: Entry[] };

/** A chapter for each heading of the index that has pages. A page stands where it is first named. */
export const chaptersOf = (pages: ReadonlyMap<string, Page>): Chapter[] => {
  const listed = new Set([INDEX]);
  const unlisted = (sources: string[]): Page[] =>
    sources.flatMap((source) => {
      const page = listed.has(source) ? undefined : pages.get(source);
      listed.add(source);
      return page ?? [];
    });
  const below = (page: Page): Page[] => {
    if (!page.source.endsWith('/README.md')) return [];
    const inFolder = targetsOf(page).filter((it) => posix.dirname(it) === posix.dirname(page.source));
    return [...new Set(inFolder)].flatMap((source) => pages.get(source) ?? []);
  };
  return pages
    .get(INDEX)!
    .sections.slice(1)
    .map(({ heading, targets }) => ({
      title: heading,
      entries: unlisted(targets).map((page) => ({ page, below: below(page) })),
    }))
    .filter(({ entries }) => entries.length > 0);
};

export const pagesIn = ({ entries }: Chapter): Page[] =>
  entries.flatMap(({ page, below }) => [page, ...below]);

const list = (items: string[]): string =>
  items.length === 0 ? '' : `<ul>${items.map((item) => `<li>${item}</li>`).join('')}</ul>`;

/** Only the way to the current page is unfolded, down to its headings. */
export const contentsHtml = (chapters: readonly Chapter[], current: Page): string => {
  const headings = current.sections
    .filter(({ depth }) => depth === 2)
    .map(({ anchor, heading }) => `<a href="#${anchor}">${escaped(heading)}</a>`);
  const link = ({ source, title }: Page) =>
    `<a href="${pathFrom(current.source, addressOf(source))}"${source === current.source ? ' aria-current="page"' : ''}>${escaped(title)}</a>`;
  const item = (page: Page) => link(page) + (page === current ? list(headings) : '');
  const open = chapters.find((chapter) => pagesIn(chapter).includes(current));
  const entry = (chapter: Chapter, { page, below }: Entry) => {
    if (below.length === 0) return item(page);
    const isUnfolded = chapter === open && [page, ...below].includes(current);
    return link(page) + (isUnfolded ? list(below.map(item)) : '');
  };
  return chapters
    .map((chapter) => {
      const entries = list(chapter.entries.map((one) => entry(chapter, one)));
      return `<details${chapter === open ? ' open' : ''}><summary>${escaped(chapter.title)}</summary>${entries}</details>`;
    })
    .join('\n');
};
