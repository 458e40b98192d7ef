/** Which guests each version of Hyper-V supports (R-1450). */
import { OS_KEYS, type ClusterOs } from '../versions/cluster-os.ts';
import { GUESTS, type GuestKey } from './guests.ts';

/**
 * The first and, once it was dropped, the last version that supports a guest. For Windows on 2016 and later, this follows
 * Microsoft's "Supported Windows guest operating systems for Hyper-V"; the other rows are not confirmed.
 */
const HOSTS: Record<GuestKey, readonly [first: ClusterOs, last?: ClusterOs]> = {
  'windows-2000': ['2008', '2008R2'],
  'windows-xp': ['2008', '2012R2'],
  'windows-vista': ['2008', '2012R2'],
  'windows-2003-r2': ['2008', '2012R2'],
  'windows-2008-full': ['2008'],
  'windows-2008-core': ['2008'],
  'sles-10': ['2008', '2012R2'],
  'windows-2008-r2': ['2008'],
  'windows-2012-r2': ['2012R2'],
  'windows-2016': ['2012R2'],
  'windows-2019': ['2016'],
  'windows-2022': ['2019'],
  'windows-2022-core': ['2019'],
  'windows-2025': ['2022'],
  'windows-10': ['2012R2'],
  'windows-11': ['2019'],
  'rhel-9': ['2016'],
  'sles-15': ['2012R2'],
  'ubuntu-24': ['2016'],
};

export const firstHostOf = (guest: GuestKey): ClusterOs => HOSTS[guest][0];

export const isTooNew = (guest: GuestKey, os: ClusterOs): boolean =>
  OS_KEYS.indexOf(os) < OS_KEYS.indexOf(firstHostOf(guest));

export const isSupported = (guest: GuestKey, os: ClusterOs): boolean =>
  !isTooNew(guest, os) && OS_KEYS.indexOf(os) <= OS_KEYS.indexOf(HOSTS[guest][1] ?? os);

export const guestsOn = (os: ClusterOs): GuestKey[] =>
  (Object.keys(GUESTS) as GuestKey[]).filter((guest) => isSupported(guest, os));
