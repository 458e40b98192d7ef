/** Draws the services as boxes, with a line from each to the services that it needs or uses. */
import { useMemo, type CSSProperties, type KeyboardEvent } from 'react';
import { useStableValue } from '../../store/hooks.tsx';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import { graphLayoutOf, type GraphLayout, type GraphEdge } from './layout.ts';
import { serviceBadgeOf, type ShownService } from './shown-service.ts';

type GraphProps = {
  services: readonly ShownService[];
  selected: string | null;
  onSelect: (name: string) => void;
};

/** The fraction of a column's width that a box takes. The lines cross the rest. */
const BOX = 0.78;

const pathOf = ({ spots: [first, ...rest] }: GraphEdge): string =>
  rest.reduce(
    (path, { column, row }, i) => {
      const [middle, from] = [column - (1 - BOX) / 2, (rest[i - 1] ?? first).row];
      const across = i < rest.length - 1 ? ` H${column + BOX}` : '';
      return `${path} C${middle},${from} ${middle},${row} ${column},${row}${across}`;
    },
    `M${first.column + BOX},${first.row}`,
  );

const STEPS: Record<string, [columns: number, rows: number] | undefined> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** The nearest box in the direction of an arrow key. */
const neighborOf = (
  { boxes }: GraphLayout,
  name: string,
  [columns, rows]: [number, number],
): string | undefined => {
  const here = boxes.get(name)!;
  return [...boxes]
    .filter(([, it]) => it.column === here.column + columns && (rows === 0 || rows * (it.row - here.row) > 0))
    .sort(([, a], [, b]) => Math.abs(a.row - here.row) - Math.abs(b.row - here.row))[0]?.[0];
};

export function DependencyGraph({ services, selected, onSelect }: GraphProps) {
  const depending = useStableValue(services.map(({ name, needs, uses }) => ({ name, needs, uses })));
  const layout = useMemo(() => graphLayoutOf(depending), [depending]);
  const width = layout.columns - 1 + BOX;
  const byName = new Map(services.map((service) => [service.name, service]));
  const toneOf = (name: string) => serviceBadgeOf(byName.get(name)!).status;
  const isOwn = ({ from, to }: GraphEdge) => from === selected || to === selected;
  const current = selected !== null && byName.has(selected) ? selected : services[0].name;
  const move = (event: KeyboardEvent, name: string) => {
    const step = STEPS[event.key];
    const next = step && !event.altKey && neighborOf(layout, name, step);
    if (!next) return;
    event.preventDefault();
    onSelect(next);
    event.currentTarget.parentElement!.querySelectorAll('button')[[...byName.keys()].indexOf(next)].focus();
  };
  return (
    <figure className="services-graph" aria-label="Dependencies">
      <div className="services-canvas" style={{ '--columns': width, '--rows': layout.rows } as CSSProperties}>
        <svg viewBox={`0 0 ${width} ${layout.rows}`} preserveAspectRatio="none" aria-hidden="true">
          {layout.lines
            .toSorted((a, b) => Number(isOwn(a)) - Number(isOwn(b)))
            .map((line) => (
              <path
                key={`${line.from}/${line.to}`}
                d={pathOf(line)}
                data-tone={byName.get(line.to)!.state === 'Unavailable' ? toneOf(line.to) : undefined}
                data-used={!line.isNeeded || undefined}
                data-selected={isOwn(line) || undefined}
              />
            ))}
        </svg>
        {services.map(({ name }) => {
          const state = serviceBadgeOf(byName.get(name)!).text;
          const { column, row } = layout.boxes.get(name)!;
          return (
            <button
              key={name}
              type="button"
              aria-label={`${name}: ${state}`}
              aria-pressed={name === selected}
              title={name}
              tabIndex={name === current ? 0 : -1}
              data-tone={toneOf(name)}
              style={{ '--column': column, '--row': row, '--box': BOX } as CSSProperties}
              onClick={() => onSelect(name)}
              onKeyDown={(event) => move(event, name)}
            >
              {state !== 'Available' && <StatusShape status={toneOf(name)} title={state} />}
              <span>{name}</span>
            </button>
          );
        })}
      </div>
      <figcaption className="ui-muted">
        {layout.lines.length === 0
          ? 'No service depends on another.'
          : 'A service needs those on its right. Dashed: it only uses them.'}
      </figcaption>
    </figure>
  );
}
