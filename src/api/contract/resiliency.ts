/** Isolation, quarantine and lost storage: the settings, and what nodes and groups show of them. */
import {
  CLUSTER_SETTINGS,
  CRITICAL_ERROR_ACTIONS,
  described,
  MACHINE_SETTINGS,
  RESILIENCY_LEVELS,
  RESILIENCY_RANGES as RANGES,
} from '../../domain/clusters/resiliency-settings.ts';
import { factId, nodeId, simMs } from './ids.ts';
import { whole, z } from './schema.ts';

const meta = (setting: (typeof CLUSTER_SETTINGS)['resiliencyLevel'], words?: object) => ({
  title: setting.title,
  description: described(setting),
  'x-if-present': true,
  ...(words && { 'x-words': words }),
});

export const clusterResiliencyShape = {
  resiliencyLevel: z
    .literal([1, 2])
    .meta(meta(CLUSTER_SETTINGS.resiliencyLevel, RESILIENCY_LEVELS))
    .optional(),
  resiliencyPeriodSeconds: whole(...RANGES.resiliencyPeriodSeconds)
    .meta(meta(CLUSTER_SETTINGS.resiliencyPeriodSeconds))
    .optional(),
  quarantineThreshold: whole(...RANGES.quarantineThreshold)
    .meta(meta(CLUSTER_SETTINGS.quarantineThreshold))
    .optional(),
  quarantineSeconds: whole(...RANGES.quarantineSeconds)
    .meta(meta(CLUSTER_SETTINGS.quarantineSeconds))
    .optional(),
};

export const groupResiliencyShape = {
  resiliencyPeriodSeconds: whole(...RANGES.resiliencyPeriodSeconds)
    .nullable()
    .meta(meta(MACHINE_SETTINGS.resiliencyPeriodSeconds))
    .optional(),
  criticalErrorAction: z
    .enum(['pause', 'none'])
    .meta(meta(MACHINE_SETTINGS.criticalErrorAction, CRITICAL_ERROR_ACTIONS))
    .optional(),
  criticalErrorMinutes: whole(...RANGES.criticalErrorMinutes)
    .meta(meta(MACHINE_SETTINGS.criticalErrorMinutes))
    .optional(),
};

const SET = {
  description: 'The settings for isolation and lost storage that were set; the others have their defaults',
};

export const ofCluster = { resiliency: z.object(clusterResiliencyShape).optional().meta(SET) };

export const ofNode = {
  isolation: z
    .object({ until: simMs, because: factId })
    .nullish()
    .meta({ description: 'The node is Isolated: the cluster waits for it until then' }),
  quarantine: z
    .object({ until: simMs, because: factId, drained: z.number().optional() })
    .nullish()
    .meta({ description: 'The node is Quarantined until then; starting its cluster service ends that' }),
  lostAt: z
    .array(simMs)
    .optional()
    .meta({ description: 'Its recent losses, which count toward a quarantine' }),
};

export const ofGroup = {
  resiliency: z.object(groupResiliencyShape).nullish().meta(SET),
  unmonitored: z.object({ node: nodeId, until: simMs.nullable() }).nullish().meta({
    description: 'The group stays on an isolated node until then; null: the node has not been missed yet',
  }),
};
