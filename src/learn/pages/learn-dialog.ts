/** The dialogs of Learn, and the addresses that open them. */
import type { ConsoleDialog } from '../../console/routing/console-dialog.ts';
import { QUESTION_START } from '../../simulation/replay/files/link-start.ts';

export type LearnDialog =
  /** `asked` is the key of an item to start immediately. */
  { kind: 'learn'; asked?: string } | { kind: 'on-call' } | { kind: 'agenda' } | { kind: 'results' };

/** Any dialog that Learn can open. */
export type OpenedDialog = ConsoleDialog | LearnDialog;

export const learnDialogAt = (hash: string): LearnDialog | null => {
  if (hash.startsWith('#/learn')) return { kind: 'learn', asked: hash.split(/[^\w-]+/)[2] || undefined };
  if (!hash.startsWith(QUESTION_START)) return null;
  // Forums often include the punctuation after a link in its address.
  return { kind: 'learn', asked: `question-${hash.slice(QUESTION_START.length).split(/[^\w-]/, 1)[0]}` };
};
