/** Handles files and text that are dropped or pasted while the import is open. */
import { useEffectEvent, useLayoutEffect } from 'react';
import { pastedIn } from '../../../console/ui/input/pasted.ts';

/** If `takesDrops` is false, the window handles a dropped file, and also recognizes a datacenter or a drill. */
export const useIncoming = (add: (...files: File[]) => void, takesDrops: boolean): void => {
  const onDrop = useEffectEvent((event: DragEvent) => {
    const files = Array.from(event.dataTransfer?.files ?? []);
    if (!takesDrops || files.length === 0) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    add(...files);
  });
  const onPaste = useEffectEvent((event: ClipboardEvent) => {
    const files = pastedIn(event);
    if (files.length > 0) add(...files);
  });
  // A layout effect, so that it registers before the dialog's listener, which would ask whether to discard the input.
  useLayoutEffect(() => {
    const closed = new AbortController();
    addEventListener('drop', onDrop, { signal: closed.signal, capture: true });
    addEventListener('paste', onPaste, { signal: closed.signal });
    return () => closed.abort();
  }, []);
};
