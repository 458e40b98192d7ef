/** One tile for each kind of failure, from plain data. Without `onChoose` they are for paper. */
import type { Tile, TileId } from '../../domain/weak-points/page/tiles.ts';
import { Icon } from '../../ui/controls/icons.tsx';
import './risk-tiles.css';

type RiskTilesProps = {
  tiles: readonly Tile[];
  /** Places are kept for so many, while more are to come. */
  room?: number;
  chosen?: TileId | undefined;
  onChoose?: (id: TileId) => void;
};

export function RiskTiles({ tiles, room = 0, chosen, onChoose }: RiskTilesProps) {
  return (
    <div className="risk-tiles" role="group" aria-label="Kinds of failure">
      {tiles.map(({ id, state, title, figure, note }) => {
        const face = (
          <>
            <span>{title}</span>{' '}
            <b>
              {state === 'weak' && <Icon name="warning" />}
              {figure}
            </b>{' '}
            <small>{note}</small>
          </>
        );
        const look = { className: 'risk-tile', 'data-state': state };
        return onChoose ? (
          <button key={id} type="button" {...look} aria-pressed={id === chosen} onClick={() => onChoose(id)}>
            {face}
          </button>
        ) : (
          <div key={id} {...look}>
            {face}
          </div>
        );
      })}
      {Array.from({ length: Math.max(0, room - tiles.length) }, (_, i) => (
        <div key={i} className="risk-tile" data-state="empty" />
      ))}
    </div>
  );
}
