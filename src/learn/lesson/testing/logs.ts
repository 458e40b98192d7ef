/** Reads the Windows events of a learner's run. */
import { windowsEventsOf } from '../../../simulation/domain/events.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { Learner } from './learner.ts';

/** The times at which an event with this ID was logged. */
export const timesOf = ({ run }: Learner, id: number): SimMs[] =>
  run.events.filter((event) => windowsEventsOf(event).some((event) => event.id === id)).map(({ at }) => at);
