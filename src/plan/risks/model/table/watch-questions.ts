/** The request from a window to the worker that plays one failure of the table. */
import type { PaceLeg } from '../../../../simulation/domain/film/pace.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import type { Strike } from '../../../../simulation/domain/failures/strike.ts';

export type WatchQuestions = {
  /** `down` counts the unavailable machines in equal intervals. */
  watch: {
    args: { setup: Scenario; strike: Strike };
    answer: { from: SimMs; failsAt: SimMs; until: SimMs; down: number[]; pace: PaceLeg[] };
  };
};
