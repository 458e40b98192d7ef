/** Keeps the focus in a dialog, and restores it when the dialog closes. */
import { useLayoutEffect, useRef, useState } from 'react';
import { viewFocus } from './view-focus.ts';

/**
 * Matches the elements that may have the focus while a dialog is open: dialogs, their menus, and the focus guards at
 * which Tab wraps around.
 */
const ABOVE_THE_PAGE = 'dialog, [role=dialog], [role=alertdialog], [role=menu], [data-base-ui-focus-guard]';

const canTakeFocus = (element: unknown): element is HTMLElement =>
  element instanceof HTMLElement && element !== document.body && element.isConnected;

/**
 * The last opener on the page itself. A dialog that replaces another, such as one opened from the search, returns the
 * focus here.
 */
let lastOnPage: Element | null = null;

export const useDialogFocus = () => {
  const popup = useRef<HTMLDivElement>(null);
  // Read during the first render, before an autofocused child could be mistaken for the opener.
  const [opener] = useState(() => document.activeElement);
  const behindMenu = useRef<EventTarget>(null);
  useLayoutEffect(() => {
    if (canTakeFocus(opener) && !opener.closest(ABOVE_THE_PAGE)) lastOnPage = opener;
    if (canTakeFocus(opener) && !opener.closest('[role=menu]')) return undefined;
    // The menu that opened the dialog closes afterward and moves the focus to its list or button, so take the focus back.
    const takeBack = ({ target, relatedTarget }: FocusEvent) => {
      if ((target as Element).closest(ABOVE_THE_PAGE)) return;
      behindMenu.current ??= target;
      if (
        target === behindMenu.current &&
        canTakeFocus(relatedTarget) &&
        popup.current?.contains(relatedTarget)
      )
        relatedTarget.focus();
    };
    document.addEventListener('focusin', takeBack);
    return () => document.removeEventListener('focusin', takeBack);
  }, [opener]);
  return {
    popup,
    finalFocus: () => [opener, behindMenu.current, lastOnPage].find(canTakeFocus) ?? viewFocus() ?? true,
  };
};
