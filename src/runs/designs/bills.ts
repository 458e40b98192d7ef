/** The bills of a design: with all bought or with the open datacenter owned, on Hyper-V or on VMware, and by cluster. */

import { type Design, type Pool, devicesOf } from '../../domain/money/designs.ts';
import { quoteWithSameDiscount } from '../../domain/money/same-discount.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { billOf, linesOf } from '../../domain/targets/bill.ts';
import { atShare, goodsIn } from '../../domain/targets/quote.ts';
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
import { sumOf } from '../../format/numbers.ts';
import { linesBesideArray, supportedIn, usesOwnedArray, withoutArrayUpkeep } from './array-upkeep.ts';
import { rowName, assumes, type Baseline, unquoted } from './baseline.ts';
import { poolsByCluster } from './clusters.ts';
import { keptIn, retiredBy, retiringLine } from './fewer-hosts.ts';
import { bareHosts, ownedFor } from './joined-hosts.ts';
import { licenseLine, NOTHING, rebuiltLines, tiedLicenses, upgradeLine } from './reuse-bill.ts';
import { type Way, buysHosts, vmwareCores, withPools, onSameHosts, LINES, keptLicenses } from './ways.ts';

export const withQuote = (file: Scenario, world: World, baseline: Baseline): Scenario =>
  baseline.pricing.money.quote === 0
    ? file
    : { ...file, money: { ...file.money, quote: quoteWithSameDiscount(openDesign(world), baseline) } };

/** The renewal is quoted for today's hosts. A datacenter that opens with others keeps the price per core. */
export const withRenewal = (file: Scenario, world: World, baseline: Baseline): Scenario => {
  const quoted = baseline.vmware.size > 0 && baseline.pricing.money.renewalQuote;
  if (!quoted) return file;
  const share = vmwareCores(openDesign(world), baseline) / vmwareCores(baseline.owned, baseline);
  return { ...file, money: { ...file.money, renewalQuote: Math.round(share * quoted) } };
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

const atList = (baseline: Baseline): Baseline => ({ ...baseline, pricing: unquoted(baseline.pricing) });

/** An owner pays this share for what is bought. The support of hardware stays as it is. */
const shareIn = ({ pricing: { money }, listPrice }: Baseline): number =>
  money.quote > 0 && listPrice > 0 ? money.quote / listPrice : 1;

/** Unlike an import, a datacenter file tells all that its owner has and pays today. */
export const ownersBill = (design: Design, source: Source, quoted: Baseline): Bill => {
  const [baseline, share] = [atList(quoted), shareIn(quoted)];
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
    listed: goodsIn(lines),
    ...billOf(
      atShare(lines, share).toSpliced(
        lines.findIndex(({ key }) => key === 'support'),
        0,
        retiring,
      ),
      money.termYears,
    ),
    perYearToday: today.perYear,
    linesToday: today.lines,
    ifTied: baseline.isOutdated
      ? 0
      : Math.round(share * (tiedLicenses(design, baseline, kept) - licenses.now)),
  };
};

/** Without the upgrade of Windows, which each design has as its own line. */
const stillDueIn = (baseline: Baseline): number => {
  const { pricing, owned, isOutdated, imported } = baseline;
  const { stillDue } = pricing.money;
  return stillDue > 0 && isOutdated && !imported
    ? stillDue - atShare([upgradeLine(owned, atList(baseline))], shareIn(baseline))[0].now
    : stillDue;
};

/** Of `one` part of a design, or all of it. `owned` is only for an import. */
const partLines = (
  { design, source, way }: { design: Design; source: Source; way: Way },
  one: Design,
  owned: Design | undefined,
  baseline: Baseline,
): BillLine[] => {
  const { pricing } = baseline;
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
  return keeps && usesOwnedArray(one, baseline) ? withoutArrayUpkeep(lines, one, baseline) : lines;
};

export const billsOf = (
  design: Design,
  { world, source }: { world: World; source: Source },
  way: Way,
  baseline: Baseline,
): Candidate['bills'] => {
  const { pricing, clusterOf } = baseline;
  const priced = (one: Design, owned?: Design) => {
    const lines = partLines({ design, source, way }, one, owned, owned ? atList(baseline) : baseline);
    return {
      ...billOf(owned ? atShare(lines, shareIn(baseline)) : lines, pricing.money.termYears),
      listed: goodsIn(lines),
    };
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
  const bought = whole();
  const asNew =
    pricing.money.quote > 0
      ? partLines({ design, source, way }, design, undefined, atList(baseline))
      : bought.lines;
  const supported = supportedIn(
    !buysHosts(way) && usesOwnedArray(design, baseline) ? linesBesideArray(design, baseline) : asNew,
  );
  return {
    bought: {
      ...bought,
      listed: goodsIn(asNew),
      ...(baseline.imported && { supported: supportedIn(bought.lines) }),
    },
    owned: withStillDue(
      baseline.imported ? { ...whole(baseline.owned), supported } : ownersBill(design, source, baseline),
      stillDueIn(baseline),
    ),
  };
};
