/** The guests older than 2012. All others are new enough for `isFrom2012`. */
import type { GuestKey } from './guests.ts';

const BEFORE_2012: readonly GuestKey[] = [
  'windows-2000',
  'windows-xp',
  'windows-vista',
  'windows-2003-r2',
  'windows-2008-full',
  'windows-2008-core',
  'windows-2008-r2',
  'sles-10',
];

/**
 * Whether a guest is from 2012 or later. Such a guest can boot with UEFI, as generation 2 requires, and its Active
 * Directory reads the VM-GenerationID.
 */
export const isFrom2012 = (guest: GuestKey): boolean => !BEFORE_2012.includes(guest);

/** Whether a guest boots only with UEFI. */
export const needsGeneration2 = (guest: GuestKey): boolean => guest === 'windows-11';

/** Whether a guest's static memory can be resized while it runs. */
export const resizesMemory = (guest: GuestKey): boolean => isFrom2012(guest) && guest !== 'windows-2012-r2';
