/**
 * The table of all API operations. The compiler requires a handler for each, the client takes paths and types from
 * here, and the OpenAPI document is generated from it.
 */
import { actionForecastQuery, actionForecastSchema } from './action-forecast.ts';
import { guestOperation } from './connect.ts';
import { recentOperations } from './recent.ts';
import { verdicts } from './verdicts.ts';
import { siteCopies, siteFailoverForecast } from './site-forecast.ts';
import {
  departureSchema,
  downtimeSchema,
  drawSchema,
  incidentSchema,
  describedIncidentSchema,
  listedOutageSchema,
  memorySchema,
  migrationTargetSchema,
  reproductionSchema,
  seriesSchema,
  validationSchema,
  whySchema,
} from './answers.ts';
import { commandOperations } from './command-operations.ts';
import { DEPARTURE_CHOICES } from '../../simulation/domain/hosts/maintenance.ts';
import type { CollectionKind } from './collections.ts';
import { COLLECTIONS, pageSchemaOf } from './collections.ts';
import {
  migrationForecastQuery,
  migrationForecastSchema,
  restartSchema,
  precision,
  price,
  wantsPrice,
  warnings,
} from './forecast.ts';
import { clusterId, hostId, jobId, simMs, vmId } from './ids.ts';
import { clusterMembers } from './cluster-members.ts';
import { clusterProposal, nodes } from './cluster-proposal.ts';
import { datacenterSchema, eventSchema, runSchema } from './management.ts';
import { moveForecast } from './move-forecast.ts';
import { loadOperations } from './load.ts';
import { operation } from './operation.ts';
import { packedList } from './packed-list.ts';
import { lifecycleOperations } from './lifecycle.ts';
import { deploymentForecast } from './deployment-forecast.ts';
import { filmOperations } from './film.ts';
import { serviceOperations } from './services.ts';
import { customerOperations } from './customers.ts';
import { moneyOperations } from './money.ts';
import { placementOperations } from './placement.ts';
import { settingsOperations } from './settings-operations.ts';
import { eventsQuery, listQuery, outagesQuery, performanceQuery, whyQuery } from './query.ts';
import { exerciseOperations } from './exercise-operations.ts';
import { recoveryOperations } from './recovery-operations.ts';
import { z } from './schema.ts';
import { playbackCommandSchema, playbackReplySchema, playbackStateSchema } from './time.ts';
import { timelineOperations } from './timeline-operations.ts';
import { dataProtectionOperations } from './data-protection.ts';
import { updateOperations } from './update-operations.ts';
import { proTips } from './pro.ts';
import { replicaOperations } from './replicas.ts';
import { replicaForecast, replicaSetup } from './replica-forecast.ts';

const stateChoice = z.enum(['with', 'without']).default('with').meta({
  description: 'Without the state, the file is smaller, but opening it repeats the whole simulation',
});

const departureChoice = z.enum(DEPARTURE_CHOICES).default('save').meta({
  description:
    'For maintenance mode: `migrate` moves virtual machines where possible, `save` saves all of them. For the evacuation of a node: `move`',
});
const onVm = z.strictObject({ vm: vmId });

const reads = {
  events: operation({
    method: 'GET',
    path: '/events',
    tag: 'Events',
    summary: 'Events, newest first',
    query: eventsQuery,
    answer: {
      status: 200,
      schema: z.object({ items: z.array(eventSchema), total: z.null(), next: z.int().nullable() }),
    },
  }),
  outages: operation({
    method: 'GET',
    path: '/outages',
    tag: 'Events',
    summary: 'Outages of virtual machines, newest first, and their total downtime',
    query: outagesQuery,
    answer: {
      status: 200,
      schema: pageSchemaOf(listedOutageSchema).extend({
        downtime: downtimeSchema.meta({
          description: 'Totals for all outages, including those that are no longer listed',
        }),
      }),
    },
  }),
  incidents: operation({
    method: 'GET',
    path: '/incidents',
    tag: 'Events',
    summary: 'The last 1,000 incidents, newest first: the times in which people waited or worked slowly',
    answer: { status: 200, schema: z.object({ items: z.array(incidentSchema) }) },
  }),
  ...recentOperations,
  currentIncident: operation({
    method: 'GET',
    path: '/incidents/current',
    tag: 'Events',
    summary: 'The current or last incident, with its services and cost; null before the first',
    answer: { status: 200, schema: z.object({ incident: describedIncidentSchema.nullable() }) },
  }),
  why: operation({
    method: 'GET',
    path: '/virtual-machines/{vm}/why',
    tag: 'Virtual machines',
    summary: 'Why a virtual machine is or was down: the chain of causes',
    params: onVm,
    query: whyQuery,
    answer: { status: 200, schema: whySchema },
  }),
  memory: operation({
    method: 'GET',
    path: '/virtual-machines/{vm}/memory',
    tag: 'Virtual machines',
    summary: 'Memory that a virtual machine has now, and whether it is enough',
    params: onVm,
    answer: { status: 200, schema: memorySchema },
  }),
  migrationTargets: operation({
    method: 'GET',
    path: '/virtual-machines/{vm}/migration-targets',
    tag: 'Virtual machines',
    summary:
      'Whether a virtual machine could migrate to each node, checked by the same rules as the migration itself',
    params: onVm,
    answer: {
      status: 200,
      schema: z.object({ items: z.array(migrationTargetSchema), total: z.int(), next: z.null() }),
    },
  }),
  moveForecast,
  migrationForecast: operation({
    method: 'GET',
    path: '/migration-forecast',
    tag: 'Virtual machines',
    summary: 'How long virtual machines would be unavailable if they were migrated now, all at once',
    query: migrationForecastQuery,
    answer: { status: 200, schema: migrationForecastSchema },
  }),
  clusterMembers,
  clusterProposal,
  validation: operation({
    method: 'GET',
    path: '/clusters/{cluster}/validation',
    tag: 'Clusters',
    summary:
      'Results of cluster validation, as the Validate a Configuration Wizard would report them now, and of additional checks of best practices. Nothing is changed',
    params: z.strictObject({ cluster: clusterId }),
    query: z.strictObject({
      newcomer: nodes.optional().meta({
        description:
          'A stand-alone host to test together with the nodes; repeat the parameter for each. The category Cluster Configuration is then left out',
      }),
    }),
    answer: { status: 200, schema: validationSchema },
  }),
  departures: operation({
    method: 'GET',
    path: '/hosts/{host}/departures',
    tag: 'Hosts',
    summary:
      'What would happen to each virtual machine if its host entered maintenance mode or was evacuated',
    params: z.strictObject({ host: hostId }),
    query: z.strictObject({ machines: departureChoice, price: wantsPrice }),
    answer: {
      status: 200,
      schema: z.object({
        items: z.array(departureSchema),
        total: z.int(),
        next: z.null(),
        failure: z.string().nullable().meta({ description: 'Why the job would fail; null if it would not' }),
        warnings,
        price,
        isNeededForQuorum: z
          .boolean()
          .meta({ description: 'The cluster would lose quorum if the host left it now' }),
        staysPaused: z.boolean().meta({
          description: 'The node would stay paused until it is resumed; false if that is not certain',
        }),
      }),
    },
  }),
  restartForecast: operation({
    method: 'GET',
    path: '/hosts/{host}/restart-forecast',
    tag: 'Hosts',
    summary: 'What would happen to each running virtual machine if its host lost power now',
    params: z.strictObject({ host: hostId }),
    query: z.strictObject({ precision }),
    answer: {
      status: 200,
      schema: z.object({ items: z.array(restartSchema), total: z.int(), next: z.null() }),
    },
  }),
  jobForecast: operation({
    method: 'GET',
    path: '/jobs/{job}/forecast',
    tag: 'Jobs',
    summary: 'When a job will end if no other action is taken',
    params: z.strictObject({ job: jobId }),
    answer: {
      status: 200,
      schema: z.object({ endsAt: simMs.nullable().meta({ description: 'null: not within four hours' }) }),
    },
  }),
  tolerance: operation({
    method: 'GET',
    path: '/clusters/{cluster}/tolerance',
    tag: 'Clusters',
    summary:
      'How many nodes can lose power at once while the cluster keeps quorum and its virtual machines come back',
    params: z.strictObject({ cluster: clusterId }),
    answer: {
      status: 200,
      schema: z.object({
        nodes: z.int().nullable().meta({ description: 'Null if the cluster is too large to try' }),
        limit: z
          .object({ hosts: z.array(hostId), keepsQuorum: z.boolean(), down: z.int() })
          .nullable()
          .meta({
            description: 'A loss that it does not survive; null if it may be able to lose more nodes',
          }),
        needed: z
          .array(hostId)
          .optional()
          .meta({ description: 'The nodes without any one of which it loses quorum' }),
        neededByVms: z.array(hostId).optional().meta({
          description:
            'If quorum needs no node: those without any one of which virtual machines stay down, if several were found',
        }),
        stopped: z.number().optional().meta({
          description: 'How many virtual machines are stopped on purpose and need no room, if several are',
        }),
        awaits: z.array(hostId).optional().meta({
          description: 'Hosts that are still booting, and without which the cluster could lose no node',
        }),
        isMoot: z.literal(true).optional().meta({
          description:
            'Virtual machines stay down even without a loss. They need no node, so `nodes` may be too high',
        }),
      }),
    },
  }),
  siteFailoverForecast,
  siteCopies,
  actionForecast: operation({
    method: 'GET',
    path: '/action-forecast',
    tag: 'Clusters',
    summary:
      'What would happen to quorum and to the virtual machines if an action were started now. Nothing is changed',
    query: actionForecastQuery,
    answer: { status: 200, schema: actionForecastSchema },
  }),
  verdicts,
  deploymentForecast,
  power: operation({
    method: 'GET',
    path: '/power',
    tag: 'Performance',
    summary: 'Current power consumption of each host, and the number of its parked logical processors',
    answer: {
      status: 200,
      schema: z.object({ items: z.array(drawSchema), total: z.int(), next: z.null() }),
    },
  }),
  performance: operation({
    method: 'GET',
    path: '/performance',
    tag: 'Performance',
    summary: 'Measured quantities over time',
    query: performanceQuery,
    answer: {
      status: 200,
      schema: z.object({ items: z.array(seriesSchema), total: z.int(), next: z.null() }),
    },
  }),
  datacenter: operation({
    method: 'GET',
    path: '/datacenter',
    tag: 'Datacenter',
    summary: 'The datacenter that is open',
    answer: { status: 200, schema: datacenterSchema },
  }),
  reproduction: operation({
    method: 'GET',
    path: '/datacenter/reproduction',
    tag: 'Datacenter',
    summary: 'Seed, accepted commands and state hash: everything that is needed to reproduce this run',
    answer: { status: 200, schema: reproductionSchema },
  }),
  savedDatacenter: operation({
    method: 'GET',
    path: '/datacenter/saved',
    tag: 'Datacenter',
    summary: 'The open datacenter as a file that can be opened again here or elsewhere',
    query: z.strictObject({ state: stateChoice }),
    answer: { status: 200, schema: z.record(z.string(), z.unknown()) },
  }),
  setup: operation({
    method: 'GET',
    path: '/datacenter/setup',
    tag: 'Datacenter',
    summary: 'The datacenter as it is set up now, as a datacenter file without its history',
    query: z.strictObject({
      hosts: z.enum(['file', 'present']).default('file').meta({
        description: 'Where virtual machines start, and whether they run: as in the file, or as they do now',
      }),
    }),
    answer: { status: 200, schema: z.record(z.string(), z.unknown()) },
  }),
  transport: operation({
    method: 'GET',
    path: '/transport',
    tag: 'Time',
    summary: 'Simulation clock',
    answer: { status: 200, schema: playbackStateSchema },
  }),
  openapi: operation({
    method: 'GET',
    path: '/openapi.json',
    tag: 'API',
    summary: 'This document',
    answer: { status: 200, schema: z.record(z.string(), z.unknown()) },
  }),
};

/**
 * The size limit of a request that opens a datacenter, large enough for a saved one. The parser of datacenter files
 * checks its own limits.
 */
const SCENARIO_BYTES = 64 * 1024 * 1024;
const SEED_DESCRIPTION = 'text of 1 to 64 printable ASCII characters, or null for the seed in the file';
/**
 * The content of a datacenter file. Zod passes it on unchanged, including `__proto__`, so that the file's parser sees
 * every field.
 */
const scenario = z
  .unknown()
  .refine((value) => typeof value === 'object' && value !== null && !Array.isArray(value), {
    error: 'the content of a datacenter file, an object',
  })
  .meta({
    title: 'Datacenter file',
    description: 'Content of a datacenter file or of a saved datacenter',
    type: 'object',
  });

const lab = {
  orderTransport: operation({
    method: 'PUT',
    path: '/transport',
    tag: 'Time',
    summary: 'Control the clock: pause, play, step, advance or change the speed',
    body: playbackCommandSchema,
    answer: { status: 200, schema: playbackReplySchema },
    ifMatch: 'the clock',
  }),
  openDatacenter: operation({
    method: 'PUT',
    path: '/datacenter',
    tag: 'Datacenter',
    summary: 'Open datacenter: a datacenter file or a saved datacenter replaces the open one',
    body: z.strictObject({
      scenario,
      seed: z
        .string({ error: SEED_DESCRIPTION })
        .regex(/^[\x20-\x7e]{1,64}$/, { error: SEED_DESCRIPTION })
        .nullable()
        .default(null)
        .meta({ description: 'Replaces the seed in the file; null: seed in the file' }),
    }),
    maxBytes: SCENARIO_BYTES,
    answer: { status: 200, schema: runSchema },
    ifMatch: 'the datacenter',
  }),
  startAgain: operation({
    method: 'POST',
    path: '/datacenter/start-again',
    tag: 'Datacenter',
    summary: 'Start over: this datacenter starts from the beginning',
    body: z.strictObject({
      keepSetup: z.boolean().optional().meta({
        description:
          'Start from the present setup instead of the file; ignored in a lesson or a drill. Default: false',
      }),
    }),
    answer: { status: 200, schema: runSchema },
    ifMatch: 'the datacenter',
  }),
};

const kinds = Object.keys(COLLECTIONS) as CollectionKind[];

const list = (kind: CollectionKind) => {
  const { path, tag, what, item, fields } = COLLECTIONS[kind];
  return operation({
    method: 'GET',
    path,
    tag,
    summary: `List every ${what}`,
    query: listQuery(fields),
    answer: { status: 200, schema: pageSchemaOf(item) },
  });
};
const get = (kind: CollectionKind) => {
  const { path, tag, one, what, id, item } = COLLECTIONS[kind];
  return operation({
    method: 'GET',
    path: `${path}/{${one}}`,
    tag,
    summary: `Get one ${what}`,
    params: z.strictObject({ [one]: id }),
    answer: { status: 200, schema: item },
  });
};
const lists = Object.fromEntries(kinds.map((kind) => [`list:${kind}`, list(kind)])) as {
  [K in CollectionKind as `list:${K}`]: ReturnType<typeof list>;
};
const gets = Object.fromEntries(kinds.map((kind) => [`get:${kind}`, get(kind)])) as {
  [K in CollectionKind as `get:${K}`]: ReturnType<typeof get>;
};

export const OPERATIONS = {
  ...commandOperations,
  ...settingsOperations,
  ...lifecycleOperations,
  ...reads,
  ...lab,
  ...timelineOperations,
  ...recoveryOperations,
  ...exerciseOperations,
  ...serviceOperations,
  ...filmOperations,
  ...moneyOperations,
  ...customerOperations,
  ...placementOperations,
  ...dataProtectionOperations,
  guest: guestOperation,
  ...replicaOperations,
  replicaForecast,
  replicaSetup,
  ...updateOperations,
  ...loadOperations,
  proTips,
  packedList,
  ...lists,
  ...gets,
};
type Operations = typeof OPERATIONS;
export type OperationName = keyof Operations;

export type ParamsOf<N extends OperationName> = z.output<Operations[N]['params']>;
export type QueryOf<N extends OperationName> = z.output<Operations[N]['query']>;
export type BodyOf<N extends OperationName> = Operations[N]['body'] extends z.ZodType
  ? z.output<Operations[N]['body']>
  : null;
export type AnswerOf<N extends OperationName> = z.output<Operations[N]['answer']['schema']>;
/** The request body as a client sends it, before defaults are applied. */
export type BodyInput<N extends OperationName> = Operations[N]['body'] extends z.ZodType
  ? z.input<Operations[N]['body']>
  : null;
