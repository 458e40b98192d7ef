/** Describes the cause of an outage: the fault, or else the first event. */
import { countBefore } from '../../../lib/binary-search.ts';
import { jobLabel } from '../actions/job-labels.ts';
import { capitalized } from '../diagnosis/wording.ts';
import { eventSentence, eventText, type NameOf } from './event-text.ts';
import { SIM_EVENTS, type SimEvent, type SimEventName } from '../events.ts';
import { FAULT_CATALOGUE, type FaultKind } from '../faults.ts';
import type { SimEventId, Ids } from '../ids.ts';
import { listed } from '../text/listed.ts';
import { linkPhrase, networkPhrase } from '../clusters/network-phrase.ts';
import { isOnEsx } from '../vmware/wording.ts';

/**
 * Past-tense clauses for events as causes. An action's own event describes work in progress, but a cause is in the
 * past.
 */
const CAUSE_CLAUSES: Partial<Record<SimEventName, string>> = {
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

/** The clauses for events that are only a step of the action at the start of their chain. */
const STEPS_OF_ACTIONS = [
  { action: 'restartHost', event: 'hostShuttingDown', clause: '{host} [was|were] restarted' },
  { action: 'updateCluster', event: 'hostShuttingDown', clause: '{host} [was|were] restarted by an update' },
  { action: 'evictNode', event: 'nodeLeaving', clause: '{host} [was|were] evicted' },
] as const;

/** Follows the name of a host. The reconnection alone would take nothing down. */
export const REJOINED_FORCED = 'was reconnected while a cluster was running with forced quorum';

/** The words before and after the name that a clause is about. */
export type ClauseFrame = readonly [before: string, after: string];

export type Cause = {
  id: SimEventId;
  at: number;
  fault: FaultKind | null;
  /** The kind of the event that is described. */
  event: SimEventName;
  ids: Ids;
  /** The cause as a clause that can follow "because", and as a sentence. */
  text: string;
  sentence: string;
  /** The name that the clause begins with; empty where it begins with another word. */
  subject: string;
  /**
   * The name that the clause is about: `subject`, or else its virtual machine or host. Causes with equal frames can
   * share a clause.
   */
  name: string;
  one: ClauseFrame;
  several: ClauseFrame;
};

/** `events` must be sorted by id. */
const eventAt = (events: readonly SimEvent[], id: SimEventId): SimEvent | undefined => {
  const found = events.at(countBefore(events, (it) => it.id < id));
  return found?.id === id ? found : undefined;
};

/** Returns the chain of causes that ends with an event, beginning with the earliest one still known. */
export const chainAmong = (events: readonly SimEvent[], id: SimEventId): SimEvent[] => {
  const chain: SimEvent[] = [];
  for (let event = eventAt(events, id); event; event = eventAt(events, event.cause)) chain.push(event);
  return chain.toReversed();
};

const isFault = (kind: unknown): kind is FaultKind =>
  typeof kind === 'string' && Object.hasOwn(FAULT_CATALOGUE, kind);

const PHRASES: Partial<Record<string, (name: string) => string>> = {
  '{network}': networkPhrase,
  '{siteLink}': linkPhrase,
};

const FIELD = /\{(\w+)\}/g;
const BY_NUMBER = /\[(.*?)\|(.*?)\]/g;

const describeClause = (clause: string, { kind, ids, data }: SimEvent, nameOf: NameOf) => {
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

/** Returns the cause with other words after its subject, in singular and plural. */
export const reworded = (cause: Cause, one: string, several: string): Cause => {
  const text = `${cause.subject} ${one}`;
  return { ...cause, text, sentence: text, one: ['', ` ${one}`], several: ['', ` ${several}`] };
};

/** Returns the cause at the start of a chain of events; undefined if the chain is empty. */
export const causeOf = (chain: readonly SimEvent[], nameOf: NameOf): Cause | undefined => {
  const [root] = chain;
  if (!root) return undefined;
  const { id, at, data } = root;
  const fault = data?.kind;
  // Either side of a split may be the one that keeps running.
  if (root.kind === 'faultInjected' && fault === 'split' && String(data?.subject).includes(', '))
    return {
      id,
      at,
      fault,
      ...describeClause(
        `a network split separated {subject} from the other ${isOnEsx(root) ? 'hosts' : 'nodes'}`,
        root,
        nameOf,
      ),
    };
  if (root.kind === 'faultInjected' && isFault(fault)) {
    const { cause, causeOnEsx = cause } = FAULT_CATALOGUE[fault];
    return { id, at, fault, ...describeClause(isOnEsx(root) ? causeOnEsx : cause, root, nameOf) };
  }
  // A move that went as planned is not the cause when a virtual machine is unreachable on another subnet.
  const first =
    chain.find(({ kind }) => kind === 'vmStaysUnreachable' || kind === 'vmStaysDisconnected') ??
    chain.find(({ kind }) => SIM_EVENTS[kind].area !== 'order') ??
    root;
  const step = STEPS_OF_ACTIONS.find(
    (it) => it.event === first.kind && jobLabel(it.action) === data?.command,
  );
  const clause = step?.clause ?? CAUSE_CLAUSES[first.kind];
  if (clause) return { id, at, fault: null, ...describeClause(clause, first, nameOf) };
  const text = eventText(first, nameOf);
  return {
    id,
    at,
    fault: null,
    event: first.kind,
    ids: first.ids,
    text,
    sentence: eventSentence(first, nameOf),
    subject: '',
    name: '',
    one: ['', text],
    several: ['', text],
  };
};
