/** The headline while something keeps virtual machines or a cluster down. */
import type { Cause } from '../../domain/outages/causes.ts';
import { isStopped, type Blocker } from '../../domain/diagnosis.ts';
import {
  absentText,
  capitalized,
  machinesText,
  namesOf,
  partsOf,
  sentences,
  verbsFor,
  type Words,
} from '../../domain/diagnosis/wording.ts';
import type { FaultKind } from '../../domain/faults.ts';
import { listed } from '../../domain/text/listed.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { can } from '../../domain/versions.ts';
import { formatCount, formatQuantity } from '../../format/format.ts';
import { blockedIn } from '../../store/blocked.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { missingIn } from '../../store/never-started.ts';
import { causesStatement } from './causes-text.ts';
import {
  awaitsFailover,
  downIn,
  isLasting,
  isStuck,
  reasonsIn,
  shownIn,
  stoppedIn,
  stopWarning,
  type Reason,
} from '../outages/down.ts';
import {
  LINE,
  together,
  type Lines,
  type Statement,
  alsoAbsent,
  frozenText,
  plannedText,
  sentenceOf,
  briefPauseText,
} from './headline-parts.ts';
import type { Outage } from '../outages/outage.ts';
import { causesAt, lastBlows, repairedText, triggersOf } from './trigger.ts';
import { wordsOf } from '../words.ts';
import { sumOf } from '../../format/numbers.ts';

/** The letters that fit into the two lines below the first. */
const DETAIL = 230;

/** The steps for these name their object. Other steps say "it" or "them", which refers to the reason before. */
const SHARED_STEPS: ReadonlySet<Blocker['kind']> = new Set([
  'adapter',
  'applicationStopped',
  'deciding',
  'networkDown',
  'noLink',
  'noOwner',
  'site',
  'startOrder',
]);

const sharesStep = ({ told }: Reason): boolean => {
  if (told?.blocker.kind === 'parked') return told.blocker.why !== 'preempted';
  if (told?.blocker.kind !== 'obstacle') return told === null || SHARED_STEPS.has(told.blocker.kind);
  return told.blocker.offAt === undefined;
};

/** The first reason in full, and the others if they fit. */
const reasonsText = (all: readonly Reason[], words: Words): { text: string; told: readonly Reason[] } => {
  const [first, ...others] = all;
  // A sentence or a step that several reasons share follows the last of them.
  const last = new Map(all.flatMap((it) => [...partsOf(it), it.next].map((part) => [part, it])));
  const text = sentences(
    ...all.flatMap((it) => [
      ...partsOf(it).filter((part) => last.get(part) === it),
      (!sharesStep(it) || last.get(it.next) === it) && it.next,
    ]),
  );
  if (text.length <= DETAIL || others.length === 0) return { text, told: all };
  const waiting = others.flatMap(({ told }) =>
    told?.blocker.kind === 'unmonitored'
      ? { vms: told.vms, hosts: [told.blocker.host, ...(told.alike ?? [])] }
      : [],
  );
  const rest =
    first.told?.blocker.kind === 'unmonitored' &&
    waiting.length > 0 &&
    `${formatQuantity(waiting.flatMap(({ vms }) => vms).length, 'more is', 'more are')} waiting for ${namesOf([...new Set(waiting.flatMap(({ hosts }) => hosts))], words)}.`;
  // The step of the first reason must not seem to bring back all.
  const untold = sumOf(others, ({ told }) => told?.vms.length ?? 0);
  const kind = first.told?.blocker.kind;
  const isPartial =
    kind === 'idle' ||
    (kind !== undefined &&
      others.every(({ next }) => next !== first.next) &&
      others.some(({ told }) => told?.blocker.kind !== kind));
  const more =
    first.next !== '' &&
    untold > 0 &&
    `${
      untold > 2
        ? `${formatCount(untold)} other machines`
        : machinesText(
            others.flatMap(({ told }) => told?.vms ?? []),
            words,
          )
    } ${verbsFor(untold, {}).has} a separate problem.`;
  return {
    text: sentences(first.reason, first.next, rest || (isPartial && more)),
    told: [first],
  };
};

/** These keep users from reaching virtual machines, or machines from starting, so they are not why one restarts. */
const OUT_OF_REACH: ReadonlySet<Cause['fault']> = new Set([
  null,
  'arrayDown',
  'lunLost',
  'nicFailure',
  'networkDown',
  'virtualNetworkMissing',
]);

/** The faults of a part of a virtual machine, for a sentence that has named it. */
const OF_ITS_OWN: Partial<Record<FaultKind, string>> = {
  vmConfigCorrupt: 'its configuration file became corrupt',
  savedStateCorrupt: 'its saved state became corrupt',
  resourceHang: 'its cluster resource stopped responding',
  cpuSurge: 'its CPU load surged',
  memorySurge: 'its memory use surged',
};

/** Those that come back by themselves while others are blocked. They have their cause unless the first line names it. */
const restartingText = (vms: readonly Vm[], hasTrigger: boolean, state: DatacenterState): string => {
  const words = wordsOf(state);
  const ids = vms.map(({ id }) => id);
  const [who, v] = [machinesText(ids, words), verbsFor(vms.length, {})];
  // The first line has counted them already.
  const subject = vms.length > 2 ? `${formatCount(vms.length)} of the unavailable machines` : who;
  const waits = ids.flatMap((id) => blockedIn(state, id)?.blocker ?? []);
  if (waits.length > 0) {
    if (waits.every(({ kind }) => kind === 'haRestart')) return `${subject} ${v.is} waiting for VMware HA.`;
    if (waits.every(({ kind }) => kind === 'unmonitored'))
      return `${subject} ${v.is} waiting for an isolated node.`;
    const lost = [...new Set(waits.flatMap((it) => (it.kind === 'deciding' && it.host) || []))];
    return `${subject} ${v.is} waiting for the cluster to ${lost.length > 0 ? `react to the loss of ${namesOf(lost, words)}` : `restart ${v.them}`}.`;
  }
  const causes = causesAt(lastBlows(vms, state.facts), state);
  if (causes.some(({ fault }) => fault === 'appCrash')) return `${subject} ${v.is} coming back.`;
  if (hasTrigger || causes.length !== 1 || OUT_OF_REACH.has(causes[0].fault))
    return `${subject} ${v.is} restarting.`;
  const [{ text, fault, ids: of, name, one }] = causes;
  const isOwn = of.vm !== undefined && name === who;
  const ofPart =
    fault === 'vmWorkerCrash' ? `its ${vms[0].esx ? 'VMX' : 'worker'} process crashed` : OF_ITS_OWN[fault!];
  const own = one[0] === '' ? `it${one[1]}` : ofPart;
  return `${subject} ${v.is} restarting because ${(isOwn && own) || text}.`;
};

/** Where virtual machines wait for their array in memory, those that do not are news. */
const memoryLostText = (down: readonly Vm[], state: DatacenterState): string => {
  const lost = down.filter(({ id, phase, outage, group }) => {
    const blocker = blockedIn(state, id)?.blocker;
    const cluster = group && state.tables.clusters.get(state.tables.groups.get(group)!.cluster);
    const isOfArray = blocker?.kind === 'obstacle' && blocker.obstacle.kind === 'array';
    return (
      isOfArray &&
      phase.kind === 'off' &&
      outage?.memory === 'lost' &&
      cluster &&
      can(cluster.os, 'isolation')
    );
  });
  if (lost.length === 0) return '';
  const who = machinesText(
    lost.map(({ id }) => id),
    wordsOf(state),
  );
  return `${who} ${verbsFor(lost.length, {}).has} lost all data in memory.`;
};

/** Without a trigger, the first line begins with a repair that did not suffice, or with the cluster that is down. */
const leadOf = (outage: Outage | null, state: DatacenterState): Statement | null => {
  const isOfAll = isStuck(state.diagnosis) && downIn(state).every((vm) => vm.outage?.planned === false);
  const repaired = outage && isOfAll ? repairedText(outage.causes, state) : null;
  return repaired ?? stoppedText(state);
};

const stoppedText = (state: DatacenterState): Statement | null => {
  const stopped = stoppedIn(state).map(({ cluster }) => state.tables.clusters.get(cluster)!.name);
  return stopped.length === 0
    ? null
    : { who: listed(stopped), what: `${verbsFor(stopped.length, {}).is} down` };
};

/** While something is in the way. A plain count is always that of all unavailable virtual machines that have run. */
export const blockedLines = (outage: Outage | null, state: DatacenterState): Lines => {
  const down = downIn(state);
  const missing = missingIn(state);
  const planned = missing - down.length;
  const isNamed = down.length === 1 || (down.length === 2 && planned > 0);
  const triggers = outage ? triggersOf(outage, state) : [];
  const hasTrigger = triggers.length > 0;
  // A cause must not seem to have stopped those that were stopped on purpose.
  const isPart = !isNamed && hasTrigger && planned > 0;
  const count = formatCount(isPart ? down.length : missing);
  const who = isNamed ? listed(down.map(({ name }) => name)) : `${count} virtual machines`;
  const result =
    down.length === 0
      ? stoppedText(state)
      : { who, what: `${isPart ? 'have become' : verbsFor(down.length, {}).is} unavailable` };
  const cause = hasTrigger ? causesStatement(triggers) : leadOf(outage, state);
  const [lead, effect] = [cause, result].map(sentenceOf);
  const shown = new Set(shownIn(state.diagnosis).flatMap((it) => it.vms));
  const restarting = down.filter(
    ({ id, phase }) => !shown.has(id) && phase.kind !== 'saving' && !awaitsFailover(state, id),
  );
  const warning = stopWarning(state);
  // A cluster that is about to stop matters more than what blocks single virtual machines, and no step would help them.
  const isDoomed =
    warning !== '' &&
    (state.diagnosis.machines.some(isLasting) || state.diagnosis.clusters.every((it) => !it.isAboutToStop));
  const absent = state.diagnosis.clusters.flatMap((it) => (it.isAboutToStop ? it.absent : []));
  const needsNodes = state.diagnosis.machines.some(
    ({ blocker }) => blocker.kind === 'obstacle' && ['memory', 'savedState'].includes(blocker.obstacle.kind),
  );
  const both = lead === effect ? effect : together(cause, result);
  const fits = both.length <= LINE;
  // The reason of a stopped cluster names its nodes anyway.
  const between = !fits && !isDoomed && !state.diagnosis.clusters.some(isStopped) && lead;
  const { text: reasons, told } = reasonsText(
    isDoomed
      ? reasonsIn(state).map((it) => ({ ...it, next: '' }))
      : reasonsIn(state, between ? undefined : who),
    wordsOf(state),
  );
  const detail = sentences(
    between,
    isDoomed &&
      !(fits && hasTrigger) &&
      absent.length === 1 &&
      capitalized(`${absentText(absent, wordsOf(state))}.`),
    isDoomed ? sentences(warning, reasons) : reasons,
    memoryLostText(down, state),
    !isDoomed && told.every(({ next }) => next !== warning) && warning,
    restarting.length > 0 && warning === '' && restartingText(restarting, hasTrigger, state),
    needsNodes && !isDoomed && alsoAbsent(triggers, state),
    frozenText(state, told) || briefPauseText(state),
    plannedText(down, !isNamed && !isPart, state),
  );
  return { sentence: fits ? both : effect, detail, reasons: told };
};
