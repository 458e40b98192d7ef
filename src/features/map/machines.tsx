/** The virtual machines of a node: all as tiles, or as squares with tiles for those that have news. */
import { useContext } from 'react';
import { clamp } from './geometry.ts';
import type { Layout } from './layout.ts';
import type { NodeRow, TileRow } from './node-rows.ts';
import { Shape } from '../../explain/picture/shape.tsx';
import { PointingContext, Thing, variables } from './thing.tsx';
import { Outline, Tile } from './tile.tsx';

/** `height`: what the notes of the node leave. */
type MachinesProps = { row: NodeRow; layout: Layout; height: number };

const gridOf = (columns: number, h: number, gap: number) =>
  variables({ '--columns': columns, '--height': `${h}px`, '--gap': `${gap}px` });

export function Tiles({ row, layout, height }: MachinesProps) {
  const { columns, gap, w, h, least } = layout.tiles;
  const rows = Math.ceil(row.tiles.length / columns);
  const size = { w, h: clamp((height + gap) / Math.max(1, rows) - gap, least, h) };
  return (
    <div className="map-grid" style={gridOf(columns, size.h, gap)}>
      {row.tiles.map((tile) => {
        if (tile.kind === 'free') return <div key={tile.id} />;
        return tile.kind === 'tile' ? (
          <Tile key={tile.id} row={tile} size={size} layout={layout} echo={layout.small} />
        ) : (
          <Outline key={tile.id} row={tile} size={size} layout={layout} />
        );
      })}
    </div>
  );
}

export function Squares({ row, layout, height }: MachinesProps) {
  const { selected } = useContext(PointingContext);
  const { columns, rows, h } = layout.tiles;
  // The head of a dead node already says that all of its virtual machines are down.
  const hasNews = ({ look }: TileRow) =>
    row.look.tone !== 'error' && ['busy', 'good', 'error', 'warning'].includes(look.tone);
  const named = row.tiles
    .filter((tile) => tile.kind === 'tile')
    .filter((tile) => hasNews(tile) || tile.id === selected);
  return (
    <>
      <div
        className="map-grid"
        style={{ ...gridOf(columns, h, 0), minHeight: named.length > 0 ? rows * h : 0 }}
      >
        {row.tiles.map((tile) =>
          tile.kind === 'tile' ? (
            <Thing
              key={tile.id}
              id={tile.id}
              label={tile.label}
              echo={layout.small}
              className={`map-square map-${tile.look.tone}`}
            >
              {!layout.small && <Shape tone={tile.look.tone} />}
            </Thing>
          ) : (
            <div key={tile.id} className={`map-square map-${tile.kind}`} data-slot={tile.id}>
              {tile.kind !== 'free' && <span className="map-face" />}
            </div>
          ),
        )}
      </div>
      <News tiles={named} layout={layout} height={height - rows * h} />
    </>
  );
}

const NEWS = { least: 18, most: 80, gap: 3 };

function News({ tiles, layout, height }: Omit<MachinesProps, 'row'> & { tiles: TileRow[] }) {
  const rows = Math.min(tiles.length, Math.floor(height / (NEWS.least + NEWS.gap)));
  if (rows <= 0) return null;
  const shown = tiles.slice(0, rows < tiles.length && rows > 1 ? rows - 1 : rows);
  const size = {
    w: layout.body.w,
    h: Math.min(layout.small ? NEWS.least : NEWS.most, height / rows - NEWS.gap),
  };
  return (
    <div className="map-grid map-news" style={gridOf(1, size.h, NEWS.gap)} aria-hidden="true">
      {shown.map((tile) => (
        <Tile key={tile.id} row={tile} size={size} layout={layout} echo />
      ))}
      {shown.length < rows && <span className="ui-muted">and {tiles.length - shown.length} more</span>}
    </div>
  );
}
