/** Recommends the cheapest design that meets the targets. Failure rates play no part. */

import type { Inquiry } from './questions/inquiry.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { type JudgedOutcome, type OutcomeCells, outcomeCellsOf, missedTargetsIn } from './judge.ts';
import { isStillDue } from './still-due.ts';
import {
  replacesHosts,
  isSmaller,
  closesSite,
  hasPlaceholder,
  isOnNewHosts,
  type Bill,
  type DesignCandidate,
  type DesignTable,
} from './table.ts';
import type { DesignFamily } from '../../../simulation/domain/business-figures/designs.ts';
import {
  TARGET_ROWS,
  TARGET_STEPS,
  RETAINABLE_ASSETS,
  type TargetRow,
  type Targets,
  type RetainableAsset,
} from '../../../simulation/domain/targets/targets.ts';
import { upgradeIn } from './upgrade.ts';

/** Without `keepsStorage`, an import keeps its storage unless no design then meets the targets. */
export type Requirements = {
  targets: Targets | null;
  alreadyOwned: boolean;
  keepsStorage?: boolean | null;
  keepsPlatform?: boolean;
};

export type ColumnKey = DesignFamily | 'yours' | 'fixed' | 'fewer' | 'stay' | 'sameHosts' | 'newHosts';

/** Display this `name` and `caption`: those of the design ignore what is owned. */
export type DesignColumn = {
  key: ColumnKey;
  name: string;
  caption: string;
  design: DesignCandidate;
  bill: Bill;
  cells: OutcomeCells;
  missed: TargetRow[];
  /** The assets that the design replaces although they must be kept. */
  breaks: RetainableAsset[];
};

/** `recommended`, `closest` and `fixed` are null until there are targets and the table is complete. */
export type Recommendation = Pick<Requirements, 'targets' | 'alreadyOwned'> &
  Omit<DesignTable, 'designs'> & {
    /** Each shows the cheapest of its designs with the fewest misses. */
    columns: DesignColumn[];
    /**
     * `all`: every design that may be recommended, even if no column shows it. `excluded`: those that replace an asset
     * that must be kept.
     */
    all: DesignColumn[];
    excluded: DesignColumn[];
    /** Whether each asset must be kept; absent if no design replaces it. */
    keeps: Partial<Record<RetainableAsset, boolean>>;
    /**
     * The open datacenter, and the same with the cheapest fixes that gain the most targets, if any do. The placeholder of
     * an import is not among `all`, and has no results.
     */
    yours: DesignColumn;
    fixed: DesignColumn | null;
    recommended: DesignColumn | null;
    /** If no design meets the targets: the closest one, and the strictest eased targets that it would meet. */
    closest: DesignColumn | null;
    attainable: Partial<Targets> | null;
    /** The questions about an import, which its caller adds once the answers have been tried. */
    inquiry?: Inquiry | undefined;
  };

const LAYOUTS = {
  bought: ['host', 'standby', 'cluster', 'replica', 'yours'],
  owned: ['yours', 'fixed', 'fewer', 'host', 'standby', 'cluster', 'replica'],
  vmware: ['stay', 'sameHosts', 'newHosts'],
} satisfies Record<string, ColumnKey[]>;
type Layout = keyof typeof LAYOUTS;

const MAX_COLUMNS = 5;

const headOf = (design: DesignCandidate, layout: Layout): Pick<DesignColumn, 'key' | 'name' | 'caption'> => {
  const { source, family, name, caption } = design;
  const rest = caption[0].toLowerCase() + caption.slice(1);
  if (layout === 'vmware') {
    if (design.staysOnVmware) return { key: 'stay', name: 'Stay on VMware', caption };
    return isOnNewHosts(design)
      ? { key: 'newHosts', name: 'Move, new hosts', caption: design.rebuilt ? caption : `${name}, ${rest}` }
      : { key: 'sameHosts', name: 'Move, same hosts', caption };
  }
  if (design.isProposed) return { key: 'yours', name: 'Assumed hosts', caption };
  if (layout === 'bought') return { key: source.kind === 'open' ? 'yours' : family, name, caption };
  if (
    source.kind === 'open' &&
    !design.additions &&
    !isStillDue(design.bills.owned) &&
    upgradeIn(design.bills.owned) > 0
  )
    return { key: 'yours', name: 'Yours, upgraded', caption };
  if (source.kind === 'open' && (design.bills.owned.now > 0 || design.additions))
    return { key: 'yours', name: 'Yours, as planned', caption };
  if (source.kind === 'open')
    return { key: 'yours', name: 'Yours, unchanged', caption: 'Running costs only' };
  // Fewer nodes on the present array must not share their column with the pool that would replace it.
  const { rebuilt, shape } = design;
  if (
    rebuilt?.added === 0 &&
    rebuilt.kept < rebuilt.of &&
    family === 'cluster' &&
    shape.storage === 'array' &&
    source.kind === 'new' &&
    source.reuses!.arrays > 0
  )
    return { key: 'fewer', name: `${name}, array`, caption };
  return source.kind === 'fixed'
    ? { key: isSmaller(source) ? 'fewer' : 'fixed', name, caption }
    : { key: family, name, caption: design.rebuilt ? caption : `New, ${rest}` };
};

/** On a tie the first wins, so that nothing replaces the open datacenter without a gain. */
export const bestOf = (columns: readonly DesignColumn[]): DesignColumn | null =>
  columns
    .toSorted(
      (a, b) =>
        a.breaks.length - b.breaks.length || a.missed.length - b.missed.length || a.bill.total - b.bill.total,
    )
    .at(0) ?? null;

/** Whether the open datacenter is among the designs, which the placeholder of an import is not. */
export const comparesYours = ({ all, excluded, yours }: Recommendation): boolean =>
  all.includes(yours) || excluded.includes(yours);

/** The design to describe while none is chosen: the open datacenter, or for a placeholder the first new cluster. */
export const referenceIn = (result: Recommendation): DesignColumn =>
  comparesYours(result)
    ? result.yours
    : (result.columns.find(({ design }) => design.hasCluster) ?? result.columns[0]);

/** Picks a column's design. One that has not been simulated has no misses yet, and must not displace one that has. */
const leadOf = (own: readonly DesignColumn[]): DesignColumn | undefined =>
  bestOf(own.filter(({ cells }) => TARGET_ROWS.every((row) => cells[row]))) ??
  own.toSorted((a, b) => a.bill.total - b.bill.total).at(0);

/** Whether a newly built design duplicates the open datacenter (after "Use this design"), or the same with fixes. */
const repeats = ({ design, bill, cells, missed }: DesignColumn, own: DesignColumn): boolean =>
  design.source.kind === 'new' &&
  own.design.source.kind !== 'new' &&
  design.family === own.design.family &&
  bill.total === own.bill.total &&
  (missed.length >= own.missed.length || TARGET_ROWS.some((row) => !cells[row]));

/** Whether a design buys new hosts for what the owned ones do for less. */
const isNeedless = ({ design, bill, missed }: DesignColumn, all: readonly DesignColumn[]): boolean =>
  replacesHosts(design.source) &&
  bill.perYearToday !== undefined &&
  all.some(
    (own) =>
      own.design.source.kind !== 'new' &&
      own.design.family === design.family &&
      own.design.shape.storage === design.shape.storage &&
      own.bill.total < bill.total &&
      TARGET_ROWS.every((row) => own.cells[row]) &&
      own.missed.every((row) => missed.includes(row)),
  );

/** Returns the columns. `best` is always one of them. */
const shownOf = (
  all: readonly DesignColumn[],
  { yours, best }: { yours: DesignColumn; best: DesignColumn | null },
  layout: Layout,
): DesignColumn[] => {
  const useful = all.filter(({ key, missed }) => key !== 'fixed' || missed.length < yours.missed.length);
  const leads = LAYOUTS[layout].flatMap((key) =>
    key === best?.key ? best : (leadOf(useful.filter((one) => one.key === key)) ?? []),
  );
  const isRedundant = (one: DesignColumn) => leads.some((own) => repeats(one, own)) || isNeedless(one, leads);
  const columns = leads.filter((one) => layout === 'vmware' || one === best || !isRedundant(one));
  const dropped = (['host', 'standby', 'cluster'] as const)
    .flatMap((key) => columns.filter((one) => one.key === key && key !== (best ?? bestOf(all)!).key))
    .slice(0, Math.max(0, columns.length - MAX_COLUMNS));
  return columns.filter((one) => !dropped.includes(one));
};

const missesMore = ({ missedServices = [] }: JudgedOutcome, today: JudgedOutcome): boolean =>
  missedServices.some((name) => !today.missedServices?.includes(name));

/** Only an owner can retire hosts, and none would do so to miss a further target, or to wait too long for a repair. */
const isWorthComparing = (
  { design, missed, cells }: DesignColumn,
  yours: DesignColumn,
  { alreadyOwned, targets }: Requirements,
): boolean =>
  !isSmaller(design.source) ||
  (alreadyOwned &&
    targets !== null &&
    missed.every((row) => yours.missed.includes(row) && !missesMore(cells[row]!, yours.cells[row]!)) &&
    (!missed.includes('host') || (cells.host!.status === 'missed' && cells.host!.assumed.length === 0)));

const stepFor = (ms: number | null): number | null =>
  TARGET_STEPS.find((minutes) => ms !== null && minutes * MINUTE >= ms) ?? null;

/** The targets of a service are eased in Setup, not here. */
const attainableBy = ({ cells, missed }: DesignColumn): Partial<Targets> | null => {
  if (missed.some((row) => cells[row]!.target.isOwn)) return null;
  const eased: Partial<Targets> = {};
  for (const row of missed) {
    const { downtimeMs, isTooLong, overload } = cells[row]!;
    if (isTooLong || downtimeMs === null)
      eased[`${row}Minutes`] = stepFor(downtimeMs && Math.max(downtimeMs, overload?.ms ?? 0));
  }
  const lost = TARGET_ROWS.flatMap((row) => (cells[row]!.losesTooMuch ? cells[row]!.lostWorkMs : []));
  return lost.length > 0 ? { ...eased, lostWorkMinutes: stepFor(Math.max(...lost)) } : eased;
};

/** The target, in minutes, that the worst missed row would need. */
const longestStep = ({ cells, missed }: DesignColumn): number =>
  Math.max(...missed.map((row) => stepFor(cells[row]!.downtimeMs) ?? Number.MAX_SAFE_INTEGER));

/**
 * Returns a design with the present hosts that is cheaper than the best, and misses only targets whose result the files
 * leave unknown, or any design that lacks only a backup store. That is no reason to buy other hosts.
 */
export const untestedIn = (all: readonly DesignColumn[]): DesignColumn | null => bestOf(allUntestedIn(all));

const allUntestedIn = (all: readonly DesignColumn[]): DesignColumn[] => {
  const best = bestOf(all)!;
  const cheaper = best.missed.length === 0 ? all.filter(({ bill }) => bill.total < best.bill.total) : [];
  return cheaper.filter(({ design, missed, cells }) =>
    missed.every((row) => {
      const { status, lacksStore, target } = cells[row]!;
      const isTooLate = (lacksStore?.replaceMs ?? 0) > (target.minutes ?? Infinity) * MINUTE;
      return status === 'unknown' && !isTooLate && (design.clusters ?? lacksStore);
    }),
  );
};

/**
 * Returns the designs whose remaining failures can still change a column. Proving that none meets the targets takes all
 * designs.
 */
export const contendersIn = ({ all, excluded }: Recommendation): DesignCandidate[] => {
  const byKey = Map.groupBy([...all, ...excluded], ({ key }) => key);
  const contenders = [
    ...Array.from(byKey.values(), (own) => bestOf(own)!),
    ...allUntestedIn(all),
    // Their results decide their column.
    ...[...all, ...excluded].filter(({ design }) => closesSite(design.source)),
    ...(bestOf(all)!.missed.length > 0 ? all : []),
  ];
  return contenders.flatMap(({ design, cells }) => (TARGET_ROWS.every((row) => cells[row]) ? [] : design));
};

/** Like `contendersIn`, for the recommended design alone. */
export const favoritesIn = ({ all, targets, hasOwnTargets }: Recommendation): DesignCandidate[] =>
  [bestOf(all)!, ...allUntestedIn(all)].flatMap(({ design, cells }) =>
    bestOf(all)!.missed.length > 0 ||
    TARGET_ROWS.every((row) => cells[row] ?? (targets?.[`${row}Minutes`] === null && !hasOwnTargets))
      ? []
      : design,
  );

const keepsIn = (columns: readonly DesignColumn[], requirements: Requirements): Recommendation['keeps'] => {
  const platform = requirements.keepsPlatform ?? false;
  const canStay = ({ design: { clusters, replaces }, missed }: DesignColumn) =>
    clusters && missed.length === 0 && !replaces.storage && !(platform && replaces.platform);
  const isReplaced = (kept: RetainableAsset) => columns.some(({ design }) => design.replaces[kept]);
  return {
    ...(requirements.alreadyOwned &&
      isReplaced('storage') && { storage: requirements.keepsStorage ?? columns.some(canStay) }),
    ...(isReplaced('platform') && { platform }),
  };
};

export const recommend = ({ designs, ...table }: DesignTable, requirements: Requirements): Recommendation => {
  const { targets, alreadyOwned } = requirements;
  const paid = alreadyOwned ? 'owned' : 'bought';
  const isPlaceholder = hasPlaceholder(designs);
  const layout = designs.some(({ staysOnVmware }) => staysOnVmware)
    ? 'vmware'
    : isPlaceholder
      ? 'bought'
      : paid;
  const judgedAll = designs
    .filter(({ rebuilt }) => alreadyOwned || !rebuilt)
    .map((design): DesignColumn => {
      const cells = outcomeCellsOf(design.outcomes, targets);
      const bill = design.bills[paid];
      return { ...headOf(design, layout), design, bill, cells, missed: missedTargetsIn(cells), breaks: [] };
    });
  const [yours] = judgedAll;
  const compared = judgedAll.slice(isPlaceholder ? 1 : 0).flatMap((one) => {
    if (isWorthComparing(one, yours, requirements)) return one;
    // The column for one site must not buy hosts that are already owned.
    const standsForOneSite =
      alreadyOwned &&
      closesSite(one.design.source) &&
      one.missed.includes('site') &&
      !one.missed.includes('host') &&
      one.design.hasCluster;
    return standsForOneSite ? { ...one, key: one.design.family } : [];
  });
  const keeps = keepsIn(compared, requirements);
  for (const one of compared)
    one.breaks = RETAINABLE_ASSETS.filter((it) => keeps[it] && one.design.replaces[it]);
  const [all, excluded] = [true, false].map((is) =>
    compared.filter(({ breaks }) => (breaks.length === 0) === is),
  );
  const best = targets && table.isComplete ? (untestedIn(all) ?? bestOf(all)) : null;
  const columns = shownOf(compared, { yours, best }, layout);
  const recommended = best?.missed.length === 0 ? best : null;
  const near =
    best && !recommended
      ? columns.filter((one) => all.includes(one) && one.missed.length === best.missed.length)
      : [];
  const closest =
    (best && untestedIn(all)) ??
    near.toSorted((a, b) => longestStep(a) - longestStep(b) || a.bill.total - b.bill.total).at(0) ??
    null;
  const gaining = compared.filter(
    ({ design, missed }) =>
      design.source.kind === 'fixed' &&
      !isSmaller(design.source) &&
      !design.staysOnVmware &&
      missed.length < yours.missed.length,
  );
  return {
    ...table,
    targets,
    alreadyOwned,
    columns,
    all,
    excluded,
    keeps,
    yours,
    fixed: best && bestOf(gaining),
    recommended,
    closest,
    attainable: closest && attainableBy(closest),
  };
};
