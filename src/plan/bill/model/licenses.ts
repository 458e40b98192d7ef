/** The licenses to buy for a bill, by edition, with every set of Standard counted. */
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import {
  PACK_CORES,
  licensesOf,
  coreLicenses,
  type CoreLicense,
} from '../../../simulation/domain/business-figures/core-licenses.ts';
import {
  asLicensed,
  type Design,
  type HostPool,
} from '../../../simulation/domain/business-figures/designs.ts';
import type { Money } from '../../../simulation/domain/business-figures/money.ts';
import type { Pricing } from '../../../simulation/domain/business-figures/design-price.ts';
import {
  earlyLicensesOf,
  earlyPrice,
  PRICE_LISTS,
} from '../../../simulation/domain/business-figures/price-lists.ts';
import { item, type BillItem } from './bill.ts';

const summed = (all: readonly CoreLicense[]): CoreLicense[] =>
  Array.from(
    Map.groupBy(all, ({ edition }) => edition),
    ([edition, own]) => ({ edition, cores: sumOf(own, ({ cores }) => cores) }),
  ).filter(({ cores }) => cores > 0);

/** Licenses are sold in packs of 16 and of 2 cores. */
const packsText = (cores: number): string => {
  const size = cores % PACK_CORES === 0 ? PACK_CORES : 2;
  return `${formatCount(cores / size)}×${size}`;
};

/** Software Assurance is paid in advance for the term, and again after it. */
const editionsText = (all: readonly CoreLicense[], { termYears }: Money): string =>
  all
    .map(
      ({ edition, cores }) =>
        `${edition}${edition === 'Standard with Software Assurance' ? ` for ${formatQuantity(termYears, 'year')}` : ''}, ${packsText(cores)} cores`,
    )
    .join(' + ');

type Product = keyof ReturnType<typeof licensesOf>;

const PRODUCTS: readonly Product[] = ['windows', 'systemCenter'];

const packPrice = (product: Product, { edition }: CoreLicense, money: Money): number => {
  if (product === 'systemCenter')
    return edition === 'Standard' ? money.managementStandardToday : money.managementDatacenterToday;
  if (edition === 'Datacenter') return money.datacenterToday;
  return (
    money.standardToday * (edition === 'Standard' ? 1 : 1 + (money.termYears * money.assurancePercent) / 100)
  );
};

const PROHIBITIVE = 1e12;

/** Software Assurance runs out, so it is never assumed to be owned. */
const PERPETUAL = { assurancePercent: PROHIBITIVE };

/**
 * Price overrides that make a pool choose, in turn: the cheapest edition, no Software Assurance, no Datacenter, only
 * plain Standard, only Datacenter.
 */
const CHOICES: readonly Partial<Money>[] = [
  {},
  PERPETUAL,
  { datacenterToday: PROHIBITIVE, managementDatacenterToday: PROHIBITIVE },
  { datacenterToday: PROHIBITIVE, assurancePercent: PROHIBITIVE },

  { standardToday: PROHIBITIVE, managementStandardToday: PROHIBITIVE },
];

const known = new WeakMap<Money, Money[]>();

/** Returns the figures with each of `CHOICES`. They are cached, because copying them takes longer than to price a bill. */
const choicesOf = (money: Money): Money[] =>
  known.get(money) ??
  known
    .set(
      money,
      CHOICES.map((choice) => ({ ...money, ...choice })),
    )
    .get(money)!;

type Needs = Record<'needed' | 'had', readonly HostPool[]>;

/**
 * Tries each choice of edition. Licenses are not refunded, so more of the owned edition can cost less than the edition
 * that a new buyer would take.
 */
const licensesToBuy = (product: Product, { needed, had }: Needs, money: Money): CoreLicense[] => {
  const of = (pools: readonly HostPool[], prices: Money) =>
    pools.flatMap((pool) => licensesOf(asLicensed(pool), prices)[product]);
  const choices = choicesOf(money);
  const perpetual = choices[CHOICES.indexOf(PERPETUAL)];
  const owned = of(had, perpetual).map((it) => ({ ...it, cores: -it.cores }));
  const priceOf = (all: CoreLicense[]) => sumOf(all, (it) => it.cores * packPrice(product, it, money));
  const [running, waiting] = [true, false].map((runs) => {
    const own = (hasEditionForAll: boolean) =>
      needed.flatMap((it) => (it.workloads.length > 0 === runs ? { ...it, hasEditionForAll } : []));
    return [...choices.map((prices) => of(own(false), prices)), of(own(true), perpetual)];
  });
  return running
    .flatMap((first) => waiting.map((second) => summed([...first, ...second, ...owned])))
    .reduce((cheapest, it) => (priceOf(it) < priceOf(cheapest) ? it : cheapest));
};

const EARLY_EDITIONS = ['Standard', 'Enterprise', 'Datacenter'] as const;

/** Like `licensesToBuy`, with the price list of 2008, where Datacenter is sold per socket and all else per host. */
const earlyLicensesToBuy = (needs: Needs, money: Money): BillItem[] => {
  const [needed, had] = [needs.needed, needs.had].map((pools) => pools.map(asLicensed));
  const [fresh, present] = [needed, had].map((pools) => earlyLicensesOf(pools, money));
  const count = (all: typeof fresh, less: typeof fresh = []) =>
    Object.fromEntries(
      EARLY_EDITIONS.map((edition) => [
        edition,
        Math.max(0, sumOf(all, (it) => it[edition] ?? 0) - sumOf(less, (it) => it[edition] ?? 0)),
      ]),
    );
  const [bought] = [count(fresh, present), count(earlyLicensesOf(needed, money, count(present)))].sort(
    (a, b) => earlyPrice(a, money) - earlyPrice(b, money),
  );
  return [
    ...EARLY_EDITIONS.map((edition) => ({
      label: `Windows Server ${edition}${edition === 'Datacenter' ? ' (per socket)' : ''}`,
      unitPrice: money[`windows${edition}`],
      quantity: bought[edition],
    })),
    { label: 'System Center', unitPrice: money.management, quantity: fresh.length - present.length },
  ].filter(({ quantity }) => quantity > 0);
};

const earlyParts = (items: readonly BillItem[]) => items.map(({ label, quantity }) => `${quantity} ${label}`);

const productParts = (of: (product: Product) => CoreLicense[], money: Money) => {
  const [windows, center] = PRODUCTS.map((product) => editionsText(of(product), money));
  const isAlike = windows === center;
  return [
    windows && `Windows Server ${isAlike ? 'and System Center ' : ''}${windows}`,
    !isAlike && center && `System Center ${center}`,
  ];
};

/** Guests of VMware need their own licenses, but its vSAN needs no Datacenter edition. */
const laterOrder = (needs: Needs, money: Money) => {
  const hasSubscription = ({ hosts }: HostPool) => hosts[0].isEsx && money.vsphereToday > 0;
  const [needed, had] = [needs.needed, needs.had].map((pools) =>
    pools
      .filter((it) => !hasSubscription(it))
      .map((it) => (it.hosts[0].isEsx ? { ...it, needsDatacenter: false } : it)),
  );
  const [subscribed, paid] = [needs.needed, needs.had].map((pools) =>
    sumOf(pools.filter(hasSubscription), (it) => coreLicenses(asLicensed(it), money)),
  );
  const bought = new Map(PRODUCTS.map((it) => [it, licensesToBuy(it, { needed, had }, money)]));
  const items = [...bought].flatMap(([product, all]) =>
    all.map((it): BillItem => ({
      label: `${product === 'windows' ? 'Windows Server' : 'System Center'} ${it.edition}, ${PACK_CORES} cores`,
      unitPrice: packPrice(product, it, money),
      quantity: it.cores / PACK_CORES,
    })),
  );
  return {
    parts: [...productParts((it) => bought.get(it)!, money), subscribed > paid && 'VMware'],
    items: [...items, item('VMware with the licenses of its guests', subscribed - paid)],
  };
};

/** `servers`: the number of additional domain controllers. */
export const licensesToOrder = (needs: Needs, servers: number, { money, basis }: Pricing) => {
  const early = basis.priceYear === 2008 && earlyLicensesToBuy(needs, money);
  const { parts, items } = early ? { parts: earlyParts(early), items: early } : laterOrder(needs, money);
  const { windows } = PRICE_LISTS[basis.priceYear].server(money);
  return {
    label: [...parts, servers > 0 && `Windows Standard for ${formatQuantity(servers, 'domain controller')}`]
      .filter(Boolean)
      .join('; '),
    items: [...items, item('Windows Server for a domain controller', windows, servers)],
  };
};

/**
 * No file gives the owned edition, so it is assumed. If it depended on the number of hosts, retiring some would turn
 * Standard into Datacenter for free.
 */
export const withAssumedEditions = (owned: Design): Design => ({
  ...owned,
  pools: owned.pools.map((pool) => ({ ...pool, hasEditionForAll: true })),
});
