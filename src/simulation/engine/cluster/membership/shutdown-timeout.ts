/** A host's shutdown timeout depends on its cluster. */
import type { ClusterOs } from '../../../domain/versions/cluster-os.ts';
import type { Host } from '../../../domain/records/hardware.ts';
import { defaultShutdownMs } from '../../../domain/hosts/shutdown-timeout.ts';

/**
 * Sets the default timeout for a host that joins a cluster or, with null, leaves one. A timeout from the datacenter
 * file is kept.
 */
export const adoptShutdownTimeout = (host: Host, os: ClusterOs | null): void => {
  if (!host.shutdownGraceIsSet) host.shutdownGraceMs = defaultShutdownMs(host.ramMB, os);
};
