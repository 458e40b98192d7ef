/** What an owner pays for a design that is built anew. A part counts only toward one of its kind, and none is refunded. */

import { type Design, devicesOf, DRIVE_MB, type HostSize, type Pool } from '../../domain/money/designs.ts';
import { pricesOf } from '../../domain/money/plan.ts';
import { PRICE_LISTS } from '../../domain/money/price-lists.ts';
import { amountOf, item, workItem, migrationItem } from '../../domain/targets/bill-items.ts';
import { counted, linesOf } from '../../domain/targets/bill.ts';
import { withAssumedEditions } from '../../domain/targets/licenses.ts';
import type { BillItem, BillLine, Reused } from '../../domain/targets/table.ts';
import { sumOf } from '../../format/numbers.ts';
import type { Baseline } from './baseline.ts';

export const NOTHING: Reused = { hosts: [], arrays: 0, drives: 0 };

const hostsOf = ({ pools }: Design) => pools.flatMap(({ hosts }) => hosts);

const formerOf = ({ name }: HostSize, owned: Design, { hosts }: Reused) =>
  owned.pools
    .flatMap((pool) =>
      pool.hosts.flatMap((host) => (host.name === name && hosts.includes(name!) ? { host, pool } : [])),
    )
    .at(0);

/** What the drives that no pool needs any more hold as the mirrored local disks of each host. */
const spareMB = (design: Design, owned: Design): number => {
  const [needed, had] = [design, owned].map(({ arrays }) =>
    sumOf(arrays, (it) => (it.isFlash && it.drivesMB) || 0),
  );
  return (had - needed) / 2 / hostsOf(design).filter(({ localMB }) => localMB).length;
};

/** The hosts and the storage of a design, as far as they are there. */
const presentIn = (design: Design, owned: Design, reused: Reused): Design => {
  const asOwned = (host: HostSize) => {
    const was = formerOf(host, owned, reused);
    const hasDisks =
      was &&
      host.localMB &&
      Math.max(DRIVE_MB * Math.ceil((was.host.localMB ?? 0) / DRIVE_MB), spareMB(design, owned)) >=
        host.localMB;
    return was ? { ...host, ramGB: was.host.ramGB, localMB: hasDisks ? host.localMB : null } : [];
  };
  const drives = design.arrays.flatMap((it) => {
    const disks = Math.min(it.disks, reused.drives);
    return it.drivesMB && disks > 0 ? { ...it, disks, drivesMB: (it.drivesMB * disks) / it.disks } : [];
  });
  return {
    ...design,
    workloads: [],
    pools: design.pools
      .map((pool) => ({ ...pool, hosts: pool.hosts.flatMap(asOwned) }))
      .filter(({ hosts }) => hosts.length > 0),
    arrays: [
      ...devicesOf(owned)
        .toSorted((a, b) => +(a.holds !== 'machines') - +(b.holds !== 'machines'))
        .slice(0, reused.arrays),
      ...drives.slice(0, 1),
    ],
  };
};

const lineOf = (key: BillLine['key'], label: string, all: BillItem[]): BillLine => {
  const items = all.filter(({ quantity }) => quantity > 0);
  return { key, label, items, now: Math.round(sumOf(items, amountOf)), perYear: 0 };
};

const switchesIn = (hosts: readonly HostSize[], forStorage: boolean): number =>
  new Set(
    hosts.flatMap(({ ports }) =>
      ports.flatMap((it) => ((it.use === 'storage') === forStorage && it.switch) || []),
    ),
  ).size;

const portsIn = (host: HostSize | undefined, forStorage: boolean): number =>
  Math.max(
    forStorage ? 0 : 2,
    host?.ports.filter(({ use }) => (use === 'storage') === forStorage).length ?? 0,
  );

/** Storage ports count only for the same kind of storage: a pool needs RDMA. A spare iSCSI switch serves any network. */
const networkLine = (design: Design, reused: Reused, { open, owned, pricing }: Baseline): BillLine => {
  const [{ money }, list, hosts, had] = [
    pricing,
    PRICE_LISTS[pricing.basis.priceYear],
    hostsOf(design),
    hostsOf(owned),
  ];
  const ofKind = (isOnFibre: boolean) => {
    const [needed, there] = [hosts, had].map((all) =>
      switchesIn(
        all.filter((it) => it.isOnFibre === isOnFibre),
        true,
      ),
    );
    return needed - there;
  };
  const [forStorage, servers] = [ofKind(hosts[0].isOnFibre), design.outside - owned.outside];
  const others = switchesIn(hosts, false) - switchesIn(had, false) + Math.min(0, ofKind(false));
  const [storagePorts, ports] = [true, false].map((isStorage) =>
    sumOf(design.pools, (pool) =>
      sumOf(pool.hosts, (host) => {
        const was = formerOf(host, owned, reused);
        const fits =
          !isStorage ||
          (pool.needsDatacenter
            ? was?.pool.needsDatacenter
            : reused.arrays > 0 && !was?.pool.needsDatacenter);
        return Math.max(0, portsIn(host, isStorage) - portsIn(fits ? was?.host : undefined, isStorage));
      }),
    ),
  );
  const { quoteShare } = pricesOf([open], pricing);
  return lineOf(
    'network',
    counted(
      [servers, 'domain controller'],
      [forStorage, 'storage switch', 'storage switches'],
      [others, 'additional switch', 'additional switches'],
      [storagePorts + ports, 'port'],
    ),
    [
      item('Domain controller', list.server(money).hardware, servers),
      item('Storage switch', list.switch(hosts[0], money), forStorage),
      item('Switch', money.networkSwitch, others),
      item('Network port', list.storagePort(hosts[0], money), storagePorts),
      item('Network port', money.networkPort, ports),
    ].map((it) => ({ ...it, unitPrice: quoteShare * it.unitPrice })),
  );
};

/** The owned cluster or host that a pool continues, with the same storage. A pool of drives cannot shrink in place. */
const continuedBy = (pool: Pool, owned: Design, reused: Reused): Pool | undefined => {
  const was = formerOf(pool.hosts[0], owned, reused);
  if (
    was?.pool.isCluster !== pool.isCluster ||
    was.host.isEsx ||
    was.pool.needsDatacenter !== pool.needsDatacenter
  )
    return undefined;
  if (pool.needsDatacenter)
    return reused.drives > 0 && pool.hosts.length >= was.pool.hosts.length ? was.pool : undefined;
  return (pool.isCluster ? reused.arrays > 0 : was.host.localMB) ? was.pool : undefined;
};

const isStretched = ({ sites, pools }: Design): boolean =>
  sites > 1 && pools.every(({ replicas }) => !replicas);

/** Our assumption, as a share of the array's price. A new array includes it. */
const REPLICATION = 0.15;

/** An owned array that has not replicated so far needs a license for it. */
const withReplication = (
  line: BillLine,
  design: Design,
  { arrays }: Reused,
  { owned, pricing: { money, basis } }: Baseline,
): BillLine => {
  if (line.key !== 'storage' || arrays === 0 || !isStretched(design) || isStretched(owned)) return line;
  const price = REPLICATION * PRICE_LISTS[basis.priceYear].array(devicesOf(design)[0], money);
  return lineOf(
    'storage',
    (line.now > 0 ? `${line.label}, ` : '') + counted([arrays, 'replication license']),
    [...line.items, item('Replication license for an owned array', price, arrays)],
  );
};

/** Moving or refitting an owned host is as much work as adding a node. */
const setupLine = (design: Design, reused: Reused, { owned, pricing: { money } }: Baseline): BillLine => {
  const pairs = design.pools.map((pool) => ({ pool, was: continuedBy(pool, owned, reused) }));
  const machines = sumOf(pairs, ({ pool, was }) =>
    Math.max(0, pool.workloads.length - (was?.workloads.length ?? 0)),
  );
  const hours = sumOf(pairs, ({ pool: { hosts, isCluster, replicas }, was }) => {
    const isFormed = isCluster && (!was || (isStretched(design) && !isStretched(owned)));
    const changed = hosts.filter(
      (host) => !was?.hosts.some(({ name, ramGB }) => name === host.name && ramGB === host.ramGB),
    );
    const nodes = isFormed
      ? hosts.length - 2
      : changed.filter((it) => isCluster || formerOf(it, owned, reused)).length;
    return (
      (Number(isFormed) + Number(Boolean(replicas && !was?.replicas))) * money.hoursPerCluster +
      nodes * money.hoursPerNode
    );
  });
  return lineOf('setup', machines > 0 ? 'Setup and migration' : 'Setup', [
    workItem(hours, money, 'setup'),
    migrationItem(machines, money),
  ]);
};

/** Without the licenses, which `licenseLine` has. */
export const rebuiltLines = (design: Design, reused: Reused, baseline: Baseline): BillLine[] => {
  const { open, owned, pricing } = baseline;
  const own = [networkLine(design, reused, baseline), setupLine(design, reused, baseline)];
  return linesOf(design, { open, owned: presentIn(design, owned, reused) }, pricing).map(
    (line) => own.find(({ key }) => key === line.key) ?? withReplication(line, design, reused, baseline),
  );
};

/** Volume licenses can be assigned to other hosts.  */
export const licenseLine = (design: Design, { open, owned, pricing }: Baseline): BillLine => {
  const pools = withAssumedEditions(owned).pools.filter(
    ({ hosts }) => !hosts[0].isEsx || hostsOf(design).some(({ isEsx }) => isEsx),
  );
  const lineFor = (one: Design, outside: number) =>
    linesOf(one, { open, owned: { ...owned, pools, workloads: [], outside } }, pricing).find(
      ({ key }) => key === 'licenses',
    )!;
  const ofHosts = lineFor(design, design.outside);
  if (design.outside <= owned.outside) return ofHosts;
  // A further domain controller can take a license that is left over.
  const server: Pool = {
    hosts: [{ ...hostsOf(design)[0], logicalCpus: 1 }],
    workloads: [],
    restarted: [],
    isCluster: false,
    movesLive: false,
  };
  const [without, withServer] = [
    ofHosts,
    lineFor({ ...design, pools: [...design.pools, server] }, design.outside),
  ].map(({ items }) => sumOf(items, amountOf));
  return withServer > without ? lineFor(design, owned.outside) : ofHosts;
};

/** The price of the licenses if the owned ones serve only the hosts that are `kept`. */
export const tiedLicenses = (
  design: Design,
  { open, owned, pricing }: Baseline,
  kept: readonly HostSize['name'][],
): number => {
  const part = (one: Design, isKept: boolean, outside = 0): Design => ({
    ...one,
    workloads: [],
    outside,
    pools: one.pools
      .map((pool) => ({
        ...pool,
        licensedAs: pool.hosts.length,
        hosts: pool.hosts.filter(({ name }) => kept.includes(name) === isKept),
      }))
      .filter(({ hosts }) => hosts.length > 0),
  });
  const lines = [
    ...linesOf(part(design, true), { open, owned: part(withAssumedEditions(owned), true) }, pricing),
    ...linesOf(part(design, false, Math.max(0, design.outside - owned.outside)), { open }, pricing),
  ];
  return sumOf(lines, ({ key, now }) => (key === 'licenses' ? now : 0));
};

/** In place of 'licenseLine': all licenses are new, and installing a host is as much work as adding a node. */
export const upgradeLine = (design: Design, { open, pricing }: Baseline): BillLine => {
  const { items } = linesOf(design, { open }, pricing).find(({ key }) => key === 'licenses')!;
  const hours = (hostsOf(design).length + design.outside) * pricing.money.hoursPerNode;
  return lineOf('upgrade', 'Upgrade to 2025: licenses and work', [
    ...items,
    workItem(hours, pricing.money, 'upgrading'),
  ]);
};
