/** The manual as files of the build: the index, and whatever can be reached from it by links. */
import { readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { Passage } from '../../src/app/manual/find.ts';
import { addressOf, FOLDER, INDEX, isPage, isPublic } from './addresses.ts';
import { chaptersOf, contentsHtml, pagesIn, type Chapter } from './contents.ts';
import { framed } from './frame.ts';
import { readPage, targetsOf, type Page } from './page.ts';
import { sizeOf } from './picture-size.ts';

/** `copied`: the pictures and source files that pages link to. */
export type Manual = { root: string; pages: Page[]; copied: string[]; chapters: Chapter[] };
export type Files = Map<string, string | Uint8Array>;

/** A link to something that is no file of the project stays dead: a test reports it, and the app still builds. */
export const readManual = (root: string): Manual => {
  const pages = new Map<string, Page>();
  const copied: string[] = [];
  const reached = new Set([INDEX]);
  for (const source of reached) {
    const path = join(root, source);
    if (isPublic(source) || source.startsWith('..') || !statSync(path, { throwIfNoEntry: false })?.isFile())
      continue;
    if (isPage(source)) {
      const page = readPage(source, readFileSync(path, 'utf8'), (picture) => sizeOf(join(root, picture)));
      pages.set(source, page);
      for (const target of targetsOf(page)) reached.add(target);
    } else copied.push(source);
  }
  return { root, pages: [...pages.values()], copied, chapters: chaptersOf(pages) };
};

const inManual = ({ source }: Page): string => posix.relative(FOLDER, addressOf(source));

/** The pages about the product, as opposed to its code. */
const isForUsers = ({ source }: Page): boolean => /^docs\/(?!decisions\/)/.test(source);

/** For the console's search. */
export const titlesOf = ({ chapters }: Manual): { title: string; page: string }[] =>
  [...new Set(chapters.flatMap(pagesIn))]
    .filter(isForUsers)
    .map((page) => ({ title: page.title, page: inManual(page) }));

const passagesOf = (page: Page): Passage[] =>
  page.sections.map(({ heading, anchor, text }, at) => ({
    page: inManual(page),
    title: page.title,
    ...(at > 0 && { heading, anchor }),
    text: text.trim(),
    ...(!isForUsers(page) && { isOfProject: true }),
  }));

/** Everything but the styles and the script, by its path in the build. The pages have the policy of the console. */
export const filesOf = ({ root, pages, copied, chapters }: Manual): Files => {
  const [, policy] = /content="(default-src[^"]*)"/.exec(readFileSync(join(root, 'index.html'), 'utf8'))!;
  const files: Files = new Map(copied.map((source) => [addressOf(source), readFileSync(join(root, source))]));
  for (const page of pages)
    files.set(addressOf(page.source), framed(page, { contents: contentsHtml(chapters, page), policy }));
  return files.set(`${FOLDER}search.json`, JSON.stringify(pages.flatMap(passagesOf)));
};
