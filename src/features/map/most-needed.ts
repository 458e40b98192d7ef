import { call } from '../../api/client/call.ts';
import type { Client } from '../../api/client/client.tsx';
import type { VmId } from '../../domain/ids.ts';
import { isServing } from '../../domain/machines/vm-status.ts';
import type { Tables } from '../../store/datacenter-store.ts';

/**
 * Sorts the virtual machines for a visitor who is about to migrate one: available ones first, and among these the one
 * that stops the most services, so that people can be seen to wait for it.
 */
export const mostNeededFirst = async ({ apiFetch, view }: Client, { vms }: Tables): Promise<VmId[]> => {
  const work = await call(apiFetch, 'work', { view }).catch(() => undefined);
  const needs = (work?.services ?? []).flatMap((it) => [
    ...(it.machines === 1 ? it.vms : []),
    ...it.neededVms,
  ]);
  const byVm = Map.groupBy(needs, (vm) => vm);
  const stops = (vm: VmId) => byVm.get(vm)?.length ?? 0;
  return [...vms.values()]
    .toSorted((a, b) => Number(isServing(b)) - Number(isServing(a)) || stops(b.id) - stops(a.id))
    .map(({ id }) => id);
};
