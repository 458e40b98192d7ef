/**
 * Scrolls from a search result to the paragraph or row that contains its words, because a section can be many screens
 * long.
 */
import { bestMatchOf } from './find.ts';

export const WORDS_PARAMETER = 'find';

const BLOCKS = 'p, li, tr, pre';

const blocksBelow = (heading: Element | null): Element[] => {
  const blocks: Element[] = [];
  for (let next = heading?.nextElementSibling; next && !next.id; next = next.nextElementSibling)
    blocks.push(...(next.matches(BLOCKS) ? [next] : next.querySelectorAll(BLOCKS)));
  return blocks;
};

/** `search` is the query of the page's address, and `heading` the element that its hash names. */
export const showFoundPlace = (search: string, heading: Element | null): void => {
  const words = new URLSearchParams(search).get(WORDS_PARAMETER)?.split(' ');
  if (!words) return;
  const blocks = blocksBelow(heading ?? document.querySelector('h1'));
  const block = bestMatchOf(blocks, ({ textContent }) => textContent, words);
  block?.classList.add('manual-place');
  block?.scrollIntoView({ block: 'center' });
};
