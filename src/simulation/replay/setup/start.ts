/** Keeps the conditions with which a file starts only where the setup still allows them. */
import type { Scenario } from '../../domain/scenario.ts';
import { same } from '../../../lib/same.ts';

const VOTING = ['nodes', 'quorumModel', 'nodesWithoutVote', 'dynamicQuorum'] as const;

/** A host starts on if a machine needs it, or if the votes of its cluster have changed. Only a node can be paused. */
export const withPossibleStart = (setup: Scenario, file: Scenario): Scenario => {
  const nodes = new Set(setup.clusters.flatMap((cluster) => cluster.nodes));
  const changed = setup.clusters.filter((cluster) => {
    const before = file.clusters.find(({ name }) => name === cluster.name);
    return !VOTING.every((field) => same(cluster[field], before?.[field]));
  });
  const needed = new Set([
    ...changed.flatMap((cluster) => cluster.nodes),
    ...setup.vms.flatMap(({ on, state }) => (state !== 'off' || nodes.has(on) ? on : [])),
  ]);
  const hosts = setup.hosts.map(({ paused, ...host }) => ({
    ...host,
    ...(needed.has(host.name) && { power: 'on' as const }),
    ...(paused && nodes.has(host.name) && { paused }),
  }));
  return { ...setup, hosts };
};
