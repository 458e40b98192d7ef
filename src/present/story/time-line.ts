/** The timeline of a story's outages and repairs so far. After a failover to a copy, it also shows the lost work. */
import { unbrokenOutagesOf } from '../../simulation/domain/outages/freezes.ts';
import { joinedFlaws, losesAnything } from '../../simulation/domain/array-replication/loss.ts';
import type { StorySide, TimeLine } from '../../simulation/domain/replay/story.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { timeText } from '../../simulation/domain/text/clock-text.ts';
import { formatQuantity } from '../../lib/format/format.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { failoversOf, lostWork, spokenTime } from './figures.ts';
import type { Take } from './take.ts';

type Lane = TimeLine['lanes'][number];

const merged = (all: Lane['spans']): Lane['spans'] => {
  const spans: Lane['spans'] = [];
  for (const { from, to } of all.toSorted((a, b) => a.from - b.from)) {
    const last = spans.at(-1);
    if (last && from <= last.to) last.to = Math.max(last.to, to);
    else spans.push({ from, to });
  }
  return spans;
};

const laneOf = ({ vms, now }: World, side?: StorySide): Lane => {
  const hit = Object.values(vms).filter(
    ({ name, outage, pastOutages }) =>
      (side?.vms.includes(name) ?? true) && (outage ?? pastOutages.length > 0),
  );
  const spans = hit.flatMap(unbrokenOutagesOf).map(({ from, to }) => ({ from, to: to ?? now }));
  const longest = spokenTime(Math.max(0, ...spans.map(({ from, to }) => to - from))).value;
  const length = hit.some(({ outage }) => outage) ? `${longest} so far` : `up to ${longest}`;
  const text = side ? `${formatQuantity(hit.length, 'machine')} down, ${length}` : length;
  return { label: side?.label ?? 'Downtime', text: hit.length > 0 ? text : 'none', spans: merged(spans) };
};

const labelOf = (action: Scenario['orders'][number]): string | null => {
  if (action.do === 'healFault' || action.do === 'healEverything') return 'Repaired';
  return action.do === 'injectFault' && (action.fault === 'siteLoss' || action.fault === 'siteDestroyed')
    ? 'Site lost'
    : null;
};

/** The first takeover of an array that lost work, or else the failover to a replica that lost the most. It names the missing disks of all. */
const lossesIn = ({ arrays, vms }: World) => {
  const failovers = failoversOf(Object.values(vms));
  const flaws = joinedFlaws(failovers);
  const ofReplicas = failovers
    .map(({ at, pointAt, workLostMs }) => ({ at, currentTo: pointAt, workLostMs }))
    .toSorted((a, b) => b.workLostMs - a.workLostMs);
  return [...Object.values(arrays).flatMap(({ replication }) => replication?.takenOver ?? []), ...ofReplicas]
    .map((loss) => ({ ...loss, ...flaws }))
    .filter(losesAnything)
    .slice(0, 1);
};

export const timeLineOf = ({ engine: { world }, given }: Take, sides: readonly StorySide[]): TimeLine => {
  const losses = lossesIn(world);
  const lanes = [
    ...losses.map(({ currentTo, ...loss }) => ({
      label: 'Work lost',
      text: lostWork(loss).value,
      spans: [{ from: currentTo, to: currentTo + loss.workLostMs }],
    })),
    ...(sides.length > 0 ? sides.map((side) => laneOf(world, side)) : [laneOf(world)]),
  ];
  const marks = [
    ...losses.flatMap(({ currentTo, at }) => [
      { at: currentTo, label: 'Last copy' },
      { at, label: 'Failover' },
    ]),
    ...given.flatMap((action) => {
      const label = labelOf(action);
      return label === null ? [] : { at: action.at, label };
    }),
  ];
  return {
    lanes,
    marks: [...Map.groupBy(marks, ({ at }) => at).values()]
      .map(([mark]) => ({ ...mark, time: `at ${timeText(world.datacenter.startsAt, mark.at).slice(0, 5)}` }))
      .toSorted((a, b) => a.at - b.at),
  };
};
