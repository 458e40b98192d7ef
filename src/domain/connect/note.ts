/** The note that a user types into a guest: what memory and disk have of it, and what the last interruption did to it. */
import type { Refusal } from '../refusals.ts';
import type { SimMs } from '../units.ts';

export const LONGEST_NOTE = 200;

/** `text` is in the memory of the guest, `saved` on its system disk. Without memory they are equal. */
export type NoteTexts = { text: string; saved: string };

/** What the disk had from each instant on, oldest first. Copies lag behind by any time, so none is dropped. */
export type NoteSaves = readonly { at: SimMs; text: string }[];

export type Note = {
  text: string;
  saves: NoteSaves;
  /** As the user last saw it before the guest was interrupted; null: that has not happened since the last input. */
  before: NoteTexts | null;
  /** In the last backup. */
  backedUp: string;
  /** On the disk of the former primary, since the last failover to a replica. */
  former: NoteSaves;
};

export const savedAt = (note: Readonly<Note> | undefined, at: SimMs = Infinity): string =>
  note?.saves.findLast((save) => save.at <= at)?.text ?? '';

export const textsOfNote = (note: Readonly<Note> | undefined): NoteTexts => ({
  text: note?.text ?? '',
  saved: savedAt(note),
});

/** Counts code points. What a reader takes for one character differs between browsers, and a trace must not. */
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

/** What was added to `now` to get `before`, or else the lines that `now` lacks. */
const missingOf = (before: string, now: string): string =>
  (before.startsWith(now)
    ? before.slice(now.length)
    : before
        .split('\n')
        .filter((line) => !now.includes(line))
        .join('\n')
  ).trim();

/** A loss is told at once. That text was kept is told only when the guest `isBack`, because until then it can still be lost. */
export const fateOf = (note: Readonly<Note> | undefined, isBack: boolean): NoteFate | null => {
  if (!note?.before) return null;
  const { text, saved } = note.before;
  // Such a text was not typed, but encrypted (F-74).
  if (checkNoteLength(text)) return null;
  const lost = missingOf(text, note.text);
  if (lost !== '') return { kind: 'lost', wasSaved: missingOf(saved, savedAt(note)) !== '', text: lost };
  return isBack && text !== '' && text === note.text
    ? { kind: 'kept', wasSaved: text === saved, text: '' }
    : null;
};

/** How a screen changes the note. `send` hurries what was typed, and `end` also ends its Undo. `problem`: why the guest does not have `text`. */
export type NoteInput = {
  text: string;
  problem: string | undefined;
  type: (text: string) => void;
  send: () => void;
  end: () => void;
  save: () => void;
};
