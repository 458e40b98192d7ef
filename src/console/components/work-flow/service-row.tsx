/** The row of service tiles above a picture, each with icons for its users. The Map and the stage share it. */
import { useMemo, type ReactNode } from 'react';
import type { UsedService } from '../../../simulation/domain/services/work.ts';
import { serviceTilesOf, type TileLayout, type ServiceTile } from '../../view-models/flow/service-tiles.ts';
import { cssPositionOf, type Box, type MeasureText } from '../../view-models/layout/geometry.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { Icon } from '../../ui/controls/icons.tsx';
import './service-row.css';

/**
 * The widths of a tile's padding, of the icon before its note, and of a person with and without room to spare. A tile below
 * `narrow` has less padding.
 */
const TILE = { padding: 14, narrow: 120, narrowPadding: 8, shape: 15, person: 11, minPerson: 8 };

export const useServiceTiles = (
  services: readonly UsedService[],
  { count, isPlain, isBare }: TileLayout,
): ServiceTile[] =>
  useDerived(
    useMemo(
      () => stableValue((state) => serviceTilesOf(services, state, { count, isPlain, isBare })),
      [services, count, isPlain, isBare],
    ),
  );

function People({ count, are }: { count: number; are: 'working' | 'waiting' }) {
  const style = { width: count * TILE.person, maskSize: `${100 / count}% 100%` };
  return count > 0 && <i data-users={are} data-count={count} style={style} />;
}

/** The users of a service as icons: first those who wait, then those who work. `children` follow them. */
export function TilePeople({
  tile: { people, waiting },
  children,
}: {
  tile: ServiceTile;
  children: ReactNode;
}) {
  return (
    <span className="flow-people">
      <People count={waiting} are="waiting" />
      <People count={people - waiting} are="working" />
      {children}
    </span>
  );
}

function TileFace({ tile, width, measure }: { tile: ServiceTile; width: number; measure: MeasureText }) {
  const { title, others, tone, people, waiting, counts, notes } = tile;
  const shape = tone === 'warning' ? 'warning' : tone === 'good' && 'check';
  const inside = width - (width < TILE.narrow ? TILE.narrowPadding : TILE.padding);
  // The color of a tile tells its state, so a long name takes the line of the note.
  const isLong = title.includes(' ') && measure(title, true) * 1.04 > inside;
  const note = isLong
    ? undefined
    : notes.find((text) => measure(text, false) <= inside - (shape ? TILE.shape : 0));
  const spare = (text: string) => inside - measure(text, waiting > 0) - people * TILE.minPerson;
  const count = counts.find((text) => spare(text) >= 0) ?? counts.at(-1);
  // A bare number needs the hourglass to show that these users are waiting.
  const hasGlass = waiting > 0 && count && (count !== counts[0] || spare(count) >= TILE.shape + people);
  const more = `+${others}`;
  return (
    <>
      <TilePeople tile={tile}>
        {hasGlass && <Icon name="hourglass" />}
        {count && <span>{count}</span>}
      </TilePeople>
      <span className="flow-tile" data-may-cut>
        <span className="flow-title" data-long={isLong || undefined}>
          <b>{title}</b>
          {others > 0 && measure(title + more, true) + 6 <= inside && <span>{more}</span>}
        </span>
        {note && (
          <span className="flow-note">
            {shape && <Icon name={shape} />} {note}
          </span>
        )}
      </span>
    </>
  );
}

type RowProps = {
  tiles: readonly ServiceTile[];
  boxes: readonly Box[];
  measure: MeasureText;
  /** The key of the tile that the user has clicked. */
  chosen?: string | undefined;
  /** Wraps the face of a tile in a button. Without it, a tile is an image. */
  asButton?: (tile: ServiceTile, index: number, face: ReactNode) => ReactNode;
};

const asImage = ({ label }: ServiceTile, _: number, face: ReactNode) => (
  <div role="img" aria-label={label} title={label}>
    {face}
  </div>
);

export function ServiceRow({ tiles, boxes, measure, chosen, asButton = asImage }: RowProps) {
  const isIncident = tiles.some(({ tone }) => tone === 'error');
  return (
    <ul className={isIncident ? 'flow-row flow-incident' : 'flow-row'} aria-label="Who works and who waits">
      {tiles.map((tile, i) => (
        <li
          key={tile.key}
          className={`flow-service flow-${tile.key === chosen ? 'chosen' : tile.tone}`}
          data-service={tile.key}
          data-narrow={boxes[i].w < TILE.narrow || undefined}
          data-partly={tile.isPartly || undefined}
          style={cssPositionOf(boxes[i])}
        >
          {asButton(tile, i, <TileFace tile={tile} width={boxes[i].w} measure={measure} />)}
        </li>
      ))}
    </ul>
  );
}
