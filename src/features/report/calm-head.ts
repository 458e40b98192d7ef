/** The worst fact of a history in which no machine failed, and none is down. */
import type { Report } from '../../domain/outages/report.ts';
import {
  who,
  sentence,
  plannedText,
  delayText,
  type Text,
  freezeText,
  pastFaultText,
  LONGEST_CAUSES,
  type Worst,
  BRIEF_MS,
  minuteOf,
  LONGEST_HEADLINE,
} from './head-phrases.ts';
import { serviceOutageText, longerServiceText } from './head-services.ts';
import { clauses, sentences } from '../../domain/diagnosis/wording.ts';
import { listed } from '../../domain/text/listed.ts';

export const plannedHead = (report: Report): Worst => {
  const planned = report.planned!;
  const [text, open] = [`${plannedText(planned, report.vms)}.`, report.openFaults.at(0)];
  // The headline must not sound like routine while something is broken.
  const also =
    open &&
    !open.isSite &&
    !open.isOfNextLoss &&
    `${text} Also, ${open.state}.`.length < LONGEST_HEADLINE &&
    open;
  return {
    about: [planned, also],
    headline: sentences(text, also && `Also, ${also.state}.`),
    lead: [
      planned.held || planned.why,
      report.delay?.isPlanned && delayText(report),
      longerServiceText(report, { at: planned.from, ms: planned.ms }),
    ],
  };
};

/** The lost protection, or else what was survived. */
const ofSurvived = (report: Report): Worst => {
  const { pastFaults, planned, freeze, services, openFaults, risk, nextLoss, machines } = report;
  const none =
    (planned ?? freeze ?? report.stopped) || services.length > 0
      ? 'No virtual machine failed'
      : 'No machine had an outage';
  const told = (rest: string, about: readonly unknown[], ...lead: Text[]): Worst => ({
    about,
    headline: `${none}${rest}.`,
    lead,
    isCalm: true,
  });
  const [site, open] = [pastFaults.find(({ isSite }) => isSite), openFaults.at(0)];
  if (risk?.isGrave)
    return told(
      `, but ${risk.result}`,
      [risk, site],
      site && `At ${minuteOf(report, site.at)}, ${pastFaultText(site)}.`,
    );
  // One of several faults would seem to be the only one to repair.
  if (
    risk &&
    ((risk.isOfPool && !nextLoss && !(open && report.absent.length > 0)) ||
      (!risk.isOfPool && (openFaults.length > 1 || (!open && !site))))
  )
    return told(`, but ${risk.result}`, [risk]);
  if (open?.isSite) return told(`, but ${open.state}`, [open]);
  if ((site && openFaults.every(({ isMinor }) => isMinor) && !nextLoss?.why && !risk) || (site && !open))
    return told(`, although ${pastFaultText(site)}`, [site]);
  // A host that is starting ends that risk by itself.
  if (nextLoss?.why && (!risk || risk.isOfPool) && (open || report.starting.length === 0))
    return told(`, but ${nextLoss.result}`, [nextLoss], `That is because ${nextLoss.why}.`);
  const dark = openFaults.filter(({ powerless }) => powerless);
  if (open?.powerless && dark.length > 1)
    return told(
      `, but ${listed(
        dark.map(({ powerless }) => powerless!),
        4,
      )} still have no power`,
      dark,
    );
  const warning = report.unprotected.at(0);
  // What the fault means, unless the row Now says so.
  const meaning =
    warning &&
    !risk &&
    !nextLoss &&
    (warning.title === sentence(open?.state ?? '')
      ? warning.detail
      : report.absent.length === 0 && sentences(warning.title, warning.detail));
  if (open) return told(`, but ${open.state}`, [open], meaning);
  const offline = pastFaults.find(({ isOffline }) => isOffline);
  if (offline)
    return told(
      ', but the witness of the cluster is still offline',
      [offline],
      `At ${minuteOf(report, offline.at)}, ${offline.text}. The fault is repaired, but that does not bring a witness online.`,
    );
  const texts = [...new Set(pastFaults.map(({ text }) => text))];
  if (texts.length === 0 && report.failedJob && report.failedJobAt === undefined)
    return { ...told('', [report.failedJob]), headline: `${report.failedJob} ${none}.` };
  if (texts.length === 0)
    return told(
      '',
      [],
      !risk && !nextLoss && report.absent.length === 0 && warning && sentences(warning.title, warning.detail),
      !planned && machines.length > 0 && `Live migration moved ${who(machines.map(({ name }) => name))}.`,
    );
  const past =
    pastFaults.length === 1
      ? pastFaultText(pastFaults[0])
      : pastFaults.length === 2 && texts[1] === `${texts[0]} again`
        ? `${texts[0]} twice`
        : clauses(texts);
  return texts.length > 1 && past.length > LONGEST_CAUSES
    ? told(`, although ${pastFaults.length} faults occurred`, pastFaults, texts.length <= 3 && sentence(past))
    : told(`, although ${past}`, pastFaults);
};

export const calmHead = (report: Report): Worst => {
  const { planned, freeze, openFaults, pastFaults, services, vms } = report;
  if (
    freeze &&
    openFaults.length === 0 &&
    !report.nextLoss?.why &&
    freeze.count * freeze.ms > (planned ? planned.ms * planned.names.length : 0)
  )
    return {
      about: [freeze],
      headline: `${freezeText(freeze, vms)}.`,
      lead: ['The I/O then continued, without a restart.'],
    };
  const hasFault =
    openFaults.length > 0 ||
    (pastFaults.length > 0 && report.unprotected.length > 0 && planned?.names.length === 1) ||
    pastFaults.some(({ isMinor, ms }) => !isMinor && (ms ?? Infinity) > BRIEF_MS);
  if (planned && (planned.held || !hasFault || planned.ms >= BRIEF_MS || 2 * planned.names.length >= vms))
    return plannedHead(report);
  // A guest cluster interrupts its service when it moves it.
  if (!planned && services.length > 0)
    return { about: [services[0]], headline: serviceOutageText(report, services.slice(0, 1)), lead: [] };
  return ofSurvived(report);
};
