/** Checks that a cluster's version supports its vote settings, and that it has quorum at the start. */
import { OS_NAMES } from '../../domain/versions/cluster-os.ts';
import { countVotes } from '../../domain/clusters/quorum.ts';
import { can, versionWith, type Capability } from '../../domain/versions/versions.ts';
import { VOTE_SETTING_KEYS, VOTE_SETTINGS } from '../../domain/clusters/votes.ts';
import { checkKnown } from './check-names.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';

type Cluster = DatacenterFile['clusters'][number];

export const checkVotes = (cluster: Cluster, i: number, index: FileIndex, report: ReportProblem): void => {
  const { name, os, nodes, nodesWithoutVote = [], lowerPriorityNode, preferredSite } = cluster;
  const needs = (capability: Capability, field: string, what: string) => {
    if (can(os, capability)) return;
    const since = versionWith(capability);
    report(
      ['clusters', i, field],
      `${name} runs ${OS_NAMES[os]}, which has no ${what}. That came with ${OS_NAMES[since]}.`,
      `Set "os" to "${since}" or later, or ${field === 'quorumModel' ? 'choose NFSM' : 'remove this field'}.`,
    );
  };
  const requireNode = (node: string, ...path: (string | number)[]) => {
    if (nodes.includes(node)) return;
    report(['clusters', i, ...path], `${node} is not a node of ${name}.`, 'Enter one of its nodes.');
  };
  if (cluster.quorumModel === 'NCM') needs('cloudWitness', 'quorumModel', 'cloud witness');
  for (const key of VOTE_SETTING_KEYS)
    if (cluster[key] !== undefined) needs(VOTE_SETTINGS[key].needs, key, VOTE_SETTINGS[key].name);
  nodesWithoutVote.forEach((node, n) => requireNode(node, 'nodesWithoutVote', n));
  if (lowerPriorityNode) requireNode(lowerPriorityNode, 'lowerPriorityNode');
  if (preferredSite) checkKnown(preferredSite, index.sites, 'site', ['clusters', i, 'preferredSite'], report);
  if (nodes.every((node) => nodesWithoutVote.includes(node)))
    report(
      ['clusters', i, 'nodesWithoutVote'],
      `No node of ${name} has a vote.`,
      'Remove a node from this list.',
    );
};

/** The simulation starts in a stable state, so each cluster needs quorum from the beginning. */
export const checkStart = (cluster: Cluster, i: number, index: FileIndex, report: ReportProblem): void => {
  const { os, quorumModel, nodes, nodesWithoutVote = [], dynamicQuorum = can(os, 'dynamicQuorum') } = cluster;
  const voters = nodes.filter((node) => quorumModel === 'DO' || !nodesWithoutVote.includes(node));
  const on = voters.filter((node) => index.hosts.get(node)?.power === 'on');
  const { votes, total, need } = countVotes(quorumModel, voters.length, on.length, on.length > 0);
  if (voters.length > 0 && (on.length === 0 || (votes < need && !dynamicQuorum)))
    report(
      ['clusters', i, 'nodes'],
      `${cluster.name} would start without quorum: it would have ${votes} of ${total} votes and needs ${need}.`,
      'Turn on more hosts of this cluster.',
    );
};
