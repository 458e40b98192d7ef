/** What the head of a report says about services. */
import type { Harm, Report } from '../../domain/outages/report.ts';
import { minuteOf, is, sentence, type Text, type Item, type Worst } from './head-phrases.ts';
import { MINUTE, SECOND } from '../../domain/units.ts';
import { formatCount, formatDuration, formatElapsed } from '../../format/format.ts';
import { listed } from '../../domain/text/listed.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';

const MOST_SERVICES = 4;

/** A name of three words, such as "Files and printing", can read as two names. */
const listOf = (names: readonly string[]): string =>
  names.some((it) => it.split(' ').length > 2) ? names.join('; ') : listed(names, MOST_SERVICES);

const named = (services: readonly string[]): string => {
  const names = [...new Set(services)];
  if (names.length === 1) return names[0].endsWith('Services') ? names[0] : `the ${names[0]} service`;
  return `${formatCount(names.length)} services (${names.length > MOST_SERVICES ? `among them ${listOf(names.slice(0, 3))}` : listOf(names)})`;
};

const namesIn = (services: Report['services']): string[] => services.map(({ name }) => name);

/** For outages of one cause, the longest first. */
export const serviceOutageText = (report: Report, own: Report['services']): string => {
  const [[{ isOpen, from, ms, cause }], which] = [own, named(namesIn(own))];
  return isOpen
    ? `Users have been without ${which} for ${formatElapsed(ms)}, since ${cause ? `${cause} at ` : ''}${minuteOf(report, from)}.`
    : `From ${minuteOf(report, from)}, users were without ${which} for ${own.length > 1 ? 'up to ' : ''}${formatDuration(ms)}${cause && ` after ${cause}`}.`;
};

/** Services can fail without a virtual machine, for example with a physical domain controller. What lasts comes first. */
export const ownOutagesIn = (report: Report) =>
  Array.from(
    Map.groupBy(
      report.services.filter((it) => it.cause && !(it.isOpen && report.down === report.vms)),
      ({ cause, isOpen }) => `${isOpen} ${cause}`,
    ).values(),
    (own) => ({
      about: own[0],
      text: serviceOutageText(
        report,
        own.filter(({ from }) => Math.abs(from - own[0].from) < MINUTE),
      ),
    }),
  ).sort((a, b) => Number(b.about.isOpen) - Number(a.about.isOpen));

export const degradedText = ({ names, ms, isSum, cause }: NonNullable<Report['degraded']>): string =>
  sentence(
    `${named(names)} ${names.length > 1 ? 'were degraded for up to' : 'was degraded for'} ${formatDuration(ms)}${isSum ? ' in all' : ''} because ${cause}`,
  );

export const servicesNow = (report: Report, worst: Worst): Item[] => {
  const { services, degraded, degradedNow, down, vms, frozen, frozenServices } = report;
  const open = services.filter(({ isOpen }) => isOpen);
  const failed = frozen.length === 0 && open.every(({ reconnects }) => reconnects) ? [] : open;
  // Beside other services that are down, their count would read as the total.
  const own = ownOutagesIn(report).filter(
    ({ about }) => about.isOpen && (worst.about.includes(about) || failed.every(({ cause }) => cause)),
  );
  const missed = namesIn(failed.filter(({ cause }) => !cause || own.length === 0));
  const reconnecting = namesIn(open.filter(({ reconnects }) => reconnects && frozen.length === 0));
  const cause = degraded?.isOpen && down === 0 && degraded.cause;
  const text = sentences(
    down > 0 &&
      report.withoutService + open.length + degradedNow.length + frozen.length === 0 &&
      'All services are available.',
    missed.length > 0 && `Users are ${own.length > 0 ? 'also ' : ''}without ${named(missed)}.`,
    frozenServices.length > 0 &&
      sentence(
        `${named(frozenServices)} ${is(frozenServices)} ${missed.length > 0 ? 'not down, but ' : ''}waiting for the frozen machines`,
      ),
    reconnecting.length > 0 &&
      failed.length === 0 &&
      `${listed(reconnecting, 3)} ${is(reconnecting)} still reconnecting, and will be back automatically.`,
  );
  const rest =
    degradedNow.length > 0 &&
    (down === vms
      ? `A physical server is providing ${listed(degradedNow, 3)}.`
      : frozen.length === 0 &&
        sentence(
          `${named(degradedNow)} ${is(degradedNow)} ${open.length + down > 0 ? '' : 'available, but '}degraded${cause ? ` because ${cause}` : ''}`,
        ));
  const first = own.length === 0 && down < vms && failed.find(({ cause }) => cause);
  const theirs = first ? namesIn(failed.filter(({ cause }) => cause === first.cause)) : [];
  return [
    ...own,
    { about: services, text },
    {
      about: services,
      text: first && `${listed(theirs, 3)} failed at ${minuteOf(report, first.from)}, when ${first.cause}.`,
    },
    { about: degradedNow, text: rest, isAside: open.length > 0 },
    {
      about: degradedNow,
      text:
        down > 0 &&
        open.length === 0 &&
        degraded?.isOpen &&
        degraded.cause &&
        `${listed(degraded.names, 3)} ${is(degraded.names)} affected because ${degraded.cause}.`,
    },
  ];
};

/** The service that was down for longer than the machines of an outage, if there is one. More than its time to reconnect would have another cause. */
export const longerServiceText = (
  { services, chronicle, longestOutage }: Report,
  { at, ms }: Pick<Harm, 'at' | 'ms'>,
): Text => {
  const longer = services.filter(
    (it) => !it.isOpen && !it.cause && at <= it.from && it.from < at + ms && it.ms > ms + 10 * SECOND,
  );
  const worst = longer.at(0);
  const longest = services.at(0);
  // Whatever its reason was, the figure of the machines must not stand for it.
  const plain =
    longest &&
    !longest.isOpen &&
    longest.from < at + ms &&
    at < longest.from + longest.ms &&
    !longest.cause &&
    longest.ms > (longestOutage?.ms ?? 0) + MINUTE / 2 &&
    `Of the services, ${longest.name} was down longest: ${formatDuration(longest.ms)}.`;
  if (!worst?.reconnects || worst.ms > ms + 5.5 * MINUTE) return plain;
  // A later outage of its machines would be laid on this one.
  const isProlonged = chronicle.lanes.some(
    ({ group, bars }) =>
      group === 'Machines' &&
      bars.some(({ from, to }) => from < worst.from + worst.ms && at + ms + MINUTE / 2 < to && at < from),
  );
  if (isProlonged) return plain;
  const names = namesIn(longer.filter((it) => worst.ms - it.ms < SECOND / 2));
  const length = `${formatDuration(worst.ms)}, including the time to reconnect`;
  return services.length > names.length
    ? `${worst === services[0] ? 'Users' : 'In that outage, users'} waited longest for ${listed(names, 3)}: ${length}.`
    : `Users were without ${named(names)} for ${length}.`;
};
