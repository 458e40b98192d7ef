import type { ClusterOs } from '../versions/cluster-os.ts';
import { can } from '../versions/versions.ts';

/**
 * Returns the label of the menu entry that empties a node. Its job has the same name in all versions, because that name
 * is stored.
 */
export const drainLabel = (os: ClusterOs | undefined): string =>
  can(os, 'drain') ? 'Drain roles…' : 'Evacuate node…';
