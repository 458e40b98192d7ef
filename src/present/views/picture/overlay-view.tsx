/** Draws the overlay of a story, in the pixels of the Map's layout. */
import type { Arrow, Cable, Overlay } from './overlay.ts';
import { wirePathOf } from '../../../console/view-models/flow/marks.ts';
import { TONES, partAttributes } from '../../../console/view-models/picture/part-state.ts';
import { cssPositionOf } from '../../../console/view-models/layout/geometry.ts';
import { StateShape } from '../../../console/components/picture/glyphs.tsx';

const HEAD = { long: 11, wide: 7.5 };
const CORNER_RADIUS = 5;

/** The line ends where its head begins, so that the tip stays sharp. */
function ArrowView({ way, tone, points, isDashed }: Arrow) {
  const [before, tip] = points.slice(-2);
  const [dx, dy] = [Math.sign(tip.x - before.x), Math.sign(tip.y - before.y)];
  const base = { x: tip.x - dx * HEAD.long, y: tip.y - dy * HEAD.long };
  const corner = (side: number) => `${base.x + side * dy * HEAD.wide},${base.y + side * dx * HEAD.wide}`;
  return (
    <g className={`map-${tone}`} data-way={way} data-dashed={isDashed || undefined}>
      <path d={wirePathOf([...points.slice(0, -1), base], CORNER_RADIUS)} />
      <polygon points={`${tip.x},${tip.y} ${corner(1)} ${corner(-1)}`} />
    </g>
  );
}

function CableView({ part, line, label }: Cable) {
  return (
    <div className="map-between">
      <span
        className={`map-line map-forward map-${TONES[part.state]}`}
        style={cssPositionOf(line)}
        {...partAttributes(part)}
      />
      {label && (
        <p className={`stage-cable map-${TONES[part.state]}`} style={cssPositionOf(label)}>
          <StateShape state={part.state} size={14} /> {part.name} {part.word}
        </p>
      )}
    </div>
  );
}

export function OverlayView({ arrows, labels, cables }: Overlay) {
  return (
    <>
      {cables.map((cable) => (
        <CableView key={cable.part.id} {...cable} />
      ))}
      <svg className="stage-arrows" aria-hidden="true">
        {arrows.map((arrow, i) => (
          <ArrowView key={i} {...arrow} />
        ))}
      </svg>
      {labels.map((label) => (
        <p key={label.text} className={`stage-arrow-label map-${label.tone}`} style={cssPositionOf(label)}>
          {label.text}
        </p>
      ))}
    </>
  );
}
