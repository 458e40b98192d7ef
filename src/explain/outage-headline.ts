/** An outage in two lines: what failed and who is affected, then what is in the way now, or how long it takes. */
import { causeOf, chainOf, type Cause } from '../domain/causes.ts';
import { isStopped } from '../domain/diagnosis.ts';
import { ABOUT_TO_STOP, explainStall } from '../domain/diagnosis/machine-text.ts';
import {
  afterSubject,
  leftText,
  machinesText,
  sentences,
  verbsFor,
  type Explanation,
} from '../domain/diagnosis/wording.ts';
import { listed } from '../domain/listed.ts';
import type { Vm } from '../domain/records/virtual-machines.ts';
import { vmHost } from '../domain/vm-status.ts';
import { formatCount, formatDuration, formatQuantity } from '../format/format.ts';
import { blockedIn } from '../store/blocked.ts';
import type { DatacenterState } from '../store/datacenter-store.ts';
import { nameOfIn } from '../store/name-of.ts';
import { allVmsIn } from '../store/vm-rows.ts';
import { downIn, isLasting, isStuck, reasonsIn } from './down.ts';
import { recoveringIn } from './machine-troubles.ts';
import type { Outage } from './outage.ts';
import { recoveryOf } from './recovery.ts';
import {
  causesSentence,
  causesText,
  isRepaired,
  isSaid,
  mattering,
  repairedText,
  untold,
} from './trigger.ts';
import { wordsOf } from './words.ts';

/** The letters that fit into the first line of a window of 1280 px, and into the two lines below it. */
const LINE = 74;
const DETAIL = 230;

type Lines = { sentence: string; detail: string };

/** Returns how an outage ended. */
export const recap = ({ hit, overAt, since }: Outage, state: DatacenterState): string => {
  const who =
    hit.length === 1
      ? `${nameOfIn(state.tables)(hit[0])} is`
      : `${formatCount(hit.length)} virtual machines are`;
  return `${who} available again after ${formatDuration((overAt ?? state.at) - since)}.`;
};

/** What paused I/O means for the virtual machines that still count as available; null without any. */
export const stallOf = (state: DatacenterState): (Explanation & { effect: string }) | null => {
  const { stalled } = state.diagnosis;
  if (stalled.length === 0) return null;
  const words = wordsOf(state);
  const vms = stalled.flatMap((stall) => stall.vms);
  const [first] = stalled.toSorted(
    (a, b) => Number(a.mayRedirect) - Number(b.mayRedirect) || a.until - b.until,
  );
  return {
    effect: `The I/O of ${machinesText(vms, words)} is frozen.`,
    reason: sentences(...new Set(stalled.slice(0, 2).map((stall) => explainStall(stall, words).reason))),
    next: explainStall({ ...first, vms }, words).next,
  };
};

/** Whether it restarts on another node than the one that failed. */
const isElsewhere = ({ group, phase }: Vm, { host }: Outage, { tables }: DatacenterState): boolean => {
  const { work, owner } = (group && tables.groups.get(group)) ?? {};
  const node = work?.kind === 'changingOwner' ? work.to : owner;
  return host !== null && Boolean(node) && (vmHost(phase) ?? tables.nodes.get(node!)?.host) !== host;
};

/** The virtual machines that are unavailable, but not among those that the headline is about. */
const plannedText = (down: readonly Vm[], isCounted: boolean, state: DatacenterState): string => {
  const { vms, serving } = allVmsIn(state);
  const planned = vms - serving - down.length;
  if (planned === 0 || down.length === 0) return '';
  const who = isCounted
    ? `${formatCount(planned)} of the ${formatCount(vms - serving)} virtual machines`
    : formatQuantity(planned, 'other virtual machine');
  const stopped = state.diagnosis.machines.flatMap((it) => (it.blocker.kind === 'stopped' ? it.vms : []));
  return `${who} ${verbsFor(planned, {}).is} ${stopped.length === planned ? 'down on purpose' : 'in planned downtime'}.`;
};

const ofRestart = (down: readonly Vm[], outage: Outage, state: DatacenterState) => {
  const isFailover =
    outage.back === 0 && !outage.wasStopped && down.every((vm) => isElsewhere(vm, outage, state));
  const isAlone = down.length === 1 || state.tables.nodes.size === 2;
  const where = !isFailover ? '' : isAlone ? ' on another node' : ' on other nodes';
  const leftMs = Math.max(...down.map((vm) => recoveryOf(vm, state, state.at)?.leftMs ?? Infinity));
  const isLeaving = down.every(
    ({ phase }) => phase.kind === 'running' && phase.guest.kind === 'shuttingDown',
  );
  // The guest kept running.
  const isApplication = outage.causes.length > 0 && outage.causes.every(({ fault }) => fault === 'appCrash');
  const all = down.length === 1 ? 'It' : 'They';
  const of = outage.back > 0 && down.length > 1 ? ` of ${formatCount(outage.hit.length)} affected` : '';
  const who =
    down.length === 1 ? `${down[0].name} is` : `${formatCount(down.length)}${of} virtual machines are`;
  return {
    effect:
      isLeaving || isApplication
        ? `${who} unavailable.`
        : `${who}${outage.back > 0 ? ' still' : ''} restarting${where}.`,
    outlook: sentences(
      leftMs < Infinity
        ? `${all} will be available again in about ${leftText(leftMs)}.`
        : isLeaving
          ? 'The shutdown has not finished yet.'
          : 'The time left is not known yet.',
      outage.quorum,
      plannedText(down, false, state),
    ),
  };
};

/** The first reason in full, and the others if they fit. */
const reasonsText = (state: DatacenterState): string => {
  const [first, ...others] = reasonsIn(state);
  // A next step that several reasons share follows the last of them.
  const texts = [first, ...others].flatMap(({ reason, next }) => [...reason.split(/(?<=\.) /), next]);
  const all = sentences(...texts.filter((text, i) => !texts.includes(text, i + 1)));
  if (all.length <= DETAIL || others.length === 0) return all;
  return sentences(
    first.reason,
    first.next,
    `See Current problems for ${formatQuantity(others.length, 'more reason')}.`,
  );
};

/** With a single trigger, the headline has already said why. */
const restartingText = (vms: readonly Vm[], outage: Outage | null, state: DatacenterState): string => {
  const words = wordsOf(state);
  const facts = new Set(vms.flatMap((vm) => vm.outage?.because ?? []));
  const causes = [...facts].flatMap((id) => causeOf(chainOf(state.facts, id), words.nameOf) ?? []);
  const who = machinesText(
    vms.map(({ id }) => id),
    words,
  );
  const why = causesText(untold(causes, state.diagnosis), words.nameOf);
  const isWaiting = vms.some(({ id }) => blockedIn(state, id) !== undefined);
  const isTold = why === '' || outage?.causes.length === 1;
  return `${who} ${verbsFor(vms.length, {}).is} ${isWaiting ? 'waiting for the cluster to react' : 'restarting'}${isTold ? '' : ` because ${why.replace(`${who} `, vms.length === 1 ? 'it ' : 'they ').replace(/^the (.+) (?:of|on) it /, 'its $1 ')}`}.`;
};

/** A count is always that of all unavailable virtual machines, as the figure below the headline has it. */
const ofBlocked = (down: readonly Vm[], outage: Outage | null, state: DatacenterState) => {
  const { vms, serving } = allVmsIn(state);
  const count = formatCount(vms - serving);
  const planned = vms - serving - down.length;
  const isNamed = down.length === 1 || (down.length === 2 && planned > 0);
  const who = isNamed ? listed(down.map(({ name }) => name)) : `${count} virtual machines`;
  const restarting = recoveringIn(state).filter(({ phase }) => phase.kind !== 'saving');
  const isMixed = restarting.length > 0 && state.diagnosis.machines.some(isLasting);
  const isAboutToStop = state.diagnosis.clusters.some((cluster) => cluster.isAboutToStop);
  const reasons = reasonsText(state);
  return {
    effect: down.length === 0 ? '' : `${who} ${verbsFor(down.length, {}).is} unavailable.`,
    outlook: sentences(
      reasons,
      isAboutToStop && !reasons.includes(ABOUT_TO_STOP) && ABOUT_TO_STOP,
      isMixed && restartingText(restarting, outage, state),
      plannedText(down, !isNamed, state),
    ),
  };
};

const progress = (outage: Outage | null, state: DatacenterState): { effect: string; outlook: string } => {
  const down = downIn(state);
  if (outage === null || reasonsIn(state).length > 0) return ofBlocked(down, outage, state);
  if (down.length > 0) return ofRestart(down, outage, state);
  const isAboutToStop = state.diagnosis.clusters.some((cluster) => cluster.isAboutToStop);
  return {
    effect: outage.hit.length === 0 && !isAboutToStop ? 'No virtual machine was affected.' : '',
    outlook: sentences(outage.quorum, isAboutToStop && ABOUT_TO_STOP),
  };
};

/** "VM-EX01 stopped responding and is unavailable", instead of naming it twice. */
const together = (cause: string, effect: string): string => {
  const [, name, rest] = /^(.+?) ((?:is|are) .+)$/.exec(effect) ?? [];
  const isSame =
    name !== undefined && cause.startsWith(`${name} `) && !/ and |,/.test(cause.slice(name.length));
  return isSame ? `${cause.slice(0, -1)} and ${rest}` : sentences(cause, effect);
};

export const endedHeadline = (outage: Outage, state: DatacenterState): Lines => ({
  sentence: recap(outage, state),
  detail: sentences(outage.cause, outage.quorum, outage.memoryLost && 'All data in memory was lost.'),
});

const beganText = (causes: readonly Cause[], { tables }: DatacenterState): string =>
  causes.length === 0 ? '' : `Earlier, ${causesText(causes, nameOfIn(tables))}.`;

/** While something is in the way, the trigger is told only as far as the reasons do not tell it. */
const withReasons = ({ sentence: effect, detail }: Lines, outage: Outage | null, state: DatacenterState) => {
  const nameOf = nameOfIn(state.tables);
  const all = mattering(outage?.causes ?? [], state);
  const causes = untold(all, state.diagnosis);
  const repaired = isStuck(state.diagnosis) ? repairedText(all, state.tables) : null;
  const isOver = isStuck(state.diagnosis) && all.some((cause) => isRepaired(cause, state.tables));
  const isCurrent = causes.length === all.length && !isOver;
  const trigger = repaired ?? (isCurrent ? causesSentence(all, nameOf) : '');
  const both = together(trigger, effect);
  if ((trigger !== '' && both.length <= LINE) || effect === '')
    return {
      sentence:
        both ||
        `${listed(state.diagnosis.clusters.filter(isStopped).map(({ cluster }) => nameOf(cluster))) || 'A cluster'} is stopped.`,
      detail: both.includes('. ') ? detail : afterSubject(effect, detail),
    };
  const news = causes.filter((cause) => !isSaid(cause, detail));
  const longer = sentences(detail, repaired ?? beganText(news, state));
  return { sentence: effect, detail: afterSubject(effect, longer.length <= DETAIL ? longer : detail) };
};

/** `outage` is null if nothing failed, but a planned downtime does not end. */
export const outageHeadline = (outage: Outage | null, state: DatacenterState): Lines => {
  const { effect, outlook } = progress(outage, state);
  const stall = stallOf(state);
  const detail = sentences(outlook, stall?.effect, stall?.next);
  if (outage === null || reasonsIn(state).length > 0)
    return withReasons({ sentence: effect, detail }, outage, state);
  const { cause } = outage;
  const both = together(cause, effect);
  if (both.length <= LINE) return { sentence: both, detail };
  return effect === '' || cause.length <= LINE
    ? { sentence: cause, detail: sentences(effect, detail) }
    : { sentence: effect, detail: sentences(detail, beganText(outage.causes, state)) };
};
