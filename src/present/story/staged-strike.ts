/** Turns a played failure into the playback of beats: the strike, and the recovery after it. */
import { clamp } from '../../lib/format/numbers.ts';
import { MAX_SPEED } from '../../simulation/domain/film/pace.ts';
import type { Scenario, TimedAction } from '../../simulation/domain/scenario.ts';
import { MINUTE, SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { formatFileDuration } from '../../simulation/scenario/schema/duration.ts';
import { withOwnDefaults } from '../../simulation/domain/backup/earlier-defaults.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { AT_ONCE, written, type Playback } from './playback.ts';

/** A failure in the terms of a datacenter file, as the worker of Risks gives it. */
export type StrikeFile = {
  scenario: Scenario;
  failsAt: SimMs;
  endsAt: SimMs;
  fault: TimedAction;
  steps: TimedAction[];
};

export type StagedStrike = {
  datacenter: object;
  /** From the start until the damage shows, before the first step of the recovery. */
  strike: Playback;
  /** From the start to the end of the recovery. */
  whole: Playback;
};

/** By then, every machine that the failure stops has stopped. */
const DAMAGE_SHOWN_MS = 5 * MINUTE;
/** How long the audience watches each part. */
const WATCHED_MS = { strike: 8 * SECOND, recovery: 20 * SECOND };

const playing = (
  actions: readonly TimedAction[],
  from: SimMs,
  to: SimMs,
  shownMs: SimMs,
  realMs: SimMs,
): Playback => {
  const orders = actions.filter(({ at }) => from < at && at <= to);
  return {
    orders: written(orders, from),
    until: AT_ONCE,
    hold: formatFileDuration(to - (orders.at(-1)?.at ?? from)),
    skip: formatFileDuration(to - from - shownMs),
    pace: clamp(Math.round(shownMs / realMs), 1, MAX_SPEED),
  };
};

export const stagedFileOf = (scenario: Scenario): object =>
  toFile({
    ...withOwnDefaults(scenario),
    // Figures of its own keep a presenter from entering others, which the written amounts would not follow.
    money: { perHour: {}, ...scenario.money },
    // A talk is passed around, and shows no owners, phone numbers or offers.
    runbook: undefined,
    proposal: undefined,
    options: undefined,
    orders: [],
    randomFaults: [],
    expect: [],
  });

/** `backAfterMs` is when the last service is back. Infinity if one never is, and the whole recovery is then played. */
export const stageStrike = (
  { scenario, failsAt, endsAt, fault, steps }: StrikeFile,
  backAfterMs: SimMs,
): StagedStrike => {
  // A beat has no action at its very start.
  const actions = [...scenario.orders.map((it) => ({ ...it, at: 1 })), fault, ...steps];
  const firstStep = steps.find(({ at }) => at > failsAt)?.at ?? Infinity;
  const struckAt = Math.min(failsAt + DAMAGE_SHOWN_MS, firstStep - 1);
  // The picture should show that the last service is back, but not the days of clearing up that may follow.
  const end = Math.max(struckAt, Math.min(endsAt, failsAt + backAfterMs) + SECOND);
  return {
    datacenter: stagedFileOf(scenario),
    strike: playing(actions, 0, struckAt, struckAt - failsAt, WATCHED_MS.strike),
    whole: playing(actions, 0, end, end - failsAt, WATCHED_MS.recovery),
  };
};
