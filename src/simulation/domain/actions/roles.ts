/** The settings that only later versions have: how a cluster moves, starts and isolates its roles. */
import {
  CLUSTER_SETTINGS,
  CRITICAL_ERROR_ACTIONS,
  settingDescription,
  MACHINE_SETTINGS,
  RESILIENCY_LEVELS,
  RESILIENCY_RANGES as RANGES,
} from '../clusters/resiliency-settings.ts';
import {
  LONGEST_WAIT_SECONDS,
  MAX_SIMULTANEOUS_MIGRATIONS,
  MAX_SETS,
  PRIORITIES,
} from '../roles/settings.ts';
import {
  AFFINITY_NAMES,
  BALANCING_NAMES,
  CLUSTER_ROLE_TITLES,
  LEVEL_NAMES,
  MOVE_TYPE_NAMES,
  PRIORITY_NAMES,
  READY_NAMES,
  ROLE_TITLES,
  TRANSPORT_NAMES,
} from '../roles/labels.ts';
import { choice, flag, group, labeled, list, text, whole } from './field.ts';

/** The options of a setting that not every version has. */
export const versionedOptions = (title: string, description: string) =>
  ({ title, description, optional: true, ifPresent: true }) as const;

const TITLES = { ...CLUSTER_ROLE_TITLES, ...ROLE_TITLES };
const about = (name: keyof typeof TITLES, description: string) => versionedOptions(TITLES[name], description);

const seconds = whole([0, LONGEST_WAIT_SECONDS], { unit: 'seconds' });

const AFFINITY_RULE = {
  name: text('line'),
  type: labeled(AFFINITY_NAMES, { defaultValue: 'differentNode', inFile: { defaultValue: undefined } }),
  hard: flag({ defaultValue: true, description: 'The role stays Offline rather than break the rule' }),
};

export const ROLE_SETTINGS = {
  priority: choice(PRIORITIES, {
    words: PRIORITY_NAMES,
    ...about('priority', 'Higher priorities start first, and take the memory of lower ones'),
  }),
  protectedNetwork: flag(
    about('protectedNetwork', 'Live migrate the virtual machine if its host loses its network'),
  ),
  moveType: labeled(MOVE_TYPE_NAMES, about('moveType', 'How the role moves when its node is drained')),
  inSet: text('line', {
    nullable: true,
    ...about('inSet', 'Name of the set that the role is in; null: none'),
  }),
  needsSets: list(
    text('line'),
    [0, MAX_SETS],
    about('needsSets', 'The role starts after the roles in these sets'),
  ),
  readyWhen: labeled(READY_NAMES, about('readyWhen', 'When roles that need its set may start')),
  readyDelaySeconds: {
    ...seconds,
    ...about('readyDelaySeconds', 'Roles that need its set wait this much longer'),
  },
  affinityRule: group(AFFINITY_RULE, {
    nullable: true,
    ...about(
      'affinityRule',
      'Roles with the same name and type of rule are kept together or apart; null: none',
    ),
  }),
};

export const CLUSTER_ROLE_SETTINGS = {
  liveMigrations: whole(
    [1, MAX_SIMULTANEOUS_MIGRATIONS],
    about('liveMigrations', 'For each node. Further ones are queued'),
  ),
  transport: labeled(
    TRANSPORT_NAMES,
    about('transport', 'Compression halves the time while the processors are not busy'),
  ),
  storageMigrations: whole([1, MAX_SIMULTANEOUS_MIGRATIONS], about('storageMigrations', 'For each node')),
  drainOnShutdown: flag(
    about('drainOnShutdown', 'A node live migrates its virtual machines before it shuts down'),
  ),
  preferredOwnerWaitSeconds: { ...seconds, ...about('preferredOwnerWaitSeconds', 'When the cluster starts') },
  hardAntiAffinity: flag(
    about('hardAntiAffinity', 'A role stays Offline rather than share a node with one of its class'),
  ),
  balancing: labeled(
    BALANCING_NAMES,
    about('balancing', 'When the cluster moves virtual machines off loaded nodes'),
  ),
  balancingLevel: labeled(
    LEVEL_NAMES,
    about('balancingLevel', 'Load is the use of memory or processors, whichever is higher'),
  ),
};

const optionsOfSetting = (setting: Parameters<typeof settingDescription>[0]) =>
  versionedOptions(setting.title, settingDescription(setting));

export const CLUSTER_RESILIENCY_SETTINGS = {
  resiliencyLevel: choice([1, 2], {
    words: RESILIENCY_LEVELS,
    ...optionsOfSetting(CLUSTER_SETTINGS.resiliencyLevel),
  }),
  resiliencyPeriodSeconds: whole(
    RANGES.resiliencyPeriodSeconds,
    optionsOfSetting(CLUSTER_SETTINGS.resiliencyPeriodSeconds),
  ),
  quarantineThreshold: whole(
    RANGES.quarantineThreshold,
    optionsOfSetting(CLUSTER_SETTINGS.quarantineThreshold),
  ),
  quarantineSeconds: whole(RANGES.quarantineSeconds, optionsOfSetting(CLUSTER_SETTINGS.quarantineSeconds)),
};

export const GROUP_RESILIENCY_SETTINGS = {
  resiliencyPeriodSeconds: whole(RANGES.resiliencyPeriodSeconds, {
    nullable: true,
    ...optionsOfSetting(MACHINE_SETTINGS.resiliencyPeriodSeconds),
  }),
  criticalErrorAction: labeled(
    CRITICAL_ERROR_ACTIONS,
    optionsOfSetting(MACHINE_SETTINGS.criticalErrorAction),
  ),
  criticalErrorMinutes: whole(
    RANGES.criticalErrorMinutes,
    optionsOfSetting(MACHINE_SETTINGS.criticalErrorMinutes),
  ),
};
