/** Every refusal of the datacenter, by its code; the texts are in one table for each area. */
import { clusterRefusals } from './refusals/failover-cluster.ts';
import { groupRefusals } from './refusals/groups.ts';
import { guestRefusals } from './refusals/guest-clusters.ts';
import { hostRefusals } from './refusals/hosts.ts';
import { infrastructureRefusals } from './refusals/infrastructure.ts';
import { siteRefusals } from './refusals/sites.ts';
import { memoryRefusals } from './refusals/memory.ts';
import { lifecycleRefusals } from './refusals/lifecycle.ts';
import { placementRefusals } from './refusals/placement.ts';
import { roleRefusals } from './refusals/roles.ts';
import { serviceRefusals } from './refusals/services.ts';
import { storageRefusals } from './refusals/storage.ts';
import { dataProtectionRefusals } from './refusals/data-protection.ts';
import { updateRefusals } from './refusals/updates.ts';
import { proRefusals } from './refusals/pro.ts';
import { lunRefusals } from './refusals/luns.ts';
import { moveRefusals } from './refusals/moves.ts';
import { vmwareRefusals } from './refusals/vmware.ts';
import { virtualMachineRefusals } from './refusals/virtual-machines.ts';
import { vmFileRefusals } from './refusals/vm-files.ts';
import { provisioningRefusals } from './refusals/provisioning.ts';
import { fillRefusal, type RefusalInfo } from './refusals/refusal-info.ts';
import { NEXT_IN_POOL, poolRefusals } from './refusals/pools.ts';
import { replicaRefusals } from './replica/refusals.ts';
import { backupRefusals } from './backup/refusals.ts';

const refusals = {
  ...clusterRefusals,
  ...groupRefusals,
  ...guestRefusals,
  ...hostRefusals,
  ...infrastructureRefusals,
  ...siteRefusals,
  ...dataProtectionRefusals,
  ...backupRefusals,
  ...updateRefusals,
  ...proRefusals,
  ...memoryRefusals,
  ...lifecycleRefusals,
  ...placementRefusals,
  ...roleRefusals,
  ...serviceRefusals,
  ...storageRefusals,
  ...lunRefusals,
  ...poolRefusals,
  ...replicaRefusals,
  ...moveRefusals,
  ...vmwareRefusals,
  ...virtualMachineRefusals,
  ...vmFileRefusals,
  ...provisioningRefusals,
};

export type RefusalCode = keyof typeof refusals;
export const REFUSALS: Record<RefusalCode, RefusalInfo> = refusals;

export type Refusal<C extends RefusalCode = RefusalCode> = {
  ok: false;
  because: C;
  /** The argument that cannot be accepted. */
  field: string;
  facts: Record<string, string | number>;
};

/**
 * Returns the sentences of a refusal. If it concerns a pool, its values (`facts`) include another word for `LUN`
 * (R-1515). If its next step depends on a state, they include `nextStep`.
 */
export const refusalText = ({ because, facts }: Refusal): RefusalInfo => {
  const info = REFUSALS[because];
  const next = 'nextStep' in facts ? '{nextStep}' : ('LUN' in facts && NEXT_IN_POOL[because]) || info.next;
  return fillRefusal({ ...info, next }, facts);
};
