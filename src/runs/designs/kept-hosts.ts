/** What a proposal says about the present hosts of an import: their memory, their support, and which of them leave. */
import type { Evidence } from '../../domain/evidence.ts';
import { coresOf } from '../../domain/money/core-licenses.ts';
import type { Design } from '../../domain/money/designs.ts';
import { listed } from '../../domain/text/listed.ts';
import { supportFor } from '../../domain/weak-points/support.ts';
import { formatCount, formatMB } from '../../format/format.ts';
import type { World } from '../../engine/kernel/world.ts';
import { sumOf } from '../../format/numbers.ts';
import type { Baseline } from './baseline.ts';
import { rawMB, vsanHostMB } from './fewer-hosts.ts';
import { disksMB, peakMB } from './machines.ts';

const sizesIn = ({ pools }: Design) =>
  new Map(pools.flatMap(({ hosts }) => hosts.map(({ name, ramGB }) => [name!, ramGB])));

export const formsFirstCluster = (design: Design, owned: Design): boolean =>
  design.pools.some((it) => it.isCluster) && !owned.pools.some((it) => it.isCluster);

/** Only the added memory is priced, not the modules that it may displace. */
export const slotsText = (design: Design, { owned, imported }: Baseline): string | false => {
  const had = sizesIn(owned);
  const sizes = new Set([...sizesIn(design)].flatMap(([name, gb]) => (gb > (had.get(name) ?? gb) ? gb : [])));
  return (
    imported !== undefined &&
    sizes.size > 0 &&
    `Our hosts need free memory slots to reach ${sizes.size > 1 ? 'up to ' : ''}${formatCount(Math.max(...sizes))} GB.`
  );
};

export const retiredText = (design: Design, { owned, imported }: Baseline): string | false => {
  const used = sizesIn(design);
  const had = sizesIn(owned);
  const retired = owned.pools.flatMap(({ hosts }) => hosts.filter(({ name }) => !used.has(name!)));
  const buysLarger = design.pools
    .flatMap(({ hosts }) => hosts)
    .some((host) => !had.has(host.name!) && retired.every((it) => coresOf(it) < coresOf(host)));
  // The file does not keep the name of a node that a fix has retired.
  return (
    imported !== undefined &&
    retired.length > 0 &&
    retired.every(({ id, name }) => name !== id) &&
    `We retire ${listed(
      retired.map(({ name }) => name!),
      6,
    )}${buysLarger ? ', with too few cores to stand in for a new host' : ''}.`
  );
};

/** The product that a design keeps although its support had ended by the year of the prices. */
export const unsupportedIn = (
  evidence: readonly Evidence[],
  stays: boolean,
  { pricing }: Baseline,
): string | undefined =>
  evidence.find(
    ({ product }) =>
      product &&
      (stays || !product.startsWith('ESXi')) &&
      supportFor(product).endsOn < String(pricing.basis.priceYear + 1),
  )?.product;

/** A node takes its drives with it, and no export lists those of vSAN. */
export const drivesText = (
  { pools }: Design,
  { vms }: World,
  { owned, imported }: Baseline,
): string | false => {
  const shrunk = pools.filter(
    ({ name, hosts, needsDatacenter }) =>
      needsDatacenter && owned.pools.some((it) => it.name === name && it.hosts.length > hosts.length),
  );
  const neededMB = rawMB(
    shrunk.flatMap((it) => it.workloads).map(({ id }) => ({ diskMB: disksMB(vms[id]) + peakMB(vms[id]) })),
  );
  const hasMB = sumOf(shrunk, ({ name, hosts }) => hosts.length * (vsanHostMB(name, imported) ?? Number.NaN));
  return (
    neededMB > 0 &&
    `Three copies with room to grow take ${formatMB(neededMB)} of drives${hasMB ? `; the remaining hosts have ${formatMB(hasMB)}` : ' in the remaining hosts'}.`
  );
};
