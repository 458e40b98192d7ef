/** Forecasts when a job ends, by playing a copy of the datacenter in which nobody acts. */
import type { JobId } from '../../../domain/ids.ts';
import { HOUR, MINUTE } from '../../../domain/units.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import type { Answer } from '../../../protocol/queries.ts';
import type { World } from '../../kernel/world.ts';
import { Rehearsal } from '../recovery/rehearsal.ts';

const LONGEST_MS = 4 * HOUR;

export function* forecastJobEnd(world: World, { job }: { job: JobId }): Sliced<Answer<'jobForecast'>> {
  if (!Object.hasOwn(world.jobs, job)) return null;
  const play = new Rehearsal(world, new Set());
  const endsAt = () => play.world.jobs[job]?.endedAt ?? null;
  while (endsAt() === null && play.world.now < world.now + LONGEST_MS)
    yield play.runUntil(play.world.now + MINUTE);
  return { endsAt: endsAt() };
}
