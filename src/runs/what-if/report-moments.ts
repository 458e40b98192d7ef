/** Chooses the few events that tell what happened in a period. */
import { networkPhrase } from '../../domain/clusters/network-phrase.ts';
import { capitalized } from '../../domain/diagnosis/wording.ts';
import { actionText } from '../../domain/outages/action-text.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import { factSentence, factText, type NameOf } from '../../domain/outages/fact-text.ts';
import { FACTS, type Fact, type FactName } from '../../domain/facts.ts';
import type { FaultKind } from '../../domain/faults.ts';
import type { FactId } from '../../domain/ids.ts';
import type { MachineDowntime, Moment, Report } from '../../domain/outages/report.ts';
import { counted, listed } from '../../domain/text/listed.ts';
import { SECOND, type SimMs } from '../../domain/units.ts';
import { chainOf, factOf } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { nameIn } from '../../engine/checks/names.ts';
import type { VmOutage } from './replay.ts';

/** More would not leave room for 16 virtual machines on the page. */
const MOST_EVENTS = 8;
const MOST_EARLIER = 3;
const LONGEST_PAUSE_MS = 2 * SECOND;

const wasOf = (count: number): string => (count === 1 ? 'was' : 'were');

const RANKS: Partial<Record<FactName, number>> = {
  quorumLost: 1,
  siteFailedOver: 0,
  siteFailoverFailed: 0,
  copyMadeWritable: 0,
  poolQuorumLost: 1,
  poolQuorumBack: 1,
  replicaFailedOver: 3,
  backupRestored: 1,
  checkpointRestored: 1,
  twoTruthsBegan: 0,
  twoTruthsEnded: 0,
  clusterDown: 1,
  clusterFormed: 1,
  faultInjected: 2,
  faultHealed: 2,
  jobFailed: 3,
  quorumKept: 4,
  nodeRemoved: 5,
  nodeJoined: 5,
};
const rankOf = ({ kind }: Fact): number | undefined =>
  RANKS[kind] ?? (FACTS[kind].area === 'order' ? 3 : undefined);

/** A fault that ends with a cause was not repaired: a hung guest, for example, lost power with its host. */
export const isNotable = (fact: Fact): boolean =>
  rankOf(fact) !== undefined && (fact.kind !== 'faultHealed' || fact.cause === 0);

type Named = Record<'subject' | 'host' | 'array' | 'network', string>;

/** The repairs that the event of their fault would make sound like a failure. */
const REPAIRED: Partial<Record<FaultKind, (named: Named) => string>> = {
  nodePowerLoss: ({ host }) => `Power was restored to ${host}`,
  sitePowerLoss: () => 'Power was restored to the datacenter',
  siteLoss: ({ subject }) => `${subject} was restored`,
  siteLinkLoss: ({ subject }) => `The link ${subject} was repaired`,
  nicFailure: ({ host, network }) => `The adapter of ${host} on ${network} was replaced`,
  networkDown: ({ network }) => `The switch of ${network} was repaired`,
  partition: ({ host }) => `The connection of ${host} to the other hosts was restored`,
  storagePathLoss: ({ host }) => `The lost storage path of ${host} was reconnected`,
  hostStorageLoss: ({ host }) => `The storage paths of ${host} were reconnected`,
  lunLost: ({ subject }) => `${subject} was brought back on its array`,
  lunFill: ({ subject }) => `The files that filled ${subject} were deleted`,
  arrayDown: ({ subject }) => `${subject} was turned on again`,
  controllerFailover: ({ array }) => `The failed controller of ${array} was replaced`,
  driveFailure: ({ host }) => `The failed drive of ${host} was replaced`,
  guestHang: ({ subject }) => `${subject} was reset`,
  appCrash: ({ subject }) => `The application on ${subject} was started again`,
  witnessDiskFail: ({ subject }) => `The witness disk of ${subject} was replaced`,
  witnessShareDown: ({ subject }) => `The file share witness of ${subject} was repaired`,
  dcDown: ({ subject }) => `The directory service on ${subject} was started again`,
};

/** For a repair: the datacenter or the site around the repaired part, if it still had no power. */
export type Unpowered = Map<FactId, string | undefined>;

/** These repairs say that something has power or runs again. */
const NEEDS_POWER = new Set<unknown>(['nodePowerLoss', 'siteLoss', 'arrayDown', 'dcDown']);

export const unpoweredAround = ({ kind, ids, data }: Fact, world: World): string | undefined => {
  if (kind !== 'faultHealed' || !NEEDS_POWER.has(data!.kind)) return undefined;
  const faults = Object.values(world.faults).map(({ fault }) => fault);
  if (faults.some((it) => it.kind === 'sitePowerLoss')) return 'the datacenter';
  const part = ids.host
    ? world.hosts[ids.host]
    : ids.array
      ? world.arrays[ids.array]
      : ids.server && world.servers[ids.server];
  const site = part?.site;
  return site && faults.some((it) => it.kind === 'siteLoss' && it.site === site)
    ? nameIn(world)(site)
    : undefined;
};

const repairText = ({ ids, data }: Fact, nameOf: NameOf, unpowered?: string): string => {
  const subject = String(data!.subject);
  const plain = `The fault "${data!.fault}" on ${subject} was repaired`;
  if (unpowered) return `${plain}, but ${unpowered} still had no power`;
  const [host, array, network] = [ids.host, ids.array, ids.network].map((id) => (id ? nameOf(id) : ''));
  return (
    REPAIRED[data!.kind as FaultKind]?.({ subject, host, array, network: networkPhrase(network) }) ?? plain
  );
};

const SAYS_FAILURE = new Set<FactName>([
  'updateStopped',
  'nodeNotEvacuated',
  'maintenanceModeNotStarted',
  'backupFailed',
  'restoreFailed',
]);

/** Old jobs and events are dropped, and then the job has only its label. */
const failureText = ({ ids, data, cause }: Fact, world: World): string => {
  const nameOf = nameIn(world);
  const order = Object.hasOwn(world.jobs, ids.job!) && factOf(world.history, world.jobs[ids.job!].because);
  const what = order && order.kind === 'ordered' ? factText(order, nameOf) : data!.what;
  const reason = factOf(world.history, cause);
  if (reason && SAYS_FAILURE.has(reason.kind)) return factSentence(reason, nameOf);
  return `The job "${what}" failed${reason && reason !== order ? ` because ${clauseOf(reason, nameOf)}` : ''}`;
};

const clauseOf = (fact: Fact, nameOf: NameOf): string =>
  fact.kind === 'faultInjected' ? causeOf([fact], nameOf)!.text : factText(fact, nameOf);

const textOf = (fact: Fact, world: World, unpowered?: string): string => {
  const nameOf = nameIn(world);
  if (fact.kind === 'faultInjected') return causeOf([fact], nameOf)!.sentence;
  if (fact.kind === 'ordered') return capitalized(actionText(fact, nameOf));
  if (fact.kind === 'clusterDown') return `${nameOf(fact.ids.cluster!)} stopped`;
  // Its votes are those of an instant, before the witness is taken over and the votes are adjusted.
  if (fact.kind === 'quorumKept') return `${fact.data!.side} kept quorum`;
  // The rest of its text is in the present tense.
  if (fact.kind === 'quorumLost') return factSentence(fact, nameOf).split(';')[0];
  if (fact.kind === 'faultHealed') return repairText(fact, nameOf, unpowered);
  return fact.kind === 'jobFailed' ? failureText(fact, world) : factSentence(fact, nameOf);
};

const freezeOf = (frozen: Report['frozen']): Moment[] =>
  frozen
    ? [{ at: frozen.first.at, text: `Storage stopped responding to ${listed(frozen.first.names)}` }]
    : [];

/** What explains a pause, lost memory or a late start, and is neither a fault nor an action. */
const SETBACKS: Partial<Record<FactName, (who: string, was: string) => string>> = {
  vmPausedWithoutStorage: (who, was) =>
    `${who} ${was} paused without ${was === 'was' ? 'its' : 'their'} storage`,
  vmStorageTimedOut: (who, was) => `The time limit of the pause ran out, and ${who} ${was} turned off`,
  vmStartFailed: (who) => `An attempt to start ${who} failed for lack of memory`,
};

export const isSetback = ({ kind }: Fact): boolean => kind in SETBACKS;

/** One row for each kind, which names all machines. */
const setbacksOf = (facts: readonly Fact[], nameOf: NameOf): Moment[] =>
  Array.from(
    Map.groupBy(facts, ({ kind }) => kind),
    ([kind, alike]) => {
      const firsts = Array.from(Map.groupBy(alike, ({ ids }) => ids.vm).values(), ([first]) => first);
      const [{ at }] = firsts;
      const who = listed(firsts.map(({ ids }) => nameOf(ids.vm!)));
      const text = SETBACKS[kind]!(who, wasOf(firsts.length));
      return { at, text: firsts.at(-1)!.at < at + SECOND ? text : `${text} (the first at this time)` };
    },
  );

/** The pause of a live migration is no event of its own. */
const onlyPaused = ({ plannedMs, downtimeMs, outages }: MachineDowntime): boolean =>
  plannedMs === downtimeMs && downtimeMs <= outages * LONGEST_PAUSE_MS;

/** Of many, only the last are named. A machine that is down at the end can have been back in between. */
const returnsOf = (machines: readonly MachineDowntime[], outages: readonly VmOutage[]): Moment[] => {
  const back = machines
    .filter((machine) => !machine.deleted && !onlyPaused(machine))
    .flatMap(({ name, lastBackAt: at }) => (at === null ? [] : { name, at }))
    .toSorted((a, b) => a.at - b.at);
  if (back.length < 3) return back.map(({ name, at }) => ({ at, text: `${name} was available again` }));
  const { at } = back.at(-1)!;
  const last = back.flatMap((it) => (it.at === at ? it.name : []));
  const begun = outages.filter(({ from }) => from <= at);
  const hit = new Set(begun.map(({ vm }) => vm));
  const away = new Set(begun.flatMap(({ vm, to, deleted }) => (to === null || to > at || deleted ? vm : [])));
  const others = hit.size - away.size - last.length;
  const text = `${listed(last)} ${wasOf(last.length)} available again`;
  return [
    { at, text: others > 0 ? `${text}; ${counted(others, 'other')} ${wasOf(others)} already back` : text },
  ];
};

/**
 * Something that was already wrong when the period began: a fault, or a node that is down. `fact` is its first cause, or 0
 * if it has none.
 */
export type Earlier = { at: SimMs; fact: FactId; what: Fact | string };

const earlierText = ({ what }: Earlier, world: World): string =>
  typeof what === 'string' ? `${what} when the period began` : textOf(what, world);

/** Returns the faults that are in effect, the latest first, and the nodes that are down without one. */
export const earlierIn = (world: World): Earlier[] => {
  const faults = Object.values(world.faults).flatMap(({ because }) => factOf(world.history, because) ?? []);
  const ofFaults = faults.map((fact) => ({ at: fact.at, fact: fact.id, what: fact }));
  const ofNodes = Object.values(world.nodes).flatMap(({ name, phase, host }) => {
    if (phase.kind !== 'stopped' || phase.since === world.now) return [];
    const cause = causeOf(chainOf(world.history, phase.because), nameIn(world));
    const fact = cause?.id ?? 0;
    if (faults.some(({ id }) => id === fact)) return [];
    // Beside the time of its cause, a boot would seem to have lasted since then. After a stop error, it has.
    if (world.hosts[host].power.kind === 'booting' && cause?.fault !== 'blueScreen')
      return { at: world.now, fact, what: `${name} was starting` };
    // The time of this phase is not when the node went down: a boot begins it again.
    return cause?.subject === name
      ? { at: cause.at, fact, what: `${cause.sentence}, and the node was still down` }
      : { at: world.now, fact, what: `${name} was already down` };
  });
  return [...ofFaults.filter(({ at }) => at < world.now).toReversed(), ...ofNodes];
};

type Sources = {
  roots: readonly Fact[];
  notable: readonly Fact[];
  earlier: readonly Earlier[];
  unpowered: Unpowered;
  setbacks: readonly Fact[];
  machines: readonly MachineDowntime[];
  outages: readonly VmOutage[];
  frozen: Report['frozen'];
};

/** The first causes of outages are chosen before any other event. */
export const momentsOf = (
  { roots, notable, earlier, unpowered, setbacks, machines, outages, frozen }: Sources,
  world: World,
): Pick<Report, 'moments' | 'moreMoments'> => {
  const ranked = [...roots, ...notable.toSorted((a, b) => rankOf(a)! - rankOf(b)!)];
  const facts = [...new Map(ranked.map((fact) => [fact.id, fact])).values()];
  const before = earlier.filter(({ fact }) => !facts.some(({ id }) => id === fact));
  const standing = before
    .slice(0, MOST_EARLIER)
    .map((one) => ({ at: one.at, text: earlierText(one, world) }));
  const room = MOST_EVENTS - standing.length;
  // With only some of these, a node would seem to have stayed in its cluster, or out of it.
  const isMembership = (fact: Fact) => rankOf(fact) === RANKS.nodeJoined && !roots.includes(fact);
  const chosen = facts
    .filter((fact) => facts.length <= room || !isMembership(fact))
    .slice(0, room)
    .toSorted((a, b) => a.id - b.id)
    .map((fact) => ({
      at: fact.at,
      text: textOf(fact, world, unpowered.get(fact.id)),
    }));
  return {
    moments: [
      ...standing,
      ...chosen,
      ...freezeOf(frozen),
      ...setbacksOf(setbacks, nameIn(world)),
      ...returnsOf(machines, outages),
    ].toSorted((a, b) => a.at - b.at),
    moreMoments: facts.length + before.length - chosen.length - standing.length,
  };
};
