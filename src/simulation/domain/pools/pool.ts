/**
 * Storage Spaces Direct as data. A pool is a record among the arrays, and its volumes are LUNs that are Cluster Shared
 * Volumes, so every rule for those applies unchanged.
 */
import type { CauseId, ClusterId, HostId, LunId } from '../ids.ts';
import type { SimMs } from '../units.ts';

export type Resiliency =
  | 'twoWayMirror'
  | 'threeWayMirror'
  | 'dualParity'
  | 'mirrorAcceleratedParity'
  | 'nestedMirror'
  | 'nestedParity';

export type Media = 'flash' | 'hardDisks';

/** The drives of each server, and the pool's repair speed. */
export type PoolHardware = {
  media: Media;
  /** The number of capacity drives in a server that joins. */
  drives: number;
  /** 10^9 bytes, as drives are sold. */
  driveGB: number;
  cacheDrives: number;
  /** Shared by all repairs, MB/s (10^6 bytes). */
  repairMBs: number;
};

/** `footprint`: the space in the pool for each byte of the volume. Neither field ever changes. */
export type VolumeLayout = { resiliency: Resiliency; footprint: number };

export type VolumeState = 'healthy' | 'degraded' | 'detached' | 'lost';
export type PoolVolume = VolumeLayout & { state: VolumeState };

/** A drive that does not work. Capacity drives and cache drives are each numbered from 1. */
export type DriveOut = {
  drive: number;
  why: 'failed' | 'pulled' | 'cacheFailed';
  since: SimMs;
  isRetired: boolean;
};

export type PoolServer = {
  host: HostId;
  /** The number of capacity drives, working or not. */
  drives: number;
  out: DriveOut[];
  /** Whether the server is a member of the running cluster, so that the others reach its drives. */
  isPresent: boolean;
  /** Storage maintenance mode, and what turned it on. */
  maintenance: 'administrator' | 'drain' | null;
};

/** The data of one volume that one server lacks. Its repair is a storage job. */
export type VolumeGap = {
  lun: LunId;
  host: HostId;
  /** null if the gap is spread over all drives of the server. */
  drive: number | null;
  /** `missed`: writes while the server or drive was away. `retired`: all of a pulled drive. The others are destroyed. */
  kind: 'missed' | 'retired' | 'failed' | 'cacheFailed';
  /** `waiting`: for its server or drive, or for the volume. `suspended`: for space. */
  state: 'waiting' | 'repairing' | 'suspended';
  /** The size in MiB at the pool's time `at`, and its change per millisecond. */
  leftMB: number;
  rate: number;
  /** The largest size so far, and the maximum possible size. */
  totalMB: number;
  mostMB: number;
  /** When the gap entered its state. */
  since: SimMs;
  because: CauseId;
};

export type Pool = PoolHardware & {
  cluster: ClusterId;
  servers: PoolServer[];
  gaps: VolumeGap[];
  hasQuorum: boolean;
  /** How many more servers may fail at once with all volumes staying online. */
  spare: number;
  /** When every volume will be healthy without intervention; null if all are, or if some will not be. */
  healthyAt: SimMs | null;
  /** Space that a fault has taken, MiB. */
  fillMB: number;
  /** Whether so much is allocated that Windows warns. Omitted if that has never happened. */
  isOverThreshold?: boolean | undefined;
  /** When the gaps were last calculated, and the time of the queue entry for their next change. */
  at: SimMs;
  nextAt: SimMs | null;
};

/** A read-only pool. */
export type ReadPool = Readonly<Omit<Pool, 'servers' | 'gaps'>> & {
  readonly servers: readonly ReadServer[];
  readonly gaps: readonly Readonly<VolumeGap>[];
};
export type ReadServer = Readonly<Omit<PoolServer, 'out'>> & { readonly out: readonly Readonly<DriveOut>[] };

export const isOnline = (state: VolumeState): boolean => state === 'healthy' || state === 'degraded';

/** Whether a LUN is a pool volume that no server can use. */
export const isVolumeOffline = ({
  inPool,
}: {
  readonly inPool?: Readonly<PoolVolume> | undefined;
}): boolean => inPool !== undefined && !isOnline(inPool.state);
