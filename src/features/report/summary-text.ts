/** The first sentences of a report. */
import { sentences } from '../../domain/diagnosis/wording.ts';
import type { MachineDowntime, Report } from '../../domain/outages/report.ts';
import { SECOND } from '../../domain/units.ts';
import { formatCount, formatDuration, formatElapsed, formatQuantity } from '../../format/format.ts';

export const was = (count: number): string => (count === 1 ? 'was' : 'were');

/** Downtime that is still growing is written as the stopwatches of the console write it. */
const lengthText = (ms: number, isGrowing: boolean): string =>
  (isGrowing ? formatElapsed : formatDuration)(ms);

export const downtimeOf = ({ downtimeMs, lastBackAt }: MachineDowntime): string =>
  lengthText(downtimeMs, lastBackAt === null);

const forUpTo = (count: number, length: string): string => `for ${count === 1 ? '' : 'up to '}${length}`;

/** The downtime of a machine is the sum of its outages. */
const totalOf = (machine: MachineDowntime): string =>
  downtimeOf(machine) + (machine.outages > 1 ? ` in ${formatQuantity(machine.outages, 'outage')}` : '');

/** Without an incident, all outages of the period count. */
const leadOf = ({ machines, vms, incident }: Report): string => {
  const count = incident?.vms.length ?? machines.length;
  const who = `${formatCount(count)} of ${formatQuantity(vms, 'virtual machine')} ${was(count)} unavailable`;
  if (!incident) return `${who} ${forUpTo(count, totalOf(machines[0]))}.`;
  const length = incident.unavailable.length > 0 ? '' : ` ${forUpTo(count, formatDuration(incident.waitMs))}`;
  const others = machines.length - count;
  return others <= 0
    ? `${who}${length}.`
    : `${who}${length} in this incident, and ${formatCount(others)} more in the same period: ${formatCount(machines.length)} in all.`;
};

const whoIsDown = (down: number, all: number): string => {
  if (down < all) return `${formatCount(down)} of the ${formatCount(all)}`;
  return down === 1 ? 'It' : down === 2 ? 'Both' : `All ${formatCount(down)}`;
};

/** The wait is for those of the incident that are still down, so a longer downtime is told beside it. */
const stillDownText = ({ machines, incident }: Report, down: number): string => {
  const lead = `${whoIsDown(down, machines.length)} ${was(down)} still down at the end`;
  const own = incident?.unavailable.length;
  if (!own) return `${lead}.`;
  const wait = `had been unavailable ${forUpTo(own, formatElapsed(incident.waitMs))}.`;
  const [longest] = machines;
  return sentences(
    own >= down
      ? `${lead}, and ${wait}`
      : `${lead}. Of these, ${formatCount(own)} ${own === 1 ? 'belongs' : 'belong'} to this incident and ${wait}`,
    longest.downtimeMs >= incident.waitMs + SECOND &&
      `${longest.name} had the most downtime: ${totalOf(longest)}.`,
  );
};

const outagesText = (report: Report): string => {
  const { machines, services } = report;
  if (machines.length === 0)
    return `No virtual machine had an outage in this period${services?.total ? ', but services were affected' : ''}.`;
  const down = machines.filter(({ lastBackAt }) => lastBackAt === null).length;
  const isPlanned = machines.every(
    (it) => it.plannedMs === it.downtimeMs && it.plannedMs > 0 && !it.hadTrouble,
  );
  return sentences(
    leadOf(report),
    down > 0 && stillDownText(report, down),
    isPlanned && 'All downtime was planned.',
  );
};

const frozenText = ({ names: { length }, longestMs, still }: NonNullable<Report['frozen']>): string =>
  sentences(
    `${formatQuantity(length, 'virtual machine')} ${was(length)} frozen ${forUpTo(length, lengthText(longestMs, still > 0))}, waiting for storage, which does not count as downtime.`,
    still > 0 && `${formatCount(still)} ${was(still)} still frozen at the end.`,
  );

export const summaryOf = (report: Report): string =>
  sentences(outagesText(report), report.frozen && frozenText(report.frozen));
