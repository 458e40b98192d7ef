/** The picture in the strip: a thin bar while it is closed; axis, lanes and marks while it is open. */
import type { TimelineMark, DownInterval } from '../../../simulation/domain/replay/timeline.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import type { BranchLane } from './lanes.ts';
import { placedLabels, ticksOf, xOf, type TimeLabel, type TimeScale } from './scale.ts';

export const LANES_TOP = 22;
export const LANES_HEIGHT = 58;
const BOTTOM = LANES_TOP + LANES_HEIGHT;
/**
 * The minimum size of an outage, so that one second of one virtual machine stays visible among thousands of machines
 * and years of history.
 */
const MIN_PX = 3;

/** `full` is the number of virtual machines that fills the height. */
type OutagesProps = { lane: BranchLane; scale: TimeScale; bottom: number; height: number; full: number };

function Outages({ lane, scale, bottom, height, full }: OutagesProps) {
  const boxesOf = (intervals: readonly DownInterval[]) =>
    intervals
      .filter(({ from, to }) => to >= scale.from && from <= scale.to)
      .map(({ from, to, down }, place, all) => {
        const left = Math.round(Math.min(xOf(scale, from), scale.width - MIN_PX));
        const isAlone = all[place - 1]?.to !== from;
        const width = Math.max(isAlone ? MIN_PX : 1, Math.round(xOf(scale, to)) - left);
        const top = `M${left} ${bottom - Math.max(MIN_PX, Math.round((height * down) / full))}h${width}`;
        const area = `${top}V${bottom}H${left}z`;
        return { area, line: isAlone && width === MIN_PX ? area : top };
      });
  return (['planned', 'failures'] as const).map((kind) => {
    const boxes = boxesOf(lane[kind]);
    return (
      <g key={kind} className={`time-${kind}`}>
        <path className="time-area" d={boxes.map(({ area }) => area).join('')} />
        <path className="time-edge" d={boxes.map(({ line }) => line).join('')} />
      </g>
    );
  });
}

const upright = (scale: TimeScale, all: readonly { at: SimMs }[], top: number, height: number): string =>
  all
    .filter(({ at }) => at >= scale.from && at <= scale.to)
    .map(({ at }) => `M${Math.round(xOf(scale, at)) + 0.5} ${top}v${height}`)
    .join('');

type DrawingProps = { scale: TimeScale; current: BranchLane; marks: readonly TimelineMark[]; at: SimMs };

export function ClosedDrawing({ scale, current, marks, at }: DrawingProps) {
  const vms = useDatacenter((state) => state.tables.vms.size);
  return (
    <svg className="time-closed" height="16" aria-hidden="true">
      <rect className="time-bed" width="100%" height="16" rx="3" />
      <path
        className="time-marks"
        d={upright(
          scale,
          marks.filter(({ kind }) => kind !== 'event'),
          0,
          5,
        )}
      />
      <Outages lane={current} scale={scale} bottom={16} height={16} full={vms} />
      <circle className="time-ring" cx={Math.max(7, Math.round(xOf(scale, at)) - 7)} cy="8" r="5.5" />
    </svg>
  );
}

/** Returns the labels, the most important first, because not all of them fit. */
const labelsOf = ({ scale: { from }, current, marks, at }: DrawingProps): TimeLabel[] => [
  ...marks.filter((mark) => mark.at === at),
  ...(current.exactFrom > from ? [{ at: from, text: 'A replay may differ' }] : []),
  ...(current.listedFrom > from ? [{ at: from, text: 'Older outages are not drawn' }] : []),
  ...(current.forkedAt > 0 ? [{ at: current.forkedAt, text: `Branch: ${current.name}` }] : []),
  ...['fault', 'action', 'event'].flatMap((kind) => marks.filter((mark) => mark.kind === kind)),
];

export function OpenDrawing({ lanes, ...props }: DrawingProps & { lanes: readonly BranchLane[] }) {
  const { scale, current, marks, at } = props;
  const startsAt = useDatacenter((state) => state.datacenter!.startsAt);
  const ticks = ticksOf(scale, startsAt);
  const peak = Math.max(
    1,
    ...lanes.flatMap(({ failures, planned }) => [...failures, ...planned].map(({ down }) => down)),
  );
  const pitch = (LANES_HEIGHT + 2) / lanes.length;
  const height = pitch - 2;
  const x = xOf(scale, at);
  const texts = (labels: readonly TimeLabel[], y: number) =>
    placedLabels(scale, labels).map((label) => (
      <text key={label.at} x={label.x + 4} y={y}>
        {label.text}
      </text>
    ));
  return (
    <svg height="100" aria-hidden="true">
      <pattern id="time-hatching" width="8" height="8" patternUnits="userSpaceOnUse">
        <path className="time-marks" d="M0 8 8 0" opacity="0.4" />
      </pattern>
      {texts(ticks, 14)}
      {lanes.map((lane, place) => (
        <g key={lane.id} transform={`translate(0 ${LANES_TOP + place * pitch})`}>
          <rect className="time-lane" width={xOf(scale, lane.end)} height={height} />
          <Outages lane={lane} scale={scale} bottom={height} height={height * 0.7} full={peak} />
          <rect fill="url(#time-hatching)" width={xOf(scale, lane.exactFrom)} height={height} />
          {lane.isCurrent && (
            <rect
              className="time-ahead"
              x={x}
              width={Math.max(0, xOf(scale, current.end) - x)}
              height={height}
            />
          )}
          {lane.forkedAt > 0 && (
            <path className="time-fork" d={upright(scale, [{ at: lane.forkedAt }], 0, height)} />
          )}
        </g>
      ))}
      <path className="time-grid" d={upright(scale, ticks, 6, BOTTOM - 6)} />
      <path className="time-marks" d={upright(scale, marks, BOTTOM, 5)} />
      {texts(labelsOf(props), BOTTOM + 16)}
      {at >= scale.from && at <= scale.to && (
        <g className="time-knob" transform={`translate(${x} ${LANES_TOP})`}>
          <rect x="-1" width="2" height={LANES_HEIGHT + 3} />
          <circle cy="3" r="6" />
        </g>
      )}
    </svg>
  );
}
