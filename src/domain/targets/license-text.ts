/** The licenses of a bill as they are ordered: by edition, and with every set of Standard counted. */
import { formatCount } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { type Licensed, licensesOf } from '../money/core-licenses.ts';
import { asLicensed, type Design } from '../money/designs.ts';
import type { Money } from '../money/money.ts';

const summed = (all: readonly Licensed[]): Licensed[] =>
  Array.from(
    Map.groupBy(all, ({ edition }) => edition),
    ([edition, own]) => ({ edition, cores: sumOf(own, ({ cores }) => cores) }),
  ).filter(({ cores }) => cores !== 0);

const editionsText = (all: readonly Licensed[]): string =>
  all.map(({ edition, cores }) => `${edition}, ${formatCount(cores)} cores`).join(' + ');

export const licenseText = (design: Design, owned: Design | undefined, money: Money): string => {
  const [needed, had] = [design.pools, owned?.pools ?? []].map((pools) =>
    pools.flatMap((pool) => (pool.hosts[0].isEsx ? [] : licensesOf(asLicensed(pool), money))),
  );
  const bought = (['windows', 'systemCenter'] as const).map((product) =>
    summed([
      ...needed.flatMap((it) => it[product]),
      ...had.flatMap((it) => it[product]).map((it) => ({ ...it, cores: -it.cores })),
    ]),
  );
  const credit = bought.flat().some(({ cores }) => cores < 0) ? ', less licenses replaced' : '';
  const [windows, center] = bought.map((all) => editionsText(all.filter(({ cores }) => cores > 0)));
  if (windows === center)
    return windows ? `Windows Server and System Center ${windows}${credit}` : 'Licenses';
  return (
    [windows && `Windows Server ${windows}`, center && `System Center ${center}`].filter(Boolean).join('; ') +
    credit
  );
};
