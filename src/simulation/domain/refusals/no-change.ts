import type { RefusalCode } from '../refusals.ts';

/**
 * The refusals of actions that would change nothing. Dialogs refuse these, but for a cluster, requesting the current
 * state is not an error.
 */
export const NO_CHANGE_REFUSALS: ReadonlySet<string | undefined> = new Set<RefusalCode>([
  'nothing-to-change',
  'same-heartbeat',
  'same-quorum',
  'same-network-role',
  'group-is-online',
  'group-is-offline',
]);
