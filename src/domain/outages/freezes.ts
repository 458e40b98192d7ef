/**
 * Counts frozen time as downtime. To the rules, a virtual machine whose I/O is paused still runs, so its record has no
 * outage, and traces and drill scores count none. Its users still wait, so every view reads outages through this file.
 */
import type { VmId } from '../ids.ts';
import type { Freeze, OtherOutage, OutageLog } from '../records/outages.ts';
import { MAX_PAST_OUTAGES, type Outage, type ShownOutage, type Vm } from '../records/virtual-machines.ts';

export const NO_FREEZES: readonly Freeze[] = [];

const indexes = new WeakMap<object, Map<VmId, Freeze[]>>();

const byMachine = (freezes: readonly Freeze[]): Map<VmId, Freeze[]> => {
  if (!indexes.has(freezes))
    indexes.set(
      freezes,
      Map.groupBy(freezes, ({ vm }) => vm),
    );
  return indexes.get(freezes)!;
};

/** Extends an outage back to the start of the freeze that led to it. */
const extended = <O extends Outage>(outage: O, own: readonly Freeze[] | undefined): O & ShownOutage => {
  const before = own?.find(({ to, sequel }) => to === outage.from && sequel === 'sameCause');
  return before ? { ...outage, from: before.from, frozenUntil: outage.from } : outage;
};

/** Any other freeze is a separate outage. */
const separateFreezes = (freezes: readonly Freeze[]): (Freeze & ShownOutage)[] =>
  freezes.flatMap((freeze) => (freeze.sequel === 'sameCause' ? [] : { ...freeze, frozenUntil: freeze.to }));

const byEnd = (a: Outage, b: Outage): number =>
  Number(a.to === null) - Number(b.to === null) || a.to! - b.to!;

/** Returns the outages of any machines with their frozen time: in the order in which they ended, then those in progress. */
export const withFreezes = <O extends Outage & { vm: VmId }>(
  outages: readonly O[],
  freezes: readonly Freeze[],
): ((O | Freeze) & ShownOutage)[] => {
  const index = byMachine(freezes);
  return [
    ...outages.map((outage) => extended(outage, index.get(outage.vm))),
    ...separateFreezes(freezes),
  ].sort(byEnd);
};

/** Returns the outages of guest clusters and servers, and the freezes of applications as further ones. */
export const othersWithFreezes = ({
  others = [],
  applicationFreezes = [],
}: Pick<OutageLog, 'others' | 'applicationFreezes'>): (OtherOutage & ShownOutage)[] => [
  ...others,
  ...applicationFreezes.map((freeze) => ({ ...freeze, frozenUntil: freeze.to })),
];

export type ShownOutages = { outage: ShownOutage | null; pastOutages: ShownOutage[] };

/** Returns the recorded outages of a virtual machine, with their frozen time. */
export const shownOutagesOf = (vm: Vm, freezes: readonly Freeze[]): ShownOutages => {
  const own = byMachine(freezes).get(vm.id);
  if (!own) return vm;
  const recorded = [...vm.pastOutages.toReversed(), ...(vm.outage ? [vm.outage] : [])];
  const all = [...recorded.map((outage) => extended(outage, own)), ...separateFreezes(own)]
    .sort(byEnd)
    .reverse();
  return {
    outage: all.find(({ to }) => to === null) ?? null,
    pastOutages: all.filter(({ to }) => to !== null).slice(0, MAX_PAST_OUTAGES),
  };
};

/**
 * Returns the part of an outage after its freeze, which the rules know and the events explain. A mere freeze is
 * returned unchanged.
 */
export const afterFreeze = <O extends ShownOutage>(outage: O): O =>
  typeof outage.frozenUntil === 'number' && outage.frozenUntil !== outage.to
    ? { ...outage, from: outage.frozenUntil }
    : outage;
