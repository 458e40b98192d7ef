import type { Host } from '../records/hardware.ts';

/** Whether two hosts are the same one, or in one cluster of Windows or VMware. */
export const isPeer = (a: Host, b: Host): boolean =>
  a.id === b.id ||
  (a.cluster !== null && a.cluster === b.cluster) ||
  (Boolean(a.esx?.cluster) &&
    a.esx?.cluster === b.esx?.cluster &&
    a.esx?.virtualCenter === b.esx?.virtualCenter);
