/** The quantities and list prices behind the lines of a bill, so that a reader can redo its sums. */

import { formatCount, formatMB } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { coresOf, PACK_CORES } from '../money/core-licenses.ts';
import { electricityOf, priceOf } from '../money/design-price.ts';
import { asLicensed, type Design, devicesOf, DRIVE_MB, type Pool } from '../money/designs.ts';
import type { Money } from '../money/money.ts';
import type { Pricing } from '../money/plan.ts';
import { PRICE_LISTS } from '../money/price-lists.ts';
import type { BillItem, BillLine } from './table.ts';
import { licensesToBuy, packPrice, PRODUCTS, earlyLicensesToBuy } from './licenses.ts';

export const item = (label: string, unitPrice: number, quantity = 1): BillItem => ({
  label,
  unitPrice,
  quantity,
});

export const amountOf = ({ quantity, unitPrice }: BillItem): number => quantity * unitPrice;

export const byKind = <T extends BillItem>(all: readonly T[]): T[][] => [
  ...Map.groupBy(all, ({ label, unitPrice }) => label + unitPrice.toFixed(2)).values(),
];

const less = (needed: readonly BillItem[], had: readonly BillItem[] = []): BillItem[] =>
  byKind([...needed, ...had.map((it) => ({ ...it, quantity: -it.quantity }))])
    .map((alike) => ({ ...alike[0], quantity: sumOf(alike, (it) => it.quantity) }))
    .filter((it) => Math.abs(amountOf(it)) > 0.01);

/** Unless the bill has a line for VMware, its price is part of the licenses. */
const isItemized = ({ hosts }: Pool, { basis, money }: Pricing): boolean =>
  basis.priceYear === 2008 || !(hosts[0].isEsx && money.vsphereToday);

const licenseItems = (
  design: Design | undefined,
  owned: Design | undefined,
  pricing: Pricing,
): BillItem[] => {
  if (pricing.basis.priceYear === 2008) return earlyLicensesToBuy(design, owned, pricing.money);
  const [needed, had] = [design, owned].map(
    (it) => it?.pools.filter((pool) => isItemized(pool, pricing)) ?? [],
  );
  return PRODUCTS.flatMap((product) =>
    licensesToBuy(product, { needed, had }, pricing.money).map((it) => ({
      ...item(
        `${product === 'windows' ? 'Windows Server' : 'System Center'} ${it.edition}, ${PACK_CORES} cores`,
        packPrice(product, it, pricing.money),
        it.cores / PACK_CORES,
      ),
      ...(product === 'windows' ? { isWindows: true } : { isSystemCenter: true }),
    })),
  );
};

/** What the licenses cost an owner beyond the difference between the list prices of both designs. */
export const unrefunded = (design: Design, owned: Design | undefined, pricing: Pricing): number => {
  const cost = (one: Design | undefined, had?: Design) => sumOf(licenseItems(one, had, pricing), amountOf);
  return cost(design, owned) - cost(design) + cost(owned);
};

export const workItem = (hours: number, { projectHour }: Money, what: string): BillItem => ({
  ...item(`Hour of ${what}`, projectHour, hours),
  isWork: true,
});

export const migrationItem = (machines: number, { hoursPerVm, projectHour }: Money): BillItem => ({
  ...item(`Migration of a machine, ${hoursPerVm} h`, hoursPerVm * projectHour, machines),
  isMigration: true,
});

const staffItem: typeof item = (...parts) => ({ ...item(...parts), isStaff: true });

const partsOf = (design: Design, { money, basis }: Pricing) => {
  const list = PRICE_LISTS[basis.priceYear];
  const [{ parts }, server] = [priceOf(design, list, money), list.server(money)];

  const drives = design.arrays.flatMap(({ drivesMB, disks }) => {
    const size = (drivesMB ?? 0) / DRIVE_MB / disks;
    return size
      ? item(`Drive of ${Number((3.84 * size).toFixed(2))} TB`, size * money.driveToday, disks)
      : [];
  });
  const machines = sumOf(design.pools, ({ workloads }) => workloads.length);
  return {
    hosts: design.pools.flatMap(({ hosts }) => hosts).map((host, i) => ({ ...host, price: parts.hosts[i] })),
    arrays: devicesOf(design).map(({ capacityMB }, i) =>
      item(`Array for ${formatMB(capacityMB)}`, parts.arrays[i]),
    ),
    drives,
    network: [
      item('Domain controller', server.hardware, design.outside),
      ...parts.switches.map((price) =>
        item(price === money.networkSwitch ? 'Switch' : 'Storage switch', price),
      ),
      ...parts.ports.map((price) => item('Network port', price)),
    ],
    licenses: [
      ...design.pools.flatMap((pool) =>
        isItemized(pool, { money, basis }) ? [] : item('Licenses', list.licenses(asLicensed(pool), money)),
      ),
      item('Windows Server for a domain controller', server.windows, design.outside),
    ],
    setup: [
      workItem(parts.hours - machines * money.hoursPerVm, money, 'setup'),
      migrationItem(machines, money),
    ],
    running: [
      staffItem(
        'Administration of a host or domain controller',
        money.administrator / money.serversPerAdministrator,
        parts.computers,
      ),
      staffItem(
        'Administration of a running machine',
        money.administrator / money.vmsPerAdministrator,
        parts.machines,
      ),
      item('Rack unit', money.rackUnit, parts.rackUnits),
      item('Kilowatt, with cooling', electricityOf(1_000, money), parts.watts / 1_000),
    ],
  };
};

/** What is `owned` is not bought again, but still has to be run. */
export const itemsOf = (
  design: Design,
  owned: Design | undefined,
  pricing: Pricing,
): Partial<Record<BillLine['key'], BillItem[]>> => {
  const [needed, had] = [partsOf(design, pricing), owned && partsOf(owned, pricing)];
  const old = new Map(had?.hosts.map((host) => [host.name, host]));
  const hosts = needed.hosts.map((host) => {
    const { ramGB, localMB, price } = host;
    const was = old.get(host.name);
    const cores = pricing.basis.priceYear === 2008 ? host.logicalCpus : coresOf(host);
    if (!was)
      return item(
        `Host, ${cores} cores, ${formatCount(ramGB)} GB${localMB ? `, ${formatMB(localMB)} of local disks` : ''}`,
        price,
      );
    const added = [
      ramGB > was.ramGB && `${formatCount(ramGB - was.ramGB)} GB`,
      (localMB ?? 0) > (was.localMB ?? 0) && `mirrored disks for ${formatMB(localMB!)}`,
    ];
    return item(
      `Upgrade of a host with ${added.filter(Boolean).join(' and ') || 'drives'}`,
      price - was.price,
    );
  });
  const arrays = needed.arrays.map((one, i) =>
    had?.arrays[i] ? item('Parts for the array', one.unitPrice - had.arrays[i].unitPrice) : one,
  );
  return {
    hosts: less(hosts),
    storage: less([...arrays, ...needed.drives], had?.drives),
    network: less(needed.network, had?.network),
    licenses: [...less(licenseItems(design, owned, pricing)), ...less(needed.licenses, had?.licenses)],
    setup: less(needed.setup, had?.setup),
    running: less(needed.running),
  };
};
