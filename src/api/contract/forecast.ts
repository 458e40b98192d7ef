/** Forecasts of how long an action takes, and the form in which a client sends back the forecast that it showed. */
import {
  EXCLUSION_REASONS,
  STAY_DOWN_REASONS,
  type DurationForecast,
  type MigrationParts,
  type RestartForecast,
  type DurationEstimate,
  type PredictedWarning,
} from '../../simulation/domain/forecasts/forecast.ts';
import { hostId, vmId } from './ids.ts';
import { whole, z } from './schema.ts';

const duration = z.int().min(0).meta({ description: 'Simulated milliseconds' });

export const spanSchema = z.object({ ms: duration, leastMs: duration, mostMs: duration }).meta({
  id: 'Span',
  description: 'The usual duration, and the range that includes about 90% of all outcomes',
}) satisfies z.ZodType<DurationEstimate>;

const partsSchema = z.object({
  saveMs: duration,
  ownerMs: duration,
  restoreMs: duration,
}) satisfies z.ZodType<MigrationParts>;

const predictedWarning = z
  .object({
    kind: z.string().meta({ description: 'Its kind, and after a slash its variant, such as pool/lastCopy' }),
    severity: z.enum(['serious', 'warning']),
    about: z.array(z.string()).meta({ description: 'The ids of the objects' }),
    text: z.string(),
    afterMs: duration.nullable().meta({ description: 'Time until it appears; null: by the end' }),
    forMs: duration.nullable().meta({ description: 'Its duration in all; null if it outlasts the forecast' }),
    isPresent: z
      .literal(true)
      .optional()
      .meta({ description: 'It is there now, and makes the action dangerous' }),
  })
  .meta({ id: 'ForetoldWarning' }) satisfies z.ZodType<PredictedWarning>;

export const warnings = z
  .array(predictedWarning)
  .optional()
  .meta({ description: 'The warnings that the action would cause, the worst first' });

export const price = z
  .object({
    waitMs: z.number().nullable().meta({
      description:
        'Time in which people cannot work normally because of the action, including reconnecting; null if it does not end automatically',
    }),
    cost: z.number().nullable().meta({
      description: 'In all, or per hour if waitMs is null. Null if nothing with a cost is affected',
    }),
    currency: z.string(),
  })
  .meta({
    id: 'MovePrice',
    description: 'Only with price=true, if the action changes anything and the price can be predicted',
  })
  .optional();

export const wantsPrice = z
  .enum(['true', 'false'])
  .optional()
  .meta({ description: 'Also predict how long people wait, and what that costs' });

export const migrationForecastSchema = z
  .object({
    warnings,
    price,
    machines: z.array(
      z.object({
        vm: vmId,
        to: hostId,
        why: z
          .string()
          .nullable()
          .meta({ description: 'Why the virtual machine would not reach the target node; null if it would' }),
        downtime: spanSchema.nullable(),
        after: spanSchema.nullable().meta({
          description:
            'Time from the start of the action until the virtual machine is running on the target node',
        }),
        parts: partsSchema.nullable(),
      }),
    ),
    all: spanSchema.meta({
      description: 'Time until the last virtual machine is running on its target node',
    }),
  })
  .meta({ id: 'MigrationForecast' });
export type MigrationForecast = z.infer<typeof migrationForecastSchema>;

export const restartSchema = z
  .object({
    vm: vmId,
    outcome: z.enum(['restarts', 'staysDown', 'uncertain', 'unknown', 'unreachable']).meta({
      description:
        'If uncertain, chance decides whether the virtual machine restarts. If unreachable, it restarts, but may do so on a node where users cannot reach it. If unknown, the outcome cannot be predicted',
    }),
    to: hostId.nullable().meta({ description: 'The new host; null if it is not certain' }),
    downtime: spanSchema.nullable().meta({
      description: 'Time from the power loss until the virtual machine is available; null unless it restarts',
    }),
    phases: z
      .array(z.object({ label: z.string(), ms: duration, tone: z.enum(['error', 'busy']) }))
      .meta({ description: 'The phases of the usual downtime' }),
    why: z.enum(STAY_DOWN_REASONS).optional().meta({
      description:
        'Why the virtual machine stays down: it is not highly available, its cluster is down, it does not start automatically, no running host may take it over, or those that may lack memory, cannot use its storage or have another obstacle. Left out if the reason is another one or is not certain',
    }),
    barred: z
      .array(z.object({ host: hostId, why: z.enum(EXCLUSION_REASONS) }))
      .optional()
      .meta({
        description:
          'The nodes that could run a virtual machine that stays down, but are not a possible owner, are in quarantine, are not an active member, are in maintenance mode, or are paused. Left out if there is none',
      }),
    otherSite: z.literal(true).optional().meta({
      description: 'The reason is only about the site of its storage; nodes are running in another site',
    }),
    isRough: z
      .literal(true)
      .optional()
      .meta({ description: 'It comes from fewer plays than the full forecast' }),
    someStayDown: z.literal(true).optional().meta({
      description: 'If uncertain: one or more of the uncertain virtual machines stay down in any case',
    }),
    waitMs: duration.optional().meta({
      description: 'How long the cluster or VMware HA waits for the host before the restart, if it waits',
    }),
  })
  .meta({ id: 'Restart' }) satisfies z.ZodType<RestartForecast>;

const MOVE = /^vm:(0|[1-9][0-9]{0,8})>host:(0|[1-9][0-9]{0,8})$/;
const MOVE_DESCRIPTION = 'a virtual machine and its target node, such as vm:1>host:2';
const MAX_MOVES = 100;

export const migrationForecastQuery = z.strictObject({
  way: z.enum(['quick', 'live']).default('quick'),
  price: wantsPrice,
  move: z
    .array(z.string().regex(MOVE, { error: MOVE_DESCRIPTION }), { error: MOVE_DESCRIPTION })
    .min(1, { error: MOVE_DESCRIPTION })
    .max(MAX_MOVES, { error: `at most ${MAX_MOVES} virtual machines` })
    .meta({
      description:
        'Virtual machine and target node, such as vm:1>host:2. If repeated, all migrations start at the same time',
    }),
});

/** The longest duration that is accepted: one year. */
const MAX_MS = 365 * 24 * 3_600_000;
const ms = whole(0, MAX_MS);

export const forecastSchema = z.object({
  ...spanSchema.shape,
  parts: partsSchema.optional(),
}) satisfies z.ZodType<DurationForecast>;

/** The action field that carries the forecast shown to the user. Forms hide it. */
export const shownForecast = z
  .strictObject({
    ms,
    leastMs: ms,
    mostMs: ms,
    parts: z.strictObject({ saveMs: ms, ownerMs: ms, restoreMs: ms }).optional(),
  })
  .optional()
  .meta({
    'x-form': false,
    description:
      'The forecast that was shown before the action was started. It is stored with the job and shown again with the result',
  }) satisfies z.ZodType<DurationForecast | undefined>;

export const precision = z.enum(['full', 'rough']).optional().meta({
  description: 'With rough, a power loss may be played 19 times instead of up to 120. The default is full',
});

export const failoverWait = z.int().nullable().optional().meta({
  description: 'How long people wait from the start of the failover; null if some keep waiting',
});
