/** How things stand at the end of a report: what users lack, and the worst risk. The box Still unprotected has the rest. */
import type { Report } from '../../domain/outages/report.ts';
import {
  is,
  sentence,
  minuteOf,
  frozenText,
  stoppedText,
  isNamedIn,
  type Item,
  type Worst,
  who,
  LONGEST_HEADLINE,
  shortened,
} from './head-phrases.ts';
import { clauses, firstSentence, sentences } from '../../domain/diagnosis/wording.ts';
import { servicesNow } from './head-services.ts';
import { listed } from '../../domain/text/listed.ts';
import type { FactId } from '../../domain/ids.ts';

/** Clauses on the open faults and the risks. During a larger outage, they would distract from it. */
const weaknessesIn = (report: Report, { about, harm }: Worst): string[] => {
  const [risk, nextLoss] = report.risk?.isGrave ? [] : [report.risk, report.nextLoss];
  const { openFaults, starting, absent, down } = report;
  if (((harm?.isOpen || (report.blocker && down === report.vms)) && down > 2) || report.frozen.length > 0)
    return [];
  const untold = openFaults.flatMap((it) =>
    it.isSite ||
    it.isDormant ||
    about.includes(it) ||
    (harm?.isOpen && isNamedIn([harm], it.event)) ||
    (nextLoss && it.isOfNextLoss)
      ? []
      : it,
  );
  // A fault that took nothing down is new to the reader.
  const isNew = (event: FactId) => harm !== undefined && !isNamedIn(report.harms, event);
  const off = untold.flatMap(({ powerless }) => powerless ?? []);
  const states = [
    ...new Set(
      untold.map((it) =>
        it.powerless && off.length > 1
          ? `${listed(off, 4)} still have no power`
          : it.powerless && isNew(it.event)
            ? `${it.powerless} has had no power since ${minuteOf(report, it.at)}`
            : it.state,
      ),
    ),
  ];
  return [
    clauses([...states, ...(nextLoss?.why || down > 0 ? [] : absent)].slice(0, 3)),
    states.length === 0 &&
      !nextLoss?.why &&
      starting.length > 0 &&
      `${listed(starting)} ${is(starting)} still starting up`,
    !about.includes(risk) && !risk?.isOfPool && risk?.result,
    nextLoss &&
      !about.includes(nextLoss) &&
      (nextLoss.why ? `${nextLoss.result}: ${nextLoss.why}` : nextLoss.result),
  ].flatMap((it) => it || []);
};

const protectionText = (report: Report, worst: Worst): string => {
  const { down, frozen, services, outlook, unprotected, pastFaults, openFaults } = report;
  const warning = unprotected.at(0);
  const [first = '', ...rest] = weaknessesIn(report, worst);
  const isDone = !warning && !outlook && pastFaults.length > 0 && report.degradedNow.length === 0;
  const isServing =
    (!worst.isCalm || report.planned !== null) &&
    down + frozen.length === 0 &&
    services.every(({ isOpen }) => !isOpen);
  return sentences(
    isServing
      ? `${services.some((it) => worst.about.includes(it)) ? 'All services are back' : 'No machine is down'}${first ? `, but ${first}` : isDone && !worst.isCalm ? ', and nothing is left to repair' : ''}.`
      : sentence(first),
    ...rest.map(sentence),
    // A part that is repaired need not be back in use.
    worst.isCalm &&
      !first &&
      openFaults.length === 0 &&
      pastFaults.length > 0 &&
      !report.nextLoss &&
      !report.risk &&
      (warning ? !outlook && sentences(warning.title, warning.detail) : 'Nothing is left to repair.'),
  );
};

export const presentOf = (report: Report, worst: Worst): Item[] => {
  const { risk, frozen, stopped, whyFrozen, blocker, services, down } = report;
  const protection = { about: report.unprotected, text: protectionText(report, worst) };
  const danger = risk?.isGrave && sentence(risk.result);
  const freeze =
    frozen.length > 0 && `${frozen.length > 2 && down > 0 ? 'Another ' : ''}${frozenText(report)}`;
  return [
    { about: frozen, text: freeze, asHeadline: frozen.length > down && freeze },
    {
      about: frozen,
      text:
        (frozen.length > down ? firstSentence(blocker) !== firstSentence(whyFrozen) : !blocker) &&
        shortened(whyFrozen),
    },
    {
      about: stopped,
      text: stoppedText(report),
      // The headline must not sound finished while users lack a service, or above a longer outage that lasts.
      asHeadline:
        worst.harm &&
        (services.some(({ isOpen }) => isOpen) || report.longestOutage?.isOpen) &&
        stopped &&
        `Also, ${`${worst.headline}${stoppedText(report)}`.length < LONGEST_HEADLINE - 'Also, '.length ? stoppedText(report) : `${who(stopped.names)} ${is(stopped.names)} in planned downtime.`}`,
    },
    ...(down > 0 || report.degradedNow.length > 2 || services.some(({ isOpen }) => isOpen)
      ? [...servicesNow(report, worst), protection]
      : [protection, ...servicesNow(report, worst)]),
    {
      about: risk,
      text: danger,
      asHeadline:
        danger &&
        worst.harm &&
        !worst.harm.isOpen &&
        report.openFaults.length > 0 &&
        report.openFaults.every(({ at }) => at > worst.harm!.at + worst.harm!.ms)
          ? `After a later fault, ${risk.result}.`
          : danger,
    },
    { about: report.unprotected, text: sentence(risk?.why ?? '') },
    ...report.openFaults
      .filter(({ isSite, event }) => isSite && !(worst.harm?.isOpen && isNamedIn([worst.harm], event)))
      .map((it) => ({
        about: it,
        text: sentence(it.state),
        asHeadline:
          !worst.isCalm &&
          !(worst.harm && isNamedIn(report.harms, it.event)) &&
          sentence(`${it.text} at ${minuteOf(report, it.at)} and is still down`),
      })),
  ];
};
