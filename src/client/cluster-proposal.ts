/** Validation of hosts that are no cluster yet. */
import type { HostId } from '../domain/ids.ts';
import { useAsked } from './queries.ts';

/** `fresh` changes when the answer may have. */
export const useClusterProposal = (nodes: readonly HostId[], fresh: string | number) =>
  useAsked('clusterProposal', { query: { node: [...nodes] }, fresh, enabled: nodes.length > 0 });
