/** The quorum of Windows Server 2012 R2 and later. Source: Microsoft, "Configure and manage quorum" and Set-ClusterQuorum. */
import type { ClusterId } from '../../simulation/domain/ids.ts';
import type { Cluster, Node, QuorumModel } from '../../simulation/domain/records/failover-cluster.ts';
import type { VotesInput } from '../../simulation/domain/clusters/votes.ts';
import { fillIn } from '../../simulation/domain/text/powershell.ts';
import { inPowerShell as quoted } from './quoting.ts';
import { nameOrId, type ScriptContext } from './script.ts';

/** `witness` is the name of the disk, or the path of the share. */
export const witnessLines = (model: QuorumModel, witness: string, at: string): string[] => {
  const choice = {
    NM: '-NoWitness',
    NDM: `-DiskWitness ${quoted(witness)}`,
    NFSM: `-FileShareWitness ${quoted(witness)}`,
    DO: `-DiskOnly ${quoted(witness)}`,
    NCM: '-CloudWitness -AccountName $Account -AccessKey $AccessKey',
  }[model];
  const questions = [fillIn('$Account', 'Storage account'), fillIn('$AccessKey', 'Access key')];
  return [...(model === 'NCM' ? questions : []), `Set-ClusterQuorum ${choice} ${at}`];
};

/** Returns the nodes whose vote changes. Votes are given before others are taken away, so that enough remain in between. */
const changedVotes = ({ votes }: Cluster, nodes: readonly Node[], { nodesWithoutVote }: VotesInput) =>
  [true, false].flatMap((hasVote) =>
    nodes
      .filter(
        ({ id, host }) =>
          nodesWithoutVote?.includes(host) === !hasVote && votes?.nodesWithoutVote.includes(id) === hasVote,
      )
      .map((node) => ({ ...node, hasVote })),
  );

/**
 * Returns the lines for the vote settings, which the dialog changes in one instant with the witness. Those that add
 * reserve come `before` the witness, because a new witness counts in the total before it can vote.
 */
export const voteLines = ({ tables }: ScriptContext, id: ClusterId, input: VotesInput, at: string) => {
  const { dynamicQuorum, lowerPriorityNode, preferredSite } = input;
  const cluster = tables.clusters.get(id)!;
  const own = `(Get-Cluster -Name ${quoted(cluster.name)})`;
  const node = (name: string) => `(Get-ClusterNode -Name ${quoted(name)} ${at})`;
  const [before, after]: string[][] = [[], []];
  if (dynamicQuorum !== undefined && dynamicQuorum !== cluster.votes?.dynamicQuorum)
    (dynamicQuorum ? before : after).push(`${own}.DynamicQuorum = ${Number(dynamicQuorum)}`);
  const nodes = cluster.nodes.flatMap((it) => tables.nodes.get(it) ?? []);
  for (const { name, phase, hasVote } of changedVotes(cluster, nodes, input)) {
    const addsReserve = (phase.kind === 'active') === hasVote;
    (addsReserve ? before : after).push(`${node(name)}.NodeWeight = ${Number(hasVote)}`);
  }
  const lower = nodes.find((it) => it.id === cluster.votes?.lowerPriorityNode)?.host ?? null;
  if (lowerPriorityNode !== undefined && lowerPriorityNode !== lower) {
    const number = lowerPriorityNode ? `${node(nameOrId(tables.hosts, lowerPriorityNode))}.Id` : 0;
    after.push(`${own}.LowerQuorumPriorityNodeId = ${number}`);
  }
  if (preferredSite !== undefined && preferredSite !== cluster.votes?.preferredSite)
    after.push(
      `${own}.PreferredSite = ${quoted(preferredSite ? nameOrId(tables.sites, preferredSite) : '')}`,
    );
  return { before, after };
};
