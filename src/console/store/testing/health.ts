import type { ClusterHealth } from '../selectors/clusters/cluster-health.ts';

/** Returns a healthy cluster of four nodes and a witness, with optional overrides. */
export const healthOf = (number: number, more: Partial<ClusterHealth> = {}): ClusterHealth => ({
  id: `cluster:${number}`,
  name: `CLUSTER${number}`,
  model: 'NDM',
  dynamic: false,
  up: true,
  stop: null,
  forced: false,
  deciding: null,
  isSplit: false,
  nodes: 4,
  members: 4,
  votes: 5,
  total: 5,
  need: 3,
  witness: 'votes',
  survives: 2,
  sentence: `CLUSTER${number} has 2 votes to spare`,
  ...more,
});
