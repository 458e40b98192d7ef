/** One outage or loss of a report in words, alone or joined with another. */
import { clauses } from '../../domain/diagnosis/wording.ts';
import type { Harm, Report } from '../../domain/outages/report.ts';
import { lossText } from '../../domain/replication/loss.ts';
import { MINUTE } from '../../domain/units.ts';
import { formatCount, formatDuration, formatQuantity } from '../../format/format.ts';
import { minuteOf, is, countOf, who, LONGEST_CAUSES } from './head-phrases.ts';

/** How many causes of the machines that are still down fit the headline. */
const toldParts = ({ parts = [], isOvertaking }: Harm): number =>
  !isOvertaking &&
  parts.length === 2 &&
  parts[1].cause &&
  `${parts[0].cause}${parts[1].cause}`.length <= LONGEST_CAUSES + 20
    ? 2
    : 1;

const partText = ({ names, cause }: Pick<Harm, 'names' | 'cause'>): string =>
  `${names.length > 1 ? formatCount(names.length) : names[0]} after ${cause}`;

/** `shares`: the outages that it consists of, if each keeps its own count. */
type Joined = Harm & { shares?: Harm[] };

export const harmText = (harm: Joined, all?: number): string => {
  const { importance, names, ms, cause, missingDisks, isOpen, back = 0 } = harm;
  const subject = who(names, all);
  const after = harm.shares ? `: ${clauses(harm.shares.map(partText))}` : cause && ` after ${cause}`;
  if (
    cause &&
    harm.parts?.length === names.length &&
    harm.parts.every((it) => it.cause === harm.parts![0].cause)
  )
    return `${subject} are still down, each after ${harm.parts[0].cause}`;
  if (harm.parts && !harm.isOvertaking) {
    const parts = harm.parts.slice(0, toldParts(harm)).map(partText);
    return `${subject} are still down${cause && (parts.length > 1 ? `: ${clauses(parts)}` : `, including ${parts[0]}`)}`;
  }
  if (importance === 'stillDown' && back > 0 && harm.causes.length === 1)
    return `${countOf(names.length + back, all)} went down${after}, and ${names.length === 1 ? names[0] : formatCount(names.length)} ${is(names)} still down`;
  if (importance === 'stillDown') return `${subject} ${is(names)} still down${after}`;
  if (importance === 'workLost')
    return missingDisks && names.length > 1
      ? `${subject} lost ${ms > 0 ? `${lossText({ workLostMs: ms }, names.length)} and ` : ''}${formatQuantity(missingDisks.length, 'whole disk')}`
      : `${subject} lost ${lossText({ workLostMs: ms, missingDisks }, names.length)}`;
  if (isOpen) return `${subject} went down${after}`;
  return `${subject} ${names.length === 1 ? 'was down for' : `were down for${harm.isEven ? '' : ' up to'}`} ${formatDuration(ms)}${after}`;
};

const overlap = (a: Harm, b: Harm): boolean =>
  Math.abs(a.at - b.at) <= Math.max(MINUTE, (a.at < b.at ? a : b).ms);

/** Two faults whose outages overlap are one cause, unless a machine had both, or they lasted for very different times. */
export const joined = (harms: readonly Harm[]): readonly Joined[] => {
  const [a, b] = harms.filter(({ importance }) => importance === 'outage');
  if (!b || !overlap(a, b)) return harms;
  if (a.names.some((name) => b.names.includes(name))) return harms;
  const [first, second] = a.at <= b.at ? [a.cause, b.cause] : [b.cause, a.cause];
  const isUnlike = Math.max(a.ms, b.ms) > 2 * Math.min(a.ms, b.ms);
  const isHitTwice = b.setbacks?.some(({ event }) => event === a.event);
  const isApart =
    a.names.length === 1 ||
    b.names.length === 1 ||
    (!second.includes(first) && `${first}${second}`.length > LONGEST_CAUSES);
  if ((isApart || first !== second) && (isUnlike || a.isOpen || b.isOpen)) return harms;
  if (isApart && `${first}${second}`.length > 1.5 * LONGEST_CAUSES) return harms;
  const cause =
    [first, second].find((it) => it.includes(first) && it.includes(second)) ?? `${first}, and then ${second}`;
  const names = [...new Set([...a.names, ...b.names])];
  return [
    ...harms.slice(0, harms.indexOf(a)),
    {
      ...a,
      cause,
      names,
      ms: Math.max(a.ms, b.ms),
      isOpen: a.isOpen || b.isOpen,
      isAutomatic: a.isAutomatic && b.isAutomatic,
      repair: undefined,
      moved: a.moved === b.moved && a.moved,
      isEven: false,
      ...(isApart &&
        (isHitTwice && b.ms <= a.ms ? { cause: a.cause } : { shares: a.at <= b.at ? [a, b] : [b, a] })),
      causes: [a.event, b.event],
    },
    ...harms.slice(harms.indexOf(b) + 1),
  ];
};

export const inSentence = (harm: Harm, { vms }: Report): string =>
  `${harm.names.length === vms && vms > 2 ? 'all ' : ''}${harmText(harm)}`;

/** A harm below the headline, which may have named its cause. */
export const furtherText = (harm: Harm, head: Harm, report: Report): string => {
  if (harm.isOpen && head.causes.includes(harm.event)) return '';
  const when =
    !head.cause ||
    report.planned !== null ||
    head.repair !== undefined ||
    report.repair !== null ||
    (harm.at < head.at ? harm.at + harm.ms > head.at : head.at + head.ms > harm.at) ||
    report.harms.filter((it) => it.importance === 'outage' && it.event !== head.event).length > 1
      ? `Starting at ${minuteOf(report, harm.from ?? harm.at)}`
      : harm.at < head.at
        ? 'Earlier'
        : 'Later';
  const blow = harm.setbacks?.find(({ isOfLongest }) => isOfLongest);
  const isAgain = harm.cause && harm.cause === head.cause;
  return `${when}, ${inSentence(isAgain ? { ...harm, cause: 'the same kind of failure' } : harm, report)}${blow && harm.cause ? `, and then ${blow.text}` : ''}.`;
};

/** The causes for which the headline has no room. */
export const causesTexts = (head: Harm, report: Report) => {
  const { back = 0 } = head;
  return [
    (head.parts ?? [])
      .slice(toldParts(head))
      .map(
        ({ names, cause }) =>
          cause &&
          `${names.length > 1 ? `${formatCount(names.length)} of them` : names[0]} ${head.isOvertaking ? 'had already gone' : 'went'} down after ${cause}.`,
      ),
    head.causes.length === 1 && report.survivor,
    head.allCauses && `Several causes came together: ${head.allCauses}.`,
    head.earlier &&
      `${who(head.earlier.names)} had already been down since planned work at ${minuteOf(report, head.earlier.from)}.`,
    back > 0 &&
      head.causes.length > 1 &&
      `${formatQuantity(back, 'other machine is', 'other machines are')} already back.`,
  ];
};
