/**
 * Data that ransomware has encrypted (F-74). The note of a guest stands for all that is on its disks, and every backup,
 * checkpoint, replica and clone already takes that along. So encryption is one more text that is saved there.
 */
import { LONGEST_NOTE, savedAt, type Note } from '../connect/note.ts';
import type { SimMs } from '../units.ts';
import { passThroughLuns } from './virtual-disks.ts';

/** It is longer than any note that a user can type. */
export const UNREADABLE = '▒'.repeat(LONGEST_NOTE + 1);

/** Whether the disks had encrypted data at an instant; without one, now. */
export const isEncrypted = ({ note }: { readonly note?: Readonly<Note> | undefined }, at?: SimMs): boolean =>
  note !== undefined && savedAt(note, at) === UNREADABLE;

/** Only what is on its own virtual hard disks goes back with a backup or a checkpoint, so only that can be encrypted. */
export const keepsDataElsewhere = (
  vm: Parameters<typeof passThroughLuns>[0] & { readonly guestCluster: string | null },
): boolean => vm.guestCluster !== null || passThroughLuns(vm).length > 0;
