/**
 * Whether an application is supported where it runs (BP-22). Since August 2008, Microsoft supports its server applications on
 * Hyper-V, and on other hypervisors that passed its Server Virtualization Validation Program (SVVP).
 */
import type { AppKey, GuestKey } from '../machines/guests.ts';
import { ESX_NAMES, type EsxVersion } from './esx.ts';

/** ESX 3.5 Update 2 was the first to pass, in September 2008, and is the only one of these versions that did. */
export const isValidated = (version: EsxVersion): boolean => version === '3.5U2';

const NOT_MICROSOFT_SERVER: ReadonlySet<AppKey> = new Set<AppKey>(['none', 'line-of-business', 'desktop']);

type Workload = { readonly app: AppKey; readonly guest: GuestKey };

export const isCoveredByPolicy = ({ app, guest }: Workload): boolean =>
  guest.startsWith('windows') && !NOT_MICROSOFT_SERVER.has(app);

/** Describes the support in a few words. `version`: that of the ESX host; null: the machine runs on Hyper-V. */
export const supportText = (vm: Workload, version: EsxVersion | null): string => {
  if (!isCoveredByPolicy(vm)) return 'Depends on the vendor of the application';
  if (version === null) return 'Supported by Microsoft on Hyper-V';
  return isValidated(version)
    ? `Supported by Microsoft: ${ESX_NAMES[version]} is validated by SVVP`
    : `Best effort only: ${ESX_NAMES[version]} is not validated by SVVP`;
};
