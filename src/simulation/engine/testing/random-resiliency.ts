/** Settings for isolation, quarantine and lost storage in random datacenters, short enough to be reached in a run. */
import type { Scenario } from '../../domain/scenario.ts';
import { can } from '../../domain/versions/versions.ts';
import type { Dice } from './dice.ts';

export const addResiliency = ({ clusters: [cluster], arrays, vms }: Scenario, dice: Dice): void => {
  if (!cluster || !can(cluster.os, 'isolation')) return;
  if (dice.roll() < 0.4) cluster.resiliencyPeriodSeconds = dice.pick([0, 3, 30]);
  if (dice.roll() < 0.1) cluster.resiliencyLevel = 1;
  if (dice.roll() < 0.5) cluster.quarantineThreshold = dice.pick([1, 2]);
  if (dice.roll() < 0.5) cluster.quarantineSeconds = dice.pick([20, 600]);
  for (const lun of arrays.flatMap(({ luns }) => luns))
    if (lun.kind === 'cluster-file-system') lun.kind = dice.pick(['smb', 'csv', lun.kind] as const);
  // Virtual machines that share a LUN must agree, so all get the same.
  const own = dice.pick([{}, { criticalErrorMinutes: 1 }, { criticalErrorAction: 'none' } as const]);
  for (const vm of vms) if (cluster.nodes.includes(vm.on)) Object.assign(vm, own);
};
