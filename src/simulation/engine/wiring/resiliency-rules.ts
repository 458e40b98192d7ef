/** The rules with which a cluster of 2012 R2 or later rides out a fault. Only a fault or an action triggers them. */
import type { Rules } from '../kernel/context.ts';
import { balanceSoon, balanceVolumes, checkCoordinator } from '../cluster/storage/coordinators.ts';
import { nodeWasLost, quarantineEnds } from '../cluster/membership/flapping.ts';
import { isolatedReturns, isolationEnds } from '../cluster/membership/isolation-end.ts';
import { storageTimesOut } from '../hyperv/inside.ts';
import { saveFails, storageReturns } from '../hyperv/storage-return.ts';
import { quarantinedJoins, quarantineDrains } from '../manage/hosts/quarantine-drain.ts';
import { updateUnclusteredVms } from '../hyperv/without-role.ts';

export const resiliencyRules: Rules = {
  'cluster.isolationEnds': isolationEnds,
  'cluster.isolatedReturns': isolatedReturns,
  'cluster.nodeWasLost': nodeWasLost,
  'cluster.quarantineEnds': quarantineEnds,
  'cluster.coordinatorLook': checkCoordinator,
  'cluster.balanceSoon': balanceSoon,
  'cluster.balanceVolumes': balanceVolumes,
  'hyperv.ownMachinesFollow': updateUnclusteredVms,
  'hyperv.saveFails': saveFails,
  'hyperv.storageReturns': storageReturns,
  'hyperv.storageTimesOut': storageTimesOut,
  'vmm.quarantinedJoins': quarantinedJoins,
  'vmm.quarantineDrains': quarantineDrains,
};
