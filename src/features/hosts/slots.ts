import type { ReactNode } from 'react';
import type { ClusterId, HostId, VmId } from '../../domain/ids.ts';
import type { LoadSubject } from '../../domain/load/history.ts';

/** What other features show about a host or a cluster, by its id. */
export type HostSlots = {
  /** Those of the Summary. */
  charts: (of: LoadSubject) => ReactNode;
  performance: (of: string) => ReactNode;
  events: (about: string) => ReactNode;
  validation: (cluster: ClusterId) => ReactNode;
  /** The dialog that migrates them, with this host as the target. */
  migrate: (vms: readonly VmId[], to: HostId, onClose: () => void) => ReactNode;
};
