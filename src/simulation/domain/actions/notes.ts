/** The actions that type a note into a guest and save it. */
import { LONGEST_NOTE } from '../connect/note.ts';
import { text, type Actions } from './field.ts';

export const NOTE_ACTIONS = {
  writeNote: {
    on: 'vm',
    path: 'note',
    summary: 'Write note: replaces the text that a running guest has in memory',
    fields: {
      note: text('note', { title: 'Note', description: `Plain text of at most ${LONGEST_NOTE} characters` }),
    },
  },
  saveNote: {
    on: 'vm',
    path: 'save-note',
    summary: 'Save note: writes the text from the memory of a running guest to its system disk',
  },
} as const satisfies Actions;

/** Note actions change no outcome, so code that explains or compares histories skips them. */
export const isNoteAction = (name: string): boolean => Object.hasOwn(NOTE_ACTIONS, name);
