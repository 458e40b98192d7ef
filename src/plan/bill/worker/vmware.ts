/** The cost of staying on VMware for an import, whose hosts are all simulated with Hyper-V. */
import { BILLED_CORES } from '../../../simulation/domain/business-figures/core-licenses.ts';
import { type Design, DRIVE_GB, DRIVE_MB } from '../../../simulation/domain/business-figures/designs.ts';
import { item, type BillLine, billLineOf } from '../model/bill.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { Baseline } from './baseline.ts';
import { hostSizesOf } from './bill-input.ts';
import type { Findings } from '../../../simulation/domain/import/findings.ts';

/** Returns the names of the clusters on VMware. If all are, so are the single hosts, which come from the same export. */
export const vmwareClustersOf = ({ pools }: Design, imported: Findings | undefined): Set<string> => {
  const shown = new Set(
    imported?.evidence.flatMap(({ topic, cluster = '' }) => (topic === 'vmware' ? cluster : [])),
  );
  if (shown.size > 0 && pools.every(({ name }) => !name || shown.has(name))) shown.add('');
  return new Set(pools.flatMap(({ name = '' }) => (shown.has(name) ? name : [])));
};

/** Marks the hosts of these clusters. Hosts that hold only replicas run VMware if any host does. */
export const withVmwareHosts = (design: Design, vmware: ReadonlySet<string>): Design => ({
  ...design,
  pools: design.pools.map((pool) =>
    vmware.has(pool.name ?? '') || (vmware.size > 0 && pool.replicas && pool.workloads.length === 0)
      ? { ...pool, hosts: pool.hosts.map((host) => ({ ...host, isEsx: true })) }
      : pool,
  ),
});

export const billedCores = (design: Design): number =>
  sumOf(hostSizesOf(design), (host) => (host.isEsx ? BILLED_CORES.VMware(host) : 0));

/** The billed cores of today's hosts, and their price for a year. */
export const renewalOf = (baseline: Baseline) => {
  const [cores, { money }] = [billedCores(withVmwareHosts(baseline.open, baseline.vmware)), baseline.pricing];
  return {
    cores,
    perYear: money.renewalQuote || money.vsphereToday * cores,
    isQuoted: money.renewalQuote > 0,
  };
};

/**
 * Returns the vSAN capacity to pay extra for. vSphere Foundation includes 0.25 TiB raw per core; we assume that a
 * further TiB costs as much as a core. Existing hosts' drives are unknown, so only rebuilt designs count.
 */
const furtherTiB = (design: Design, isRebuilt: boolean): number => {
  const drives = isRebuilt ? sumOf(design.arrays, ({ drivesMB }) => drivesMB ?? 0) / DRIVE_MB : 0;
  return Math.max(0, Math.ceil((drives * DRIVE_GB * 1e9) / 2 ** 40 - billedCores(design) / 4));
};

/** Returns the line for the VMware subscription. Every design pays the same price per core as today's renewal. */
export const subscriptionLine = (design: Design, isRebuilt: boolean, baseline: Baseline): BillLine => {
  const [cores, tib, renewal] = [billedCores(design), furtherTiB(design, isRebuilt), renewalOf(baseline)];
  const perCore = renewal.perYear / renewal.cores;
  return billLineOf('subscription', [
    item('VMware, per core', perCore, cores),
    item('vSAN, per further TiB', perCore, tib),
  ]);
};
