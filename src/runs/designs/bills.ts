/** The bills of a design: with all bought or with the open datacenter owned, on Hyper-V or on VMware, and by cluster. */

import { BILLED_CORES } from '../../domain/money/core-licenses.ts';
import { type Design, DRIVE_GB, DRIVE_MB, type Pool, devicesOf } from '../../domain/money/designs.ts';
import { quoteWithSameDiscount } from '../../domain/money/same-discount.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { item } from '../../domain/targets/bill-items.ts';
import { billOf, linesOf } from '../../domain/targets/bill.ts';
import { withStillDue } from '../../domain/targets/still-due.ts';
import {
  joinsHosts,
  replacesHosts,
  type Source,
  type Bill,
  type BillLine,
  type Candidate,
  regroupingsOf,
} from '../../domain/targets/table.ts';
import { openDesign } from '../../engine/business/money/open-design.ts';
import type { World } from '../../engine/kernel/world.ts';
import { formatCount } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { rowName, assumes, type Baseline } from './baseline.ts';
import { poolsByCluster } from './clusters.ts';
import { keptIn, retiredBy, retiringLine } from './fewer-hosts.ts';
import { bareHosts, ownedFor } from './joined-hosts.ts';

import { formsFirstCluster } from './kept-hosts.ts';
import { licenseLine, NOTHING, rebuiltLines, tiedLicenses, upgradeLine } from './reuse-bill.ts';

/** New hosts or the same ones on Hyper-V, and the same ones or new ones on VMware. */
export type Way = 'new' | 'same' | 'stay' | 'refresh';

export const buysHosts = (way: Way): boolean => way === 'new' || way === 'refresh';

export const withQuote = (file: Scenario, world: World, baseline: Baseline): Scenario =>
  baseline.pricing.money.quote === 0
    ? file
    : { ...file, money: { ...file.money, quote: quoteWithSameDiscount(openDesign(world), baseline) } };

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

/** The renewal is quoted for today's hosts. A datacenter that opens with others keeps the price per core. */
export const withRenewal = (file: Scenario, world: World, baseline: Baseline): Scenario => {
  const quoted = baseline.vmware.size > 0 && baseline.pricing.money.renewalQuote;
  if (!quoted) return file;
  const share = vmwareCores(openDesign(world), baseline) / vmwareCores(baseline.owned, baseline);
  return { ...file, money: { ...file.money, renewalQuote: Math.round(share * quoted) } };
};

const withPools = (design: Design, pools: Pool[]): Design => ({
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
const onSameHosts: Lines = (design, owned, baseline) => {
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
  return lines.map((line, i) => (line.key === 'licenses' || line.key === 'setup' ? moved[i] : line));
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

const LINES: Record<Way, Lines> = {
  new: onNewHosts,
  same: onSameHosts,
  stay: onVmware('stay'),
  refresh: onVmware('refresh'),
};

/** Rebuilt hosts of an import keep their licenses, unless they leave VMware or form its first cluster. */
const keptLicenses = (design: Design, owned: Design, way: Way, baseline: Baseline): BillLine => {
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

/** Some hosts with their machines, without storage, switches, servers and sites. */
const alone = (design: Design, pools: readonly Pool[]): Design => ({
  ...withPools(
    design,
    pools.map((pool) => ({
      ...pool,
      hosts: pool.hosts.map((host) => ({
        ...host,
        localMB: host.localMB ?? null,
        ports: host.ports.map(({ use }) => ({ use, switch: null })),
      })),
    })),
  ),
  arrays: [],
  sites: 1,
  outside: 0,
});

/** Unlike an import, a datacenter file tells all that its owner has and pays today. */
export const ownersBill = (design: Design, source: Source, baseline: Baseline): Bill => {
  const {
    owned,
    pricing: { money },
  } = baseline;
  const namesIn = ({ pools }: Design) => pools.flatMap(({ hosts }) => hosts.map(({ name }) => name));
  const reused = source.kind === 'new' ? (source.reuses ?? NOTHING) : null;
  const kept = reused?.hosts ?? namesIn(keptIn(design, owned));
  const licenses = (baseline.isOutdated ? upgradeLine : licenseLine)(design, baseline);
  const lines = (
    reused ? rebuiltLines(design, reused, baseline) : onSameHosts(design, keptIn(design, owned), baseline)
  ).map((it) => (it.key === 'licenses' ? licenses : it));
  const retiring = retiringLine(namesIn(owned).length - kept.length, money, {
    arrays: Math.max(0, devicesOf(owned).length - (reused?.arrays ?? devicesOf(design).length)),
    sites: Math.max(0, owned.sites - design.sites),
  });
  const today = billOf(onSameHosts(owned, owned, baseline), 1);
  return {
    ...billOf(
      lines.toSpliced(
        lines.findIndex(({ key }) => key === 'support'),
        0,
        retiring,
      ),
      money.termYears,
    ),
    perYearToday: today.perYear,
    linesToday: today.lines,
    ifTied: baseline.isOutdated ? 0 : tiedLicenses(design, baseline, kept) - licenses.now,
  };
};

/** Without the upgrade of Windows, which each design has as its own line. */
const stillDueIn = (baseline: Baseline): number => {
  const { pricing, owned, isOutdated, imported } = baseline;
  const { stillDue } = pricing.money;
  return stillDue > 0 && isOutdated && !imported ? stillDue - upgradeLine(owned, baseline).now : stillDue;
};

export const billsOf = (
  design: Design,
  { world, source }: { world: World; source: Source },
  way: Way,
  baseline: Baseline,
): Candidate['bills'] => {
  const { pricing, clusterOf } = baseline;
  const priced = (one: Design, owned?: Design) => {
    const keeps = owned && !buysHosts(way);
    const reuses = source.kind === 'new' && source.reuses;
    const isReplaced = owned && (reuses || replacesHosts(source)) && !assumes(baseline.imported, 'hosts');
    const retired =
      owned && (keeps || reuses)
        ? retiredBy(design, owned)
        : isReplaced
          ? sumOf(owned.pools, ({ hosts }) => hosts.length)
          : 0;
    const lines = LINES[way](
      one,
      keeps ? ownedFor(regroupingsOf(source), one, keptIn(one, owned)) : owned,
      baseline,
    );
    if (owned && (reuses || joinsHosts(source)))
      [lines[0]] = linesOf(one, { open: baseline.open, owned: keptIn(one, bareHosts(owned, one)) }, pricing);
    if (owned && reuses)
      lines[lines.findIndex(({ key }) => key === 'licenses')] = keptLicenses(one, owned, way, baseline);
    lines.splice(
      keeps ? 0 : lines.findIndex(({ key }) => key === 'support'),
      0,
      retiringLine(retired, pricing.money, { arrays: isReplaced ? devicesOf(owned).length : 0 }),
    );
    return billOf(lines, pricing.money.termYears);
  };
  const poolsOf = poolsByCluster(design, world, baseline);
  const names = [...new Set(clusterOf.values())];
  const whole = (owned?: Design): Bill => {
    const bill = priced(design, owned);
    if (names.length < 2) return bill;
    const clusters = names.map((name) => {
      const part = alone(design, poolsOf.get(name) ?? []);
      const { total, lines } = priced(
        part,
        owned &&
          alone(
            owned,
            owned.pools.filter((pool) => (pool.name ?? '') === name),
          ),
      );
      return {
        name: rowName(name),
        licenses: lines.find(({ key }) => key === 'licenses')?.label,
        machines: part.workloads.length,
        hosts: sumOf(part.pools, ({ hosts }) => hosts.length),
        total,
      };
    });
    return { ...bill, byCluster: { clusters, shared: bill.total - sumOf(clusters, ({ total }) => total) } };
  };
  return {
    bought: whole(),
    owned: withStillDue(
      baseline.imported ? whole(baseline.owned) : ownersBill(design, source, baseline),
      stillDueIn(baseline),
    ),
  };
};
