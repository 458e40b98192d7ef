/** The actions behind the button of a problem. */
import type { GroupId, VmId } from '../domain/ids.ts';
import type { Tables } from '../store/datacenter-store.ts';
import type { Remedy } from './trouble.ts';

export type RemedyAction =
  | Extract<Remedy, { args: unknown }>
  | { name: Extract<Remedy, { vms: unknown }>['name']; args: { vm: VmId } }
  | { name: 'onlineGroup'; args: { group: GroupId } };

/** Virtual machines that share a LUN are started as their group: while one of them starts, it refuses the next. */
export const actionsOf = (remedy: Remedy, { vms }: Tables): RemedyAction[] => {
  if ('args' in remedy) return [remedy];
  const { name } = remedy;
  const groupOf = (vm: VmId) => (name === 'startVm' && vms.get(vm)?.group) || null;
  return [...Map.groupBy(remedy.vms, (vm) => groupOf(vm) ?? vm).values()].map(([vm, ...others]) =>
    others.length === 0 ? { name, args: { vm } } : { name: 'onlineGroup', args: { group: groupOf(vm)! } },
  );
};
