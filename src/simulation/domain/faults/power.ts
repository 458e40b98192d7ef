/** This is a separate file so that pages that need only the power state do not load the texts of the fault catalog. */
import type { Fault } from '../faults.ts';
import type { HostId, SiteId } from '../ids.ts';

/** Whether a fault cuts the power of a host. "Restore power" heals these faults, unless they are disasters. */
export const takesPower = (
  fault: { readonly kind: Fault['kind']; readonly host?: HostId; readonly site?: SiteId },
  host?: HostId,
  site?: SiteId | null,
): boolean =>
  fault.kind === 'sitePowerLoss' ||
  fault.kind === 'datacenterDestroyed' ||
  ((fault.kind === 'siteLoss' || fault.kind === 'siteDestroyed') && fault.site === site) ||
  (fault.kind === 'nodePowerLoss' && fault.host === host);
