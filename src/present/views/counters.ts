/** The figures of a scene while it plays. */
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { isPlannedFigure, type StoryFigure, type Scene } from '../../simulation/domain/replay/story.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import type { CreateSeekableRun } from '../../console/store/compare/seekable-run-store.ts';

export type Counter = StoryFigure & { isBad: boolean };
type Measure = ReturnType<CreateSeekableRun>['measure'];

const LOSSES = /^(outage|longest|downtime|unavailable|available|cost(PerHour|UntilRepair)?)\b/;

/** Measures a figure. A loss is bad, and red, while virtual machines that it counts are unavailable. */
const counter = (measure: Measure, label: string, of: string, since?: SimMs): Counter => ({
  label,
  of,
  ...measure(of, since),
  isBad: LOSSES.test(of) && measure(of.replace(LOSSES, 'unavailable')).amount > 0,
});

/**
 * Returns a downtime clock for each side. The scene ends when the winner is back, so the loser shows "still down"
 * instead of the same time.
 */
const race = ({ camera, to }: Scene, measure: Measure, at: SimMs, from: SimMs): Counter[] => {
  const clocks = camera.sides.map(({ label, of }) => counter(measure, label, `longest of ${of[0]}`, from));
  const isDecided = at >= to && clocks.some(({ isBad }) => !isBad);
  return clocks.map((clock) => (isDecided && clock.isBad ? { ...clock, value: 'still down' } : clock));
};

/** Returns what users notice of the outages that lasted beyond `from`. A clock that has not started is omitted. */
const ofEvent = ({ camera }: Scene, measure: Measure, hasMoney: boolean, from: SimMs): Counter[] => {
  const [side] = camera.sides;
  // A host is not used as the scope: its figures count the machines that it had at the start, which may not be those in
  // the picture.
  const scope = side && !side.hosts.includes(side.of[0]) ? ` of ${side.of[0]}` : '';
  const clock = counter(measure, 'Longest downtime', `longest${scope}`, from);
  // If the scope has only one machine, availability is counted over all machines.
  const counted = measure(`machines${scope}`).amount > 1 ? scope : '';
  return [
    ...(clock.amount > 0 || clock.isBad ? [clock] : []),
    hasMoney
      ? counter(measure, 'Cost so far', `cost${scope}`, from)
      : counter(measure, `of ${measure(`machines${counted}`).value} available`, `available${counted}`),
  ];
};

/** Returns when a scene's incident began. A scene without actions continues the incident of the previous scene. */
const beginOf = ({ from, to }: Scene, { orders }: Scenario): SimMs =>
  Math.min(from, orders.findLast(({ at }) => at <= to)?.at ?? from);

/**
 * Returns a scene's own figures. A scene that plays and names none gets a clock for each side, or the figures of its
 * incident.
 */
export const countersOf = (
  { scene, scenario, at }: { scene: Scene; scenario: Scenario; at: SimMs },
  measure: Measure,
  hasMoney: boolean,
): Counter[] => {
  const { figures, camera } = scene;
  if (figures.length > 0 || scene.from === scene.to)
    return figures.map((one) =>
      one.of === '' || isPlannedFigure(one.of.split(' ', 1)[0])
        ? { ...one, isBad: false }
        : counter(measure, one.label, one.of),
    );
  if (camera.sides.some(({ of }) => of.length > 1)) return [];
  const from = beginOf(scene, scenario);
  return camera.sides.length === 2 ? race(scene, measure, at, from) : ofEvent(scene, measure, hasMoney, from);
};
