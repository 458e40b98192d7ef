/** The note that a user types into a guest: its text in memory and on disk, and what the last interruption did to it. */
import type { Refusal } from '../refusals.ts';
import type { SimMs } from '../units.ts';

export const LONGEST_NOTE = 200;

/** `text` is in the memory of the guest, `saved` on its system disk. Without memory they are equal. */
export type NoteTexts = { text: string; saved: string };

/** The text on disk from each instant on, oldest first. Copies can lag by any time, so no entry is dropped. */
export type NoteSaves = readonly { at: SimMs; text: string }[];

export type Note = {
  text: string;
  saves: NoteSaves;
  /** The note as the user last saw it before the guest was interrupted; null if it has not been since the last input. */
  before: NoteTexts | null;
  /** The saves on the former primary's disk, since the last failover to a replica. */
  former: NoteSaves;
};

export const savedAt = (note: Readonly<Note> | undefined, at: SimMs = Infinity): string =>
  note?.saves.findLast((save) => save.at <= at)?.text ?? '';

export const textsOfNote = (note: Readonly<Note> | undefined): NoteTexts => ({
  text: note?.text ?? '',
  saved: savedAt(note),
});

/** Counts code points, because graphemes differ between browsers and a trace must not. */
export const checkNoteLength = (text: string): Refusal | null => {
  const { length } = Array.from(text);
  return length <= LONGEST_NOTE
    ? null
    : {
        ok: false,
        because: 'note-too-long',
        field: 'note',
        facts: { length, most: LONGEST_NOTE, over: length - LONGEST_NOTE },
      };
};

/** `text`: what was lost; empty if it was kept. */
export type NoteFate = { kind: 'kept' | 'lost'; wasSaved: boolean; text: string };

/** Returns the text of `before` that `now` lacks: the missing end, or else the missing lines. */
const missingOf = (before: string, now: string): string =>
  (before.startsWith(now)
    ? before.slice(now.length)
    : before
        .split('\n')
        .filter((line) => !now.includes(line))
        .join('\n')
  ).trim();

/**
 * A loss is reported at once. Kept text is reported only when the guest `isBack`, because until then it can still be
 * lost.
 */
export const fateOf = (note: Readonly<Note> | undefined, isBack: boolean): NoteFate | null => {
  if (!note?.before) return null;
  const { text, saved } = note.before;
  // An overlong text was not typed, but encrypted (F-74).
  if (checkNoteLength(text)) return null;
  const lost = missingOf(text, note.text);
  if (lost !== '') return { kind: 'lost', wasSaved: missingOf(saved, savedAt(note)) !== '', text: lost };
  return isBack && text !== '' && text === note.text
    ? { kind: 'kept', wasSaved: text === saved, text: '' }
    : null;
};

/**
 * The callbacks with which a screen edits the note. `send` sends the typed text at once, and `end` also closes its Undo
 * step. `problem`: why the guest does not have `text`.
 */
export type NoteInput = {
  text: string;
  problem: string | undefined;
  type: (text: string) => void;
  send: () => void;
  end: () => void;
  save: () => void;
};
