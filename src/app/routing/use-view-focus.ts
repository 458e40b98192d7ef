import { useEffect, useRef } from 'react';
import { viewFocus } from '../../console/ui/layout/view-focus.ts';
import type { Route } from '../../console/routing/routing.ts';

/** Focuses a new view if the focus was lost with the old one. A list that loads later takes the focus from there. */
export const useViewFocus = ({ view }: Route): void => {
  const last = useRef(view);
  useEffect(() => {
    if (last.current !== view && document.activeElement === document.body) viewFocus()?.focus();
    last.current = view;
  }, [view]);
};
