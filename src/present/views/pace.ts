import type { Film } from '../../simulation/domain/film/film.ts';
import { legAt, paceOf, type PaceLeg } from '../../simulation/domain/film/pace.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import type { Sliced } from '../../lib/slices.ts';
import type { withStore } from '../../console/store/compare/seekable-run-store.ts';
import { lastActionIn } from '../../console/store/window/film.ts';

/** The minimum time that an audience gets to read a sentence. */
export const SENTENCE_MS = 3_000;

/** The longest real time between two events of a story. */
const LONGEST_WAIT_MS = 5_000;
const HURRIED = [5, 20, 100, 500];
/**
 * The step of the speeds for waits of hours. Such waits take nearly `LONGEST_WAIT_MS`, so that clocks and amounts
 * visibly count up.
 */
const FOR_HOURS = 1_000;

/**
 * Returns the story's next simulated time after `wallMs` of real time. A long wait between two `marks` is played faster
 * than `wanted`, but only up to its end, so that the event itself plays at the wanted speed.
 */
export const nextTimeOf = (
  at: SimMs,
  wallMs: number,
  wanted: number,
  marks: readonly SimMs[],
): { at: SimMs; speed: number } => {
  const next = marks.findIndex((mark) => mark > at);
  const needed = next < 1 ? 0 : (marks[next] - marks[next - 1]) / LONGEST_WAIT_MS;
  const speed =
    needed <= wanted
      ? wanted
      : (HURRIED.find((one) => one >= 2 * needed) ?? Math.ceil(needed / FOR_HOURS) * FOR_HOURS);
  const reached = at + Math.ceil(wallMs * speed);
  return { at: speed > wanted ? Math.min(reached, marks[next]) : reached, speed };
};

type StoryRun = ReturnType<typeof withStore>;

/** A story's engine runs in the page, so its film is played ahead a little in each tick. */
const SLICES_PER_TICK = 400;

const films = new WeakMap<StoryRun, { action: number; work: Sliced<Film | null>; legs?: PaceLeg[] }>();

/** Returns the leg of the last action's film, or undefined after the film. The speed is 1× until it is known. */
export const filmLegIn = (run: StoryRun, at: SimMs): PaceLeg | undefined => {
  const action = lastActionIn(run.store.getState())?.id;
  if (action === undefined) return undefined;
  if (films.get(run)?.action !== action) {
    films.get(run)?.work.return(null);
    films.set(run, { action, work: run.film() });
  }
  const known = films.get(run)!;
  for (let i = 0; i < SLICES_PER_TICK && !known.legs; i += 1) {
    const { done, value } = known.work.next();
    if (done) known.legs = value ? paceOf(value) : [];
  }
  return known.legs ? legAt(known.legs, at) : { to: Infinity, speed: 1 };
};
