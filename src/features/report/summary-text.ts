/** The first sentences of a report. */
import { sentences } from '../../domain/diagnosis/wording.ts';
import type { MachineDowntime, Report } from '../../domain/outages/report.ts';
import { listed } from '../../domain/text/listed.ts';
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
const leadOf = ({ machines, vms, incident }: Report, hasOthers: boolean): string => {
  const count = incident?.vms.length ?? machines.length;
  const who = `${formatCount(count)} of ${formatQuantity(vms, 'virtual machine')} ${was(count)} unavailable`;
  if (!incident) return `${who} ${forUpTo(count, totalOf(machines[0]))}.`;
  const length = incident.unavailable.length > 0 ? '' : ` ${forUpTo(count, formatDuration(incident.waitMs))}`;
  return `${who}${length}${hasOthers ? ' in this incident' : ''}.`;
};

const whoIsDown = (down: number, all: number): string => {
  if (down < all) return `${formatCount(down)} of the ${formatCount(all)}`;
  return down === 1 ? 'It' : down === 2 ? 'Both' : `All ${formatCount(down)}`;
};

/** The wait is for those of the incident that are still down, so a longer downtime is told beside it. */
const stillDownText = (machines: readonly MachineDowntime[], { incident }: Report): string | false => {
  const down = machines.filter(({ lastBackAt }) => lastBackAt === null).length;
  if (down === 0) return false;
  const lead = `${whoIsDown(down, incident?.vms.length ?? machines.length)} ${was(down)} still down at the end`;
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

const isPlanned = (it: MachineDowntime): boolean =>
  it.plannedMs === it.downtimeMs && it.plannedMs > 0 && !it.hadTrouble;

/** The machines that do not belong to the incident. To call only some downtime planned implies that the rest was not. */
const othersText = (others: readonly MachineDowntime[], own: readonly MachineDowntime[]): string => {
  const isApart = others.every(isPlanned) && own.every((it) => it.plannedMs < it.downtimeMs);
  const what = isApart ? 'had planned downtime' : `${was(others.length)} also unavailable`;
  return `In the same period, ${listed(others.map(({ name }) => name))} ${what}.`;
};

const outagesText = (report: Report): string => {
  const { machines, services, incident } = report;
  if (machines.length === 0)
    return `No virtual machine had an outage in this period${services?.total ? ', but services were affected' : ''}.`;
  const own = machines.filter(({ vm }) => incident?.vms.includes(vm) ?? true);
  const others = machines.filter((it) => !own.includes(it));
  return sentences(
    leadOf(report, others.length > 0),
    stillDownText(own, report),
    others.length > 0 && othersText(others, own),
    machines.every(isPlanned) && 'All downtime was planned.',
  );
};

const frozenText = ({ names, longestMs, still }: NonNullable<Report['frozen']>): string =>
  sentences(
    `While still running, ${listed(names)} had ${names.length === 1 ? 'its' : 'their'} disk I/O frozen ${forUpTo(names.length, lengthText(longestMs, still > 0))}, which does not count as downtime.`,
    still > 0 && `${formatCount(still)} ${was(still)} still frozen at the end.`,
  );

export const summaryOf = (report: Report): string =>
  sentences(outagesText(report), report.frozen && frozenText(report.frozen));
