/** The actions behind the button of a problem. */
import type { VmId } from '../../../simulation/domain/ids.ts';
import { setsNeededBy } from '../../../simulation/domain/roles/sets.ts';
import { roleOf } from '../../../simulation/domain/roles/settings.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import type { ProblemRemedy } from './problem.ts';

export type RemedyAction =
  | Extract<ProblemRemedy, { args: unknown }>
  | { name: Extract<ProblemRemedy, { vms: unknown }>['name']; args: { vm: VmId } };

/**
 * Sorts machines so that those in needed sets start first. Starting a group also starts the sets that it needs, which
 * would then refuse their own start.
 */
const neededFirst = (ids: readonly VmId[], { vms, groups }: Tables): VmId[] => {
  const inSets = [...groups.values()].filter(({ role }) => role?.inSet).map(roleOf);
  const countOf = (vm: VmId) => {
    const id = vms.get(vm)?.group;
    const group = id && groups.get(id);
    return group?.role?.needsSets ? setsNeededBy(roleOf(group), inSets).size : 0;
  };
  const counts = new Map(ids.map((vm) => [vm, countOf(vm)]));
  return ids.toSorted((a, b) => counts.get(a)! - counts.get(b)!);
};

/**
 * Returns the actions for a remedy. Virtual machines that share a LUN are started as a group, because the group refuses
 * another start while one is in progress.
 */
export const remedyActionsOf = (remedy: ProblemRemedy, tables: Tables): RemedyAction[] => {
  if ('args' in remedy) return [remedy];
  const { name } = remedy;
  const groupOf = (vm: VmId) => (name === 'startVm' && tables.vms.get(vm)?.group) || null;
  const vms = name === 'startVm' ? neededFirst(remedy.vms, tables) : remedy.vms;
  return [...Map.groupBy(vms, (vm) => groupOf(vm) ?? vm).values()].map(([vm, ...others]) =>
    others.length === 0 ? { name, args: { vm } } : { name: 'onlineGroup', args: { group: groupOf(vm)! } },
  );
};
