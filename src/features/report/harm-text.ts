/** One outage or loss of a report in words, alone or joined with another. */
import { worstFirst } from '../../domain/importance.ts';
import { clauses, sentences } from '../../domain/diagnosis/wording.ts';
import type { Harm, Report, Tangle, PlannedDowntime } from '../../domain/outages/report.ts';
import { lossText } from '../../domain/replication/loss.ts';
import { formatDuration, formatQuantity, formatCount } from '../../format/format.ts';
import { is, countOf, who, LONGEST_CAUSES, fewOf, sentence, minuteOf, type Text } from './head-phrases.ts';
import { MINUTE } from '../../domain/units.ts';
import { listed } from '../../domain/text/listed.ts';

const partText = ({ names, cause }: Pick<Harm, 'names' | 'cause'>): string =>
  `${fewOf(names)} after ${cause}`;

export const harmText = (harm: Harm, all?: number, state = 'down'): string => {
  const { importance, names, ms, cause, missingDisks, back = 0 } = harm;
  const subject = who(names, all);
  const after = cause && ` after ${cause}`;
  if (harm.parts?.every((it) => it.cause === harm.parts![0].cause && it.names.length === 1))
    return `${listed(names)} are still down, each after ${harm.parts[0].cause}`;
  if (harm.parts) return `${subject} are still down: ${clauses(harm.parts.map(partText))}`;
  if (importance === 'stillDown' && back > 0)
    return cause.length > LONGEST_CAUSES / 2
      ? `${countOf(names.length + back, all)} went down${after}. ${who(names)} ${is(names)} still down`
      : `${countOf(names.length + back, all)} had an outage${after}, and ${fewOf(names)} ${is(names)} still down`;
  if (importance === 'stillDown') return `${subject} ${is(names)} still ${state}${after}`;
  if (importance === 'workLost')
    return missingDisks && names.length > 1
      ? `${subject} lost ${ms > 0 ? `${lossText({ workLostMs: ms }, names.length)} and ` : ''}${formatQuantity(missingDisks.length, 'whole disk')}`
      : `${subject} lost ${lossText({ workLostMs: ms, missingDisks }, names.length)}`;

  return `${subject} ${names.length === 1 ? 'was down for' : `were down for${harm.isEven ? '' : ' up to'}`} ${formatDuration(ms)}${after}`;
};

export const earlyText = ({ early }: Harm): Text =>
  early &&
  `${early.late.length <= 2 ? `Only ${listed(early.late)} took that long; the other ${early.count > 1 ? `${formatCount(early.count)} were` : 'one was'}` : early.count > 1 ? `${formatCount(early.count)} of the machines were` : 'One machine was'} down for no more than ${formatDuration(early.ms)}.`;

/** `harm` is the worst of those that the tangle consists of. */
const ofTangle = (tangle: Tangle, harm: Harm, report: Report): Harm => {
  const { names, down, before, at, ms, early, size, events, weakness } = tangle;
  const causes = tangle.causes.filter(({ isIdle }) => !isIdle);
  const texts = causes.map(({ text }) => text);

  const chain =
    tangle.shared ||
    (texts.length === 2
      ? texts[0] === texts[1]
        ? `${texts[0]} twice`
        : `two events: ${texts[0]}, and then ${texts[1]}`
      : texts.length > 2
        ? `${texts.length} events: ${clauses(texts)}`
        : texts[0]);
  const main = causes.length > 2 ? causes.find(({ isEnough }) => isEnough) : undefined;
  const fits = !main && (texts.length <= 2 || chain.length <= LONGEST_CAUSES + 25);

  const hasRoom =
    weakness !== '' &&
    fits &&
    (texts.length === 1 || tangle.shared !== '') &&
    `${chain}${weakness}`.length < LONGEST_CAUSES + 25;
  const isOpen = down.length > 0;
  return {
    importance: isOpen ? 'stillDown' : 'outage',
    event: harm.event,
    at,
    ms,
    size,
    isOpen,
    names: isOpen ? down : names,
    back: names.length - down.length,
    cause: fits
      ? sentences(chain, hasRoom && `while ${weakness}`)
      : (main?.text ?? `${causes.length} events, beginning when ${texts[0]}`),
    causes: [...events, ...causes.map(({ event }) => event)],
    background: sentences(
      weakness && !hasRoom && `When the outage began, ${weakness}.`,
      !isOpen &&
        fits &&
        tangle.repeated > 0 &&
        `Of these machines, ${formatCount(tangle.repeated)} went down more than once.`,
      !fits &&
        causes.length <= 4 &&
        sentence(
          `${main ? 'Also, ' : 'Then '}${clauses(causes.flatMap((it) => (it === (main ?? causes[0]) ? [] : `${it.text}${causes.at(-1)!.at - causes[0].at < MINUTE ? '' : ` at ${minuteOf(report, it.at)}`}`)))}`,
        ),
      ...before
        .slice(0, 2)
        .map(
          (it) =>
            `${it.name} had already been down since ${minuteOf(report, it.at)}, when ${it.text}${!isOpen && report.longestOutage?.names.includes(it.name) && report.longestOutage.ms > ms ? ', so its outage was longer' : ''}.`,
        ),
      !isOpen &&
        tangle.caught &&
        `${names.length > 1 ? tangle.caught : 'It'} was already down for the planned work, and its time includes that.`,
    ),
    early,
    // A machine of a lost host may have restarted since, and now only lacks the network.
    ...((!tangle.shared || tangle.hasPlanned) &&
      report.unreachable < down.length &&
      tangle.parts.length > 0 && { parts: tangle.parts }),
    isAutomatic: tangle.isAutomatic,
    repair: tangle.repair,
  };
};

/** The harms of a report, with those of each tangle as one. */
export const joined = (report: Report): Harm[] => {
  const byTangle = Map.groupBy(
    report.harms,
    (harm) =>
      (harm.importance !== 'workLost' && report.tangles.find(({ events }) => events.includes(harm.event))) ||
      harm,
  );
  return worstFirst(
    Array.from(byTangle, ([it, [harm]]) => ('events' in it ? ofTangle(it, harm, report) : harm)),
  );
};

/** Counts all machines that are down, where some have failed and planned work has stopped others. */
export const mixedText = ({ harms: [{ names }], down, stopped, vms }: Report, cause: string): string => {
  const { done, action, isStuck }: Partial<PlannedDowntime> =
    down === names.length + stopped!.names.length ? stopped! : {};
  const why = done
    ? `because an administrator ${done}`
    : `${isStuck ? 'after' : 'because of'} ${action || 'planned work'}`;
  return `${countOf(down, vms)} are down: ${partText({ names, cause })}, and ${down - names.length === 1 ? stopped!.names[0] : formatCount(down - names.length)} ${why}`;
};

export const twinsText = (twins: readonly Harm[], all: number): string => {
  const [first, second] = twins.toSorted((a, b) => a.at - b.at);
  const hit = countOf(new Set([...first.names, ...second.names]).size, all);
  return `${hit} were down for up to ${formatDuration(Math.max(first.ms, second.ms))}: ${partText(first)}, and later ${partText(second)}`;
};
