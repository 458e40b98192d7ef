import type { ReactNode } from 'react';
import type { ArrayId } from '../../../simulation/domain/ids.ts';
import type { LoadSubject } from '../../../simulation/domain/load/history.ts';

/** Render functions through which other features show content about a LUN or array. */
export type StorageSlots = {
  /** The charts of the Summary tab. */
  charts: (of: LoadSubject) => ReactNode;
  performance: (of: string) => ReactNode;
  replication: (array: ArrayId) => ReactNode;
  events: (about: string) => ReactNode;
};
