/** Calculates the current power draw of the hosts on screen from the store, as the engine would. */
import { useMemo } from 'react';
import { growthOf } from '../../../../simulation/domain/customers/customers.ts';
import type { HostId } from '../../../../simulation/domain/ids.ts';
import { hostDraw, type HostDraw } from '../../../../simulation/domain/hosts/power.ts';
import { hostLoad, loadMomentsOf } from '../../../../simulation/domain/load/utilization.ts';
import { useDerived } from '../rows.ts';
import { stableRows } from '../../memo/stable-rows.ts';

export type DrawRow = HostDraw & { id: HostId; logicalCpus: number };

const drawsOf = (ids: readonly string[]) =>
  stableRows<DrawRow>(({ tables, datacenter, at, customers }) => {
    if (!datacenter) return [];
    const moment = { ...loadMomentsOf(datacenter)(at), growth: growthOf(customers) };
    return ids.flatMap((id) => {
      const host = tables.hosts.get(id as HostId);
      if (!host) return [];
      const cluster = host.cluster === null ? null : tables.clusters.get(host.cluster);
      const machines = host.vms.flatMap((vm) => tables.vms.get(vm) ?? []);
      const { processors } = hostLoad(host, machines, moment);
      return [{ id: host.id, logicalCpus: host.logicalCpus, ...hostDraw(host, cluster, processors) }];
    });
  });

export const useDraws = (ids: readonly HostId[]): readonly DrawRow[] => {
  const key = ids.join(' ');
  return useDerived(useMemo(() => drawsOf(key.split(' ')), [key]));
};
