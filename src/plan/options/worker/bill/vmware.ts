/** The cost of staying on VMware for an import, whose hosts are all simulated with Hyper-V. */
import { BILLED_CORES } from '../../../../simulation/domain/business-figures/core-licenses.ts';
import {
  type Design,
  DRIVE_GB,
  DRIVE_MB,
  type HostPool,
} from '../../../../simulation/domain/business-figures/designs.ts';
import { item } from '../../model/bill-items.ts';
import type { BillLine, DesignSource } from '../../model/table.ts';
import { formatCount } from '../../../../lib/format/format.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import type { Baseline } from '../baseline.ts';
import { hostSizesOf } from './bill-input.ts';
import { yearlyLine } from './work-lines.ts';

/**
 * Whether a group of hosts runs VMware. A new cluster takes the platform of the single hosts. Hosts that hold only
 * replicas run VMware if any host does.
 */
const runsVmware = ({ name = '', replicas, workloads }: HostPool, { vmware, open }: Baseline): boolean =>
  vmware.has(open.pools.some((it) => it.name === name) ? name : '') ||
  (vmware.size > 0 && replicas !== undefined && workloads.length === 0);

/**
 * Marks a design's VMware hosts. New hosts count as having one socket, so that the minimum per socket bills no extra
 * cores.
 */
export const withVmwareHosts = (
  design: Design,
  baseline: Baseline,
  { kind }: Pick<DesignSource, 'kind'> = { kind: 'open' },
): Design => ({
  ...design,
  pools: design.pools.map((pool) =>
    kind === 'new' || runsVmware(pool, baseline)
      ? {
          ...pool,
          hosts: pool.hosts.map((host) => ({
            ...host,
            isEsx: true,
            ...(kind === 'new' && !baseline.ownedHosts.has(host.name) && { sockets: 1 }),
          })),
        }
      : pool,
  ),
});

export const billedCores = (design: Design): number =>
  sumOf(hostSizesOf(design), (host) => (host.isEsx ? BILLED_CORES.VMware(host) : 0));

/** The billed cores of today's hosts, and their price for a year. */
export const renewalOf = (baseline: Baseline) => {
  const [cores, { money }] = [billedCores(withVmwareHosts(baseline.owned, baseline)), baseline.pricing];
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
export const furtherTiB = (design: Design, isRebuilt: boolean): number => {
  const drives = isRebuilt ? sumOf(design.arrays, ({ drivesMB }) => drivesMB ?? 0) / DRIVE_MB : 0;
  return Math.max(0, Math.ceil((drives * DRIVE_GB * 1e9) / 2 ** 40 - billedCores(design) / 4));
};

/** Returns the line for the VMware subscription. Every design pays the same price per core as today's renewal. */
export const subscriptionLine = (design: Design, isRebuilt: boolean, baseline: Baseline): BillLine => {
  const [cores, tib, renewal] = [billedCores(design), furtherTiB(design, isRebuilt), renewalOf(baseline)];
  return yearlyLine(
    'subscription',
    `VMware subscription, ${formatCount(cores)} cores${tib > 0 ? ` and ${tib} TiB` : ''} billed`,
    item('Billed core of VMware, or TiB of vSAN', renewal.perYear / renewal.cores, cores + tib),
  );
};
