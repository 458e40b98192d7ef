import { useState } from 'react';
import { useRatings } from '../../client/placement.ts';
import { useMigrationTargets } from '../../client/queries.ts';
import type { HostId, VmId } from '../../domain/ids.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { freeMemory, memoryOn } from '../../store/host-memory.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { shownState } from '../../store/node-state.ts';
import type { Kind } from './phases.ts';
import { plansOf, type Plans } from './plans.ts';

/** Everything that the answer depends on, as text: when it changes the API is asked again. */
const circumstances =
  (ids: readonly VmId[]) =>
  ({ tables }: DatacenterState): string => {
    const machines = ids.map((id) => {
      const vm = tables.vms.get(id);
      const group = vm?.group ? tables.groups.get(vm.group) : undefined;
      const states = group?.resources.map((resource) => tables.resources.get(resource)?.state);
      return [vm?.phase.kind, group?.owner, group?.work.kind, states].join();
    });
    const nodes = [...tables.nodes.values()].map((node) => shownState(node, tables));
    const quorum = [...tables.clusters.values()].map(({ component }) => component);
    // What else is under way takes its part of the links, or has to end first.
    const others = [...tables.migrations.values()].filter((one) => one.endedAt === null).map(({ id }) => id);
    return [machines.join(';'), nodes, quorum, [...tables.faults.keys()], others].join('|');
  };

/** The machines that would go along to any of the targets. */
const alongIn = (targets: Parameters<typeof plansOf>[1]): VmId[] =>
  targets.flat().flatMap(({ along }) => along.map(({ vm }) => vm));

/** The memory that a machine has moves with it, not the memory that it would start with. */
const sizesOf = (ids: readonly VmId[], { tables, at }: DatacenterState) =>
  [...new Set(ids)].flatMap((id) => {
    const vm = tables.vms.get(id);
    const host = vm?.dynamicMemory && tables.hosts.get(vm.lastHost);
    const memory = host ? memoryOn(host, tables, at)[id] : undefined;
    return memory ? { id, ramMB: memory.assignedMB } : (vm ?? []);
  });

export type Ways = { quick: Plans; live: Plans };

/** The possible targets of these machines, by either way; null while they are not known yet. */
export const useChoices = (ids: readonly VmId[]) => {
  const fresh = useDatacenter(circumstances(ids));
  const { targets: answer, error } = useMigrationTargets(ids, fresh);
  // The list stays in sight while it is asked for again, however often that is: the choice and the focus are in it.
  const [last, keep] = useState(answer);
  if (answer !== null && answer !== last) keep(answer);
  const targets = answer ?? last;
  const placement = useRatings({ vms: ids }, fresh);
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
  const by = (kind: Kind): Plans => plansOf(vms, targets ?? [], free, sized, { kind, ratings: ratings! });
  const ways: Ways | null = complete ? { quick: by('quick'), live: by('live') } : null;
  return { ways, fresh, placement, error: error ?? placement.error };
};
