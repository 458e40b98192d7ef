/** All rule switches. Each disables a rule by replacing a function, and names the scenario that must notice. */
import { CONNECT_SWITCHES } from './switches/connect.ts';
import { DISASTER_SWITCHES } from './switches/disasters.ts';
import { FAILURE_SWITCHES } from './switches/failures.ts';
import { GROUP_SWITCHES } from './switches/groups.ts';
import { GUEST_SWITCHES } from './switches/guests.ts';
import { LOAD_SWITCHES } from './switches/load.ts';
import { INFRASTRUCTURE_SWITCHES } from './switches/infrastructure.ts';
import { SITE_SWITCHES } from './switches/sites.ts';
import { LIFECYCLE_SWITCHES } from './switches/lifecycle.ts';
import { DATA_PROTECTION_SWITCHES } from './switches/data-protection.ts';
import { LUN_SWITCHES } from './switches/luns.ts';
import { MACHINE_SWITCHES } from './switches/machines.ts';
import { MEMBER_SWITCHES } from './switches/members.ts';
import { NAME_SWITCHES } from './switches/names.ts';
import type { SwitchedOff } from './switches/off.ts';
import { PROVISIONING_SWITCHES } from './switches/provisioning.ts';
import { QUORUM_SWITCHES } from './switches/quorum.ts';
import { RESILIENCY_SWITCHES } from './switches/resiliency.ts';
import { STORAGE_SWITCHES } from './switches/storage.ts';
import { UPDATE_SWITCHES } from './switches/updates.ts';
import { PRO_SWITCHES } from './switches/pro.ts';
import { ROLE_SWITCHES } from './switches/roles.ts';
import { VALIDATION_SWITCHES } from './switches/validation.ts';
import { VERSION_SWITCHES } from './switches/versions.ts';
import { VOTE_SWITCHES } from './switches/votes.ts';
import { VMWARE_SWITCHES } from './switches/vmware.ts';
import { VOLUME_SWITCHES } from './switches/volumes.ts';
import { LATER_MACHINE_SWITCHES } from './switches/later-machines.ts';
import { POOL_SWITCHES } from './switches/pools.ts';
import { REPLICA_SWITCHES } from './switches/replicas.ts';
import { QUIET_SWITCHES } from './switches/quiet.ts';
import { UPGRADE_SWITCHES } from './switches/upgrades.ts';

export const SWITCHED_OFF: readonly SwitchedOff[] = [
  ...MEMBER_SWITCHES,
  ...NAME_SWITCHES,
  ...INFRASTRUCTURE_SWITCHES,
  ...SITE_SWITCHES,
  ...VOTE_SWITCHES,
  ...VERSION_SWITCHES,
  ...QUORUM_SWITCHES,
  ...GROUP_SWITCHES,
  ...FAILURE_SWITCHES,
  ...MACHINE_SWITCHES,
  ...LIFECYCLE_SWITCHES,
  ...GUEST_SWITCHES,
  ...LOAD_SWITCHES,
  ...STORAGE_SWITCHES,
  ...LUN_SWITCHES,
  ...DATA_PROTECTION_SWITCHES,
  ...DISASTER_SWITCHES,
  ...CONNECT_SWITCHES,
  ...QUIET_SWITCHES,
  ...REPLICA_SWITCHES,
  ...VOLUME_SWITCHES,
  ...POOL_SWITCHES,
  ...RESILIENCY_SWITCHES,
  ...UPDATE_SWITCHES,
  ...UPGRADE_SWITCHES,
  ...ROLE_SWITCHES,
  ...LATER_MACHINE_SWITCHES,
  ...PRO_SWITCHES,
  ...VMWARE_SWITCHES,
  ...PROVISIONING_SWITCHES,
  ...VALIDATION_SWITCHES,
];
