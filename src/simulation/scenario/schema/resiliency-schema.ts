/** The settings for isolation, quarantine and lost storage in a datacenter file, and their check. */
import { z } from 'zod';
import { OS_NAMES } from '../../domain/versions/cluster-os.ts';
import {
  CLUSTER_SETTINGS,
  settingDescription,
  MACHINE_SETTINGS,
  RESILIENCY_RANGES as RANGES,
} from '../../domain/clusters/resiliency-settings.ts';
import { CLUSTER_RESILIENCY, GROUP_RESILIENCY } from '../../domain/clusters/resiliency.ts';
import { versionWith } from '../../domain/versions/versions.ts';
import { oneOf, wholeSchema } from './fields.ts';

const ofCluster = (field: keyof typeof CLUSTER_SETTINGS) => ({
  description: `${settingDescription(CLUSTER_SETTINGS[field])}; default: ${CLUSTER_RESILIENCY[field]}`,
});
const ofMachine = (field: keyof typeof MACHINE_SETTINGS) => ({
  description: `${settingDescription(MACHINE_SETTINGS[field])}; default: ${GROUP_RESILIENCY[field]}`,
});

export const clusterResiliencyFields = {
  resiliencyLevel: z
    .literal([1, 2], { error: 'it must be 1 or 2' })
    .optional()
    .meta(ofCluster('resiliencyLevel')),
  resiliencyPeriodSeconds: wholeSchema(...RANGES.resiliencyPeriodSeconds)
    .optional()
    .meta(ofCluster('resiliencyPeriodSeconds')),
  quarantineThreshold: wholeSchema(...RANGES.quarantineThreshold)
    .optional()
    .meta(ofCluster('quarantineThreshold')),
  quarantineSeconds: wholeSchema(...RANGES.quarantineSeconds)
    .optional()
    .meta(ofCluster('quarantineSeconds')),
};

export const groupResiliencyFields = {
  resiliencyPeriodSeconds: wholeSchema(...RANGES.resiliencyPeriodSeconds)
    .nullable()
    .optional()
    .meta(ofMachine('resiliencyPeriodSeconds')),
  criticalErrorAction: oneOf(['pause', 'none']).optional().meta(ofMachine('criticalErrorAction')),
  criticalErrorMinutes: wholeSchema(...RANGES.criticalErrorMinutes)
    .optional()
    .meta(ofMachine('criticalErrorMinutes')),
};

const SINCE = versionWith('isolation');

export const NEEDS_RESILIENCY = [
  `This setting needs a cluster with ${OS_NAMES[SINCE]} or later.`,
  `Remove this field, or change the "os" of the cluster to "${SINCE}" or later.`,
] as const;
