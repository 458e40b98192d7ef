/** The virtual machines of a node: all as tiles, or as squares with tiles for those that have news. */
import { useContext } from 'react';
import { clamp } from '../../format/numbers.ts';
import { hasRoomFor, type Layout } from './layout.ts';
import type { NodeRow, TileRow } from './node-rows.ts';
import { StateShape } from '../../explain/picture/glyphs.tsx';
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

const NEWS = { most: 80, gap: 3 };

/** As many of these virtual machines as get a tile in this height, and the height of a tile. */
const newsIn = (tiles: readonly TileRow[], height: number, layout: Layout) => {
  const { small } = layout;
  const least = small ? 18 : 24;
  const rows = clamp(Math.floor(height / (least + NEWS.gap)), 0, tiles.length);
  const shown = tiles
    .filter(({ name }) => hasRoomFor(name, layout))
    .slice(0, rows < tiles.length && rows > 1 ? rows - 1 : rows);
  const h = Math.min(small ? least : NEWS.most, height / rows - NEWS.gap);
  return { shown, h, more: shown.length < rows ? tiles.length - shown.length : 0 };
};

/** A virtual machine with news is drawn as a tile instead of its square, whose place stays free. */
export function Squares({ row, layout, height }: MachinesProps) {
  const { selected } = useContext(PointingContext);
  const { columns, rows, h } = layout.tiles;
  // The head of a dead or halted node already says that all of its virtual machines are down.
  const isDown = row.look.state === 'failed' || row.look.state === 'halted';
  const hasNews = ({ look }: TileRow) => !isDown && ['busy', 'good', 'error', 'warning'].includes(look.tone);
  const named = row.tiles
    .filter((tile) => tile.kind === 'tile')
    .filter((tile) => hasNews(tile) || tile.id === selected);
  const news = newsIn(named, height - rows * h, layout);
  const isTile = (tile: TileRow) => hasNews(tile) && news.shown.includes(tile);
  return (
    <>
      <div
        className="map-grid"
        style={{ ...gridOf(columns, h, 0), minHeight: named.length > 0 ? rows * h : 0 }}
      >
        {row.tiles.map((tile) => {
          if (tile.kind === 'tile' && !isTile(tile))
            return <Square key={tile.id} row={tile} small={layout.small} />;
          const kind = tile.kind === 'tile' ? 'free' : tile.kind;
          return (
            <div key={tile.id} className={`map-square map-${kind}`} data-slot={tile.id}>
              {kind !== 'free' && <span className="map-face" />}
            </div>
          );
        })}
      </div>
      {news.shown.length > 0 && (
        <div className="map-grid map-news" style={gridOf(1, news.h, NEWS.gap)}>
          {news.shown.map((tile) => (
            <Tile
              key={tile.id}
              row={tile}
              size={{ w: layout.body.w, h: news.h }}
              layout={layout}
              echo={layout.small || !isTile(tile)}
            />
          ))}
          {news.more > 0 && (
            <span className="ui-muted" aria-hidden="true">
              and {news.more} more
            </span>
          )}
        </div>
      )}
    </>
  );
}

function Square({ row: { id, label, look }, small }: { row: TileRow; small: boolean }) {
  const { state, tone } = look;
  return (
    <Thing
      id={id}
      part={{ id, kind: 'vm', state }}
      label={label}
      echo={small}
      className={`map-square map-${tone}`}
    >
      {!small && (state === 'halted' ? <StateShape state={state} /> : <Shape tone={tone} />)}
    </Thing>
  );
}
