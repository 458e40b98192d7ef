/** Hooks that adapt the console to the size of its window. */
import { useSyncExternalStore } from 'react';
import { useStored } from '../stored.ts';

/** Whether the window matches a media query. */
export const useMedia = (query: string): boolean =>
  useSyncExternalStore(
    (changed) => {
      const list = matchMedia(query);
      list.addEventListener('change', changed);
      return () => list.removeEventListener('change', changed);
    },
    () => matchMedia(query).matches,
  );

/**
 * Returns whether a pane is collapsed, a function that toggles it, and whether the window is narrower than `belowPx`,
 * where the pane starts collapsed. The user's choice is stored separately for narrow and wide windows.
 */
export const useFolded = (pane: string, belowPx: number) => {
  const isNarrow = useMedia(`(max-width: ${belowPx - 1}px)`);
  const [inNarrow, foldInNarrow] = useStored(`ui.folded.${pane}.narrow`, true, isBoolean);
  const [inWide, foldInWide] = useStored(`ui.folded.${pane}.wide`, false, isBoolean);
  const isFolded = isNarrow ? inNarrow : inWide;
  return [isFolded, () => (isNarrow ? foldInNarrow : foldInWide)(!isFolded), isNarrow] as const;
};

const isBoolean = (value: unknown): value is boolean => typeof value === 'boolean';
