/** Random vote settings for datacenters and actions, in the versions that support them. */
import type { ClusterId } from '../../domain/ids.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { can } from '../../domain/versions/versions.ts';
import type { VotesInput } from '../../domain/clusters/votes.ts';
import type { World } from '../kernel/world.ts';
import type { Dice } from './dice.ts';

export const addVoteSettings = ({ clusters: [cluster], sites = [] }: Scenario, dice: Dice): void => {
  if (!can(cluster.os, 'dynamicQuorum')) return;
  if (can(cluster.os, 'cloudWitness') && cluster.witness === null && dice.roll() < 0.5)
    Object.assign(cluster, { quorumModel: 'NCM', share: null });
  if (dice.roll() < 0.1) cluster.dynamicQuorum = false;
  if (dice.roll() < 0.2) cluster.lowerPriorityNode = dice.pick(cluster.nodes);
  if (dice.roll() < 0.15) cluster.nodesWithoutVote = cluster.nodes.slice(-1);
  if (can(cluster.os, 'siteAwareness') && sites.length > 0) cluster.preferredSite = dice.pick(sites).name;
};

/** Returns vote settings for a random quorum change. Draws nothing for a version without them. */
export const anyVotes = (
  world: World,
  id: ClusterId,
  dice: Dice,
): VotesInput & { model?: 'NCM'; lun?: null; share?: null } => {
  const { votes, nodes } = world.clusters[id];
  if (votes === undefined) return {};
  const hosts = nodes.map((node) => world.nodes[node].host);
  return {
    ...(dice.roll() < 0.25 && { model: 'NCM', lun: null, share: null }),
    ...(dice.roll() < 0.3 && { dynamicQuorum: !votes.dynamicQuorum }),
    ...(dice.roll() < 0.4 && { nodesWithoutVote: hosts.filter(() => dice.roll() < 0.4) }),
    ...(dice.roll() < 0.2 && { lowerPriorityNode: dice.pick([null, ...hosts]) }),
  };
};

export const cloudFault = ({ clusters }: World, dice: Dice) =>
  Object.values(clusters).some(({ quorumModel }) => quorumModel === 'NCM') && dice.roll() < 0.15
    ? 'cloudKeyChanged'
    : null;
