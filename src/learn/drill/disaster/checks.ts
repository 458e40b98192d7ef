/** The checks of a disaster's drill. Their texts name no time of the runbook, which would give the order away. */
import type { ServiceFigures } from '../../../simulation/domain/exercise/attempt.ts';
import { GRACE_MS } from '../../../simulation/domain/exercise/drill.ts';
import type { Allowed } from '../../../simulation/domain/failures/judge.ts';
import { HOUR, type SimMs } from '../../../simulation/domain/units.ts';
import { ofAll } from '../../../simulation/replay/conditions/readings.ts';
import { formatFileDuration } from '../../../simulation/scenario/schema/duration.ts';
import type { DrillRun } from '../run.ts';
import type { DrillFile } from '../schema.ts';

/** A service with its targets, and with what the runbook achieves. */
export type RunbookService = ServiceFigures & { name: string; allowed: Allowed };

type Conditions = DrillFile['checks'][number]['conditions'];

const upTo = (ms: SimMs): string => `<=${formatFileDuration(ms)}`;

/** A delay costs the same after any failure: that new hardware takes ten days excuses no idle hour. */
const SLIDE_MS = 4 * HOUR;

const sliding = (ms: SimMs): string => `${formatFileDuration(ms)}..${formatFileDuration(ms + SLIDE_MS)}`;

/** Returns the limit for a target that the runbook meets. It never takes the time to act away. */
const targetOf = (reachedMs: SimMs, allowedMs: SimMs | null): string | undefined =>
  allowedMs === null || reachedMs > allowedMs ? undefined : upTo(Math.max(allowedMs, reachedMs + GRACE_MS));

export const disasterChecksOf = (
  all: readonly RunbookService[],
  { world, tally }: DrillRun,
): DrillFile['checks'] => {
  const services = all.flatMap(({ name: service, downtimeMs, lostWorkMs, allowed }) =>
    downtimeMs === null || lostWorkMs === null ? [] : { service, downtimeMs, lostWorkMs, allowed },
  );
  const each = (fields: (it: (typeof services)[number]) => object): Conditions =>
    services.map((it) => ({ service: it.service, ...fields(it) }));
  const targets = services.flatMap(({ service, downtimeMs, lostWorkMs, allowed }) => {
    const [backAfter, workLost] = [
      targetOf(downtimeMs, allowed.downtimeMs),
      targetOf(lostWorkMs, allowed.lostWorkMs),
    ];
    return (backAfter ?? workLost)
      ? { service, ...(backAfter && { backAfter }), ...(workLost && { workLost }) }
      : [];
  });
  const ordersHardware = [...tally.orders.values()].some(({ order }) => order.do === 'replaceHardware');
  const limit = (points: number, text: string, conditions: Conditions) =>
    ({ kind: 'limit', points, text, optional: true, conditions }) as const;
  return [
    {
      kind: 'goal',
      points: targets.length > 0 ? 20 : 30,
      text:
        services.length < all.length
          ? 'Every service that has a way back is available'
          : 'Every service is available',
      conditions: each(() => ({ available: true })),
    },
    {
      kind: 'goal',
      points: 10,
      text: `Every machine that has a way back runs${ordersHardware ? ', and new hardware is ordered' : ''}`,
      conditions: [
        { all: true, unavailable: `<=${ofAll(world, tally).unavailable()}` },
        ...(ordersHardware ? [{ used: 'replaceHardware' }] : []),
      ],
    },
    ...(targets.length > 0
      ? [
          {
            kind: 'limit',
            points: 10,
            text: 'The targets that the runbook meets are met',
            conditions: targets,
          } as const,
        ]
      : []),
    // Any delay costs points. The sliding limit alone would round a few minutes away.
    limit(
      10,
      'No service is back later than in the runbook',
      each((it) => ({ backAfter: upTo(it.downtimeMs + GRACE_MS) })),
    ),
    {
      ...limit(
        30,
        'Any delay stays short',
        each((it) => ({ backAfter: sliding(it.downtimeMs + GRACE_MS) })),
      ),
      quiet: true,
    },
    limit(
      20,
      'No more work is lost than in the runbook',
      each((it) => ({ workLost: sliding(it.lostWorkMs + GRACE_MS) })),
    ),
  ];
};
