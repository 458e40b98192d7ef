/** Hooks that receive a file dropped onto the window, and a link that was opened. */
import { useEffect, useEffectEvent } from 'react';
import { isLink, QUESTION_START } from '../../simulation/replay/files/link-start.ts';
import type { OpenedDialog } from '../../app/dialogs/dialogs.tsx';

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

/** Returns the dialog that an address opens, or null for the address of a view. */
export const dialogFor = (hash: string): OpenedDialog | null => {
  if (isLink(hash)) return { kind: 'read', from: { type: 'link', hash } };
  if (hash.startsWith('#/learn')) return { kind: 'learn', asked: hash.split(/[^\w-]+/)[2] || undefined };
  if (!hash.startsWith(QUESTION_START)) return null;
  // Forums often include the punctuation after a link in its address.
  return { kind: 'learn', asked: `question-${hash.slice(QUESTION_START.length).split(/[^\w-]/, 1)[0]}` };
};

export const useOpenedLink = (take: (dialog: OpenedDialog) => void): void => {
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
