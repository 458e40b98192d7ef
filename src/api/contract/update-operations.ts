/** Operations for the updates that WSUS offers a cluster, and for the forecasts of a rolling update and upgrade. */
import { UPDATE_SETTINGS } from '../../simulation/domain/actions/nodes.ts';
import { JOB_RISKS } from '../../simulation/domain/hosts/job-figures.ts';
import type { ClusterUpdates, UpdateForecast } from '../../simulation/domain/hosts/updates.ts';
import { refusalSchema } from './answers.ts';
import { fieldSchemasOf } from './fields.ts';
import { clusterId, hostId, simMs, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { z } from './schema.ts';
import { price, wantsPrice, warnings } from './forecast.ts';
import type { UpgradeForecast } from '../../simulation/domain/hosts/upgrades.ts';
import { OS_KEYS } from '../../simulation/domain/versions/cluster-os.ts';
import { INSTALL_MINUTES } from '../../simulation/domain/versions/rolling-upgrade.ts';
import { PREPARATION_KINDS, type Preparation } from '../../simulation/domain/hosts/preparations.ts';

const count = (description: string) => z.int().meta({ description });

const updates = z
  .object({
    updates: z.array(
      z.object({
        number: count('Updates are installed in the order of their numbers'),
        title: z.string(),
        publishedAt: count('Simulated milliseconds; negative before the start'),
        needsRestart: z.boolean(),
        appliesToCore: z.boolean().meta({ description: 'Whether Server Core needs it' }),
        status: z.enum(['Not approved', 'Approved', 'Installed']),
        nodes: count('The number of nodes that have it'),
      }),
    ),
    nodes: z.array(
      z.object({
        host: hostId,
        level: count('The number of the last update that the node has'),
        needed: count('The number of updates that it lacks'),
        hasOthers: z.boolean().meta({ description: 'Has updates that did not come from WSUS' }),
      }),
    ),
    nextPatchDayAt: simMs,
  })
  .meta({ id: 'ClusterUpdates' }) satisfies z.ZodType<ClusterUpdates>;

const FROM = count('Milliseconds after the start of the rehearsal');

const course = {
  course: z
    .array(
      z.object({
        host: hostId.nullable().meta({ description: 'Whose turn it is; null while machines move back' }),
        step: count('The index among the steps of that turn'),
        from: FROM,
        ms: z.int(),
        risks: z.array(z.enum(JOB_RISKS)).meta({
          description:
            'What the cluster lacks for the loss of a further node; degraded: a volume lacks a copy',
        }),
      }),
    )
    .meta({ id: 'JobCourse', description: 'The job, split wherever its step or its risks change' }),
  noSpareMs: count('How long the cluster could not lose a further node'),
  degradedMs: count('How long a volume of the pool lacked a current copy, including its repairs'),
};

const impact = {
  outages: z
    .array(z.object({ vm: vmId, from: FROM, ms: z.int(), isOpen: z.literal(true).optional() }))
    .meta({ description: 'Without the pauses of live migrations. isOpen: the machine stays down' }),
  pauses: z.object({ count: z.int(), longestMs: z.int() }).meta({ description: 'Of live migrations' }),
  price,
  isPriceMinimum: z.literal(true).optional().meta({ description: 'Slow services may cost more' }),
};

const forecast = z
  .object({
    refusal: refusalSchema.nullable().meta({ description: 'Why the action would be refused now' }),
    ms: count('The usual time until the job ends; null if it cannot be predicted').nullable(),
    endsAt: simMs.nullable(),
    downtimeMs: count('The sum of the downtimes of all virtual machines'),
    warnings,
    stops: z.string().nullable().meta({ description: 'Why the job would stop before its end' }),
    updates: z.array(z.string()).meta({ description: 'The titles of the updates' }),
    nodes: z.array(
      z.object({
        host: hostId,
        count: count('The number of updates that it installs'),
        restarts: z.boolean(),
        ms: count('How long its turn takes; null if it is over or not reached').nullable(),
      }),
    ),
    moves: z.array(
      z.object({
        vm: vmId,
        to: hostId,
        during: hostId.nullable().meta({ description: 'The node that is emptied; null for a move back' }),
        how: z
          .enum(['live', 'quick', 'group'])
          .meta({ description: 'group: a move of the group, for which a domain controller shuts down' }),
        applicationTo: vmId
          .optional()
          .meta({ description: 'The member of a guest cluster that takes over the application first' }),
      }),
    ),
    machines: z.array(z.object({ vm: vmId, moves: z.int(), downtimeMs: z.int() })),
    ...course,
    ...impact,
  })
  .meta({ id: 'UpdateForecast' }) satisfies z.ZodType<UpdateForecast>;

const preparation = z
  .object({
    kind: z.enum(PREPARATION_KINDS),
    text: z.string().meta({ description: 'What must be true' }),
    problem: z.string().nullable().meta({ description: 'Why it is not true now, and the next step' }),
    isRequired: z.boolean().meta({ description: 'A problem refuses the upgrade, instead of only warning' }),
  })
  .meta({ id: 'Preparation' }) satisfies z.ZodType<Preparation>;

const upgradeForecast = z
  .object({
    next: z.enum(['upgradeCluster', 'updateFunctionalLevel', 'updateStoragePool']),
    refusal: refusalSchema.nullable().meta({ description: 'Why the next action would be refused now' }),
    rounds: z.array(
      z.object({
        os: z.enum(OS_KEYS),
        vmVersions: z.array(vmId).meta({ description: 'Their configuration version is upgraded first' }),
        nodes: z.array(hostId).meta({ description: 'The nodes whose turn began, in that order' }),
        ms: count('How long the job takes, or runs until it stops'),
        from: FROM,
        ...course,
        afterward: z
          .array(z.object({ action: z.enum(['updateFunctionalLevel', 'updateStoragePool']), at: FROM }))
          .meta({ description: 'The actions after the job, none of which can be undone' }),
        blocker: z.string().nullable().meta({ description: 'Why this round does not reach its end' }),
      }),
    ),
    runningSetupMs: count(
      'The time for Setup of a job in progress, whose rest is the first round',
    ).optional(),
    ms: count('The time of all rounds; null unless the chosen version is reached').nullable(),
    machines: z.array(z.object({ vm: vmId, downtimeMs: z.int() })),
    ...impact,
    warnings,
  })
  .meta({ id: 'UpgradeForecast' }) satisfies z.ZodType<UpgradeForecast>;

const [minMinutes, maxMinutes] = INSTALL_MINUTES.range;

const params = z.strictObject({ cluster: clusterId });

export const updateOperations = {
  clusterUpdates: operation({
    method: 'GET',
    path: '/clusters/{cluster}/updates',
    tag: 'Clusters',
    summary: 'The updates that WSUS offers, whether they are approved, and which nodes have them',
    params,
    answer: { status: 200, schema: updates },
  }),
  updateForecast: operation({
    method: 'GET',
    path: '/clusters/{cluster}/update-forecast',
    tag: 'Clusters',
    summary:
      'What would happen if the cluster were updated now; during an update, what is still to come. Nothing is changed',
    params,
    query: z.strictObject({ ...fieldSchemasOf(UPDATE_SETTINGS), price: wantsPrice }),
    answer: { status: 200, schema: forecast },
  }),
  upgradePreparations: operation({
    method: 'GET',
    path: '/clusters/{cluster}/upgrade-preparations',
    tag: 'Clusters',
    summary: 'What must be true before the next step of a rolling upgrade, and what is missing now',
    params,
    query: z.strictObject({ host: hostId.optional().meta({ description: 'The node to upgrade by hand' }) }),
    answer: { status: 200, schema: z.object({ items: z.array(preparation) }) },
  }),
  upgradeForecast: operation({
    method: 'GET',
    path: '/clusters/{cluster}/upgrade-forecast',
    tag: 'Clusters',
    summary: 'A rehearsal of the rolling upgrades from now to a later version. Nothing is changed',
    params,
    query: z.strictObject({
      to: z.enum(OS_KEYS).optional().meta({ description: 'Default: the next version' }),
      installMinutes: z.coerce
        .number()
        .int()
        .min(minMinutes)
        .max(maxMinutes)
        .default(INSTALL_MINUTES.defaultValue),
      price: wantsPrice,
    }),
    answer: { status: 200, schema: upgradeForecast },
  }),
};
