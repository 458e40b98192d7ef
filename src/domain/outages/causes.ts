/** What an outage began with: the fault in so many words, or else the first thing that happened. */
import { jobLabel } from '../actions/job-labels.ts';
import { capitalized } from '../diagnosis/wording.ts';
import { factSentence, factText, type NameOf } from './fact-text.ts';
import { FACTS, type Fact, type FactName } from '../facts.ts';
import type { FaultKind } from '../faults.ts';
import type { FactId, Ids } from '../ids.ts';
import { listed } from '../text/listed.ts';
import { linkPhrase, networkPhrase } from '../clusters/network-phrase.ts';
import { isOnEsx } from '../vmware/wording.ts';

/** As a clause that begins with a name or "the". Words in braces are the things that the fault names, and words in brackets are for one and for several. */
const CLAUSES: Record<FaultKind, string> = {
  nodePowerLoss: '{host} lost power',
  sitePowerLoss: 'the whole datacenter lost power',
  siteLoss: '{site} [was|were] lost',
  siteLinkLoss: '{siteLink} [was|were] cut',
  blueScreen: '{host} crashed with a stop error',
  clusterServiceKill: 'the cluster service on {host} stopped unexpectedly',
  clusterServiceHang: 'the cluster service on {host} stopped responding',
  mixedVersionJoin: '{host} [was|were] reinstalled with another version of Windows Server',
  patchDrift: '{host} received updates that the other nodes do not have',
  nicFailure: '{host} lost an adapter on {network}',
  networkDown: '{network} went down',
  partition: '{host} [was|were] cut off from the rest of the cluster',
  split: '{subject} lost contact with the other nodes',
  trunkLoss: 'the trunk between the switches was cut',
  pairLoss: '{subject} lost contact with each other',
  routeLoss: '{host} lost one route to another node on {network}',
  fileSharingOff: 'the sharing of files and printers was turned off on {network}',
  heartbeatJitter: '{host} lost heartbeats on {network}',
  storagePathLoss: '{host} lost a storage path',
  hostStorageLoss: '{host} lost all storage paths',
  lunPathLoss: '{host} lost access to {lun}',
  lunLost: '{lun} became unreachable from all hosts',
  arrayDown: '{array} went down',
  controllerFailover: '{array} lost a controller',
  diskFailure: '{array} lost a disk',
  secondDiskFailure: '{array} lost a second disk',
  driveFailure: '{host} [lost|each lost] a drive',
  drivePulled: '{host} [had|each had] a drive pulled',
  cacheDriveFailure: '{host} [lost|each lost] a cache drive',
  poolFill: '{array} ran out of space',
  cloudKeyChanged: '{cluster} lost access to [its cloud witness|their cloud witnesses]',
  witnessShareDown: '{cluster} lost [its file share witness|their file share witnesses]',
  witnessSlow: 'the witness of {cluster} responded too slowly',
  reservationStolen: '{lun} [was|were] reserved by a host outside the cluster',
  lunFill: '{lun} filled up',
  dirtyVolume: '{lun} [was|were] not dismounted cleanly',
  witnessDiskFail: '{cluster} lost [its witness disk|their witness disks]',
  prUnsupported: '{array} stopped supporting persistent reservations',
  vmConfigCorrupt: 'the configuration file of {vm} became corrupt',
  replicationError: 'the replication of {vm} stopped with an error',
  savedStateCorrupt: 'the saved state of {vm} became corrupt',
  virtualNetworkMissing: '{host} lost [its virtual network|their virtual networks]',
  hostMemoryPressure: 'the memory of {host} was used up by other programs',
  cpuMismatch: 'the processors of {host} lack a feature that the other hosts have',
  vmmsStop: 'the Virtual Machine Management service on {host} stopped',
  vmWorkerCrash: 'the worker [process|processes] of {vm} crashed',
  resourceHang: 'the cluster [resource|resources] of {vm} stopped responding',
  guestBugcheck: '{vm} crashed with a stop error',
  appCrash: 'the [application|applications] on {vm} crashed',
  guestHang: '{vm} stopped responding',
  cpuSurge: 'the CPU load of {vm} surged',
  memorySurge: 'the memory use of {vm} surged',
  guestShutdown: '{vm} [was|were] shut down from inside [its guest|their guests]',
  duplicateIP: '{cluster} lost [its IP address to another computer|their IP addresses to other computers]',
  dcDown: '{server} stopped working as a domain controller',
  dnsDown: '{server} stopped working as a DNS server',
  computerObjectDeleted: 'the computer object of {cluster} was deleted',
};

/** Events as causes. That of an action says what is going on, but a cause is in the past. */
const ACTED: Partial<Record<FactName, string>> = {
  hostShuttingDown: '{host} [was|were] shut down',
  nodeLeaving: 'the cluster service on {host} was stopped',
  vmReset: '{vm} [was|were] reset',
  vmPausedWithoutStorage: '{vm} [was|were] paused without [its|their] storage',
  vmPausedCritical: '{vm} [was|were] paused when {lun} ran out of space',
  groupMoving: '{group} [was|were] moved to {node}',
  groupFailingBack: '{group} failed back to {node}',
  migrationStarted: '{vm} [was|were] migrated to {host}',
  migrationGoesAlong: '{vm} [was|were] migrated to {host}',
  liveMigrationStarted: '{vm} [was|were] migrated to {host}',
  vmotionStarted: '{vm} [was|were] migrated to {host}',
  vmStaysUnreachable: '{vm} [was|were] moved to {host}, where [its address does|their addresses do] not work',
  vmStaysDisconnected: '{vm} stayed unreachable: {why}',
};

/** After the name of a host. Its reconnection alone would take nothing down. */
export const REJOINED_FORCED = 'was reconnected while a cluster was running with forced quorum';

const ON_ESX: Partial<Record<FaultKind, string>> = {
  blueScreen: '{host} crashed with a purple diagnostic screen',
  patchDrift: '{host} received updates that the other hosts do not have',
  partition: '{host} [was|were] cut off from the other hosts',
  split: '{subject} lost contact with the other hosts',
  vmWorkerCrash: 'the VMX [process|processes] of {vm} crashed',
};

/** The words before and after the name that a clause is about. */
export type Frame = readonly [before: string, after: string];

export type Cause = {
  id: FactId;
  at: number;
  fault: FaultKind | null;
  /** The kind of the event that is told. */
  event: FactName;
  ids: Ids;
  /** A clause that can stand after "because", and as a sentence of its own. */
  text: string;
  sentence: string;
  /** The name that the clause begins with; empty where it begins with another word. */
  subject: string;
  /** What it is about: that name, or else the virtual machine or host in it. Causes with equal frames can share one. */
  name: string;
  one: Frame;
  several: Frame;
};

/** Facts stand in the order of their numbers. */
const factAt = (facts: readonly Fact[], id: FactId): Fact | undefined => {
  let low = 0;
  let high = facts.length - 1;
  while (low <= high) {
    const middle = (low + high) >> 1;
    const found = facts[middle];
    if (found.id === id) return found;
    if (found.id < id) low = middle + 1;
    else high = middle - 1;
  }
  return undefined;
};

/** From a fact back to the first one that is still known, which comes first. */
export const chainOf = (facts: readonly Fact[], id: FactId): Fact[] => {
  const chain: Fact[] = [];
  for (let fact = factAt(facts, id); fact; fact = factAt(facts, fact.cause)) chain.push(fact);
  return chain.toReversed();
};

const isFault = (kind: unknown): kind is FaultKind =>
  typeof kind === 'string' && Object.hasOwn(CLAUSES, kind);

const PHRASES: Partial<Record<string, (name: string) => string>> = {
  '{network}': networkPhrase,
  '{siteLink}': linkPhrase,
};

const FIELD = /\{(\w+)\}/g;
const BY_NUMBER = /\[(.*?)\|(.*?)\]/g;

const told = (clause: string, { kind, ids, data }: Fact, nameOf: NameOf) => {
  const filled = (words: string, form = '$1'): string =>
    words.replace(BY_NUMBER, form).replace(FIELD, (_, word: string) => {
      const named = ids[word as keyof Ids];
      if (named !== undefined) return PHRASES[`{${word}}`]?.(nameOf(named)) ?? nameOf(named);
      const value = String(data?.[word] ?? '');
      // An event stores several names with commas.
      return word === 'subject' ? listed(value.split(', ')) : value;
    });
  const field = /^\{\w+\}|\{(vm|host)\}/.exec(clause)?.[0] ?? '';
  const [before, after] = field === '' ? ['', clause] : clause.split(field);
  const [text, name] = [filled(clause), filled(field)];
  return {
    event: kind,
    ids,
    text,
    sentence: capitalized(text),
    subject: before === '' && !(field in PHRASES) ? name : '',
    name,
    one: [filled(before), filled(after)],
    several: [filled(before, '$2'), filled(after, '$2')],
  } as const;
};

/** Returns the same cause with other words after its subject, for one and for several. */
export const reworded = (cause: Cause, one: string, several: string): Cause => {
  const text = `${cause.subject} ${one}`;
  return { ...cause, text, sentence: text, one: ['', ` ${one}`], several: ['', ` ${several}`] };
};

/** What a chain of facts began with; undefined where nothing of it is known any more. */
export const causeOf = (chain: readonly Fact[], nameOf: NameOf): Cause | undefined => {
  const [root] = chain;
  if (!root) return undefined;
  const { id, at, data } = root;
  const fault = data?.kind;
  // Either side of a split may be the one that goes on.
  if (root.kind === 'faultInjected' && fault === 'split' && String(data?.subject).includes(', '))
    return {
      id,
      at,
      fault,
      ...told(
        `a network split separated {subject} from the other ${isOnEsx(root) ? 'hosts' : 'nodes'}`,
        root,
        nameOf,
      ),
    };
  if (root.kind === 'faultInjected' && isFault(fault))
    return { id, at, fault, ...told((isOnEsx(root) && ON_ESX[fault]) || CLAUSES[fault], root, nameOf) };
  // A move that went as planned is not what is wrong with a virtual machine on another subnet.
  const first =
    chain.find(({ kind }) => kind === 'vmStaysUnreachable' || kind === 'vmStaysDisconnected') ??
    chain.find(({ kind }) => FACTS[kind].area !== 'order') ??
    root;
  const isRestart = first.kind === 'hostShuttingDown' && data?.command === jobLabel('restartHost');
  const isEviction = first.kind === 'nodeLeaving' && data?.command === jobLabel('evictNode');
  const clause = isRestart
    ? '{host} [was|were] restarted'
    : isEviction
      ? '{host} [was|were] evicted'
      : ACTED[first.kind];
  if (clause) return { id, at, fault: null, ...told(clause, first, nameOf) };
  const text = factText(first, nameOf);
  return {
    id,
    at,
    fault: null,
    event: first.kind,
    ids: first.ids,
    text,
    sentence: factSentence(first, nameOf),
    subject: '',
    name: '',
    one: ['', text],
    several: ['', text],
  };
};
