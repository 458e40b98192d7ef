/** The dialogs of Learn, and the addresses that open them. */
import type { ConsoleDialog } from '../../console/routing/console-dialog.ts';
import { QUESTION_START } from '../../simulation/replay/files/link-start.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { RunbookStrike } from '../../simulation/domain/failures/strike.ts';

export type LearnDialog =
  /** `asked` is the key of an item to start immediately. `watched` is the story that has just ended. */
  | { kind: 'learn'; asked?: string; watched?: string }
  | { kind: 'on-call' }
  | { kind: 'disaster-drill'; setup: Scenario; strike: RunbookStrike }
  | { kind: 'agenda'; isForSetup?: true }
  | { kind: 'results' };

/** The agenda for the open datacenter, and the key under which the search and an address ask for it. */
export const SETUP_AGENDA: LearnDialog = { kind: 'agenda', isForSetup: true };
export const SETUP_AGENDA_KEY = 'agenda';

export const learnDialogOf = (asked?: string): LearnDialog =>
  asked === SETUP_AGENDA_KEY ? SETUP_AGENDA : { kind: 'learn', asked };

/** Any dialog that Learn can open. */
export type OpenedDialog = ConsoleDialog | LearnDialog;

export const learnDialogAt = (hash: string): LearnDialog | null => {
  if (hash.startsWith('#/learn')) return learnDialogOf(hash.split(/[^\w-]+/)[2] || undefined);
  if (!hash.startsWith(QUESTION_START)) return null;
  // Forums often include the punctuation after a link in its address.
  return { kind: 'learn', asked: `question-${hash.slice(QUESTION_START.length).split(/[^\w-]/, 1)[0]}` };
};
