import type { ReactNode } from 'react';
import type { ClusterId, HostId, VmId } from '../../../simulation/domain/ids.ts';
import type { LoadSubject } from '../../../simulation/domain/load/history.ts';

/** Render functions through which other features show content about a host or cluster. */
export type HostSlots = {
  /** The charts of the Summary tab. */
  charts: (of: LoadSubject) => ReactNode;
  performance: (of: string) => ReactNode;
  events: (about: string) => ReactNode;
  validation: (cluster: ClusterId) => ReactNode;
  /** The dialog that migrates `vms` to the host `to`. */
  migrate: (vms: readonly VmId[], to: HostId, onClose: () => void) => ReactNode;
};
