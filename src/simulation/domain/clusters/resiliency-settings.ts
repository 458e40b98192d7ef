/** The label, Windows property, range and description of each setting of `resiliency.ts`. */
import type { ClusterResiliency, GroupResiliency } from './resiliency.ts';

type Setting = { title: string; property: string; description: string };

export const CLUSTER_SETTINGS: Record<keyof ClusterResiliency, Setting> = {
  resiliencyLevel: {
    title: 'Isolate a node',
    property: 'ResiliencyLevel',
    description: 'Which lost nodes are isolated before their virtual machines fail over',
  },
  resiliencyPeriodSeconds: {
    title: 'Resiliency period',
    property: 'ResiliencyDefaultPeriod',
    description: 'Seconds that virtual machines stay on an isolated node; 0: they fail over at once',
  },
  quarantineThreshold: {
    title: 'Quarantine threshold',
    property: 'QuarantineThreshold',
    description: 'A node that is lost this often within an hour is quarantined',
  },
  quarantineSeconds: {
    title: 'Quarantine duration',
    property: 'QuarantineDuration',
    description: 'Seconds until a quarantined node may join again',
  },
};

export const MACHINE_SETTINGS: Record<keyof GroupResiliency, Setting> = {
  resiliencyPeriodSeconds: {
    title: 'Resiliency period',
    property: 'ResiliencyPeriod',
    description: 'Seconds that it stays on an isolated node; null: as long as the cluster says',
  },
  criticalErrorAction: {
    title: 'If storage is lost',
    property: 'AutomaticCriticalErrorAction',
    description: 'What a virtual machine does when its shared volume can no longer be reached',
  },
  criticalErrorMinutes: {
    title: 'Wait for storage',
    property: 'AutomaticCriticalErrorActionTimeout',
    description: 'Minutes that it stays paused before it is turned off',
  },
};

/** The upper limits are our own: a day, and for the threshold more than any test needs. */
export const RESILIENCY_RANGES = {
  resiliencyPeriodSeconds: [0, 86_400],
  quarantineThreshold: [1, 100],
  quarantineSeconds: [1, 86_400],
  criticalErrorMinutes: [1, 1_440],
} as const;

export const RESILIENCY_LEVELS = { 1: 'Only if its cluster service crashed', 2: 'Always' };
export const CRITICAL_ERROR_ACTIONS = { pause: 'Pause and wait', none: 'Turn off' };

export const settingDescription = ({ description, property }: Setting): string =>
  `${description} (${property}, 2016 and later)`;
