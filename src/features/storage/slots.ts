import type { ReactNode } from 'react';
import type { ArrayId } from '../../domain/ids.ts';
import type { LoadSubject } from '../../domain/load/history.ts';

/** What other features show about a LUN or an array, by its id. */
export type StorageSlots = {
  /** Those of the Summary. */
  charts: (of: LoadSubject) => ReactNode;
  performance: (of: string) => ReactNode;
  replication: (array: ArrayId) => ReactNode;
  events: (about: string) => ReactNode;
};
