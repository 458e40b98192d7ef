/** Stands in for the web server: gives the page an address, and answers its requests from the packs. */
import { FNV_START, fold, mix } from '../../../simulation/domain/text/text-hash.ts';
import { CONTENT_ID, FILE_NAME } from '../../../lib/one-file/format.ts';
import { ORIGIN } from '../../../lib/one-file/place.ts';
import { findLearnerId } from '../../../learn/scorm/platform.ts';
import { ownTemplate, readPackedFile } from './packs.ts';

/**
 * The app names its storage after its folder, so each content and each learner get a folder of their own. The build is no
 * part of the name: a newer file finds the work of an older one.
 */
const folderOfFile = (): string => {
  const content = document.getElementById(CONTENT_ID)?.textContent;
  const learner = findLearnerId();
  return [
    'one-file',
    content ? `${mix(fold(content, FNV_START))}-${content.length}` : 'app',
    ...(learner === undefined ? [] : [`learner-${encodeURIComponent(learner)}`]),
  ].join('/');
};

/** Returns an address relative to the app's folder, or null if it lies outside. */
export const inFolder = (address: string, from = document.baseURI): string | null => {
  const { href } = new URL(address, from);
  return href.startsWith(document.baseURI) ? href.slice(document.baseURI.length) : null;
};

const answer: typeof fetch = async (request) => {
  const path = inFolder(request instanceof Request ? request.url : String(request))?.replace(/[?#].*/, '');
  if (path === undefined) throw new TypeError('This file makes no requests.');
  if (path === '') return new Response();
  const text = await (path === FILE_NAME ? ownTemplate() : readPackedFile(decodeURI(path)));
  return new Response(text, { status: text === undefined ? 404 : 200 });
};

export const serveFiles = (): void => {
  // A <base> element would also send the links to `#/…` there.
  Object.defineProperty(document, 'baseURI', { value: `${ORIGIN}/${folderOfFile()}/` });
  globalThis.fetch = answer;
};

export const styleOf = async (path: string): Promise<HTMLStyleElement> =>
  Object.assign(document.createElement('style'), { textContent: await readPackedFile(path) });

/** Turns the links that Vite appends for a chunk into styles. All scripts are there already. */
export const serveStyles = (present: readonly string[]): void => {
  const { head } = document;
  const load = async (link: HTMLLinkElement) => {
    const path = link.href.slice(`${ORIGIN}/`.length);
    if (link.rel === 'stylesheet' && !present.includes(path)) head.append(await styleOf(path));
  };
  head.appendChild = (node) => {
    if (node instanceof HTMLLinkElement) void load(node).then(() => node.dispatchEvent(new Event('load')));
    else head.append(node);
    return node;
  };
};
