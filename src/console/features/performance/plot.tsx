/** The areas and lines of a chart. The browser stretches them to the chart's size, so nothing is measured. */
import { area, curveLinear, curveStepAfter } from 'd3-shape';
import type { SimMs } from '../../../simulation/domain/units.ts';

const [WIDTH, HEIGHT] = [1_000, 100];

/** `base`: the lower edge of a layer in a stack. */
type PlotPoint = { at: SimMs; value: number; base?: number };

type PlotArea = {
  points: readonly PlotPoint[];
  stroke: string;
  dash?: string | undefined;
  fill: string;
  fillOpacity?: number;
};

type PlotProps = {
  from: SimMs;
  to: SimMs;
  top: number;
  areas: readonly PlotArea[];
  /** Each value holds until the next point. */
  hasSteps?: boolean;
  topLine?: Pick<PlotArea, 'stroke' | 'dash'>;
  /** The time before this is drawn pale. */
  knownFrom?: SimMs | undefined;
  /** The instant of a vertical line. */
  now?: SimMs;
};

export function Plot({ from, to, top, areas, hasSteps, topLine, knownFrom = from, now }: PlotProps) {
  const x = (at: SimMs) => (WIDTH * (at - from)) / Math.max(1, to - from);
  const y = (value: number) => HEIGHT * (1 - value / top);
  const shape = area<PlotPoint>()
    .x(({ at }) => x(at))
    .y0(({ base = 0 }) => y(base))
    .y1(({ value }) => y(value))
    .curve(hasSteps ? curveStepAfter : curveLinear);
  return (
    <svg
      className="performance-lines"
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      {areas.map(({ points, stroke, dash, fill, fillOpacity }, i) => (
        <g key={i}>
          <path d={shape(points) ?? ''} fill={fill} fillOpacity={fillOpacity} />
          <path
            d={shape.lineY1()(points) ?? ''}
            fill="none"
            stroke={stroke}
            strokeWidth={1.5}
            strokeDasharray={dash}
          />
        </g>
      ))}
      {knownFrom > from && <rect width={x(knownFrom)} height={HEIGHT} fill="var(--bg)" fillOpacity={0.3} />}
      {topLine && <line x2={WIDTH} stroke={topLine.stroke} strokeDasharray={topLine.dash} />}
      {now !== undefined && <line x1={x(now)} x2={x(now)} y2={HEIGHT} stroke="var(--border-control)" />}
    </svg>
  );
}
