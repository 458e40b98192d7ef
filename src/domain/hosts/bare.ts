/** Hosts and disks that are not set up yet: what they lack, and the actions that set them up (R-1950 to R-1956). */
import type { HostId, LunId, NetworkId } from '../ids.ts';
import type { SimMs } from '../units.ts';

/** `initiator`: the running iSCSI service. `claim`: the setting with which Multipath I/O joins the paths of iSCSI disks. */
export type HostPart = 'clustering' | 'switch' | 'multipath' | 'initiator' | 'claim';

export const lacks = (host: { readonly lacks?: readonly HostPart[] | undefined }, part: HostPart): boolean =>
  host.lacks?.includes(part) === true;

export type BlankStage = 'offline' | 'online' | 'initialized' | 'partitioned';
export type DiskStep = 'online' | 'initialized' | 'partitioned' | 'formatted';

/** In their order. */
export const DISK_STEPS = ['online', 'initialized', 'partitioned', 'formatted'] as const;

export const hasReached = ({ blank }: { readonly blank?: BlankStage | undefined }, step: DiskStep): boolean =>
  blank !== 'offline' && DISK_STEPS.indexOf(blank ?? 'formatted') >= DISK_STEPS.indexOf(step);

export const SETUP_ACTIONS = {
  installFeatures: { on: 'host', path: 'features', job: 'Install features', values: true },
  createVirtualSwitch: {
    on: 'host',
    path: 'virtual-switch',
    job: 'Create virtual switch',
    values: true,
    orNull: ['name'],
  },
  startIscsiService: { on: 'host', path: 'start-iscsi-service', job: 'Start iSCSI service' },
  claimIscsiDisks: { on: 'host', path: 'claim-iscsi-disks', job: 'Enable MPIO for iSCSI' },
  connectIscsi: {
    on: 'host',
    path: 'iscsi-sessions',
    job: 'Connect iSCSI',
    names: { network: 'network' },
    values: true,
    orNull: ['network'],
  },
  prepareDisk: { on: 'lun', path: 'prepare', job: 'Prepare disk', values: true, orNull: ['letter'] },
} as const;

export type SetupJob =
  | 'installFeatures'
  | 'createVirtualSwitch'
  | 'startIscsiService'
  | 'claimIscsiDisks'
  | 'connectIscsi'
  | 'prepareDisk';

export type SetupArgs = {
  installFeatures: { host: HostId; clustering: boolean; multipath: boolean };
  /** Without a name: that of the switch on the other hosts, or else of the network for virtual machines. */
  createVirtualSwitch: { host: HostId; name: string | null };
  startIscsiService: { host: HostId };
  claimIscsiDisks: { host: HostId };
  /** Without a network: over every port for storage. `multipath` includes `claimIscsiDisks`. */
  connectIscsi: { host: HostId; network: NetworkId | null; multipath: boolean; persistent: boolean };
  prepareDisk: { lun: LunId; stage: DiskStep; letter: string | null };
};

export type SetupOrder =
  | { at: SimMs; do: 'installFeatures'; host: string; clustering: boolean; multipath: boolean }
  | { at: SimMs; do: 'createVirtualSwitch'; host: string; name?: string }
  | { at: SimMs; do: 'startIscsiService' | 'claimIscsiDisks'; host: string }
  | { at: SimMs; do: 'connectIscsi'; host: string; network?: string; multipath: boolean; persistent: boolean }
  | { at: SimMs; do: 'prepareDisk'; lun: string; stage: DiskStep; letter?: string };

type SetUp = { lacks?: readonly HostPart[] | undefined; nics: readonly { session?: string | undefined }[] };

/** Whether a host lacks a part, or a persistent session on one of its ports for iSCSI. */
export const isUnfinished = (host: SetUp): boolean =>
  host.lacks !== undefined && (host.lacks.length > 0 || host.nics.some(({ session }) => session));
