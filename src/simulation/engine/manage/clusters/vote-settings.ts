/** The settings of the votes, which are changed together with the quorum configuration (R-1324, R-1325). */
import type { ClusterId, HostId, NodeId } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import { can } from '../../../domain/versions/versions.ts';
import {
  countAmong,
  VOTE_SETTING_KEYS,
  VOTE_SETTINGS,
  type VotesInput,
} from '../../../domain/clusters/votes.ts';
import { same } from '../../../../lib/same.ts';
import {
  afterChange,
  quorumOf,
  type QuorumChoice,
  type VoteChange,
} from '../../cluster/quorum/change-quorum.ts';
import { livingMembers } from '../../cluster/membership/component.ts';
import { witnessVotes } from '../../cluster/quorum/witness.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { checkInOrder, checkKnownHost, refuse, type CheckResult } from '../../checks/command-rule.ts';
import { checkVersionHas } from '../../checks/version-has.ts';

/** Returns the settings that the version has. A preferred site needs sites. */
export const voteSettingsOf = (world: ReadWorld, id: ClusterId): VotesInput => {
  const { votes, os } = world.clusters[id];
  if (votes === undefined) return {};
  const hostOf = (node: NodeId) => world.nodes[node].host;
  const hasSites = can(os, 'siteAwareness') && Object.keys(world.sites).length > 0;
  return {
    dynamicQuorum: votes.dynamicQuorum,
    nodesWithoutVote: votes.nodesWithoutVote.map(hostOf),
    lowerPriorityNode: votes.lowerPriorityNode && hostOf(votes.lowerPriorityNode),
    ...(hasSites && { preferredSite: votes.preferredSite }),
  };
};

const checkNodeOf = (world: ReadWorld, id: ClusterId, host: HostId, field: string): CheckResult =>
  checkKnownHost(world, host, field) ??
  (world.hosts[host].cluster === id
    ? null
    : refuse('target-not-in-cluster', field, {
        host: world.hosts[host].name,
        cluster: world.clusters[id].name,
      }));

export const checkVoteSettings = (world: ReadWorld, id: ClusterId, input: VotesInput): CheckResult => {
  const { nodesWithoutVote = [], lowerPriorityNode, preferredSite } = input;
  return checkInOrder(
    ...VOTE_SETTING_KEYS.filter((key) => input[key] !== undefined).map(
      (key) => () =>
        checkVersionHas(world.clusters[id], VOTE_SETTINGS[key].needs, key, VOTE_SETTINGS[key].name),
    ),
    ...nodesWithoutVote.map((host) => () => checkNodeOf(world, id, host, 'nodesWithoutVote')),
    () => (lowerPriorityNode ? checkNodeOf(world, id, lowerPriorityNode, 'lowerPriorityNode') : null),
    () =>
      preferredSite && !Object.hasOwn(world.sites, preferredSite)
        ? refuse('unknown-site', 'preferredSite', { id: preferredSite })
        : null,
  );
};

/** Returns those of the checked settings that differ from the present ones. */
export const voteChangeOf = (world: ReadWorld, id: ClusterId, input: VotesInput): VoteChange => {
  const { votes, nodes } = world.clusters[id];
  const { dynamicQuorum, nodesWithoutVote: hosts, lowerPriorityNode: lower, preferredSite } = input;
  const change: VoteChange = { settings: {}, what: [] };
  const set = (settings: VoteChange['settings'], what: string) => {
    Object.assign(change.settings, settings);
    change.what.push(what);
  };
  if (votes === undefined) return change;
  if (dynamicQuorum !== undefined && dynamicQuorum !== votes.dynamicQuorum)
    set({ dynamicQuorum }, `dynamic quorum: ${dynamicQuorum ? 'on' : 'off'}`);
  const without = hosts && nodes.filter((node) => hosts.includes(world.nodes[node].host));
  if (without && without.join() !== votes.nodesWithoutVote.join()) {
    const names = listed(without.map((node) => world.nodes[node].name));
    set({ nodesWithoutVote: without }, `nodes without a vote: ${names || 'none'}`);
  }
  const node = lower && world.hosts[lower].node;
  if (node !== undefined && node !== votes.lowerPriorityNode)
    set({ lowerPriorityNode: node }, `loses a tie: ${node ? world.nodes[node].name : 'any node'}`);
  if (preferredSite !== undefined && preferredSite !== votes.preferredSite)
    set({ preferredSite }, `preferred site: ${preferredSite ? world.sites[preferredSite].name : 'none'}`);
  return change;
};

/** Checks that the change leaves at least one node a vote, and does not cost the cluster its quorum. */
export const checkKeepsVotes = (
  world: ReadWorld,
  id: ClusterId,
  choice: QuorumChoice,
  change: VoteChange,
): CheckResult => {
  const { name, nodes, component, forced } = world.clusters[id];
  const field = change.settings.nodesWithoutVote ? 'nodesWithoutVote' : 'dynamicQuorum';
  const refusal = refuse('too-few-votes', field, { cluster: name });
  if (change.settings.nodesWithoutVote?.length === nodes.length) return refusal;
  if (component === forced || choice.model === 'DO') return null;
  // A new witness counts in the total before it can vote.
  const hasWitness = same(choice, quorumOf(world, id)) && witnessVotes(world, id);
  const after = afterChange(world, id, choice, change);
  const { votes, need } = countAmong(after, livingMembers(world, component!), hasWitness);
  return votes < need ? refusal : null;
};
