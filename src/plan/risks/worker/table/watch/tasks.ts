/** Replays a failure of the table and its recovery for Compare's player. */
import { runToCompletion } from '../../../../../lib/slices.ts';
import { paceOf } from '../../../../../simulation/domain/film/pace.ts';
import { SECOND } from '../../../../../simulation/domain/units.ts';
import { filmOf } from '../../../../../simulation/engine/answers/film/film.ts';
import type { ShowQuestion, WhatIfTasks } from '../../../../../simulation/protocol/what-if.ts';
import { Replay } from '../../../../../simulation/what-if/replay.ts';
import { framesOf, inSlices, type Sides } from '../../../../../simulation/what-if/tasks.ts';
import { downOf } from '../../watch/tasks.ts';
import type { WatchQuestions } from '../../../model/table/watch-questions.ts';
import { courseOf } from '../../../../../simulation/replay/play/failures/course.ts';

/** Long enough to see the cluster notice a failure that takes nothing down, or to see the last machine run. */
const AFTERWARDS_MS = 20 * SECOND;

export function* watchStrike({ setup, strike }: WatchQuestions['watch']['args']) {
  const { world, failsAt, endsAt, orders } = courseOf(setup, strike);
  const left = new Replay({
    start: world,
    steps: orders.map(({ at, name, args }) => ({
      at,
      take: (engine) => void engine.order(name, args),
    })),
  });
  const until = endsAt + AFTERWARDS_MS;
  const run = yield* left.run(until, { checkpoints: true });
  const film = runToCompletion(filmOf(run.world, { since: failsAt }));
  const answer = {
    from: world.now,
    failsAt,
    until,
    down: downOf(run, world.now),
    pace: film ? paceOf(film) : [],
  };
  return { answer, replays: { left } };
}

export const createWatchTasks = (): WhatIfTasks<WatchQuestions & ShowQuestion> => {
  let sides: Sides | undefined;
  return {
    *watch(args) {
      const { answer, replays } = yield* inSlices(watchStrike(args));
      sides = replays;
      return answer;
    },
    show: (args) => inSlices(framesOf(sides, args)),
  };
};
