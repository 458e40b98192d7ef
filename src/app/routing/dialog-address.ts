import { linkDialogAt } from '../../console/datacenters/incoming.ts';
import { SLOTS, type OpenedDialog } from '../parts.tsx';

/** Returns the dialog that an address opens, or null for the address of a view. */
export const dialogFor = (hash: string): OpenedDialog | null =>
  linkDialogAt(hash) ?? SLOTS.dialogAt?.(hash) ?? null;
