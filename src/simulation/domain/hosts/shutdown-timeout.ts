/** How long a host that is shutting down waits for its virtual machines. */
import type { ClusterOs } from '../versions/cluster-os.ts';
import { MINUTE, type SimMs } from '../units.ts';
import { can } from '../versions/versions.ts';

const MIN_MINUTES = 20;
const MINUTES_PER_MB = 100 / 65_536;

/**
 * Returns a host's default timeout. `os` is the version of its cluster, or null if it is in none. An R2 node with
 * Hyper-V calculates the timeout from its physical memory (Microsoft's reference for the cluster property
 * ShutdownTimeoutInMinutes). The property is in whole minutes; rounding down is our assumption.
 */
export const defaultShutdownMs = (ramMB: number, os: ClusterOs | null): SimMs =>
  Math.max(MIN_MINUTES, can(os, 'shutdownTimeoutByMemory') ? Math.floor(ramMB * MINUTES_PER_MB) : 0) * MINUTE;
