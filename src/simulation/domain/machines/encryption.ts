/**
 * Data encrypted by ransomware (F-74). A guest's note, a short text that the user can type and save in it, stands for
 * all data on its disks. Every backup, checkpoint, replica and clone copies the note, so encryption is modeled as a
 * special text saved in it.
 */
import { LONGEST_NOTE, savedAt, type Note } from '../connect/note.ts';
import type { SimMs } from '../units.ts';
import { passThroughLuns } from './virtual-disks.ts';

/** The note text that marks encryption. It is longer than any note that a user can type. */
export const UNREADABLE = '▒'.repeat(LONGEST_NOTE + 1);

/** Whether the disks had encrypted data at a time, by default now. */
export const isEncrypted = ({ note }: { readonly note?: Readonly<Note> | undefined }, at?: SimMs): boolean =>
  note !== undefined && savedAt(note, at) === UNREADABLE;

/** Returns when the data on the disks became encrypted, or null. */
export const encryptedAt = (vm: Parameters<typeof isEncrypted>[0]): SimMs | null =>
  isEncrypted(vm) ? vm.note!.saves.at(-1)!.at : null;

/**
 * Whether a machine has data outside its own virtual hard disks: in a guest cluster or on a pass-through disk. Backups
 * and checkpoints do not restore such data, so the ransomware fault is refused for it.
 */
export const keepsDataElsewhere = (
  vm: Parameters<typeof passThroughLuns>[0] & { readonly guestCluster: string | null },
): boolean => vm.guestCluster !== null || passThroughLuns(vm).length > 0;

/** Returns when the data was last encrypted, even if it has been recovered since; null if it never was. */
export const lastEncryptedAt = ({ note }: Parameters<typeof isEncrypted>[0]): SimMs | null =>
  note?.saves.findLast(({ text }) => text === UNREADABLE)?.at ?? null;

/** Marks the event of a recovery from a copy whose data is encrypted. A drill hides the mark. */
export const ENCRYPTED_COPY = { copy: 'encrypted' } as const;
