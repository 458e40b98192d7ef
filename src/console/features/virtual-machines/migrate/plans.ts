/** Migration plans: all selected machines go to one node, or each goes to its best node. */
import { moveOf, moveText, type VmDestination } from '../../../../simulation/domain/forecasts/forecast.ts';
import type { HostId, VmId } from '../../../../simulation/domain/ids.ts';
import type { Ratings } from '../../../../simulation/domain/load/placement.ts';
import { targetChoicesOf, vmsNeedingAction, takesAny, type TargetChoice } from './choices.ts';
import type { MigrationMethod } from '../details/phases.ts';

type ChoicesInput = Parameters<typeof targetChoicesOf>;

/**
 * A host id, or the moves of a plan that spreads the machines. Encoding the moves ensures that the plan the user read
 * is the one that is sent.
 */
export type PlanId = string;

/** The plans for one migration method. */
export type MigrationPlans = {
  nodes: TargetChoice[];
  /** The plan that spreads the machines; null if it would use fewer than two nodes. */
  spread: PlanId | null;
  proposed: PlanId | null;
  /** Evaluates a plan in the current state: one choice for each node that it uses. */
  partsOf: (plan: PlanId | null) => TargetChoice[];
};

export const isSpread = (plan: PlanId | null): boolean => plan?.includes('>') ?? false;

const idOf = (moves: readonly VmDestination[]): PlanId => moves.map(moveText).join(' ');

export const migrationPlansOf = (
  vms: ChoicesInput[0],
  targets: ChoicesInput[1],
  freeMB: ChoicesInput[2],
  all: NonNullable<ChoicesInput[3]>,
  { kind, ratings }: { kind: MigrationMethod; ratings: Ratings },
): MigrationPlans => {
  const nodes = targetChoicesOf(vms, targets, freeMB, all, kind).map((choice) => ({
    ...choice,
    rating: ratings.items.find(({ host }) => host === choice.host),
  }));
  const bestRated = ratings.items.find(({ host }) => nodes.some((it) => it.host === host && takesAny(it)));
  const moves = ratings.spread[kind];
  const spreads = new Set(moves.map(({ to }) => to)).size > 1 ? idOf(moves) : null;
  const partsOf = (plan: PlanId | null): TargetChoice[] => {
    if (plan === null) return [];
    if (!isSpread(plan)) return nodes.filter(({ host }) => host === plan);
    const wanted = new Map<HostId, Set<VmId>>();
    for (const { vm, to } of plan.split(' ').map(moveOf))
      wanted.set(to, (wanted.get(to) ?? new Set()).add(vm));
    return [...wanted].flatMap(([host, ids]) => {
      const some = vms.map((vm, i) => ({ vm, answers: targets[i] })).filter(({ vm }) => ids.has(vm.id));
      return targetChoicesOf(
        some.map(({ vm }) => vm),
        some.map(({ answers }) => answers),
        freeMB,
        all,
        kind,
      ).filter((choice) => choice.host === host);
    });
  };
  return {
    nodes,
    spread: spreads,
    proposed: spreads ?? moves.at(0)?.to ?? bestRated?.host ?? null,
    partsOf,
  };
};

/** Returns one move for each machine, except those that move along with another. */
export const destinationsOf = (parts: readonly TargetChoice[]): VmDestination[] =>
  parts.flatMap((choice) => vmsNeedingAction(choice).map((vm) => ({ vm, to: choice.host })));
