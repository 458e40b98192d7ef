import { useState } from 'react';
import { useRatings } from '../../../api-hooks/placement.ts';
import { useCurrentAnswer } from '../../../api-hooks/use-current.ts';
import type { HostId, VmId } from '../../../../simulation/domain/ids.ts';
import type { DatacenterState } from '../../../store/datacenter-store.ts';
import { freeMemory, memoryOn } from '../../../store/selectors/hosts/host-memory.ts';
import { useDatacenter } from '../../../store/hooks.tsx';
import type { MigrationMethod } from '../details/phases.ts';
import { migrationPlansOf, type MigrationPlans } from './plans.ts';

/** Returns the machines that would move along to any of the targets. */
const alongIn = (targets: Parameters<typeof migrationPlansOf>[1]): VmId[] =>
  targets.flat().flatMap(({ along }) => along.map(({ vm }) => vm));

/** Returns the memory that migrates with each machine: its assigned memory, not its startup memory. */
const sizesOf = (ids: readonly VmId[], { tables, at }: DatacenterState) =>
  [...new Set(ids)].flatMap((id) => {
    const vm = tables.vms.get(id);
    const host = vm?.dynamicMemory && tables.hosts.get(vm.lastHost);
    const memory = host ? memoryOn(host, tables, at)[id] : undefined;
    return memory ? { id, ramMB: memory.assignedMB } : (vm ?? []);
  });

export type PlansByMethod = { quick: MigrationPlans; live: MigrationPlans };

/** Returns the migration plans of these machines for both methods. `ways` is null until they are known. */
export const useMigrationChoices = (ids: readonly VmId[]) => {
  const { data: answer = null, error } = useCurrentAnswer({
    key: ['migrationTargets', ids],
    load: (ask) =>
      Promise.all(ids.map(async (vm) => (await ask('migrationTargets', { params: { vm } })).items)),
  });
  // Keeps the last answer, so that the list, which holds the selection and the focus, survives a jump in time.
  const [last, keep] = useState(answer);
  if (answer !== null && answer !== last) keep(answer);
  const targets = answer ?? last;
  const placement = useRatings({ vms: ids });
  const [lastRatings, keepRatings] = useState(placement.ratings);
  if (placement.ratings && placement.ratings !== lastRatings) keepRatings(placement.ratings);
  const ratings = placement.ratings ?? lastRatings;
  const state = useDatacenter((all) => all);
  const vms = ids.flatMap((id) => {
    const vm = state.tables.vms.get(id);
    return vm ? { ...vm, antiAffinity: vm.group ? state.tables.groups.get(vm.group)?.antiAffinity : [] } : [];
  });
  const free = (id: HostId) => {
    const host = state.tables.hosts.get(id);
    return host?.power.kind === 'on' ? Math.max(0, freeMemory(host, state.tables)) : null;
  };
  const sized = sizesOf([...ids, ...alongIn(targets ?? [])], state);
  const complete = targets !== null && ratings !== undefined && vms.length === ids.length;
  const by = (kind: MigrationMethod): MigrationPlans =>
    migrationPlansOf(vms, targets ?? [], free, sized, { kind, ratings: ratings! });
  const ways: PlansByMethod | null = complete ? { quick: by('quick'), live: by('live') } : null;
  return { ways, placement, error: error ?? placement.error };
};
