/** Keeps the focus in a dialog, and gives it back to where it came from. */
import { useLayoutEffect, useRef, useState } from 'react';
import { viewFocus } from './view-focus.ts';

/** What may have the focus while a dialog is open: dialogs, their menus, and the marks at which Tab turns around. */
const ABOVE_THE_PAGE = 'dialog, [role=dialog], [role=alertdialog], [role=menu], [data-base-ui-focus-guard]';

const canTakeFocus = (element: unknown): element is HTMLElement =>
  element instanceof HTMLElement && element !== document.body && element.isConnected;

/** A dialog that replaces another, as one that the search opens, comes from where that one came from. */
let lastOnPage: Element | null = null;

export const useDialogFocus = () => {
  const popup = useRef<HTMLDivElement>(null);
  // Before anything inside takes the focus: what does so by itself would be taken for where it came from.
  const [opener] = useState(() => document.activeElement);
  const behindMenu = useRef<EventTarget>(null);
  useLayoutEffect(() => {
    if (canTakeFocus(opener) && !opener.closest(ABOVE_THE_PAGE)) lastOnPage = opener;
    if (canTakeFocus(opener) && !opener.closest('[role=menu]')) return undefined;
    // The menu that opened the dialog closes afterward, and returns the focus to its list or button.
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
