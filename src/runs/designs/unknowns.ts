/** Tells the figures of a proposal that the files give from those that the import has estimated. */

import { type AssumptionTopic, GUESSED_DISK_GB } from '../../domain/assumptions.ts';
import type { GuestKey } from '../../domain/machines/guests.ts';
import type { Design } from '../../domain/money/designs.ts';
import { listed } from '../../domain/text/listed.ts';
import type { Imported } from '../../domain/weak-points/analysis.ts';
import type { World } from '../../engine/kernel/world.ts';
import { formatCount, formatMB, formatQuantity } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { assumes, type Baseline } from './baseline.ts';
import { PLATFORMS } from '../../domain/money/core-licenses.ts';
import { amountText } from '../../domain/money/amount-text.ts';
import { disksMB, peakMB } from './machines.ts';
import { spaceMB } from './sizing.ts';

const assumedAs = (wanted: AssumptionTopic, { imported }: Pick<Baseline, 'imported'>) =>
  imported?.assumptions.filter(({ topic }) => topic === wanted) ?? [];

const estimatedIn = (baseline: Baseline) =>
  new Set(assumedAs('estimated-machines', baseline).flatMap((it) => it.vms ?? []));

const countOf = (topic: AssumptionTopic, baseline: Pick<Baseline, 'imported'>): number =>
  sumOf(assumedAs(topic, baseline), ({ count = 0 }) => count);

/** The hosts tell the memory and the load of missing machines, but not their disks. */
export const isMostlyEstimated = (imported: Imported | undefined, machines: number): boolean =>
  2 * countOf('estimated-machines', { imported }) > machines;

export const UNSIZED = 'New hosts are not compared, because the files lack the disks of most machines.';

/** Follows "the files"; false if they tell enough for an order. */
export const lackText = (baseline: Baseline): string | false => {
  const [all, estimated] = [baseline.open.workloads.length, countOf('estimated-machines', baseline)];
  if (isMostlyEstimated(baseline.imported, all))
    return `list only ${formatCount(all - estimated)} of ${formatCount(all)} machines`;
  return assumes(baseline.imported, 'host-size') && 'lack the size of the hosts';
};

export const estimatedText = (baseline: Baseline): string | false => {
  const estimated = countOf('estimated-machines', baseline);
  return (
    estimated > 0 &&
    `The files list ${formatQuantity(baseline.open.workloads.length - estimated, 'machine')}, and the hosts count ${formatCount(estimated)} more running: sized from the hosts’ sums, with disks and systems like the others.`
  );
};

export const areDisksGuessed = (baseline: Baseline): boolean =>
  assumedAs('hardware', baseline).some(
    ({ count = 0, hasMB }) => hasMB === GUESSED_DISK_GB * 1_024 && 2 * count > baseline.open.workloads.length,
  );

/** A few listed machines say little about the systems of the others. */
export const sampleText = ({ pools, workloads }: Design, baseline: Baseline): string | false => {
  const [{ money }, { length }] = [baseline.pricing, workloads.filter(({ isWindows }) => isWindows)];
  const most = sumOf(pools, (pool) => PLATFORMS['Hyper-V with Storage Spaces Direct'](pool, money));
  return (
    isMostlyEstimated(baseline.imported, workloads.length) &&
    2 * length < workloads.length &&
    `If most machines run Windows, its licenses cost up to ${amountText(most, money.currency)}, which can reverse the choice.`
  );
};

export const disksText = (baseline: Baseline): string | false => {
  const { count = 0, hasMB = 0 } = assumedAs('hardware', baseline).at(0) ?? {};
  return (
    count > 0 &&
    `The files lack the disk size of ${formatQuantity(count, 'machine')}: we assume ${formatMB(hasMB)}${count > 1 ? ' each' : ''}.`
  );
};

export const windowsText = ({ workloads }: Design, { vms }: World, baseline: Baseline): string => {
  const windows = workloads.filter(({ isWindows }) => isWindows);
  const names = estimatedIn(baseline);
  const estimated = windows.filter(({ id }) => names.has(vms[id].name)).length;
  const { count } = assumedAs('boot-times', baseline).at(0) ?? {};
  const opening = `Licenses count ${formatCount(windows.length)} of ${formatQuantity(workloads.length, 'machine')} as Windows Server`;
  // Earlier imports did not record the count.
  if (count === undefined || windows.length === 0) return `${opening}.`;
  const unknown = Math.min(count, windows.length - estimated);
  if (unknown + estimated === 0) return `${opening}, running or not, as in the files.`;
  const parts = Object.entries({
    'listed as such (running or not)': windows.length - estimated - unknown,
    'whose system is “Other” or unknown': unknown,
    'of the estimated ones': estimated,
  }).flatMap(([text, some]) => (some > 0 ? `${formatCount(some)} ${text}` : []));
  return unknown === workloads.length
    ? 'The files name no operating systems, so licenses assume Windows.'
    : `${opening}: ${listed(parts)}.`;
};

/** The sum behind new storage, in parts that can be found in the files. */
export const spaceText = (world: World, baseline: Baseline, isForReplicas: boolean): string => {
  const names = estimatedIn(baseline);
  const all = Object.values(world.vms);
  const disksOf = (isEstimated: boolean) =>
    sumOf(all, (vm) => (names.has(vm.name) === isEstimated ? disksMB(vm) : 0));
  // A replica starts with its startup memory.
  const memoryMB = sumOf(all, (vm) => (isForReplicas ? vm.ramMB : peakMB(vm)));
  const totalMB = spaceMB([{ diskMB: sumOf(all, disksMB) + memoryMB }]);
  const parts = Object.entries({
    [disksText(baseline) ? 'of disks' : 'of disks in use']: disksOf(false),
    'for estimated machines': disksOf(true),
    'of memory files': memoryMB,
  }).flatMap(([text, mb]) => (mb > 0 ? `${formatCount(mb / 1_024)} GB ${text}` : []));
  const provisionedMB = sumOf(all, ({ disks }) => sumOf(disks, ({ sizeMB }) => sizeMB));
  const growth = provisionedMB > totalMB ? ` Thin disks can grow to ${formatMB(provisionedMB)}.` : '';
  return `Storage for all machines takes ${formatMB(totalMB)}: ${listed(parts)}, plus a quarter.${growth}`;
};

const OLD_GUESTS = new Set<GuestKey>([
  'windows-2000',
  'windows-2003-r2',
  'windows-2008-full',
  'windows-2008-core',
  'windows-2008-r2',
]);

export const oldGuestsText = ({ vms }: World, baseline: Baseline): string | false => {
  const estimated = estimatedIn(baseline);
  const { length } = Object.values(vms).filter(
    ({ name, guest }) => OLD_GUESTS.has(guest) && !estimated.has(name),
  );
  return (
    length > 0 &&
    `Test the move of ${formatQuantity(length, 'machine')} with Windows Server 2008 R2 or older.`
  );
};
