import { useEffect, useRef } from 'react';
import type { GuestConnection } from '../../store/window/connection.ts';

/** Moves the focus into the pane of a new connection, and restores it when the pane closes. Returns the pane's ref. */
export const useNoteFocus = (connection: GuestConnection) => {
  const pane = useRef<HTMLElement>(null);
  useEffect(() => {
    if (!connection.isNew) return;
    const page = pane.current!.ownerDocument;
    let opener: Element | null = null;
    // Wait one frame, because a closing card or menu first returns the focus to its own opener.
    const frame = requestAnimationFrame(() => {
      opener = page.activeElement;
      const field = pane.current?.querySelector('textarea');
      (field ?? pane.current)?.focus();
      field?.setSelectionRange(field.value.length, field.value.length);
    });
    return () => {
      cancelAnimationFrame(frame);
      if (page.activeElement !== page.body) return;
      const back =
        opener?.isConnected && opener !== page.body ? opener : page.querySelector('main [tabindex="0"]');
      (back as HTMLElement | null)?.focus();
    };
  }, [connection]);
  return pane;
};
