/** Predicts a site failover by playing it on a copy of the datacenter. */
import type { ActionArgs } from '../../../domain/actions.ts';
import type { Refusal } from '../../../domain/refusals.ts';
import { joinedFlaws } from '../../../domain/array-replication/loss.ts';
import type { FailoverForecast } from '../../../domain/sites/failover.ts';
import { DAY } from '../../../domain/units.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { MAX_WORK, playTypical, type PlayFunction } from './play.ts';
import { remainingWaitOf } from './price.ts';
import { copy } from '../../kernel/copy.ts';
import type { World } from '../../kernel/world.ts';

/** A lagging link may need days to send its backlog. */
const LIMITS = { ms: 7 * DAY, work: 4 * MAX_WORK };

export function* forecastFailover(
  world: World,
  args: ActionArgs['failOverSite'],
  play: PlayFunction = playTypical,
  hasWait = false,
): Sliced<FailoverForecast> {
  let refusal: Refusal | null = null;
  const played = yield* play(world, {
    clusters: Object.values(world.clusters).map(({ id }) => id),
    limits: LIMITS,
    start: (engine) => {
      const reply = engine.order('failOverSite', args);
      if (!reply.ok) refusal = reply;
      return reply.ok ? reply.value.job : null;
    },
    isOver: ({ jobs }, job) => jobs[job].state !== 'running',
  });
  if (played === null) return { refusal, outcome: null };
  const { to, forced, startedAt, endedAt, failure, twoTruths, ...rest } =
    played.world.sites[args.site].failover!;
  const { vms, leftOff, unreached, workLostMs, downSince, availableAt } = rest;
  const course = { to, forced, startedAt, endedAt, failure, twoTruths };
  return {
    refusal,
    warnings: played.warnings,
    ...(hasWait && { waitMs: yield* remainingWaitOf(world, played.world) }),
    outcome: copy({
      ...course,
      ...joinedFlaws([rest]),
      vms,
      leftOff,
      unreached,
      workLostMs,
      downSince,
      availableAt,
    }),
  };
}
