/** How clusters of 2012 R2 and later move and start their roles. A setting that is left out has the default of the version. */
import type { ClusterOs } from '../versions/cluster-os.ts';
import type { OptionalSettings } from '../clusters/resiliency.ts';
import { VERSIONS, type Capability } from '../versions/versions.ts';

export const TRANSPORTS = ['tcp', 'compression', 'smb'] as const;
export const BALANCING_MODES = ['off', 'onJoin', 'always'] as const;
export const BALANCING_LEVELS = ['low', 'medium', 'high'] as const;
/** Lowest first. The index times 1,000 is the number that Windows uses. */
export const PRIORITIES = ['none', 'low', 'medium', 'high'] as const;
export const MOVE_TYPES = ['live', 'quick'] as const;
export const READY_WHEN = ['starting', 'online'] as const;
export const AFFINITIES = ['sameNode', 'differentNode', 'sameFaultDomain', 'differentFaultDomain'] as const;

/** The role settings of a cluster. */
export type ClusterRoles = {
  /** How many live migrations a node takes part in at once. */
  liveMigrations: number;
  transport: (typeof TRANSPORTS)[number];
  storageMigrations: number;
  drainOnShutdown: boolean;
  preferredOwnerWaitSeconds: number;
  hardAntiAffinity: boolean;
  balancing: (typeof BALANCING_MODES)[number];
  balancingLevel: (typeof BALANCING_LEVELS)[number];
};

/** Groups whose rules have the same name and type are in one rule. */
export type AffinityRule = { name: string; type: (typeof AFFINITIES)[number]; hard: boolean };

/** The role settings of a group. */
export type Role = {
  priority: (typeof PRIORITIES)[number];
  protectedNetwork: boolean;
  /** How a drain moves the group: DefaultMoveType of its virtual machine resource. */
  moveType: (typeof MOVE_TYPES)[number];
  /** The set that it is in, and the sets that start before it. */
  inSet: string | null;
  needsSets: string[];
  /** Groups that need this group's set start `readyDelaySeconds` after it has begun to start, or is Online. */
  readyWhen: (typeof READY_WHEN)[number];
  readyDelaySeconds: number;
  affinityRule: AffinityRule | null;
};

export type { OptionalSettings };

/** A read-only role, as the rules see it. */
export type ReadRole = Readonly<Omit<Role, 'needsSets'> & { needsSets: readonly string[] }>;

export const CLUSTER_ROLE_NEEDS: Record<keyof ClusterRoles, Capability> = {
  liveMigrations: 'migrationQueue',
  transport: 'migrationTransports',
  storageMigrations: 'liveStorageMigration',
  drainOnShutdown: 'drain',
  preferredOwnerWaitSeconds: 'priorities',
  hardAntiAffinity: 'hardAntiAffinity',
  balancing: 'loadBalancing',
  balancingLevel: 'loadBalancing',
};

export const ROLE_NEEDS: Record<keyof Role, Capability> = {
  priority: 'priorities',
  protectedNetwork: 'protectedNetwork',
  moveType: 'drain',
  inSet: 'groupSets',
  needsSets: 'groupSets',
  readyWhen: 'groupSets',
  readyDelaySeconds: 'groupSets',
  affinityRule: 'affinityRules',
};

export const ROLE_FIELDS = Object.keys(ROLE_NEEDS) as (keyof Role)[];

export const MAX_SIMULTANEOUS_MIGRATIONS = 64;
export const LONGEST_WAIT_SECONDS = 3_600;
export const MAX_SETS = 8;

type WithRoles = { os: ClusterOs; roleSettings?: Readonly<Partial<ClusterRoles>> };

/** Returns the role settings of a cluster, with defaults. Only those that its version has take effect. */
export const clusterRolesOf = ({ os, roleSettings }: WithRoles): ClusterRoles => ({
  liveMigrations: VERSIONS[os].parallelMigrations,
  transport: 'compression',
  storageMigrations: 2,
  drainOnShutdown: true,
  preferredOwnerWaitSeconds: 120,
  hardAntiAffinity: false,
  balancing: 'always',
  balancingLevel: 'low',
  ...roleSettings,
});

const DEFAULT_ROLE: Role = {
  priority: 'medium',
  protectedNetwork: true,
  moveType: 'live',
  inSet: null,
  needsSets: [],
  readyWhen: 'starting',
  readyDelaySeconds: 20,
  affinityRule: null,
};

export const roleOf = ({ role }: { role?: Partial<ReadRole> | undefined }): ReadRole =>
  role === undefined ? DEFAULT_ROLE : { ...DEFAULT_ROLE, ...role };

export const priorityOf = ({ role }: { role?: Partial<ReadRole> }): number =>
  PRIORITIES.indexOf(role?.priority ?? DEFAULT_ROLE.priority);

export const hasQuickMoveType = ({ role }: { role?: Partial<ReadRole> | undefined }): boolean =>
  role?.moveType === 'quick';

/** Picks the role settings from an object with other fields; undefined if there are none. */
export const roleSettingsIn = (input: OptionalSettings<Role>): Partial<Role> | undefined => {
  const set = ROLE_FIELDS.filter((field) => input[field] !== undefined);
  return set.length === 0 ? undefined : Object.fromEntries(set.map((field) => [field, input[field]]));
};
