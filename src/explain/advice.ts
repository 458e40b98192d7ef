/** General advice on an outage. It is not run, so it never says what would have happened: see `changes-to-try.ts`. */
import type { Fact } from '../domain/facts.ts';
import type { Cluster } from '../domain/records/failover-cluster.ts';
import type { Outage, Vm } from '../domain/records/virtual-machines.ts';
import type { Tables } from '../store/datacenter-store.ts';
import { nameOfIn } from '../store/name-of.ts';
import { formatDuration, formatMB, formatQuantity } from '../format/format.ts';
import { causeOf } from '../domain/causes.ts';
import { PREVENTION } from './prevention.ts';

export type Told = { outage: Outage; causes: readonly Fact[]; recovery: readonly Fact[] };
type About = { vm: Vm | undefined; cluster: Cluster | undefined; tables: Tables; facts: readonly Fact[] };

const number = (fact: Fact, word: string): number => Number(fact.data?.[word] ?? 0);

/** Votes of one more node or witness raise what is there, and for an even number of nodes not what is needed. */
const ofQuorum = (lost: Fact, cluster: Cluster | undefined): string[] => {
  if (cluster?.quorumModel === 'DO')
    return [
      'With Disk Only, the cluster stops when it loses its witness disk, however many nodes are up. Use a quorum configuration in which the nodes also have votes.',
    ];
  const missing = number(lost, 'need') - number(lost, 'votes');
  const votes = `The cluster was ${formatQuantity(missing, 'vote')} short of quorum. A node that is down still counts in the total, so bring it back before the next one fails.`;
  const today =
    'Since Windows Server 2012, dynamic quorum adjusts the number of votes after each loss, so a cluster can lose nodes one after another and stay up.';
  if (cluster?.quorumModel !== 'NM' || cluster.nodes.length % 2 === 1 || missing !== 1) return [votes, today];
  return [
    votes,
    'With an even number of nodes, a witness adds a vote without raising the number of votes needed. Use Node and Disk Majority, or Node and File Share Majority.',
    today,
  ];
};

const ofArbitration = (started: Fact, all: readonly Fact[]): string[] => {
  const won = all.find(({ kind, id }) => kind === 'arbitrationWon' && id > started.id);
  return won
    ? [
        `Arbitration for the ${started.data?.witness ?? 'witness'} took ${formatDuration(won.at - started.at)}: the node that owned it was lost, and the remaining nodes were one vote short without it.`,
      ]
    : [];
};

const ofPlanned = (find: Find, cluster: Cluster | undefined): string[] => {
  if (find('liveMigrationCompleted') || find('livePaused'))
    return [
      'The only part of a live migration that users can notice is the pause at the end: by then, nearly all of the memory is on the other node. The pause is longer if the guest changes its memory faster than the network can copy it.',
    ];
  return find('migrationStarted')
    ? [
        `A quick migration always causes downtime because memory is written to the LUN and read back. Less memory in use or a faster storage link makes it shorter. ${cluster?.os === '2008' ? 'Windows Server 2008 R2 adds live migration, which interrupts a virtual machine only for a moment.' : 'A live migration interrupts a virtual machine only for a moment.'}`,
      ]
    : [];
};

type Find = (kind: Fact['kind']) => Fact | undefined;

/** What went wrong on the way back. */
const ofRecovery = (find: Find): string[] => {
  const found: string[] = [];
  const failed = find('vmStartFailed');
  if (find('groupStranded'))
    found.push(
      'No node that was Up could own the virtual machine. Resume a paused node, or add possible owners.',
    );
  if (find('vmStateUnfit') || find('vmRestoreFailed'))
    found.push(
      'Saved memory can be restored only on processors of the same vendor that have the same features. Use the same processors in all nodes, or shut down the virtual machine before you move it.',
    );
  if (failed)
    found.push(
      `${formatMB(number(failed, 'needMB'))} of memory was needed, but only ${formatMB(number(failed, 'freeMB'))} was free. On the other nodes, keep enough memory free for the virtual machines of one lost node: the cluster ignores memory when it chooses a node.`,
    );
  if (find('vmLacksProcessors'))
    found.push(
      'A virtual machine cannot start on a node with fewer logical processors than it has virtual ones. Remove such nodes from its possible owners.',
    );
  if (find('vmOnOtherSubnet') || find('vmStaysUnreachable'))
    found.push(
      'A guest keeps its static IP address when it moves, and the cluster does not check whether that address works on the new node. Stretch one subnet for virtual machines over both sites, or limit the possible owners to one site.',
    );
  if (find('hostForcedOff'))
    found.push(
      'The host reached its shutdown timeout before all virtual machines had stopped, and powered off. Evacuate a node before you shut it down, or set a longer "shutdownGrace" in the datacenter file.',
    );
  if (find('vmTerminated'))
    found.push(
      'The guest did not shut down within three minutes. Set the offline action to Save, which needs no response from the guest.',
    );
  return found;
};

export const adviceFor = (
  { outage, causes, recovery }: Told,
  { vm, cluster, tables, facts }: About,
): string[] => {
  const all = [...causes, ...recovery];
  const find: Find = (kind) => all.find((fact) => fact.kind === kind);
  if (outage.planned) return [...ofPlanned(find, cluster), ...ofRecovery(find)];
  const cause = causeOf(causes, nameOfIn(tables));
  // The smaller side of a split loses quorum, too, while the cluster continues on the other one.
  const lost = causes.find(
    ({ kind, at }) =>
      kind === 'quorumLost' && facts.some((fact) => fact.kind === 'clusterDown' && fact.at === at),
  );
  const prevention = cause?.fault ? PREVENTION[cause.fault] : null;
  const own = typeof prevention === 'function' ? prevention({ vm, cause: cause!, tables }) : prevention;
  const started = find('arbitrationStarted');
  return [
    // Without quorum it is of no account how the last vote was lost.
    ...(own !== null && !lost ? [own] : []),
    ...(lost ? ofQuorum(lost, cluster) : []),
    ...(started ? ofArbitration(started, all) : []),
    ...ofRecovery(find),
  ];
};
