/** The commands that clients can send to the datacenter. The table of the protocol must match it (tested in mocks). */
import {
  ACTIONS,
  namesWithMoved,
  type ActionName,
  type ObjectOf,
  type PlainAction,
} from '../../domain/actions.ts';
import type { Fault } from '../../domain/faults.ts';
import type { Forecast } from '../../domain/forecast.ts';
import type { GivenVotes } from '../../domain/clusters/votes.ts';
import { voteSettings } from './vote-settings.ts';
import type { MemorySettings } from '../../domain/machines/memory-settings.ts';
import type {
  ClusterId,
  GroupId,
  GuestClusterId,
  HostId,
  Ids,
  ResourceId,
  LunId,
  VmId,
} from '../../domain/ids.ts';
import type { InfrastructureArgs } from '../../domain/hosts/infrastructure.ts';
import { MAINTENANCE_CHOICES, type MaintenanceChoice } from '../../domain/hosts/maintenance.ts';
import type { MoneyChange } from '../../domain/money/money.ts';
import type { ServiceArgs } from '../../domain/services/settings.ts';
import { serviceArgs } from './services.ts';
import type { CustomersChange } from '../../domain/customers/customers.ts';
import { customerArgs } from './customers.ts';
import { moneyArgs } from './money.ts';
import type { QuorumModel } from '../../domain/records/failover-cluster.ts';
import { quorumModel } from './failover-cluster.ts';
import type { OwnDiskType } from '../../domain/machines/virtual-disks.ts';
import type { GroupSettings } from '../../domain/clusters/group-settings.ts';
import { POWER_PLANS, type PowerPlan } from '../../domain/hosts/power.ts';
import type { PlacementArgs } from '../../domain/load/placement.ts';
import type { ClusterRoles, Some } from '../../domain/roles/settings.ts';
import { placementArgs } from './placement.ts';
import { configureRolesArgs, failback, keepQuorum } from './roles.ts';
import type { ProArgs } from '../../domain/load/pro.ts';
import { proArgs } from './pro.ts';
import type { ResourcePolicies } from '../../domain/clusters/policies.ts';
import { faultSchema } from './management.ts';
import { lifecycleArgs, type LifecycleArgs } from './lifecycle.ts';
import type { UpdateArgs } from '../../domain/hosts/updates.ts';
import { updateSettings } from './updates.ts';
import { shownForecast } from './forecast.ts';
import { infrastructureArgs } from './infrastructure.ts';
import type { SiteArgs } from '../../domain/sites/actions.ts';
import { siteArgs } from './sites.ts';
import {
  clusterId,
  faultId,
  groupId,
  guestClusterId,
  hostId,
  jobId,
  resourceId,
  OBJECT_IDS,
  lunId,
  simMs,
  vmId,
} from './ids.ts';
import { provisioningArgs, type ProvisioningArgs } from './provisioning.ts';
import { ownDiskType } from './virtual-machine.ts';
import { groupSettings, letter, memoryBody, resourceSettings } from './settings.ts';
import { z } from './schema.ts';
import { dataProtectionArgs, type DataProtectionArgs } from './data-protection.ts';
import { storageArgs, type StorageArgs } from './storage-actions.ts';
import { vmwareArgs } from './vmware-actions.ts';
import type { VmwareArgs } from '../../domain/vmware/actions.ts';
import { replicaArgs, type ReplicaArgs } from './replicas.ts';
import type { TargetsChange } from '../../domain/stored-targets.ts';
import { setupArgs } from './setup.ts';
import type { SetupArgs } from '../../domain/hosts/bare.ts';

const byFreeMemory = z
  .literal(true)
  .optional()
  .meta({ description: 'Only in histories from before hosts had ratings' });

/** The arguments of the commands that take more than their object. */
type BasicArgs = {
  quickMigrate: { vm: VmId; to: HostId; forecast?: Forecast | undefined };
  liveMigrate: { vm: VmId; to: HostId; forecast?: Forecast | undefined };
  createCheckpoint: { vm: VmId; checkpoint: string; description: string };
  restoreCheckpoint: { vm: VmId; checkpoint: string };
  deleteCheckpoint: { vm: VmId; checkpoint: string };
  addDisk: {
    vm: VmId;
    disk: string;
    type: OwnDiskType;
    sizeMB: number;
    place: string | null;
    lun: LunId | null;
  };
  removeDisk: { vm: VmId; disk: string };
  convertDisk: { vm: VmId; disk: string; type: OwnDiskType };
  expandDisk: { vm: VmId; disk: string; sizeMB: number };
  configureMemory: {
    vm: VmId;
    ramMB?: number | undefined;
    dynamicMemory?: MemorySettings | null | undefined;
  };
  addNode: { cluster: ClusterId; host: HostId };
  startMaintenanceMode: {
    host: HostId;
    machines: MaintenanceChoice;
    forecast?: Forecast | undefined;
    byFreeMemory?: true | undefined;
  };
  evacuateNode: { host: HostId; forecast?: Forecast | undefined; byFreeMemory?: true | undefined };
  updateCluster: UpdateArgs;
  resumeNode: { host: HostId; failback?: boolean | undefined };
  stopClusterService: { host: HostId; keepQuorum?: boolean | undefined };
  configureRoles: { cluster: ClusterId } & Some<ClusterRoles>;
  writeNote: { vm: VmId; note: string };
  changePowerPlan: { host: HostId; plan: PowerPlan };
  moveGroup: { group: GroupId; to: HostId | null };
  changeQuorum: {
    cluster: ClusterId;
    model: QuorumModel;
    lun: LunId | null;
    share: string | null;
  } & GivenVotes;
  configureGroup: { group: GroupId } & Partial<GroupSettings>;
  configureResource: {
    resource: ResourceId;
    possibleOwners?: HostId[] | null | undefined;
    policies?: Partial<ResourcePolicies> | undefined;
  };
  failOverApplication: { guestCluster: GuestClusterId; to: VmId | null };
  addService: ServiceArgs['addService'];
  changeService: ServiceArgs['changeService'];
  removeService: ServiceArgs['removeService'];
  configureMoney: MoneyChange<VmId>;
  setTargets: TargetsChange;
  changeCustomers: CustomersChange;
  changeDriveLetter: { lun: LunId; letter: string | null };
  injectFault: { fault: Fault };
  healEverything: Record<never, never>;
};

type OwnArgs = BasicArgs &
  InfrastructureArgs &
  Omit<SetupArgs, 'startIscsiService' | 'claimIscsiDisks'> &
  SiteArgs &
  LifecycleArgs &
  PlacementArgs &
  ProArgs &
  VmwareArgs &
  StorageArgs &
  DataProtectionArgs &
  ReplicaArgs &
  ProvisioningArgs;
export type CommandName = ActionName;
export type CommandArgs = {
  [N in CommandName]: N extends keyof OwnArgs
    ? OwnArgs[N]
    : { [Kind in ObjectOf<N>]: NonNullable<Ids[Kind]> };
};

const onCheckpoint = z.object({ vm: vmId, checkpoint: z.string() });

const ownSchemas = {
  quickMigrate: z.object({ vm: vmId, to: hostId, forecast: shownForecast }),
  liveMigrate: z.object({ vm: vmId, to: hostId, forecast: shownForecast }),
  createCheckpoint: z.object({ vm: vmId, checkpoint: z.string(), description: z.string() }),
  restoreCheckpoint: onCheckpoint,
  deleteCheckpoint: onCheckpoint,
  addDisk: z.object({
    vm: vmId,
    disk: z.string(),
    type: ownDiskType,
    sizeMB: z.int(),
    place: z.string().nullable(),
    lun: lunId.nullable(),
  }),
  removeDisk: z.object({ vm: vmId, disk: z.string() }),
  ...provisioningArgs,
  convertDisk: z.object({ vm: vmId, disk: z.string(), type: ownDiskType }),
  expandDisk: z.object({ vm: vmId, disk: z.string(), sizeMB: z.int() }),
  configureMemory: z.object({ vm: vmId, ...memoryBody.shape }),
  ...lifecycleArgs,
  addNode: z.object({ cluster: clusterId, host: hostId }),
  ...infrastructureArgs,
  ...setupArgs,
  ...siteArgs,
  startMaintenanceMode: z.object({
    host: hostId,
    machines: z.enum(MAINTENANCE_CHOICES),
    forecast: shownForecast,
    byFreeMemory,
  }),
  evacuateNode: z.object({ host: hostId, forecast: shownForecast, byFreeMemory }),
  updateCluster: z.object({ cluster: clusterId, ...updateSettings, forecast: shownForecast }),
  ...proArgs,
  writeNote: z.object({ vm: vmId, note: z.string() }),
  changePowerPlan: z.object({ host: hostId, plan: z.enum(POWER_PLANS) }),
  ...placementArgs,
  resumeNode: z.object({ host: hostId, failback }),
  stopClusterService: z.object({ host: hostId, keepQuorum }),
  configureRoles: configureRolesArgs,
  moveGroup: z.object({ group: groupId, to: hostId.nullable() }),
  changeQuorum: z.object({
    cluster: clusterId,
    model: quorumModel,
    lun: lunId.nullable(),
    share: z.string().nullable(),
    ...voteSettings,
  }),
  configureGroup: z.object({ group: groupId, ...groupSettings.shape }),
  configureResource: z.object({ resource: resourceId, ...resourceSettings.shape }),
  failOverApplication: z.object({ guestCluster: guestClusterId, to: vmId.nullable() }),
  ...serviceArgs,
  ...moneyArgs,
  ...customerArgs,
  changeDriveLetter: z.object({ lun: lunId, letter: letter.nullable() }),
  ...vmwareArgs,
  ...storageArgs,
  ...dataProtectionArgs,
  ...replicaArgs,
  injectFault: z.object({ fault: faultSchema }),
  healEverything: z.object({}),
} satisfies { [N in keyof OwnArgs | Exclude<CommandName, PlainAction>]: z.core.$ZodType<OwnArgs[N]> };

const hasOwnArgs = (name: CommandName): name is keyof OwnArgs => name in ownSchemas;

const entryOf = (name: CommandName) => {
  const args = hasOwnArgs(name)
    ? ownSchemas[name]
    : z.object({ [ACTIONS[name].on]: OBJECT_IDS[ACTIONS[name].on] });
  return z.object({ at: simMs, name: z.literal(name), args });
};

type Entry = { [N in CommandName]: { at: number; name: N; args: CommandArgs[N] } }[CommandName];

const [first, ...others] = namesWithMoved('changeQuorum', 'bringWitnessOnline', 'configureGroup').map(
  entryOf,
);

/** An accepted command as stored in the journal. Each name gets its own arguments, which the compiler cannot follow. */
export const journalEntrySchema = z
  .discriminatedUnion('name', [first, ...others])
  .meta({ id: 'JournalEntry' }) as z.ZodType as z.ZodType<Entry>;

/** Long operations answer with the job that does the work. */
export const acceptedSchema = z.object({ job: jobId }).meta({ id: 'Accepted' });
export const injectedSchema = z.object({
  fault: faultId
    .nullable()
    .meta({ description: 'The active fault; null if the fault has no lasting effect' }),
  at: simMs,
});
export const healedSchema = z.object({ at: simMs });
export const allHealedSchema = z.object({
  at: simMs,
  healed: z.int().meta({ description: 'Number of faults that were active' }),
});
