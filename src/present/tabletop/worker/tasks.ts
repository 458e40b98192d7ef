/** All that takes time in a tabletop exercise, for a worker. */
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { parseScenarioText } from '../../../simulation/scenario/parse.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import type { TabletopJob, TabletopStep } from '../model/tabletop.ts';
import { RoomPlays } from './plays.ts';
import { obstacleIn, stepOf } from './steps.ts';

/** Each step goes through the whole script, so the plays of the last exercise are kept. */
export const createTabletopTasks = () => {
  let last: { key: string; plays: RoomPlays } | undefined;
  const playsOf = ({ key, file, strike }: TabletopJob): RoomPlays => {
    if (last?.key === key) return last.plays;
    const parsed = parseScenarioText(file);
    if (!parsed.ok)
      throw new Error(`The datacenter of this exercise cannot be read. ${parsed.problems[0].reason}`);
    last = { key, plays: new RoomPlays(parsed.scenario, strike) };
    return last.plays;
  };
  return {
    fileOf: (setup: Scenario): string => JSON.stringify(toFile({ ...setup, options: undefined })),
    step: (job: TabletopJob): TabletopStep | { obstacle: string } => {
      const plays = playsOf(job);
      const obstacle = obstacleIn(plays);
      return obstacle === null ? stepOf(plays, job) : { obstacle };
    },
  };
};
