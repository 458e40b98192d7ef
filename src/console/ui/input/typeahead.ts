import { useRef } from 'react';

/** Letters typed less than this far apart form one search term. */
const PAUSE_MS = 800;

type Key = {
  key: string;
  timeStamp: number;
  ctrlKey: boolean;
  metaKey: boolean;
  altKey: boolean;
};

/**
 * Jumps to a name as the user types its beginning, as in Windows lists: repeating a letter goes to the next match, and
 * more letters narrow the search. The returned function gives the index to go to, `current` if nothing matches, or null
 * if the key is not part of a name.
 */
export function useTypeahead(): (event: Key, names: readonly string[], current: number) => number | null {
  const typed = useRef({ text: '', at: -Infinity });
  return (event, names, current) => {
    const isContinued = event.timeStamp - typed.current.at < PAUSE_MS && typed.current.text !== '';
    const plain = event.key.length === 1 && !event.ctrlKey && !event.metaKey && !event.altKey;
    if (!plain || (event.key === ' ' && !isContinued)) return null;
    const text = (isContinued ? typed.current.text : '') + event.key.toLowerCase();
    typed.current = { text, at: event.timeStamp };
    const same = text.replaceAll(text[0], '') === '';
    const sought = same ? text[0] : text;
    const from = same ? current + 1 : Math.max(0, current);
    for (let step = 0; step < names.length; step += 1) {
      const index = (from + step) % names.length;
      if (names[index].toLowerCase().startsWith(sought)) return index;
    }
    return current;
  };
}
