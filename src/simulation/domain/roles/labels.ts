/** The settings of roles in the words of the console. */
import type { AffinityRule, ClusterRoles, Role } from './settings.ts';

export const TRANSPORT_NAMES: Record<ClusterRoles['transport'], string> = {
  tcp: 'TCP/IP',
  compression: 'Compression',
  smb: 'SMB',
};

export const BALANCING_NAMES: Record<ClusterRoles['balancing'], string> = {
  off: 'Off',
  onJoin: 'When a node joins',
  always: 'When a node joins, and every 30 minutes',
};

export const LEVEL_NAMES: Record<ClusterRoles['balancingLevel'], string> = {
  low: 'Low: above 80 % load',
  medium: 'Medium: above 70 % load',
  high: 'High: 5 % above the average',
};

export const MOVE_TYPE_NAMES: Record<Role['moveType'], string> = {
  live: 'Live migration',
  quick: 'Quick migration',
};

export const PRIORITY_NAMES: Record<Role['priority'], string> = {
  high: 'High',
  medium: 'Medium',
  low: 'Low',
  none: 'No Auto Start',
};

export const READY_NAMES: Record<Role['readyWhen'], string> = {
  starting: 'When it begins to start',
  online: 'When it is Online',
};

export const AFFINITY_NAMES: Record<AffinityRule['type'], string> = {
  sameNode: 'Same node',
  differentNode: 'Different nodes',
  sameFaultDomain: 'Same site',
  differentFaultDomain: 'Different sites',
};

export const affinityRuleText = (rule: AffinityRule | null): string =>
  rule === null
    ? 'None'
    : `${rule.name} (${AFFINITY_NAMES[rule.type].toLowerCase()}, ${rule.hard ? 'hard' : 'soft'})`;

export const CLUSTER_ROLE_TITLES: Record<keyof ClusterRoles, string> = {
  liveMigrations: 'Simultaneous live migrations',
  transport: 'Live migration transport',
  storageMigrations: 'Simultaneous storage migrations',
  drainOnShutdown: 'Drain on shutdown',
  preferredOwnerWaitSeconds: 'Seconds to wait for a preferred owner',
  hardAntiAffinity: 'Enforce anti-affinity',
  balancing: 'Load balancing',
  balancingLevel: 'Aggressiveness of load balancing',
};

export const ROLE_TITLES: Record<keyof Role, string> = {
  priority: 'Priority',
  protectedNetwork: 'Protected network',
  moveType: 'Default move type',
  inSet: 'Set',
  needsSets: 'Sets that start first',
  readyWhen: 'Ready for dependent sets',
  readyDelaySeconds: 'Further delay in seconds',
  affinityRule: 'Affinity rule',
};

const onOff = (value: boolean): string => (value ? 'On' : 'Off');

export const clusterRoleTexts = (roles: ClusterRoles): Record<keyof ClusterRoles, string> => ({
  liveMigrations: String(roles.liveMigrations),
  transport: TRANSPORT_NAMES[roles.transport],
  storageMigrations: String(roles.storageMigrations),
  drainOnShutdown: onOff(roles.drainOnShutdown),
  preferredOwnerWaitSeconds: String(roles.preferredOwnerWaitSeconds),
  hardAntiAffinity: onOff(roles.hardAntiAffinity),
  balancing: BALANCING_NAMES[roles.balancing],
  balancingLevel: LEVEL_NAMES[roles.balancingLevel],
});

/** The texts for the event that reports a change of one setting. */
export const ROLE_CHANGE_TEXTS: { [K in keyof Role]: (value: Role[K]) => string } = {
  priority: (value) => `priority: ${PRIORITY_NAMES[value]}`,
  protectedNetwork: (value) => `protected network: ${value ? 'on' : 'off'}`,
  moveType: (value) => `default move type: ${value} migration`,
  inSet: (name) => `set: ${name ?? 'none'}`,
  needsSets: (names) => `sets that start first: ${names.join(', ') || 'none'}`,
  readyWhen: (value) => `ready for dependent sets: ${READY_NAMES[value].replace('When', 'when')}`,
  readyDelaySeconds: (value) => `delay of dependent sets: ${value} s`,
  affinityRule: (rule) => `affinity rule: ${rule === null ? 'none' : affinityRuleText(rule)}`,
};
