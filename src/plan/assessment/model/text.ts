/** The sentences of an assessment. */
import { formatCount, formatMB, formatQuantity } from '../../../lib/format/format.ts';
import { OS_NAMES } from '../../../simulation/domain/versions/cluster-os.ts';
import { VERSIONS } from '../../../simulation/domain/versions/versions.ts';
import type { Assessment, DayLoad, ConsolidationPlan } from './assessment.ts';
import type { BusiestHour, LoadQuantity } from './day.ts';

const oneDecimal = (value: number): string => (value >= 100 ? formatCount(value) : value.toFixed(1));

/** Rounded up, so that 1.03 hosts do not read as if one were enough. */
const hostsText = (hosts: number): string => oneDecimal(Math.ceil(hosts * 10 - 1e-9) / 10);

export const hourOfDayText = (hour: number): string => `${String(hour).padStart(2, '0')}:00`;

export const QUANTITIES: Record<LoadQuantity, { title: string; amount: (value: number) => string }> = {
  processors: { title: 'Processors', amount: (value) => `${oneDecimal(value)} processors` },
  iops: { title: 'Disk', amount: (value) => `${formatCount(value)} I/Os per second` },
  mbps: { title: 'Network', amount: (value) => `${formatCount(value)} Mbit/s` },
};

export const assessmentHeadlineOf = ({ choice, servers, plan }: Assessment): string => {
  const all = formatQuantity(servers.length, 'server');
  if (plan === null)
    return `${servers.length === 1 ? 'This server cannot' : `None of the ${all} can`} become a virtual machine on ${OS_NAMES[choice.os]}.`;
  const clusters = plan.clusters > 1 ? ` in ${formatCount(plan.clusters)} clusters` : '';
  const can = plan.candidates === 1 ? 'a virtual machine' : 'virtual machines';
  return `${formatCount(plan.candidates)} of ${all} can become ${can} on ${formatCount(plan.hosts)} hosts${clusters}.`;
};

const hourText = ({ hour, isWeekend }: BusiestHour): string =>
  `${hourOfDayText(hour)} to ${hourOfDayText(hour + 1)} on ${isWeekend ? 'a weekend' : 'a working day'}`;

export const dayLoadText = (quantity: LoadQuantity, { busiest, peaks }: DayLoad): string => {
  const { amount } = QUANTITIES[quantity];
  const together = `In their busiest hour, ${hourText(busiest)}, the candidates need ${amount(busiest.amount)}.`;
  return peaks === null || peaks <= busiest.amount
    ? together
    : `${together} Their single peaks add up to ${amount(peaks)}, but do not occur together.`;
};

/** Explains the number of hosts, step by step. */
export const sizingStepsOf = ({ choice, load }: Assessment, plan: ConsolidationPlan): string[] => {
  const { by, clusters, hosts } = plan;
  const spare = clusters * choice.spare;
  const needed = Math.ceil(Math.max(by.cpu, by.memory));
  const extra = hosts - needed - spare;
  return [
    `Processors need ${hostsText(by.cpu)} hosts: the busiest hour plus a quarter, on hosts that are at most half busy.`,
    `Memory needs ${hostsText(by.memory)} hosts: ${formatMB(plan.memoryMB)} for the virtual machines and ${formatMB(plan.overheadMB)} of overhead.`,
    clusters > 1 &&
      `A cluster has at most ${VERSIONS[choice.os].nodes} nodes, so there are ${formatCount(clusters)} clusters, each with its own reserve and array.`,
    extra > 0 &&
      `${formatQuantity(extra, 'more host is', 'more hosts are')} needed to keep quorum and to have room for each whole virtual machine after a failure.`,
    `${formatCount(needed + extra)} + ${formatCount(spare)} in reserve = ${formatCount(hosts)} hosts, a ratio of ${oneDecimal(plan.candidates / hosts)} : 1.`,
    `Storage: ${QUANTITIES.iops.amount(load.iops.busiest.amount)} in the busiest hour, of the ${formatCount(plan.array.iops)} that ${clusters > 1 ? 'the arrays serve' : `one ${plan.array.model} serves`}.`,
  ].filter((line) => line !== false);
};
