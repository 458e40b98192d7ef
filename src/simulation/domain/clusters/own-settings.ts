/** The settings in a datacenter file of groups and resources that do not take them from a virtual machine. */
import type { Role } from '../roles/settings.ts';
import type { FailbackWindow } from './failback.ts';
import type { ResourcePolicies } from './policies.ts';
import type { GroupResiliency, OptionalSettings } from './resiliency.ts';

export type ScenarioGroup = OptionalSettings<
  GroupResiliency &
    Role & {
      preferredOwners: string[];
      antiAffinity: string[];
      autoStart: boolean;
      persistent: boolean;
      failoverThreshold: number | null;
      failoverPeriodMs: number;
      autoFailback: boolean;
      failbackWindow: FailbackWindow | null;
    }
>;

/** Without `possibleOwners`, every node can own the resource. */
export type ScenarioResource = { possibleOwners: string[]; policies: Partial<ResourcePolicies> };

/** The Cluster Group, Available Storage and the Replica Broker. */
export type CoreGroup = 'core' | 'storage' | 'broker';
export type CoreResource = 'address' | 'name' | 'witness' | 'broker';
