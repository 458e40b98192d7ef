/** The lines of a bill on new hosts or the present ones, and on Hyper-V or VMware. */
import { BILLED_CORES } from '../../domain/money/core-licenses.ts';
import { type Design, DRIVE_GB, DRIVE_MB, type Pool } from '../../domain/money/designs.ts';
import { item } from '../../domain/targets/bill-items.ts';
import { linesOf } from '../../domain/targets/bill.ts';
import type { BillLine } from '../../domain/targets/table.ts';
import { formatCount } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { assumes, type Baseline } from './baseline.ts';
import { keptIn } from './fewer-hosts.ts';
import { formsFirstCluster } from './kept-hosts.ts';
import { withPoolDrives } from './vsan-drives.ts';

/** New hosts or the same ones on Hyper-V, and the same ones or new ones on VMware. */
export type Way = 'new' | 'same' | 'stay' | 'refresh';

export const buysHosts = (way: Way): boolean => way === 'new' || way === 'refresh';

/** A cluster that the open datacenter lacks is made of its single hosts. */
const runsVmware = ({ vmware, open }: Baseline, { name = '', replicas, workloads }: Pool): boolean =>
  vmware.has(open.pools.some((it) => it.name === name) ? name : '') ||
  (replicas !== undefined && workloads.length === 0);

/** New hosts are ordered with as few sockets as their cores need, so that none is billed beyond its cores. */
export const vmwareCores = ({ pools }: Design, baseline: Baseline, way: Way = 'stay'): number =>
  sumOf(pools, (pool) => {
    if (way === 'refresh')
      return sumOf(pool.hosts, (host) =>
        BILLED_CORES.VMware(
          baseline.ownedHosts.has(host.name) ? host : { ...host, sockets: host.sockets ?? 1 },
        ),
      );
    return runsVmware(baseline, pool) ? sumOf(pool.hosts, BILLED_CORES.VMware) : 0;
  });

/**
 * vSphere Foundation includes 0.25 TiB of raw vSAN capacity for each core. We assume that a further TiB costs as much as
 * a core. The drives of present hosts are not known.
 */
export const furtherTiB = (design: Design, baseline: Baseline, way: Way): number => {
  const drives = way === 'refresh' ? sumOf(design.arrays, ({ drivesMB }) => drivesMB ?? 0) / DRIVE_MB : 0;
  const raw = (drives * DRIVE_GB * 1e9) / 2 ** 40;
  return Math.max(0, Math.ceil(raw - vmwareCores(design, baseline, way) / 4));
};

/** For a year, and for today's hosts. */
export const renewalOf = (baseline: Baseline): number => {
  const { renewalQuote, vsphereToday } = baseline.pricing.money;
  return renewalQuote || vsphereToday * vmwareCores(baseline.owned, baseline);
};

export const withPools = (design: Design, pools: Pool[]): Design => ({
  ...design,
  pools,
  workloads: pools.flatMap(({ workloads }) => workloads),
});

type Lines = (design: Design, owned: Design | undefined, baseline: Baseline) => BillLine[];

/** Of the old datacenter, only the servers outside are kept. */
const onNewHosts: Lines = (design, owned, { open, pricing }) =>
  linesOf(
    design,
    {
      open,
      owned: owned && {
        ...withPools(owned, []),
        arrays: [],
        outside: Math.min(owned.outside, design.outside),
      },
    },
    pricing,
  );

/** Hosts that leave VMware are owned, but their licenses and their setup are not. Hosts that an import proposes are new. */
export const onSameHosts: Lines = (design, owned, baseline) => {
  const { open, pricing, imported, vmware } = baseline;
  if (assumes(imported, 'hosts')) return onNewHosts(design, owned, baseline);
  const lines = linesOf(design, { open, owned }, pricing);
  if (owned === undefined || vmware.size === 0) return lines;
  const moved = linesOf(
    design,
    {
      open,
      owned: withPools(
        owned,
        owned.pools.filter((pool) => !runsVmware(baseline, pool)),
      ),
    },
    pricing,
  );
  return lines.map((line, i) =>
    line.key === 'licenses' || line.key === 'setup'
      ? moved[i]
      : line.key === 'storage'
        ? withPoolDrives(line, design, baseline)
        : line,
  );
};

/** Our assumption: without a conversion, a machine moves to new hosts with this share of the work. */
const UNCONVERTED = 1 / 4;

const GUEST_LICENSES = 'Windows Server for the guests';

const asEsx = (pool: Pool): Pool => ({
  ...pool,
  needsDatacenter: false,
  hosts: pool.hosts.map((host) => ({ ...host, isEsx: true })),
});

/** Other hosts are subscribed at the price per core of the renewal. */
const onVmware =
  (way: Way): Lines =>
  (design, owned, baseline) => {
    const { money, basis } = baseline.pricing;
    const onEsx = (it: Design) =>
      withPools(
        it,
        it.pools.map((pool) => (way === 'refresh' || runsVmware(baseline, pool) ? asEsx(pool) : pool)),
      );
    const [cores, tib] = [vmwareCores(design, baseline, way), furtherTiB(design, baseline, way)];
    const perCore = renewalOf(baseline) / vmwareCores(baseline.owned, baseline);
    const pricing = {
      basis,
      money: {
        ...money,
        vsphereToday: 0,
        hoursPerVm: way === 'refresh' || owned ? UNCONVERTED * money.hoursPerVm : 0,
      },
    };
    const lines =
      way === 'refresh'
        ? onNewHosts(onEsx(design), owned, { ...baseline, pricing })
        : linesOf(onEsx(design), { open: baseline.open, owned: owned && onEsx(owned) }, pricing);
    return [
      ...lines.map((line) => (line.key === 'licenses' ? { ...line, label: GUEST_LICENSES } : line)),
      {
        key: 'subscription',
        label: `VMware subscription, ${formatCount(cores)} cores${tib > 0 ? ` and ${tib} TiB` : ''} billed`,
        now: 0,
        perYear: Math.round((cores + tib) * perCore),
        items: [
          item(
            `VMware ${money.renewalQuote ? 'as quoted' : 'vSphere Foundation'}, billed core`,
            perCore,
            cores,
          ),
          ...(tib > 0 ? [item('Further TiB of vSAN, priced like a core', perCore, tib)] : []),
        ],
      },
    ];
  };

export const LINES: Record<Way, Lines> = {
  new: onNewHosts,
  same: onSameHosts,
  stay: onVmware('stay'),
  refresh: onVmware('refresh'),
};

/** Rebuilt hosts of an import keep their licenses, unless they leave VMware or form its first cluster. */
export const keptLicenses = (design: Design, owned: Design, way: Way, baseline: Baseline): BillLine => {
  const kept = keptIn(design, owned);

  const pools = formsFirstCluster(design, baseline.owned)
    ? []
    : kept.pools.filter((pool) => way === 'refresh' || !runsVmware(baseline, pool));
  const on = (it: Design) => (way === 'refresh' ? withPools(it, it.pools.map(asEsx)) : it);
  const pricing = { ...baseline.pricing, money: { ...baseline.pricing.money, vsphereToday: 0 } };
  const line = linesOf(on(design), { open: baseline.open, owned: on(withPools(kept, pools)) }, pricing).find(
    ({ key }) => key === 'licenses',
  )!;
  return way === 'refresh' ? { ...line, label: GUEST_LICENSES } : line;
};
