/** The search field of a page and its results. The text of the manual is loaded when the field first gets the focus. */
import { find, wordPatternOf, queryWordsOf, type SearchHit, type Passage } from './find.ts';
import { WORDS_PARAMETER } from './found-place.ts';

const MAX_RESULTS = 30;

const element = <Tag extends keyof HTMLElementTagNameMap>(tag: Tag, ...children: (Node | string)[]) => {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
};

const resultOf = ({ passage, excerpt, isInText }: SearchHit, words: string[], folder: URL): HTMLLIElement => {
  const { page, title, heading, anchor = '' } = passage;
  const marked = (text: string) =>
    text.split(wordPatternOf(words)).map((part, at) => (at % 2 === 1 ? element('mark', part) : part));
  const name = element('b', ...marked(heading ? `${title} › ${heading}` : title));
  const link = element('a', name, ' ', element('span', ...marked(excerpt)));
  const address = Object.assign(new URL(page, folder), { hash: anchor });
  if (isInText) address.searchParams.set(WORDS_PARAMETER, words.join(' '));
  link.href = address.href;
  return element('li', link);
};

const countText = (count: number): string => {
  if (count === 0) return 'Nothing was found. Try fewer or other words.';
  if (count > MAX_RESULTS) return `The best ${MAX_RESULTS} of ${count} results`;
  return count === 1 ? '1 result' : `${count} results`;
};

/** Returns a loader that caches the search index. After a failure, the next call retries. */
const loaderOf = (folder: URL) => {
  let request: Promise<Passage[] | null> | null = null;
  return () =>
    (request ??= fetch(new URL('search.json', folder))
      .then((response) => response.json() as Promise<Passage[]>)
      .catch(() => (request = null)));
};

const isSearchKey = ({ key, ctrlKey, metaKey, target }: KeyboardEvent): boolean =>
  ctrlKey || metaKey ? key === 'k' : key === '/' && !(target instanceof HTMLInputElement);

export const startSearch = (box: HTMLElement, folder: URL): void => {
  const field = box.querySelector('input')!;
  const status = box.querySelector('p')!;
  const list = box.querySelector('ul')!;
  const load = loaderOf(folder);
  const show = (text: string, results: HTMLLIElement[] = []) => {
    status.textContent = text;
    list.replaceChildren(...results);
  };
  const search = async () => {
    if (field.value !== '' && status.textContent === '') show('Searching…');
    const passages = await load();
    const words = queryWordsOf(field.value);
    if (words.length === 0 || !box.contains(document.activeElement)) return show('');
    if (!passages) return show('The search could not be loaded. Check the connection, then type again.');
    const found = find(passages, words);
    const results = found.slice(0, MAX_RESULTS).map((one) => resultOf(one, words, folder));
    show(countText(found.length), results);
  };
  const move = (step: number) => {
    const stops: HTMLElement[] = [field, ...list.querySelectorAll('a')];
    stops.at((stops.indexOf(document.activeElement as HTMLElement) + step) % stops.length)!.focus();
  };
  const closeUnlessInside = ({ target }: Event) => box.contains(target as Node) || show('');

  field.addEventListener('input', () => void search());
  field.addEventListener('focus', () => status.textContent === '' && void search());
  list.addEventListener('click', () => show(''));
  addEventListener('focusin', closeUnlessInside);
  addEventListener('pointerdown', closeUnlessInside);
  box.addEventListener('keydown', (event) => {
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') move(event.key === 'ArrowDown' ? 1 : -1);
    // Enter may come before the text has been loaded.
    else if (event.key === 'Enter' && event.target === field)
      void search().then(() => list.querySelector('a')?.click());
    else if (event.key === 'Escape') {
      field.value = '';
      field.focus();
      show('');
    } else return;
    event.preventDefault();
  });
  addEventListener('keydown', (event) => {
    if (!isSearchKey(event)) return;
    event.preventDefault();
    field.focus();
    field.select();
  });
};
