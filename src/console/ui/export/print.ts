import type { Rename } from '../../../lib/format/renamer.ts';

/** Read and write access to one text node or attribute of the printed page. */
type TextSlot = { read: () => string; write: (text: string) => void };

/** A PDF also preserves link targets and the labels for screen readers. */
const KEPT_ATTRIBUTES = ['href', 'title', 'aria-label'];

const textSlotsIn = (node: Node): TextSlot[] => {
  // In a translated page, a write to `nodeValue` would bring back the original text, with the real names.
  if (node instanceof CharacterData) return [{ read: () => node.data, write: (text) => (node.data = text) }];
  if (!(node instanceof Element)) return [];
  const attributes = KEPT_ATTRIBUTES.map((name): TextSlot => ({
    read: () => node.getAttribute(name) ?? '',
    write: (text) => node.setAttribute(name, text),
  }));
  return [...attributes, ...Array.from(node.childNodes).flatMap(textSlotsIn)];
};

/** Renames one text, and returns a function that restores it unless the page has changed it in the meantime. */
const renameTextSlot = ({ read, write }: TextSlot, rename: Rename): (() => void) => {
  const before = read();
  const after = rename(before);
  if (after === before) return () => {};
  write(after);
  return () => read() === after && write(before);
};

/**
 * Prints the page with replaced names. Not every browser blocks in `print()`, so the names are swapped on `beforeprint`
 * and restored on `afterprint`.
 */
export const printWith = (rename: Rename, isNeutral: boolean): void => {
  const printing = new AbortController();
  let undo: (() => void)[] = [];
  const begin = () => {
    if (undo.length > 0) return;
    const places = Array.from(document.querySelectorAll('.ui-printed')).flatMap(textSlotsIn);
    // No table of names knows what people wrote about themselves, such as owners and phone numbers.
    const hidden = isNeutral ? document.querySelectorAll('.ui-printed [data-private]') : [];
    undo = [
      ...Array.from(hidden)
        .flatMap(textSlotsIn)
        .map((place) => renameTextSlot(place, (text) => text && '…')),
      ...places.map((place) => renameTextSlot(place, rename)),
    ];
  };
  const end = () => {
    printing.abort();
    for (const one of undo) one();
  };
  addEventListener('beforeprint', begin, { signal: printing.signal });
  addEventListener('afterprint', end, { signal: printing.signal });
  print();
};
