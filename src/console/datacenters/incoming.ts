/** Hooks that receive a file dropped onto the window, and a link that was opened. */
import { useEffect, useEffectEvent } from 'react';
import { isLink } from '../../simulation/replay/files/link-start.ts';
import type { ConsoleDialog } from '../routing/console-dialog.ts';

const filesIn = ({ dataTransfer }: DragEvent): boolean => dataTransfer?.types.includes('Files') === true;

export const useDroppedFile = (take: (...files: File[]) => void): void => {
  const onDrag = useEffectEvent((event: DragEvent) => {
    if (!filesIn(event)) return;
    // Without this the browser leaves the page and shows the file.
    event.preventDefault();
    const { files } = event.dataTransfer!;
    if (event.type === 'drop' && files.length > 0) take(...files);
  });
  useEffect(() => {
    addEventListener('dragover', onDrag);
    addEventListener('drop', onDrag);
    return () => {
      removeEventListener('dragover', onDrag);
      removeEventListener('drop', onDrag);
    };
  }, []);
};

/** Returns the dialog that the link to a datacenter opens, or null for any other address. */
export const linkDialogAt = (hash: string): ConsoleDialog | null =>
  isLink(hash) ? { kind: 'read', from: { type: 'link', hash } } : null;

/** `dialogFor` returns null for the address of a view. */
export const useOpenedLink = <Dialog>(
  dialogFor: (hash: string) => Dialog | null,
  take: (dialog: Dialog) => void,
): void => {
  const checkLink = useEffectEvent(() => {
    const dialog = dialogFor(location.hash);
    if (dialog === null) return;
    // Removes the link, so that a reload does not ask again and the URL holds only the console's own routes.
    history.replaceState(null, '', '#/overview');
    take(dialog);
  });
  useEffect(() => {
    checkLink();
    addEventListener('hashchange', checkLink);
    return () => removeEventListener('hashchange', checkLink);
  }, []);
};
