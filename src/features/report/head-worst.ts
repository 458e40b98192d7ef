/** Chooses the worst fact of a report, and explains it. */
import type { Harm, Report } from '../../domain/outages/report.ts';
import {
  who,
  minuteOf,
  frozenText,
  stoppedText,
  shortened,
  delayText,
  type Text,
  LONGEST_CAUSES,
  type Worst,
  isNamedIn,
  sentence,
  stopsDuring,
  stopsText,
  BRIEF_MS,
  fewOf,
  countOf,
} from './head-phrases.ts';
import { longerServiceText, ownOutagesIn } from './head-services.ts';
import { calmHead, plannedHead } from './calm-head.ts';
import { formatQuantity, formatCount, formatDuration, formatElapsed } from '../../format/format.ts';
import { harmText, twinsText, mixedText, earlyText } from './harm-text.ts';
import { clauses } from '../../domain/diagnosis/wording.ts';
import { MINUTE } from '../../domain/units.ts';

/** The blocker tells a stop that lasts. */
const stopIn = (harm: Harm, report: Report, repair: Harm['repair'] | null) => {
  const stops = stopsDuring(report, harm);
  return stops.length === 0 || (report.blocker && stops.at(-1)!.to === null)
    ? []
    : [
        {
          // A stop just after a repair would read as its result.
          at:
            repair && stops[0].from - repair.at < MINUTE ? Math.min(stops[0].from, repair.at) : stops[0].from,
          text: stopsText(report, stops),
        },
      ];
};

/** What happened during the outages of a harm, in order. */
const courseOf = (harm: Harm, repair: Harm['repair'] | null, report: Report): string[] =>
  [
    ...(harm.setbacks ?? [])
      .filter(
        ({ event, at }) =>
          at > harm.at && !harm.causes.includes(event) && report.harms.every((it) => it.event !== event),
      )
      .slice(0, 2)
      .map(({ at, text, event, repairedAt }) => ({
        at,
        text: `At ${minuteOf(report, at)}, during the outage, ${report.openFaults.find((it) => it.event === event)?.text ?? text}${repairedAt && report.openFaults.every((it) => it.text !== `${text} again`) ? ` (repaired at ${minuteOf(report, repairedAt)})` : ''}.`,
      })),
    ...stopIn(harm, report, repair),
    ...(repair
      ? [
          {
            at: repair.at,
            text: `${repair.text} ${harm.causes.length === 1 && !harm.setbacks?.length && !harm.circumstances?.length && repair.at > harm.at && report.stops.length === 0 && repair.at - harm.at < BRIEF_MS ? `after ${formatDuration(repair.at - harm.at)}` : `at ${minuteOf(report, repair.at)}`}.`,
          },
        ]
      : []),
    ...(report.delay && harm.causes.includes(report.delay.event) && !(harm.isOpen && report.blocker)
      ? [
          {
            at: Math.max(report.delay.from, repair && repair.at - report.delay.from < MINUTE ? repair.at : 0),
            text: delayText(report)!,
          },
        ]
      : []),
  ]
    .sort((a, b) => a.at - b.at)
    .map(({ text }) => text);

const whyTexts = (harm: Harm, report: Report) => [
  harm.causes.length === 1 && report.survivor,
  harm.background,
  harm.causes.length === 1 &&
    report.frozenBefore &&
    `Just before, ${report.frozenBefore.cause}, which froze disk I/O${report.frozenBefore.ms === null ? '' : ` for ${formatDuration(report.frozenBefore.ms)}`}.`,
];

/** Beside other events, the reason could be taken for theirs, so it then stays in the timeline. */
const reasonText = (harm: Harm, report: Report): Text =>
  harm === report.harms[0] &&
  !harm.setbacks?.length &&
  stopsDuring(report, harm).length === 0 &&
  !(harm.isOpen && harm.repair) &&
  !report.repair &&
  !report.survivor &&
  !report.blocker &&
  report.reason;

const unreachableText = ({ unreachable, down }: Report, { names }: Harm): Text =>
  unreachable > 1 &&
  unreachable === names.length &&
  `${unreachable === down ? 'The' : formatCount(unreachable)} machines are running, but users cannot reach them over the network.`;

const withSetback = (
  harm: Harm,
  { text, event, predicate }: NonNullable<Harm['setbacks']>[number],
): Harm => ({
  ...harm,
  cause: predicate ? `${harm.cause} and then ${predicate}` : `${harm.cause}, and then ${text}`,
  causes: [...harm.causes, event],
});

/** A second event within the first minute is a cause as much as the first. */
const withBlow = (harm: Harm): Harm => {
  const blow = harm.setbacks?.find(({ isOfLongest, at }) => isOfLongest && at - harm.at < MINUTE);
  return blow && harm.names.length > 1 && harm.cause.length < LONGEST_CAUSES ? withSetback(harm, blow) : harm;
};

/** Lost work shares the headline with what is still down. */
const ofDown = (report: Report, [head, ...rest]: readonly Harm[]): Worst => {
  const { openFaults, stopped, blocker, repair } = report;
  const loss = rest.find(({ importance }) => importance === 'workLost');
  // A later fault is what keeps them down if it is worse, or the first one is repaired.
  const lasting =
    !stopped &&
    !head.back &&
    head.setbacks?.find(
      ({ isOfLongest, event, text }) =>
        isOfLongest &&
        text !== head.cause &&
        openFaults.some(
          (it, i) =>
            it.event === event && (repair !== null || openFaults.slice(0, i).every(({ isSite }) => isSite)),
        ),
    );
  const failed = lasting ? withSetback(head, lasting) : stopped ? head : withBlow(head);
  const isNamed =
    head.causes.length === 1 &&
    !head.circumstances?.includes(stopped?.event ?? -1) &&
    head.cause !== '' &&
    head.cause.length < 0.75 * LONGEST_CAUSES;
  // A fault can catch machines in the middle of a move.
  const isCaught =
    stopped?.isStuck &&
    !stopped.done &&
    stopped.action &&
    stopped.from <= head.at &&
    head.at - stopped.from < BRIEF_MS;
  // The action that caused the failure can also have left machines on their way.
  const isMixed = stopped && !isCaught && !(stopped.isStuck && isNamedIn([head], stopped.event));
  const names = [...new Set([...head.names, ...(stopped?.names ?? [])])];
  const returned =
    rest
      .find(({ event, importance }) => event === head.event && importance === 'outage')
      ?.names.filter((it) => !head.names.includes(it) && !stopped?.names.includes(it)).length ?? 0;
  const back =
    (head.back &&
      (isMixed
        ? `That outage also hit ${formatQuantity(head.back, 'machine that is', 'machines that are')} back.`
        : !stopped &&
          head.backMs! < head.ms - 2 * MINUTE &&
          `${head.back === 1 ? 'The other machine was' : `The other ${formatCount(head.back)} were`} back within ${formatDuration(head.backMs!)}.`)) ||
    null;
  return {
    asides: [back],
    about: [
      head,
      loss,
      stopped,
      ...rest.filter(({ isOpen, importance }) => isOpen && importance === 'outage'),
    ],
    harm: head,
    headline: `${isMixed ? (isNamed ? mixedText(report, head.cause) : `${countOf(report.down, report.vms)} are down. Of them, ${fewOf(head.names)} went down${head.cause && ` after ${head.cause}`}`) : harmText({ ...failed, names }, report.vms, report.unreachable === names.length ? 'unreachable' : 'down')}${loss ? `, and ${harmText(loss)}` : ''}.`,
    lead: [
      isMixed &&
        !isNamed &&
        `${stopped.names.length > 1 ? `The other ${formatCount(stopped.names.length)} were` : `${stopped.names[0]} was`} stopped ${stopped.action && (!stopped.done || stopped.names.length > 1) ? `for ${stopped.action}` : 'on purpose'}.`,
      isCaught && `${who(stopped.names)} had just been stopped for ${stopped.action}.`,
      back,
      // The figure below is that of an earlier outage.
      report.longestOutage?.isOpen === false &&
        report.longestOutage.from < head.at &&
        report.services.every(({ isOpen, from }) => !isOpen || from >= head.at) &&
        `The current outage has lasted ${formatElapsed(head.ms)} so far.`,
      ...whyTexts(head, report),
      !isMixed && reasonText(head, report),
      !head.back &&
        returned > 0 &&
        `${formatQuantity(returned, 'more machine was', 'more machines were')} down too, and ${returned > 1 ? 'are' : 'is'} back.`,
      ...courseOf(
        lasting && repair && repair.at < lasting.at ? head : failed,
        blocker || (repair && repair.at > (head.repair?.at ?? -1)) ? repair : head.repair,
        report,
      ),

      shortened(blocker),
      !blocker && report.frozen.length === 0 && unreachableText(report, head),
      !blocker && repair && report.isStartingUp && 'The hosts and then the guests need some minutes to boot.',
    ],
  };
};

/** The figure below the headline would contradict it if a similar outage was a little longer. */
const areTwins = (head: Harm, other: Harm): boolean =>
  head.importance === 'outage' &&
  (other.ms > head.ms ||
    (2 * other.size > head.size && other.names.length >= head.names.length) ||
    4 * other.size > 3 * head.size) &&
  other.ms < 2 * head.ms &&
  head.names.length <= 2 * other.names.length &&
  other.causes.length + head.causes.length === 2 &&
  !head.background &&
  !other.background &&
  `${other.cause}${head.cause}`.length < 1.5 * LONGEST_CAUSES &&
  Math.min(other.names.length, head.names.length) > 1;

const returnText = (
  { names, moved, mover, restarter, repair, isAutomatic }: Harm,
  { down, frozenBefore, risk, stops }: Report,
  reason: Text,
): Text =>
  restarter
    ? `${names.length > 1 ? 'The machines' : names[0]} came back only when ${restarter}, which forced ${names.length > 1 ? 'them' : 'it'} to restart.`
    : mover
      ? `The outage ended because ${mover} moved the ${names.length > 1 ? 'machines' : 'machine'} off that host.`
      : isAutomatic &&
        `${names.length === 1 ? names[0] : down > 0 || frozenBefore || risk?.isGrave ? `The ${formatCount(names.length)} affected machines` : 'The machines'} ${moved === 'restarted' && !repair && stops.length === 0 ? `${reason ? 'then ' : ''}failed over and ` : ''}came back automatically${moved === 'running' ? ' by moving off the host' : ''}.`;

const ofPast = (report: Report, harms: readonly Harm[]): Worst => {
  const [head, next] = [harms[0], harms.at(1)];
  if (head.importance === 'workLost')
    return {
      about: [head, next],
      headline: `${harmText(head, report.vms)}.`,
      lead: [next && `${harmText(next, report.vms)}.`],
    };
  const twice = head.names.filter((it) => next?.names.includes(it));
  if (
    next &&
    harms.length === 2 &&
    head.names.length + next.names.length === 2 &&
    twice.length === 1 &&
    head.isAutomatic &&
    next.isAutomatic &&
    next.cause === `${head.cause} again`
  )
    return {
      about: harms,
      harm: head,
      headline: `${head.names[0]} was down twice, for up to ${formatDuration(head.ms)}, each time after ${head.cause}.`,
      lead: ['It came back automatically.'],
    };
  if (next && !report.stopped && report.stops.length === 0 && harms.length === 2 && areTwins(head, next))
    return {
      about: harms,
      harm: head,
      headline: `${twinsText(harms, report.vms)}.`,
      lead: [
        sentence(
          clauses(
            harms
              .toSorted((a, b) => a.at - b.at)
              .map(
                ({ ms }, i) =>
                  `${i === 0 ? 'the first outage lasted' : 'the second'} up to ${formatDuration(ms)}`,
              ),
          ),
        ),
        twice.length > 0 && `${who(twice)} ${twice.length > 1 ? 'were' : 'was'} hit both times.`,

        head.isAutomatic && next.isAutomatic && 'Both times, the machines came back automatically.',
        delayText(report),
        harms
          .filter(({ at, ms }) => at <= report.services[0]?.from && report.services[0].from < at + ms)
          .map((it) => longerServiceText(report, it))
          .at(0),
      ],
    };
  const whole = withBlow(head);
  const service = longerServiceText(report, head);
  const reason = reasonText(head, report);
  return {
    asides: [service],
    about: [head],
    harm: head,
    headline: `${harmText(whole, report.vms)}.`,
    lead: [
      earlyText(head),
      ...whyTexts(head, report),
      ...courseOf(whole, head.repair, report),
      reason,
      head.repair?.isStarted &&
        !report.delay &&
        `An administrator then had to start ${head.names.length > 1 ? 'machines' : head.names[0]} manually.`,
      !head.causes.includes(report.delay?.event ?? -1) &&
        !head.names.every((it) => report.stopped?.names.includes(it)) &&
        returnText(head, report, reason),
      service,
    ],
  };
};

/** Planned downtime is what is still down if it is stuck, is the larger outage, or keeps users from working for longer. */
const ofStopped = (report: Report, past: Harm | undefined): Worst | null => {
  const { stopped, blocker, services } = report;
  if (!stopped) return null;
  const {
    names: { length },
    back,
    ms,
    why,
  } = stopped;
  // A machine that no user misses matters less than a fault.
  if (
    !past &&
    !blocker &&
    length === 1 &&
    stopped.done &&
    report.openFaults.length > 0 &&
    services.every(({ isOpen }) => !isOpen)
  )
    return null;
  const isWorse =
    !past ||
    blocker ||
    length + back / 2 > past.names.length ||
    ((length >= past.names.length || (length > 1 ? ms > past.ms : ms > 2 * past.size && !report.nextLoss)) &&
      services.some(({ isOpen, cause }) => isOpen && !cause));
  return isWorse
    ? {
        about: [stopped],
        headline: stoppedText(report),
        lead: [(!blocker || !stopped.action) && why, shortened(blocker)],
      }
    : null;
};

const ofService = (report: Report, past: Harm | undefined): Worst | null => {
  const worst = ownOutagesIn(report).find(
    ({ about: { isOpen, reconnects, ms } }) =>
      !past || (isOpen && !reconnects) || ms > 2 * (report.longestOutage?.ms ?? 0),
  );
  return worst ? { about: [worst.about], headline: worst.text, lead: [] } : null;
};

/** Planned work that went wrong can cost far more than a failure. */
const outweighs = ({ planned, delay, nextLoss }: Report, past: Harm): boolean =>
  planned !== null &&
  Boolean(
    planned.held ||
    delay?.isPlanned ||
    (past.names.length === 1 &&
      planned.names.length > 4 &&
      planned.ms > BRIEF_MS &&
      2 * planned.ms > past.ms) ||
    (planned.ms > (nextLoss ? 2 : 1) * past.ms && planned.names.length > past.names.length),
  ) &&
  planned.ms * planned.names.length > 2 * past.size;

export const worstOf = (report: Report, harms: readonly Harm[]): Worst => {
  const head = harms.at(0);
  if (head?.importance === 'stillDown') return ofDown(report, harms);
  if (head?.importance === 'workLost') return ofPast(report, harms);
  if (report.frozen.length > 0)
    return { about: [report.frozen], headline: frozenText(report), lead: [report.whyFrozen] };
  const lasting = ofStopped(report, head) ?? ofService(report, head);
  if (lasting || !head) return lasting ?? calmHead(report);
  return outweighs(report, head) ? plannedHead(report) : ofPast(report, harms);
};
