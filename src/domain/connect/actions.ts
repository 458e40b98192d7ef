/** Typing into a guest, and saving there: their rows of the catalogue, and their form in a scenario. */
import type { SimMs } from '../units.ts';

export type NoteOrder =
  | { at: SimMs; do: 'writeNote'; vm: string; note: string }
  | { at: SimMs; do: 'saveNote'; vm: string };

export const NOTE_ACTIONS = {
  writeNote: { on: 'vm', path: 'note', values: true },
  saveNote: { on: 'vm', path: 'save-note' },
} as const;

/** They change no outcome, so whatever explains or compares a history leaves them out. */
export const isNoteAction = (name: string): boolean => Object.hasOwn(NOTE_ACTIONS, name);
