/** Practice it: generates the drill for a failure of Risks, whose solution is the runbook. */
import { withOwnDefaults } from '../../../simulation/domain/backup/earlier-defaults.ts';
import { DRILL_FORMAT, MAX_STEPS } from '../../../simulation/domain/exercise/drill.ts';
import { rowsOf } from '../../../simulation/domain/failures/rows.ts';
import { blockingMs, type RunbookFailure } from '../../../simulation/domain/failures/runbook.ts';
import { isSameStrike, strikeTitle, type RunbookStrike } from '../../../simulation/domain/failures/strike.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { recoveryTime } from '../../../simulation/engine/hardware/recovery-times.ts';
import { DAY } from '../../../simulation/domain/units.ts';
import type { PlayedDisaster } from '../../../simulation/engine/answers/recovery/play-disaster.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { recoveryEndsAt } from '../../../simulation/engine/manage/recovery/queues.ts';
import { playStaged, hopelessIn } from '../../../simulation/replay/play/failures/course.ts';
import { scenarioFor, worldFor, worldsOf } from '../../../simulation/replay/play/failures/stage.ts';
import { formatFileDuration } from '../../../simulation/scenario/schema/duration.ts';
import { actionIn, toFile } from '../../../simulation/scenario/to-file.ts';
import { MAX_DAYS } from '../check.ts';
import type { DrawnNight } from '../on-call/night.ts';
import type { DrillFile } from '../schema.ts';
import { disasterChecksOf } from './checks.ts';
import { serviceFiguresOf } from './services.ts';
import { solutionOf } from './solution.ts';
import { DEBRIEF, storyOf, TASK } from './texts.ts';
import { runbookCasesIn, type RunbookCase } from '../../../simulation/replay/play/failures/cases.ts';
import { settingOf, playFailure } from '../../../simulation/replay/play/failures/play.ts';
import { columnOf } from '../../../simulation/domain/failures/column.ts';

export type DrawnDisaster = DrawnNight;

type Played = RunbookCase & PlayedDisaster & { before: World };

const play = (before: World, staged: RunbookCase): Played => ({
  ...staged,
  ...playStaged(before, staged),
  before,
});

const drillOf = (setup: Scenario, played: Played): DrawnDisaster => {
  const { strike, before, world, outcome } = played;
  const { failsAt, endsAt, steps } = outcome;
  const rows = rowsOf(setup);
  const hopeless = hopelessIn(before, outcome, rows);
  if (hopeless.length > 0)
    return {
      ok: false,
      reason: `There is no way back for ${listed(hopeless)}, so there is no recovery to practice.`,
      next: 'In Setup, add a backup or a replica that survives this failure.',
    };
  // As in Risks, nobody acts before the failure is noticed and the blocking steps are done.
  const waitMs = blockingMs(setup.runbook, strike.failure);
  const noticeMs = strike.failure === 'ransomware' ? recoveryTime(before, 'notice') : 0;
  const takeoverMs = Math.min(failsAt + noticeMs + waitMs, steps.at(0)?.at ?? Infinity);
  const lastAt = Math.max(takeoverMs, endsAt, steps.at(-1)?.at ?? 0, recoveryEndsAt(world));
  // Leaves time to finish a recovery that takes twice as long.
  const untilMs = Math.ceil((2 * lastAt) / DAY) * DAY;
  if (untilMs > MAX_DAYS.disaster * DAY || steps.length > MAX_STEPS)
    return {
      ok: false,
      reason: `This recovery takes ${steps.length > MAX_STEPS ? 'more steps' : 'longer'} than a drill can.`,
      next: 'Choose Watch it instead.',
    };
  const scenario = { ...scenarioFor(setup, strike.failure), untilMs };
  const { hidden, repairs, moves, stepTexts, run } = solutionOf(scenario, played, takeoverMs);
  const services = rows.map(({ name, allowed }) => ({
    name,
    allowed: allowed[strike.failure],
    ...serviceFiguresOf(run, name),
  }));
  const file = {
    format: DRILL_FORMAT,
    title: strikeTitle(strike),
    level: 2,
    takes: '5 to 10 minutes',
    story: storyOf(strike, services, { at: before.datacenter.startsAt, failsAt, takeoverMs, waitMs }),
    task: TASK,
    takeover: formatFileDuration(takeoverMs),
    disaster: { failure: strike.failure, at: formatFileDuration(failsAt) },
    checks: disasterChecksOf(services, run),
    repairs: repairs.map((one) => ({ ...one, takes: formatFileDuration(one.takes) })),
    variants: [
      {
        hidden: hidden.map(actionIn),
        solution: moves.map((move) =>
          'do' in move ? actionIn(move) : { ...move, at: formatFileDuration(move.at) },
        ),
        steps: stepTexts,
      },
    ],
    debrief: DEBRIEF,
    datacenter: toFile(withOwnDefaults(scenario)),
  };
  // `actionIn` writes what the schema reads, but without its type.
  return { ok: true, file: file as DrillFile };
};

export const disasterFile = (setup: Scenario, strike: RunbookStrike): DrawnDisaster => {
  const world = worldFor(setup, strike.failure);
  const staged = runbookCasesIn(world, strike.failure).find((it) => isSameStrike(it.strike, strike));
  if (staged && rowsOf(setup).length > 0) return drillOf(setup, play(world, staged));
  return {
    ok: false,
    reason: 'This failure hits no service of the datacenter.',
    next: 'Choose another failure.',
  };
};

/**
 * Refuses a drill that doing nothing would pass. `disasterFile` still makes it, because saved results of such drills
 * are checked with it.
 */
export const offeredDisaster = (made: DrawnDisaster): DrawnDisaster =>
  made.ok && made.file.variants[0].solution.length === 0
    ? {
        ok: false,
        reason: 'The recovery is automatic, so there is no step to practice.',
        next: 'Choose Watch it in Risks instead.',
      }
    : made;

/**
 * Returns a function that makes the drill for the worst failure of a kind: the one whose runbook the continuity plan prints.
 * It returns undefined if no such failure hits a service.
 */
export const worstDisastersOf = (setup: Scenario) => {
  const worldOf = worldsOf(setup);
  return (failure: RunbookFailure): ({ strike: RunbookStrike } & DrawnDisaster) | undefined => {
    const setting = settingOf(worldOf(failure), setup);
    const cases = setting.rows.length > 0 ? runbookCasesIn(setting.world, failure) : [];
    const plays = cases.length > 1 ? cases.map((it) => playFailure(setting, it)) : [];
    const { worst } = columnOf(failure, setting.rows, plays);
    const staged = cases.find(({ strike }) => strike === worst) ?? cases.at(0);
    return (
      staged && { strike: staged.strike, ...offeredDisaster(drillOf(setup, play(setting.world, staged))) }
    );
  };
};
