import type { ReactNode } from 'react';
import type { StageMenuEntry } from './menu.ts';
import type { Talk, TalkPosition } from './talk.ts';
import type { PresenterCommand } from './use-commands.ts';

/** Leads the stage in the place of a story, one talk after another, as a tabletop exercise does. */
export type Lead = {
  /** Null until there is something to show. */
  talk: Talk | null;
  /** Takes the place of a story's id in the URL. */
  address: string | null;
  /** Back and Next. `onEnd` opens the menu. */
  clock: (onEnd: () => void) => Record<'back' | 'next', PresenterCommand>;
  /** These go before the stage's own keys. */
  keys: PresenterCommand[];
  entries: StageMenuEntry[];
  /** `buttons` go at the end of the footer. */
  draw: (position: TalkPosition, buttons: ReactNode) => ReactNode;
  /** For the presenter's window. */
  notes: ReactNode;
  dialog: ReactNode;
  /** What a clicker's Next and Back do while that dialog is open. */
  inDialog: Partial<Record<'next' | 'back', () => void>>;
};
