/** The host's interface to the past and the branches. This folder is loaded after the first view. */
import type { QueryMessage, TimelineMessage } from '../../protocol/messages.ts';
import type { TimelineArgs, TimelineRequestName } from '../../protocol/timeline.ts';
import type { Port } from '../environment.ts';
import { resultOrError, type TimeTravelContext } from './context.ts';
import { TIMELINE_HANDLERS } from './requests.ts';
import { answerInView } from './queries.ts';
import { Scripts } from './scripts.ts';
import { saveSnapshot, presentOf } from './seek.ts';
import { Visits } from './visits.ts';
import { type QueryWatch } from '../query.ts';

export type Travel = ReturnType<typeof createTravel>;

export const createTravel = (context: TimeTravelContext) => {
  const visits = new Visits(context);
  const scripts = new Scripts(context);
  /** Branch changes run one at a time, since each may include a replay. */
  let changing: Promise<unknown> = Promise.resolve();

  const runRequest = <N extends TimelineRequestName>(port: Port, name: N, args: TimelineArgs<N>) => {
    // Opening a snapshot of a large datacenter takes so long that the window could consider the worker lost.
    port.postMessage({ type: 'busy' });
    return resultOrError(() => TIMELINE_HANDLERS[name]({ ...context, visits, scripts, port }, args));
  };

  return {
    order: (port: Port, { name, args }: TimelineMessage) => {
      if (name === 'look' || name === 'replay' || name === 'wait')
        return runRequest<TimelineRequestName>(port, name, args);
      const done = changing.then(
        () =>
          context.objection(name !== 'carryOutPlan') ??
          context.session.current()?.drillController?.refusesHistory(name) ??
          runRequest<TimelineRequestName>(port, name, args),
      );
      changing = done;
      return done;
    },
    query: (port: Port, message: QueryMessage, watch: QueryWatch) =>
      resultOrError(() => answerInView({ ...context, visits, scripts, port }, message, watch)),
    isInPast: (port: Port) => visits.of(port) !== undefined,
    poke: () => visits.feeds().forEach((feed) => feed.poke()),
    inspect: () => visits.inspect(),
    reset: () => visits.reset(),
    /** Saves a snapshot of the present if enough has happened since the last one. */
    keepPresent: () => {
      if (context.objection()) return;
      const { branch, engine, end } = presentOf(context);
      void saveSnapshot(context, branch.id, { engine, entries: end.entries });
    },
  };
};
