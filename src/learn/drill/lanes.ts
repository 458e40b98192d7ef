/** Replays an attempt to record what was down when, and when that first exceeded a limit. */
import type { Attempt } from '../../simulation/domain/exercise/attempt.ts';
import type { Drill } from '../../simulation/domain/exercise/drill.ts';
import type { LanePart, LaneStep } from '../../simulation/domain/exercise/review.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import { formatCount, formatDuration } from '../../lib/format/format.ts';
import { ofNamedService } from '../../simulation/replay/conditions/service-readings.ts';
import { limitBarOf } from './forecast.ts';
import { learnerInputOf, runSetupOf } from './play.ts';
import { openRun, type DrillRun } from './run.ts';
import { isStarting } from '../../simulation/domain/machines/vm-status.ts';

type Trouble = { kind: LanePart['kind']; names: string[] };

/** An application counts only while its machines run, and a service of the drill's checks only while nothing is down. */
const troubleIn = (
  { checks }: Drill,
  { world, tally }: DrillRun,
  excused: readonly string[],
): Trouble | null => {
  const vms = Object.values(world.vms).filter(({ id, outage }) => outage && !excused.includes(id));
  const applications = Object.values(world.guestClusters).filter(({ outage }) => outage);
  const down = vms.length > 0 ? vms : applications;
  const areStarting = applications.length === 0 && vms.every(isStarting);
  if (down.length > 0)
    return { kind: areStarting ? 'starting' : 'down', names: down.map(({ name }) => name) };
  const names = [
    ...new Set(
      checks.flatMap(({ conditions }) => conditions.flatMap((one) => ('service' in one ? one.service : []))),
    ),
  ].filter((name) => ofNamedService(world, tally, name)?.state() === 'Degraded');
  return names.length > 0 ? { kind: 'slow', names } : null;
};

const labelOf = (kind: LanePart['kind'], seen: readonly string[][]): string => {
  if (kind === 'starting') return 'Starting';
  const [state, all] = [kind === 'slow' ? 'degraded' : 'down', new Set(seen.flat())];
  if (all.size === 1) return `${seen[0][0]} ${state}`;
  const maxDown = seen.reduce((count, { length }) => Math.max(count, length), 0);
  return `${seen.every(({ length }) => length === maxDown) ? '' : 'Up to '}${formatCount(maxDown)} ${state}`;
};

/** `excused` has the ids of the virtual machines that may stay down. The pause of a live migration is left out. */
export const attemptLaneOf = (drill: Drill, attempt: Attempt, excused: readonly string[]) => {
  const parts: (Omit<LanePart, 'label'> & { seen: string[][] })[] = [];
  let open: (typeof parts)[number] | undefined;
  let limit = null as LaneStep | null;
  const watch = () => {
    const { now } = run.world;
    const trouble = troubleIn(drill, run, excused);
    if (open) open.to = now;
    if (trouble?.kind !== open?.kind) {
      open = trouble ? { from: now, to: now, kind: trouble.kind, seen: [] } : undefined;
      if (open) parts.push(open);
    }
    if (trouble) open!.seen.push(trouble.names);
    // A sum over all machines can grow faster than the clock, so the time at which it passed its limit is not known.
    const bars = drill.checks
      .filter(({ conditions }) => !conditions.some((one) => 'all' in one && one.downtime))
      .flatMap((check) => limitBarOf(run, check) ?? []);
    const bar = bars.find(({ usedMs, limitMs }) => usedMs > limitMs);
    limit ??= bar
      ? { at: now - bar.usedMs + bar.limitMs, text: `Limit: ${formatDuration(bar.limitMs)}` }
      : null;
  };
  const run: DrillRun = openRun({ ...runSetupOf(drill, attempt.variant), watch }, drill.checks);
  run.catchUp(learnerInputOf(drill, attempt), drill.scenario.untilMs);
  return {
    parts: parts
      .filter(({ from, to }) => to - from >= SECOND)
      .map(({ seen, ...part }): LanePart => ({ ...part, label: labelOf(part.kind, seen) })),
    limit,
  };
};
