import { pathsOf } from '../../../../simulation/domain/storage/fabrics.ts';
import type { Host } from '../../../../simulation/domain/records/hardware.ts';

/** Counts a host's working and total paths to shared storage. A host without listed ports has the paths of its fabric. */
export const storagePaths = (host: Host | undefined): { up: number; of: number } => {
  if (!host) return { up: 0, of: 0 };
  const { up, of } = pathsOf(host);
  return { up: host.power.kind === 'on' ? up : 0, of };
};
