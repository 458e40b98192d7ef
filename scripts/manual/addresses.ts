/** Where a file of the project is in the build, and how one page links to another. All paths have forward slashes. */
import { posix } from 'node:path';

export const INDEX = 'docs/README.md';
export const FOLDER = 'manual/';

export const isPage = (source: string): boolean => source.endsWith('.md');
const isPicture = (source: string): boolean => /\.(png|gif|svg)$/.test(source);
/** The build has these files already, beside the console. */
export const isPublic = (source: string): boolean => source.startsWith('public/');

/** Source files end in `.txt`, so that every host lets the browser show them. */
export const addressOf = (source: string): string => {
  if (isPublic(source)) return source.slice('public/'.length);
  const path = FOLDER + (source.startsWith('docs/') ? source.slice('docs/'.length) : `project/${source}`);
  if (isPage(source)) return path.replace(/\/README\.md$/, '/index.md').replace(/md$/, 'html');
  return isPicture(source) ? path : `${path}.txt`;
};

/** Relative, so that the build works in any folder of a host. */
export const pathFrom = (source: string, address: string): string =>
  posix.relative(posix.dirname(addressOf(source)), address);

export const consoleFrom = (source: string): string => `${pathFrom(source, '.')}/`;

/** The file of the project that a link on a page names, or null for another site or a place on the same page. */
export const targetOf = (source: string, link: string): string | null =>
  /^([a-z]+:|#)/i.test(link) ? null : posix.join(posix.dirname(source), decodeURI(link.split('#')[0]));

/** A link of the Markdown as the built page has it. */
export const builtLink = (source: string, link: string): string => {
  const target = targetOf(source, link);
  return target === null ? link : pathFrom(source, addressOf(target)) + link.replace(/^[^#]*/, '');
};
