/** The conditions about machines that an import estimated, or that are hard to move. */

import { type AssumptionTopic } from '../../../../simulation/domain/import/assumptions.ts';
import type { GuestKey } from '../../../../simulation/domain/machines/guests.ts';
import { type Design } from '../../../../simulation/domain/business-figures/designs.ts';
import type { World } from '../../../../simulation/engine/kernel/world.ts';
import { formatCount, formatQuantity } from '../../../../lib/format/format.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { type Baseline } from '../../../bill/worker/baseline.ts';
import { PLATFORMS } from '../../../../simulation/domain/business-figures/core-licenses.ts';
import { amountText } from '../../../../simulation/domain/business-figures/amount-text.ts';
import type { Findings } from '../../../../simulation/domain/import/findings.ts';

const assumedAs = (wanted: AssumptionTopic, { imported }: Pick<Baseline, 'imported'>) =>
  imported?.assumptions.filter(({ topic }) => topic === wanted) ?? [];

const estimatedIn = (baseline: Baseline) =>
  new Set(assumedAs('estimated-machines', baseline).flatMap((it) => it.vms ?? []));

const countOf = (topic: AssumptionTopic, baseline: Pick<Baseline, 'imported'>): number =>
  sumOf(assumedAs(topic, baseline), ({ count = 0 }) => count);

/**
 * Whether more than half of the machines are estimated. The hosts reveal the memory and load of unlisted machines, but
 * not their disks.
 */
const isMostlyEstimated = (imported: Findings | undefined, machines: number): boolean =>
  2 * countOf('estimated-machines', { imported }) > machines;

export const estimatedText = (baseline: Baseline): string | false => {
  const estimated = countOf('estimated-machines', baseline);
  return (
    estimated > 0 &&
    `The ${formatQuantity(estimated, 'machine')} that the hosts count, but the files do not list, have disks and systems like the other ${formatCount(baseline.open.workloads.length - estimated)}.`
  );
};

/** Warns that the few listed machines say little about the operating systems of the others. */
export const sampleText = ({ pools, workloads }: Design, baseline: Baseline): string | false => {
  const [{ money }, { length }] = [baseline.pricing, workloads.filter(({ isWindows }) => isWindows)];
  const maxLicenseCost = sumOf(pools, (pool) => PLATFORMS['Hyper-V with Storage Spaces Direct'](pool, money));
  return (
    isMostlyEstimated(baseline.imported, workloads.length) &&
    2 * length < workloads.length &&
    `Few of the unlisted machines run Windows. Otherwise its licenses cost up to ${amountText(maxLicenseCost, money.currency)}, which can reverse the choice.`
  );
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
    `The move works for ${formatQuantity(length, 'machine')} with Windows Server 2008 R2 or older. Test it first.`
  );
};
