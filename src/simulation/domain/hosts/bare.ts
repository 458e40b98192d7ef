/** Hosts and disks that are not set up yet: what they lack (R-1950 to R-1956). */

/** `initiator`: the running iSCSI service. `claim`: the setting with which Multipath I/O joins the paths of iSCSI disks. */
export const HOST_PARTS = ['clustering', 'switch', 'multipath', 'initiator', 'claim'] as const;
export type HostPart = (typeof HOST_PARTS)[number];

export const lacks = (host: { readonly lacks?: readonly HostPart[] | undefined }, part: HostPart): boolean =>
  host.lacks?.includes(part) === true;

export type BlankStage = 'offline' | 'online' | 'initialized' | 'partitioned';
export type DiskStep = 'online' | 'initialized' | 'partitioned' | 'formatted';

/** The steps that prepare a disk, in order. */
export const DISK_STEPS = ['online', 'initialized', 'partitioned', 'formatted'] as const;

export const hasReached = ({ blank }: { readonly blank?: BlankStage | undefined }, step: DiskStep): boolean =>
  blank !== 'offline' && DISK_STEPS.indexOf(blank ?? 'formatted') >= DISK_STEPS.indexOf(step);

type SetUp = { lacks?: readonly HostPart[] | undefined; nics: readonly { session?: string | undefined }[] };

/** Whether a host lacks a part, or a persistent session on one of its ports for iSCSI. */
export const isUnfinished = (host: SetUp): boolean =>
  host.lacks !== undefined && (host.lacks.length > 0 || host.nics.some(({ session }) => session));
