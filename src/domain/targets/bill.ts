/** What a design costs now and each year, as the lines of an order. The amounts are those of `money/plan.ts`. */

import { formatCount, formatMB, formatQuantity, formatPercent } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { amountText } from '../money/amount-text.ts';
import { coresOf } from '../money/core-licenses.ts';
import { ITEMS, ON_CALL, onCallPay } from '../money/design-price.ts';
import { type Design, devicesOf, DRIVE_MB, type HostSize, type Port } from '../money/designs.ts';
import { type DesignPrice, hasNextDayRepair, pricesOf, type Pricing } from '../money/plan.ts';
import { item, itemsOf, unrefunded, amountOf } from './bill-items.ts';
import { licenseText } from './licenses.ts';
import type { Bill, BillItem, BillLine } from './table.ts';

const countOf = ({ items }: DesignPrice, name: string): number =>
  items.find((it) => it.name === name)?.count ?? 0;

const hostsOf = ({ pools }: Design): HostSize[] => pools.flatMap(({ hosts }) => hosts);

const disksText = (hosts: readonly HostSize[]): string =>
  `local disks for ${formatMB(sumOf(hosts, ({ localMB }) => localMB ?? 0))}${hosts.length > 1 ? ' in all' : ''}`;

export const hostsText = (hosts: readonly HostSize[], { basis }: Pricing): string => {
  const sizes = Map.groupBy(
    hosts,
    (host) =>
      `${basis.priceYear === 2008 ? host.logicalCpus : coresOf(host)} cores and ${formatCount(host.ramGB)} GB${host.localMB ? ', ' : ''}`,
  );
  return sizes.size > 2
    ? `${hosts.length} hosts of ${sizes.size} sizes, with ${formatMB(1_024 * sumOf(hosts, ({ ramGB }) => ramGB))} of memory in all`
    : Array.from(
        sizes,
        ([size, own]) =>
          `${formatQuantity(own.length, 'host')}${own.length > 1 ? ', each' : ''} with ${size}${own[0].localMB ? disksText(own) : ''}`,
      ).join('; ');
};

export const counted = (...parts: [count: number, one: string, many?: string][]): string =>
  parts.flatMap(([count, one, many]) => (count > 0 ? formatQuantity(count, one, many) : [])).join(', ');

const upgradeText = (hosts: readonly HostSize[], old: ReadonlyMap<HostSize['name'], HostSize>): string[] => {
  const moreGB = ({ name, ramGB }: HostSize) => ramGB - (old.get(name)?.ramGB ?? ramGB);
  const grown = hosts.filter((host) => moreGB(host) > 0);
  const moved = hosts.filter(
    ({ name, localMB }) => localMB && old.has(name) && localMB > (old.get(name)!.localMB ?? 0),
  );
  return [
    grown.length > 0 &&
      `${formatCount(sumOf(grown, moreGB))} GB more memory ${grown.length > 1 ? 'across' : 'in'} ${formatQuantity(grown.length, 'host')}`,
    moved.length > 0 && `${formatQuantity(moved.length, 'set')} of local disks`,
  ].filter((text) => text !== false);
};

const switchesFor = (use: Port['use'], design: Design | undefined): number =>
  new Set(
    (design ? hostsOf(design) : []).flatMap(({ ports }) =>
      ports.flatMap((it) => (it.use === use && it.switch) || []),
    ),
  ).size;

export const billOf = (all: readonly BillLine[], years: number): Bill => {
  const lines = all.filter(({ now, perYear }) => now + perYear > 0);
  const [now, perYear] = [sumOf(lines, (it) => it.now), sumOf(lines, (it) => it.perYear)];
  return { now, perYear, total: Math.round(now + years * perYear), lines };
};

const PARTS = {
  storage: [ITEMS.arrays, ITEMS.drives],
  network: [ITEMS.outside, ITEMS.switches, ITEMS.ports],
};

/** Our assumption, in US dollars for a machine and a year. */
const BACKUP = 300;

const yearly = (key: BillLine['key'], label: string, one: BillItem): BillLine => ({
  key,
  label,
  now: 0,
  perYear: Math.round(amountOf(one)),
  items: [one],
});

/** The running costs that a second copy causes have their own lines. */
const runningLines = (
  design: Design,
  all: Pick<BillLine, 'perYear' | 'items'>,
  { money }: Pricing,
): BillLine[] => {
  const ofCopy = [
    yearly(
      'site',
      `${design.sites > 2 ? 'Further sites' : 'Second site'}: room, switch, link`,
      item('Further site with its link', money.sitePerYear, design.sites - 1),
    ),
    yearly(
      'onCall',
      'On-call pay',
      item(`On-call pay, ${formatPercent(ON_CALL)} of a salary`, onCallPay(design, money)),
    ),
  ];
  return [
    {
      ...all,
      key: 'running',
      label: 'Administration, power and racks',
      now: 0,
      perYear: all.perYear - sumOf(ofCopy, (it) => it.perYear),
    },
    ...ofCopy,
    yearly(
      'backup',
      'Offsite backup',
      item('Backup of a machine', Math.round(BACKUP * money.exchangeRate), design.workloads.length),
    ),
  ];
};

/** A quote is for the `open` design, and changes all prices alike. What the design shares with `owned` is not bought again. */
export const linesOf = (
  design: Design,
  { open, owned }: { open: Design; owned?: Design },
  pricing: Pricing,
): BillLine[] => {
  const {
    designs: [, price, ...had],
    quoteShare,
    years,
  } = pricesOf([open, design, ...(owned ? [owned] : [])], pricing);
  const more = (of: (one: DesignPrice) => number) => Math.max(0, of(price) - sumOf(had, of));
  const count = (name: string) => more((it) => countOf(it, name));
  const [storage, network] = [PARTS.storage, PARTS.network].map(
    (names) =>
      ({ items }: DesignPrice) =>
        Math.round(quoteShare * sumOf(items, ({ name, amount }) => (names.includes(name) ? amount : 0))),
  );
  const [hosts, old] = [
    hostsOf(design),
    new Map((owned ? hostsOf(owned) : []).map((host) => [host.name, host])),
  ];
  const added = hosts.filter(({ name }) => !old.has(name));

  const sizes = new Set(
    design.arrays.flatMap(({ drivesMB, disks }) =>
      drivesMB ? Number(((3.84 * drivesMB) / DRIVE_MB / disks).toFixed(2)) : [],
    ),
  );
  const drive = sizes.size === 1 ? ` of ${[...sizes][0]} TB` : '';

  const [forStorage, forHeartbeat] = (['storage', 'cluster'] as const).map((use) =>
    Math.max(0, switchesFor(use, design) - switchesFor(use, owned)),
  );

  const array = devicesOf(design).at(-1);
  const space = ` for ${formatMB(array?.capacityMB ?? 0)}${array?.holds === 'guestClusters' ? ', which guest clusters share' : ''}`;

  const listed = itemsOf(design, owned, pricing);
  const once = (key: BillLine['key'], label: string, of: (one: DesignPrice) => number): BillLine => ({
    key,
    label,
    // With a quote, equal parts of two designs can differ by rounding.
    now: listed[key]!.length > 0 ? more(of) : 0,
    items: listed[key]!.map((it) => (key === 'setup' ? it : { ...it, unitPrice: quoteShare * it.unitPrice })),
    perYear: 0,
  });
  return [
    once(
      'hosts',
      [hostsText(added, pricing), ...upgradeText(hosts, old)].filter(Boolean).join('; '),
      (it) => it.hardware - storage(it) - network(it),
    ),
    once(
      'storage',
      counted(
        [
          count(ITEMS.arrays),
          `array${space}`,
          `arrays for ${formatMB(sumOf(devicesOf(design).slice(-count(ITEMS.arrays)), (it) => it.capacityMB))} in all`,
        ],
        [count(ITEMS.drives), `drive${drive}`, `drives${drive}`],
      ) || 'Parts for the array',
      storage,
    ),
    once(
      'network',
      counted(
        [
          count(ITEMS.outside),
          hosts.length === 1
            ? 'domain controller, so that office logons and DNS outlast the host'
            : 'domain controller',
          'domain controllers',
        ],
        [forStorage, 'storage switch', 'storage switches'],
        [forHeartbeat, 'heartbeat switch', 'heartbeat switches'],
        [count(ITEMS.switches) - forStorage - forHeartbeat, 'additional switch', 'additional switches'],
        [count(ITEMS.ports), 'port'],
      ),
      network,
    ),
    once(
      'licenses',
      licenseText(design, owned, pricing),
      (it) => it.licenses + (it === price ? Math.round(quoteShare * unrefunded(design, owned, pricing)) : 0),
    ),
    once('setup', old.size > 0 ? 'Setup' : 'Setup and migration', (it) => it.setup),
    {
      key: 'support',
      label: `${hasNextDayRepair(pricing.money) ? 'Next-day' : 'Four-hour'} hardware support`,
      now: 0,
      perYear: price.support / years,
      items: [
        item(
          `Support, per ${amountText(1_000, pricing.money.currency)} of hardware at ${quoteShare === 1 ? 'list' : 'quoted'} price`,
          hasNextDayRepair(pricing.money)
            ? (1_000 * price.support) / years / price.hardware
            : 10 * pricing.money.supportPercent,
          price.hardware / 1_000,
        ),
      ],
    },
    ...runningLines(design, { perYear: price.running / years, items: listed.running! }, pricing),
  ];
};
