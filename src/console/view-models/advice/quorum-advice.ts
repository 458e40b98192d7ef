/** General advice on an outage in which the cluster stopped. It mentions votes only if votes were the reason. */
import type { SimEvent } from '../../../simulation/domain/events.ts';
import { FAULTS_OF_VOTES, faultOf, separatesNodes } from '../../../simulation/domain/outages/outage-cause.ts';
import { isDynamic } from '../../../simulation/domain/clusters/votes.ts';
import type { VmDesign } from './design.ts';

/**
 * Nodes that fail within this time leave the cluster in one regroup, so an administrator could not have acted in
 * between.
 */
const TOGETHER_MS = 10_000;

const DISK_ONLY =
  'With Disk Only, the cluster stops when it loses its witness disk, however many nodes are up.';
const ADD_WITNESS =
  'With an even number of nodes, a witness adds a vote without raising the number of votes needed. Use Node and Disk Majority, or Node and File Share Majority.';
const ONE_AFTER_ANOTHER = [
  'A node that is down still counts in the total of votes, so bring it back before the next one fails.',
  'Since Windows Server 2012, dynamic quorum adjusts the number of votes after each loss, so a cluster can lose nodes one after another and stay up.',
];
export const SEPARATE_POWER =
  'Several nodes lost power at the same time. Connect the nodes to separate circuits, each with an uninterruptible power supply.';

type Count = Record<'votes' | 'total' | 'need', number>;

/** Whether several nodes lost power together. */
export const isBlackout = (faults: readonly SimEvent[]): boolean => {
  const times = faults.filter((event) => faultOf(event) === 'nodePowerLoss').map(({ at }) => at);
  return times.length > 1 && Math.max(...times) - Math.min(...times) < TOGETHER_MS;
};

/** Returns the faults that were active when a cluster stopped, except those of other clusters and hosts. */
export const faultsAt = (stop: SimEvent, events: readonly SimEvent[], { tables }: VmDesign): SimEvent[] => {
  const active = new Map<string, SimEvent>();
  for (const event of events.filter(({ id }) => id < stop.id)) {
    const key = `${event.data?.kind} ${event.data?.subject}`;
    if (event.kind === 'faultInjected') active.set(key, event);
    else if (event.kind === 'faultHealed') active.delete(key);
  }
  return [...active.values()].filter(
    ({ ids }) =>
      (ids.host ? tables.hosts.get(ids.host)?.cluster : (ids.cluster ?? stop.ids.cluster)) ===
      stop.ids.cluster,
  );
};

const REPAIR_WITNESS =
  'The witness was not available. Repair a failed witness right away, even while the cluster keeps running without it.';

/**
 * Advice on the loss of several nodes. The event's votes do not include the witness, so with a witness, one missing
 * vote is not a missing node.
 */
const ofNodes = ({ votes, total }: Count, faults: readonly SimEvent[], hasWitness: boolean): string[] => {
  if (isBlackout(faults)) return [SEPARATE_POWER];
  return total - votes - Number(hasWitness) < 2 ? [] : ONE_AFTER_ANOTHER;
};

const NO_WITNESS =
  'Without a witness, dynamic quorum takes the vote from one of an even number of nodes, so the outcome depends on which nodes are lost. Add a witness.';
const SIMULTANEOUS_LOSS =
  'Dynamic quorum adapts the votes only after a loss that leaves a majority, so it does not help if most votes are lost at once.';
const LAST_NODE =
  'With a witness, the total never falls below three votes, so the last node needs the witness. Bring a second node back soon.';
const NO_WEIGHT =
  'Nodes without an assigned vote never keep a cluster running. Force quorum to start it on them.';

const ofDynamic = (
  count: Count,
  faults: readonly SimEvent[],
  cluster: NonNullable<VmDesign['cluster']>,
): string[] => {
  const { quorumModel, nodes, votes } = cluster;
  const isSplit = faults.some(separatesNodes);
  const isWitnessOut = faults.some((event) => FAULTS_OF_VOTES[faultOf(event)!] === 'witness');
  const lastFault = faults.toSorted((a, b) => a.at - b.at).at(-1);
  const wasWitnessLast = lastFault !== undefined && FAULTS_OF_VOTES[faultOf(lastFault)!] === 'witness';
  const isTie = count.need - count.votes === 1 && (count.total === 1 || nodes.length === count.total + 1);
  return [
    ...(isWitnessOut ? [REPAIR_WITNESS] : []),
    ...(wasWitnessLast && count.total === 3 && count.votes === 1 ? [LAST_NODE] : []),
    ...(votes!.nodesWithoutVote.length > 0 ? [NO_WEIGHT] : quorumModel === 'NM' && isTie ? [NO_WITNESS] : []),
    ...(!isSplit && !isWitnessOut && count.total > 1 ? [SIMULTANEOUS_LOSS] : []),
    ...(isBlackout(faults) && count.total > 1 ? [SEPARATE_POWER] : []),
  ];
};

/** `lost` is the quorum loss event that stopped the cluster, and `faults` are the faults that were active then. */
export const quorumAdvice = (
  lost: SimEvent,
  faults: readonly SimEvent[],
  { cluster }: VmDesign,
): string[] => {
  const count = lost.data as Count;
  const model = cluster?.quorumModel;
  if (cluster && isDynamic(cluster)) return ofDynamic(count, faults, cluster);
  if (count.total === 1 && (model === 'DO' || !cluster?.votes))
    return [
      model === 'DO'
        ? `${DISK_ONLY} Use a quorum configuration in which the nodes also have votes.`
        : DISK_ONLY,
    ];
  const isSplit = faults.some(separatesNodes);
  const isWitnessOut = faults.some((event) => FAULTS_OF_VOTES[faultOf(event)!] === 'witness');
  const lacksWitness =
    model === 'NM' && cluster!.nodes.length === count.total && count.total === 2 * count.votes;
  return [
    ...(isWitnessOut ? [REPAIR_WITNESS] : []),
    ...(lacksWitness ? [ADD_WITNESS] : []),
    ...(isSplit ? [] : ofNodes(count, faults, model !== 'NM' || isWitnessOut)),
  ];
};
