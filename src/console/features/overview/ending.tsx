/** The end of a film: one bar that shows where its time went. It lies over the figures until the next action. */
import { useHeadlineAnswers } from '../../api-hooks/film.ts';
import { useHeadline } from '../../components/headline-band.tsx';
import { useWidth } from '../../ui/layout/use-width.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { addingUp } from '../../view-models/outages/outage-phases.ts';
import { placedParts } from './ending-layout.ts';
import { MachineDowntime } from './machine-downtime.tsx';
import '../../components/ending-parts.css';
import './ending.css';

/** The width of the bar in a window of 1280 px. */
const DEFAULT_WIDTH = 808;

const HIDDEN = 'ui-visually-hidden';

export function Ending({ goTo }: Pick<ViewProps, 'goTo'>) {
  const { ending } = useHeadline(...useHeadlineAnswers());
  const [width, ref] = useWidth(DEFAULT_WIDTH);
  if (!ending) return null;
  const { machine } = ending;
  const lengths = addingUp(ending.parts, false);
  const parts = ending.parts.map((part, i) => ({ ...part, length: lengths[i].length! }));
  const placed = placedParts(parts, width);
  const [first, last] = [
    parts.findIndex((it) => it.isOfMachine),
    parts.findLastIndex((it) => it.isOfMachine),
  ];
  const columns = placed.map(({ w }) => `minmax(0, ${w.toFixed(1)}fr)`).join(' ');
  // The text of a short bracket reaches toward the middle of the bar.
  const before = placed.slice(0, first).reduce((sum, { w }) => sum + w, 0);
  return (
    <section
      ref={ref}
      className="ending"
      aria-label="Where the time went"
      style={{ gridTemplateColumns: columns }}
    >
      {parts.map(({ label, kind, length }, i) => {
        const { label: at, hasLength } = placed[i];
        return (
          <p key={i} className={`ending-${kind}`} title={`${label}: ${length}`}>
            <span
              className={at ? 'ending-label' : HIDDEN}
              style={at ? { marginLeft: Math.round(at.x), width: Math.floor(at.w) } : undefined}
              data-length={hasLength ? undefined : length}
              data-may-cut
            >
              {label}
            </span>{' '}
            <b>{hasLength ? length : <span className={HIDDEN}>{length}</span>}</b>
          </p>
        );
      })}
      {machine && first >= 0 && (
        <small
          style={{
            gridColumn: `${first + 1} / ${last + 2}`,
            justifySelf: before > width / 2 ? 'end' : 'start',
          }}
        >
          <MachineDowntime machine={machine} goTo={goTo} />
        </small>
      )}
    </section>
  );
}
