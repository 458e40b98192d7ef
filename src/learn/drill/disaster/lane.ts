/** The lane of a run after a disaster: how many services are down, and when each is back. */
import type { Lane, LanePart } from '../../../simulation/domain/exercise/review.ts';
import { spanText } from '../../../simulation/domain/targets/time-text.ts';
import { serviceOutagesIn } from '../../../simulation/replay/conditions/service-readings.ts';
import { formatCount } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { DrillRun } from '../run.ts';

export const serviceLaneOf = (
  { world, tally }: DrillRun,
  services: readonly string[],
): Omit<Lane, 'steps'> => {
  const outages = services.flatMap((name) =>
    serviceOutagesIn(world, tally, name).map((run) => ({
      name,
      from: run[0].from,
      to: Math.min(run.at(-1)!.to, world.now),
    })),
  );
  const times = [...new Set(outages.flatMap(({ from, to }) => [from, to]))].toSorted((a, b) => a - b);
  const parts = times.slice(1).flatMap((to, i): LanePart | [] => {
    const down = outages.filter((it) => it.from < to && it.to >= to);
    const label = `${down.length === 1 ? down[0].name : formatCount(down.length)} down`;
    return down.length > 0 ? { from: times[i], to, kind: 'down', label } : [];
  });
  const last = [...new Map(outages.map(({ name, to }) => [name, to]))];
  const returns = last.flatMap(([text, at]) => (at < world.now ? { at, text } : []));
  const stillDown = last.length - returns.length;
  const total = parts.length > 0 ? spanText(sumOf(parts, ({ from, to }) => to - from)) : 'No outage';
  return {
    total: stillDown > 0 ? `${formatCount(stillDown)} still down` : total,
    parts,
    returns: returns.toSorted((a, b) => a.at - b.at),
  };
};
