/**
 * Shows the manual, and the other pages of the build, at addresses such as `failover-lab.html#page/manual/options.html`. They
 * open in a tab of their own, which has a history and outlives the console.
 */
import { showFoundPlace } from '../../manual/found-place.ts';
import { showCurrentPage } from '../../manual/contents.ts';
import { startSearch } from '../../manual/search-box.ts';
import { manualPageOf } from '../../../console/ui/manual-pages.ts';
import { inFolder, styleOf } from './files.ts';
import { readPackedFile } from './packs.ts';

const PREFIX = '#page/';

export const isAtPage = (): boolean => location.hash.startsWith(PREFIX);

/** Returns the address in this file for one in the app's folder. Other addresses stay as they are. */
const inThisFile = (address: string, from?: string): string => {
  const path = inFolder(address, from);
  if (path === null) return address;
  return location.href.split('#')[0] + (/^(#|$)/.test(path) ? path || '#/' : PREFIX + path);
};

/** Redirects a link as soon as it is touched, so that its context menu and the middle button work, too. */
const redirectLink = ({ target }: Event): void => {
  const link = target instanceof Element ? target.closest('a') : null;
  const address = link?.getAttribute('href');
  if (link && address && !address.startsWith('#')) link.href = inThisFile(address);
};

export const redirectLinks = (): void => {
  for (const type of ['pointerover', 'focusin', 'click']) addEventListener(type, redirectLink, true);
  const open = window.open.bind(window);
  window.open = (address, ...rest) => open(address ? inThisFile(String(address)) : address, ...rest);
};

const wantedAddress = (): URL => {
  const address = new URL(location.hash.slice(PREFIX.length), document.baseURI);
  if (!address.pathname.endsWith('/')) return address;
  return new URL(
    manualPageOf(address.searchParams.get('view') ?? '') ?? `index.html${address.hash}`,
    address,
  );
};

const textPage = (title: string, text: string): Document => {
  const page = document.implementation.createHTMLDocument(title);
  page.body.append(Object.assign(page.createElement('pre'), { textContent: text }));
  return page;
};

const readPage = async (address: URL): Promise<Document> => {
  const path = decodeURI(inFolder(address.origin + address.pathname) ?? '');
  const text = await readPackedFile(path);
  if (text === undefined) return textPage('Not found', 'This file has no such page.');
  return path.endsWith('.html') ? new DOMParser().parseFromString(text, 'text/html') : textPage(path, text);
};

/** The search keeps its index and its listeners, so the box of the first page moves to each further one. */
let searchBox: HTMLElement | undefined;

const keepSearch = (): void => {
  const box = document.querySelector<HTMLElement>('[role=search]');
  if (!box) return;
  if (searchBox) return box.replaceWith(searchBox);
  searchBox = box;
  startSearch(box, new URL('manual/', document.baseURI));
};

export const showPage = async (): Promise<void> => {
  const { hash } = location;
  const address = wantedAddress();
  const page = await readPage(address);
  const sheets = [...page.querySelectorAll('link[rel=stylesheet]')];
  const styles = await Promise.all(
    sheets.map((link) => styleOf(inFolder(link.getAttribute('href')!, address.href)!)),
  );
  if (location.hash !== hash) return;
  for (const link of page.querySelectorAll('a'))
    link.href = inThisFile(link.getAttribute('href')!, address.href);
  // The packs are in the body, too.
  for (const old of document.querySelectorAll('style, body > :not(script)')) old.remove();
  document.title = page.title;
  document.head.append(...styles);
  document.body.prepend(...page.body.children);
  keepSearch();
  showCurrentPage();
  const heading = document.getElementById(decodeURIComponent(address.hash.slice(1)));
  if (heading) heading.scrollIntoView();
  else scrollTo(0, 0);
  showFoundPlace(address.search, heading);
};
