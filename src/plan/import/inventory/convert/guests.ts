/** Maps operating system names in inventories to simulated guests. */
import type { GuestKey } from '../../../../simulation/domain/machines/guests.ts';

/** The first match wins. A stand-in is the nearest guest for a system that has no figures of its own. */
const SYSTEMS: readonly [name: RegExp, guest: GuestKey, isStandIn?: true][] = [
  [/(suse|sles)\D*15/i, 'sles-15'],
  [/suse|sles/i, 'sles-15', true],
  [/ubuntu\D*24/i, 'ubuntu-24'],
  [/ubuntu|debian/i, 'ubuntu-24', true],
  [/(red ?hat|rhel)\D*9/i, 'rhel-9'],
  [/linux|red ?hat|rhel|centos|rocky|alma|fedora|photon|coreos|bsd|solaris|unix|aix|esx/i, 'rhel-9', true],
  // Order matters: desktop editions can contain a year, and VMware's server ids a desktop version number.
  [/win(dows)? ?11/i, 'windows-11'],
  [/win(dows)? ?10/i, 'windows-10'],
  [/windows7_?(server|srv)/i, 'windows-2008-r2'],
  [/windows8_?(server|srv)/i, 'windows-2012-r2'],
  [/2025|2k25/i, 'windows-2025'],
  [/2022.*core|core.*2022/i, 'windows-2022-core'],
  [/2022|2k22/i, 'windows-2022'],
  [/2019|2k19/i, 'windows-2019'],
  [/2016|2k16/i, 'windows-2016'],
  [/2012|2k12/i, 'windows-2012-r2'],
  [/(2008|2k8).*r2/i, 'windows-2008-r2'],
  [/2008.*core|core.*2008/i, 'windows-2008-core'],
  [/2008|2k8/i, 'windows-2008-full'],
  [/2003|2k3/i, 'windows-2003-r2'],
  [/2000/, 'windows-2000'],
  [/win(dows)? ?[78]/i, 'windows-10', true],
  [/vista/i, 'windows-vista'],
  [/\bxp\b|winxp/i, 'windows-xp'],
];

/** Returns null for a system that is not given or not known. */
export const guestFor = (system: string | null): { guest: GuestKey; isStandIn: boolean } | null => {
  const row = system === null ? undefined : SYSTEMS.find(([name]) => name.test(system));
  return row ? { guest: row[1], isStandIn: row[2] ?? false } : null;
};
