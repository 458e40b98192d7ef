/** What the head of a report says about services. */
import { capitalized, sentences } from '../../domain/diagnosis/wording.ts';
import type { Report } from '../../domain/outages/report.ts';
import { listed } from '../../domain/text/listed.ts';
import { MINUTE, SECOND, type SimMs } from '../../domain/units.ts';
import { formatCount, formatDuration } from '../../format/format.ts';
import { minuteOf, is, sentence, shortened, stoppedText } from './head-phrases.ts';

const MOST_SERVICES = 4;

const named = (services: readonly string[]): string => {
  const names = [...new Set(services)];
  if (names.length === 1) return names[0].endsWith('Services') ? names[0] : `the ${names[0]} service`;
  return `${formatCount(names.length)} services (${names.length > MOST_SERVICES ? `among them ${listed(names.slice(0, 3))}` : listed(names, MOST_SERVICES)})`;
};

/** The services that are down for lack of their machines. */
const missedIn = ({ services }: Pick<Report, 'services'>): string[] =>
  services.flatMap(({ name, isOpen, cause }) => (isOpen && !cause ? name : []));

export const missedText = ({ services, degradedNow, down, vms }: Report): string | false => {
  const open =
    down === vms ? services.flatMap(({ name, isOpen }) => (isOpen ? name : [])) : missedIn({ services });

  const reconnecting = services.flatMap(({ name, isOpen, reconnects }) => (isOpen && reconnects ? name : []));
  return (
    open.length > 0 &&
    sentences(
      `Users are currently without ${named(open)}.`,
      down === vms && degradedNow.length > 0 && `A physical server is providing ${listed(degradedNow, 3)}.`,
      reconnecting.length > 0 && `${listed(reconnecting, 3)} ${is(reconnecting)} reconnecting.`,
    )
  );
};

/** Services can fail without a virtual machine, for example with a physical domain controller, and so can be down for longer. */
export const worstService = ({ services: outages, harms, longestOutage, down, vms }: Report) => {
  const isAnyDown = harms.at(0)?.importance === 'stillDown';
  // Beside machines that are still down, the minute in which a service reconnected is no news.
  const isTold = ({ ms }: { ms: SimMs }) =>
    ms <
    (harms.length > 0 ? Math.max(...harms.map((it) => it.ms)) : (longestOutage?.ms ?? 0)) +
      (isAnyDown || ms > 20 * MINUTE ? 2 * MINUTE : 10 * SECOND);
  return (
    outages.find((it) => it.isOpen && it.cause && (!isAnyDown || down < vms)) ??
    outages.find((it) => it.isOpen && !isAnyDown) ??
    outages.find((it) => (!isTold(it) || (it.cause && harms.length === 0)) && (!it.isOpen || it.cause))
  );
};

export const servicesText = (report: Report): string | false => {
  const worst = worstService(report);
  if (!worst) return false;
  const names = report.services.flatMap((it) =>
    it.isOpen === worst.isOpen &&
    it.reconnects === worst.reconnects &&
    it.cause === worst.cause &&
    worst.ms - it.ms < MINUTE &&
    Math.abs(it.from - worst.from) < MINUTE
      ? it.name
      : [],
  );
  const open = missedIn(report);

  if (worst.isOpen && !worst.cause && open.length > names.length) return missedText(report);
  const which = named(names);
  if (worst.isOpen && worst.reconnects && worst.cause)
    return `Users have been without ${which} since ${minuteOf(report, worst.from)}, when ${worst.cause}. That is repaired, and ${listed(names, 3)} ${is(names)} reconnecting.`;
  if (worst.isOpen && worst.reconnects) return `${capitalized(which)} ${is(names)} still reconnecting.`;
  const cause = worst.cause && ` because ${worst.cause}`;
  if (worst.isOpen)
    return sentences(
      cause &&
        report.harms.at(0)?.importance !== 'stillDown' &&
        open.length > 0 &&
        `Users are currently without ${named(open)}.`,
      `Users have ${cause && open.length > 0 ? 'also ' : ''}been without ${which} since ${minuteOf(report, worst.from)}${cause && `, when ${worst.cause}`}.`,
    );
  if (cause)
    return `From ${minuteOf(report, worst.from)}, users were without ${named([worst.name])} for ${formatDuration(worst.ms)}${worst.reconnects ? ` after ${worst.cause}, including the time to reconnect` : cause}.`;
  return `The longest outage of a service was ${formatDuration(worst.ms)} (${listed(
    report.services.flatMap(({ name, ms }) => (Math.abs(ms - worst.ms) < SECOND / 2 ? name : [])),
    3,
  )}${Math.abs(worst.from - (report.harms.at(0)?.at ?? worst.from)) > MINUTE ? `, from ${minuteOf(report, worst.from)}` : ''})${worst.reconnects ? ', including the time to reconnect' : ''}.`;
};

export const degradedText = (report: Report): string | false => {
  if (!report.degraded) return false;
  const { names, ms, isOpen, cause } = report.degraded;
  if (isOpen)
    return (
      report.degradedNow.length > 0 &&
      sentence(
        `${named(report.degradedNow)} ${is(report.degradedNow)} degraded${cause && ` because ${cause}`}`,
      )
    );
  const time = `${names.length > 1 ? 'were' : 'was'} degraded for ${names.length > 1 ? 'up to ' : ''}${formatDuration(ms)}`;
  return sentence(
    `${names.length > 1 ? listed(names, 3) : named(names)} ${time}${cause && ` because ${cause}`}`,
  );
};

/** Says what machines that are down mean for users, if no service is down. */
export const weakenedText = ({ services, degradedNow: names }: Report): string | false =>
  names.length > 0 &&
  services.every(({ isOpen }) => !isOpen) &&
  sentence(`${named(names)} ${is(names)} still available, but degraded`);

/** Planned downtime that continues: the headline, why, and what users lack. */
export const stoppedTexts = (report: Report) => [
  stoppedText(report),
  shortened(report.blocker) || report.stopped?.why,
  report.services.some(({ isOpen }) => isOpen)
    ? servicesText(report)
    : report.frozen.length === 0 && weakenedText(report),
];

/** Why services were down for longer than the machines of an outage. */
export const reconnectText = ({ services }: Report, from: SimMs, ms: SimMs): string => {
  const own = services.filter(
    (it) =>
      it.reconnects &&
      !it.isOpen &&
      !it.cause &&
      from <= it.from &&
      it.from < from + ms &&
      it.ms > ms + 10 * SECOND &&
      it.ms < ms + 1.5 * MINUTE,
  );
  if (own.length === 0) return '';
  return `${listed(
    own.map(({ name }) => name),
    3,
  )} had to reconnect, and ${own.length > 1 ? 'were down for up to' : 'was down for'} ${formatDuration(own[0].ms)}.`;
};
