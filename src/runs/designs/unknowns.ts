/** Tells the figures of a proposal that the files give from those that the import has estimated. */

import { type AssumptionTopic, GUESSED_DISK_GB } from '../../domain/assumptions.ts';
import type { Design } from '../../domain/money/designs.ts';
import { listed } from '../../domain/text/listed.ts';
import type { World } from '../../engine/kernel/world.ts';
import { formatCount, formatMB, formatQuantity } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { assumes, type Baseline } from './baseline.ts';
import { PLATFORMS } from '../../domain/money/core-licenses.ts';
import { amountText } from '../../domain/money/amount-text.ts';

const assumedAs = (wanted: AssumptionTopic, { imported }: Baseline) =>
  imported?.assumptions.filter(({ topic }) => topic === wanted) ?? [];

const countOf = (topic: AssumptionTopic, baseline: Baseline): number =>
  sumOf(assumedAs(topic, baseline), ({ count = 0 }) => count);

/** Follows "the files"; false if they tell enough for an order. */
export const lackText = (baseline: Baseline): string | false => {
  const [all, estimated] = [baseline.open.workloads.length, countOf('estimated-machines', baseline)];
  if (2 * estimated > all) return `list only ${formatCount(all - estimated)} of ${formatCount(all)} machines`;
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
    2 * countOf('estimated-machines', baseline) > workloads.length &&
    2 * length < workloads.length &&
    `Windows is priced for ${formatQuantity(length, 'machine')}; for all, it costs up to ${amountText(most, money.currency)}.`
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
  const names = new Set(assumedAs('estimated-machines', baseline).flatMap((it) => it.vms ?? []));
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
