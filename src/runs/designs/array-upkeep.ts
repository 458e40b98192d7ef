/**
 * No export tells what an array and its switches are, or what they cost to keep. A guess would be the only reason to give
 * most arrays up, so the bills of an import leave their support, racks and power out.
 */
import { amountText } from '../../domain/money/amount-text.ts';
import { type Design, devicesOf } from '../../domain/money/designs.ts';
import { linesOf } from '../../domain/targets/bill.ts';
import type { Bill, BillLine } from '../../domain/targets/table.ts';
import { sumOf } from '../../format/numbers.ts';
import { assumes, type Baseline, unquoted } from './baseline.ts';

/** For a design on the present hardware. */
export const usesOwnedArray = (design: Design, { owned, imported }: Baseline): boolean =>
  imported !== undefined &&
  !assumes(imported, 'hosts') &&
  [design, owned].every((it) => devicesOf(it).length > 0);

/** The lines of all else, as new and at list prices. Drives that are added to an array are part of it. */
export const linesBesideArray = (design: Design, { open, owned, pricing }: Baseline): BillLine[] => {
  const arrays = devicesOf(design).slice(0, devicesOf(owned).length);
  const switches = new Set(
    design.pools
      .flatMap(({ hosts, needsDatacenter }) => (needsDatacenter ? [] : hosts))
      .flatMap(({ ports }) => ports.flatMap((it) => (it.use === 'storage' ? it.switch : []))),
  );
  const pools = design.pools.map((pool) => ({
    ...pool,
    hosts: pool.hosts.map((host) => ({
      ...host,
      localMB: host.localMB ?? null,
      ports: host.ports.map((it) => (switches.has(it.switch) ? { ...it, switch: null } : it)),
    })),
  }));
  return linesOf(
    {
      ...design,
      pools,
      arrays: design.arrays.filter(
        (it) => !arrays.some((own) => own === it || (own.id === it.id && it.drivesMB)),
      ),
    },
    { open },
    unquoted(pricing),
  );
};

export const withoutArrayUpkeep = (
  lines: readonly BillLine[],
  design: Design,
  baseline: Baseline,
): BillLine[] => {
  const others = linesBesideArray(design, baseline);
  return lines.map((line) => {
    const other = others.find(({ key }) => key === line.key)!;
    if (line.key === 'support') return { ...other, label: `${other.label}, array excluded` };
    return line.key === 'running' ? other : line;
  });
};

export const supportedIn = (asNew: readonly BillLine[]): Bill['supported'] =>
  Object.fromEntries(
    asNew.flatMap(({ key, now }) => (['hosts', 'storage', 'network'].includes(key) ? [[key, now]] : [])),
  );

export const arrayText = (baseline: Baseline): string => {
  const { open, owned, pricing } = baseline;
  const [all, others] = [linesOf(owned, { open }, unquoted(pricing)), linesBesideArray(owned, baseline)].map(
    (lines) => sumOf(lines, (it) => it.perYear),
  );
  return `Support, racks and power for an owned array and its switches are not in the files, and not counted; for new ones, they cost ${amountText(all - others, pricing.money.currency)} a year.`;
};
