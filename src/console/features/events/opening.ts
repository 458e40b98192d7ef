/**
 * After a failure, the Events view opens filtered to warnings and errors, with the worst one selected. An administrator
 * looks for those first.
 */
import { SIM_EVENTS, type SimEvent } from '../../../simulation/domain/events.ts';
import { failedAt } from '../../view-models/outages/machine-outages.ts';
import { impactsIn } from '../../view-models/problems/impact.ts';
import type { DatacenterState, DatacenterStore } from '../../store/datacenter-store.ts';
import { levelOf } from '../../components/event-parts.tsx';

/** Never true in a lesson or drill, which sends the learner to events of any level. */
export const opensOnWarnings = (store: DatacenterStore): boolean => {
  const { exercise, events } = store.getState();
  return exercise === null && events.some((event) => levelOf(event).rank > 0) && impactsIn(store).size > 0;
};

/** Returns when the latest problem began. Events before that belong to an earlier problem. */
const latestProblemStart = (state: DatacenterState): number =>
  Math.max(failedAt(state) ?? 0, ...Array.from(state.tables.faults.values(), ({ since }) => since));

/** Ranks the events of the latest problem by level. Within a level, an event that Windows logs ranks higher. */
export const eventSeverity = (state: DatacenterState): ((event: SimEvent) => number) => {
  const from = latestProblemStart(state);
  return (event) =>
    event.at < from ? 0 : 2 * levelOf(event).rank + Number('event' in SIM_EVENTS[event.kind]);
};
