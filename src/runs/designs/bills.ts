/** The bills of a design: with all bought or with the open datacenter owned, on Hyper-V or on VMware, and by cluster. */

import { BILLED_CORES } from '../../domain/money/core-licenses.ts';
import type { Design, Pool } from '../../domain/money/designs.ts';
import { pricesOf } from '../../domain/money/plan.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { billOf, linesOf } from '../../domain/targets/bill.ts';
import type { Bill, BillLine, Candidate } from '../../domain/targets/table.ts';
import { openDesign } from '../../engine/business/money/open-design.ts';
import type { World } from '../../engine/kernel/world.ts';
import { formatCount } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { assumes, type Baseline } from './baseline.ts';
import { poolsByCluster } from './clusters.ts';
import { keptIn, retiredBy, retiringLine } from './fewer-hosts.ts';

/** New hosts, the same ones on Hyper-V, or the same ones that stay on VMware. */
export type Way = 'new' | 'same' | 'stay';

/** The user's quote is for the open datacenter. A new design gets one with the same discount, so that it opens at its price. */
export const withQuote = (file: Scenario, world: World, { open, pricing }: Baseline): Scenario => {
  if (pricing.money.quote === 0) return file;
  const [, { hardware, licenses }] = pricesOf([open, openDesign(world)], pricing).designs;
  return { ...file, money: { ...file.money, quote: hardware + licenses } };
};

const runsVmware = ({ vmware }: Baseline, { name = '', replicas, workloads }: Pool): boolean =>
  vmware.has(name) || (replicas !== undefined && workloads.length === 0);

export const vmwareCores = ({ pools }: Design, baseline: Baseline): number =>
  sumOf(pools, (pool) => (runsVmware(baseline, pool) ? sumOf(pool.hosts, BILLED_CORES.VMware) : 0));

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

/** Further hosts are subscribed at the price per core of the renewal. */
const onVmware: Lines = (design, owned, baseline) => {
  const {
    open,
    pricing: { money, basis },
  } = baseline;
  const onEsx = (it: Design) =>
    withPools(
      it,
      it.pools.map((pool) =>
        runsVmware(baseline, pool)
          ? { ...pool, needsDatacenter: false, hosts: pool.hosts.map((host) => ({ ...host, isEsx: true })) }
          : pool,
      ),
    );
  const cores = vmwareCores(design, baseline);
  const perYear = Math.round(
    cores * (money.renewalQuote / vmwareCores(baseline.owned, baseline) || money.vsphereToday),
  );
  const lines = linesOf(
    onEsx(design),
    { open, owned: owned && onEsx(owned) },
    { basis, money: { ...money, vsphereToday: 0 } },
  );
  return [
    ...lines.map((line) =>
      line.key === 'licenses' ? { ...line, label: 'Windows Server for the guests' } : line,
    ),
    {
      key: 'subscription',
      label: `VMware subscription, ${formatCount(cores)} cores billed`,
      now: 0,
      perYear,
    },
  ];
};

const LINES: Record<Way, Lines> = { new: onNewHosts, same: onSameHosts, stay: onVmware };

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

export const billsOf = (design: Design, world: World, way: Way, baseline: Baseline): Candidate['bills'] => {
  const { pricing, clusterOf } = baseline;
  const priced = (one: Design, owned?: Design) => {
    const keeps = owned && way !== 'new';
    const retiring = retiringLine(keeps ? retiredBy(design, owned) : 0, pricing.money);
    return billOf(
      [retiring, ...LINES[way](one, keeps ? keptIn(one, owned) : owned, baseline)],
      pricing.money.termYears,
    );
  };
  const poolsOf = poolsByCluster(design, world, baseline);
  const names = [...new Set(clusterOf.values())];
  const whole = (owned?: Design): Bill => {
    const bill = priced(design, owned);
    if (names.length < 2) return bill;
    const clusters = names.map((name) => {
      const part = alone(design, poolsOf.get(name) ?? []);
      const { total } = priced(
        part,
        owned &&
          alone(
            owned,
            owned.pools.filter((pool) => pool.name === name),
          ),
      );
      return {
        name,
        machines: part.workloads.length,
        hosts: sumOf(part.pools, ({ hosts }) => hosts.length),
        total,
      };
    });
    return { ...bill, byCluster: { clusters, shared: bill.total - sumOf(clusters, ({ total }) => total) } };
  };
  const { owned: had, imported } = baseline;
  // The files of an import show too little of what is paid today.
  const today = imported ? null : billOf(onSameHosts(had, had, baseline), 1);
  return { bought: whole(), owned: { ...whole(had), ...(today && { perYearToday: today.perYear }) } };
};
