import { Glyph, StateShape } from '../../../console/components/picture/glyphs.tsx';
import { partAttributes } from '../../../console/view-models/picture/part-state.ts';
import type { Point, Size } from '../../../console/view-models/layout/geometry.ts';
import { positionStyleOf } from './geometry.ts';
import { hasStateShape, type Chip, type Wire } from './marks.ts';
import { Bay, StageVote } from './shapes.tsx';

const HEAD = { long: 2.4, wide: 1.6 };

const listOf = (points: readonly Point[]): string =>
  points.map(({ x, y }) => `${x.toFixed(2)},${y.toFixed(2)}`).join(' ');

/** The line ends where its head begins, so that the tip stays sharp. */
function Arrow({ points }: Pick<Wire, 'points'>) {
  const [before, tip] = points.slice(-2);
  const [dx, dy] = [Math.sign(tip.x - before.x), Math.sign(tip.y - before.y)];
  const base = { x: tip.x - dx * HEAD.long, y: tip.y - dy * HEAD.long };
  const corner = (side: number) => ({ x: base.x + side * dy * HEAD.wide, y: base.y + side * dx * HEAD.wide });
  return (
    <>
      <polyline points={listOf([...points.slice(0, -1), base])} />
      <polygon points={listOf([tip, corner(1), corner(-1)])} />
    </>
  );
}

/** A cut cable has a cross near its host. */
function Cross({ points: [from, next] }: Pick<Wire, 'points'>) {
  const y = from.y + Math.sign(next.y - from.y) * Math.min(2, Math.abs(next.y - from.y) / 2);
  return <path d={`M${from.x - 1} ${y - 1}l2 2m0 -2l-2 2`} />;
}

/** With `isAbove`, the wires are drawn over the machines instead of behind them. */
export function Wires({ wires, size, isAbove }: { wires: readonly Wire[]; size: Size; isAbove?: boolean }) {
  if (wires.length === 0) return null;
  return (
    <svg
      className="stage-wires"
      style={positionStyleOf({ x: 0, y: 0, ...size })}
      viewBox={`0 0 ${size.w} ${size.h}`}
      aria-hidden="true"
      data-above={isAbove}
    >
      {wires.map(({ points, tone, form, part, way }, i) => (
        <g key={i} data-tone={tone} data-form={form} data-way={way} {...(part && partAttributes(part))}>
          {form === 'flow' ? <Arrow points={points} /> : <polyline points={listOf(points)} />}
          {part?.kind === 'tie' &&
            [points[0], points.at(-1)!].map(({ x, y }, end) => <circle key={end} cx={x} cy={y} r={1.1} />)}
          {tone === 'error' && part && 'host' in part && <Cross points={points} />}
        </g>
      ))}
    </svg>
  );
}

export function WireLabel({ chip }: { chip: Chip }) {
  const { part, tone, text, isUpright, hasBay, hasVote, way } = chip;
  const shape = hasStateShape(part) && <StateShape state={part.state} />;
  return (
    <p
      className="stage-chip"
      style={positionStyleOf(chip)}
      data-tone={tone}
      data-upright={isUpright}
      data-has-bay={hasBay}
      data-way={way}
      {...(part && partAttributes(part))}
    >
      {hasBay ? <Bay of={part!} /> : (isUpright && shape) || (part && <Glyph kind={part.kind} />)}
      {text}
      {!isUpright && shape}
      {hasVote !== undefined && <StageVote counts={hasVote} />}
    </p>
  );
}
