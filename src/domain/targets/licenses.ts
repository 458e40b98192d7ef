/** The licenses of a bill as they are ordered: by edition, and with every set of Standard counted. */
import { formatCount, formatQuantity } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { PACK_CORES, type Licensed, licensesOf } from '../money/core-licenses.ts';
import { asLicensed, type Design, type Pool } from '../money/designs.ts';
import type { Money } from '../money/money.ts';

const summed = (all: readonly Licensed[]): Licensed[] =>
  Array.from(
    Map.groupBy(all, ({ edition }) => edition),
    ([edition, own]) => ({ edition, cores: sumOf(own, ({ cores }) => cores) }),
  ).filter(({ cores }) => cores > 0);

/** Software Assurance is paid in advance for the term, and again after it. */
const editionsText = (all: readonly Licensed[], { termYears }: Money): string =>
  all
    .map(
      ({ edition, cores }) =>
        `${edition}${edition === 'Standard with Software Assurance' ? ` (due again in ${formatQuantity(termYears, 'year')})` : ''}, ${edition === 'Standard' && cores > PACK_CORES && cores % PACK_CORES === 0 ? `${cores / PACK_CORES}×${PACK_CORES}` : formatCount(cores)} cores`,
    )
    .join(' + ');

type Product = keyof ReturnType<typeof licensesOf>;

export const PRODUCTS: readonly Product[] = ['windows', 'systemCenter'];

export const packPrice = (product: Product, { edition }: Licensed, money: Money): number => {
  if (product === 'systemCenter')
    return edition === 'Standard' ? money.managementStandardToday : money.managementDatacenterToday;
  if (edition === 'Datacenter') return money.datacenterToday;
  return (
    money.standardToday * (edition === 'Standard' ? 1 : 1 + (money.termYears * money.assurancePercent) / 100)
  );
};

const TOO_DEAR = 1e12;

/** Prices with which a pool takes the cheapest edition, no Datacenter, only plain Standard, or only Datacenter. */
const CHOICES: readonly Partial<Money>[] = [
  {},
  { datacenterToday: TOO_DEAR, managementDatacenterToday: TOO_DEAR },
  { datacenterToday: TOO_DEAR, assurancePercent: TOO_DEAR },
  { standardToday: TOO_DEAR, managementStandardToday: TOO_DEAR },
];

/** No vendor refunds a license, so more of the edition that is owned can cost less than the edition that a new buyer would take. */
export const licensesToBuy = (
  product: Product,
  { needed, had }: Record<'needed' | 'had', readonly Pool[]>,
  money: Money,
): Licensed[] => {
  const of = (pools: readonly Pool[], prices: Money) =>
    pools.flatMap((pool) => licensesOf(asLicensed(pool), prices)[product]);
  const owned = of(had, money).map((it) => ({ ...it, cores: -it.cores }));
  const priceOf = (all: Licensed[]) => sumOf(all, (it) => it.cores * packPrice(product, it, money));
  return CHOICES.map((choice) => summed([...of(needed, { ...money, ...choice }), ...owned])).sort(
    (a, b) => priceOf(a) - priceOf(b),
  )[0];
};

export const licenseText = (design: Design, owned: Design | undefined, money: Money): string => {
  const [needed, had] = [design.pools, owned?.pools ?? []].map((pools) =>
    pools.filter(({ hosts }) => !hosts[0].isEsx),
  );
  const [windows, center] = PRODUCTS.map((product) =>
    editionsText(licensesToBuy(product, { needed, had }, money), money),
  );
  const servers = design.outside - (owned?.outside ?? 0);
  const isAlike = windows === center;
  const parts = [
    windows && `Windows Server ${isAlike ? 'and System Center ' : ''}${windows}`,
    !isAlike && center && `System Center ${center}`,
    servers > 0 && `Windows for ${formatQuantity(servers, 'domain controller')}`,
  ];
  return parts.filter(Boolean).join('; ') || 'Licenses';
};
