/** The sentences of an assessment. */
import { formatCount, formatMB, formatQuantity, formatPercent } from '../../../lib/format/format.ts';
import { OS_NAMES } from '../../../simulation/domain/versions/cluster-os.ts';
import type { Assessment, DayLoad, ConsolidationPlan } from './assessment.ts';
import type { BusiestHour, LoadQuantity } from './day.ts';

const oneDecimal = (value: number): string => (value >= 100 ? formatCount(value) : value.toFixed(1));

export const hourOfDayText = (hour: number): string => `${String(hour).padStart(2, '0')}:00`;

export const QUANTITIES: Record<LoadQuantity, { title: string; amount: (value: number) => string }> = {
  processors: { title: 'Processors', amount: (value) => `${oneDecimal(value)} processors` },
  iops: { title: 'Disk', amount: (value) => `${formatCount(value)} I/Os per second` },
  mbps: { title: 'Network', amount: (value) => `${formatCount(value)} Mbit/s` },
};

export const assessmentHeadlineOf = ({ os, servers, candidates, plan }: Assessment): string => {
  const all = formatQuantity(servers.length, 'server');
  if (candidates === 0)
    return `${servers.length === 1 ? 'This server cannot' : `None of the ${all} can`} become a virtual machine on ${OS_NAMES[os]}.`;
  const clusters = plan && plan.clusters > 1 ? ` in ${formatCount(plan.clusters)} clusters` : '';
  const can = candidates === 1 ? 'a virtual machine' : 'virtual machines';
  return `${formatCount(candidates)} of ${all} can become ${can}${plan ? ` on ${formatCount(plan.hosts)} hosts${clusters}` : ''}.`;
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

/** Explains the hosts. */
export const sizingStepsOf = ({ load }: Assessment, plan: ConsolidationPlan): string[] => {
  const { clusters, hosts, sizes, storage, growthPercent } = plan;
  return [
    `${sizes}: a ratio of ${oneDecimal(plan.candidates / hosts)} : 1.`,
    `That is the cheapest ${clusters > 1 ? `set of clusters that can each` : 'cluster that can'} lose a host, after ${formatPercent(growthPercent / 100)} growth a year. Options suggests the same for everyday targets.`,
    `Memory: ${formatMB(plan.memoryMB)} for the virtual machines and ${formatMB(plan.overheadMB)} of overhead.`,
    `Storage: ${QUANTITIES.iops.amount(load.iops.busiest.amount)} in the busiest hour, of the ${formatCount(storage.iops)} that ${storage.model ? `one ${storage.model} serves` : 'the mirrored drives serve'}.`,
  ];
};
