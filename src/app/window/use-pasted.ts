/** Opens pasted content like a file that is dropped onto the window. */
import { useEffect, useEffectEvent } from 'react';
import { isDialogOpen } from '../../console/ui/layout/is-dialog-open.ts';
import { pastedIn } from '../../console/ui/input/pasted.ts';
import type { OpenedDialog } from '../parts.tsx';
import type { Route } from '../../console/routing/routing.ts';

export const usePasted = ({ view }: Route, onOpen: (dialog: OpenedDialog) => void): void => {
  const onPaste = useEffectEvent((event: ClipboardEvent) => {
    // The assessment handles pasted tables itself.
    const [bytes, ...others] = isDialogOpen() || view === 'assessment' ? [] : pastedIn(event);
    if (bytes) onOpen({ kind: 'read', from: { type: 'read', bytes }, others });
  });
  useEffect(() => {
    addEventListener('paste', onPaste);
    return () => removeEventListener('paste', onPaste);
  }, []);
};
