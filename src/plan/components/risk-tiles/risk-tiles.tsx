/** One tile for each kind of failure, from plain data. */
import type { RiskTileData, TileId } from '../../risks/model/page/tiles.ts';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import './risk-tiles.css';

type RiskTilesProps = {
  tiles: readonly RiskTileData[];
  /** The number of tiles to reserve space for while more are still to come. */
  room: number;
  chosen: TileId | undefined;
  onChoose: (id: TileId) => void;
};

export function RiskTiles({ tiles, room, chosen, onChoose }: RiskTilesProps) {
  return (
    <div className="risk-tiles" role="group" aria-label="Kinds of failure">
      {tiles.map(({ id, state, title, figure, note }) => (
        <button
          key={id}
          type="button"
          className="risk-tile"
          data-state={state}
          aria-pressed={id === chosen}
          onClick={() => onChoose(id)}
        >
          <span>{title}</span>{' '}
          <b>
            {state === 'weak' && <Icon name="warning" />}
            {state === 'met' && <Icon name="check" />}
            {figure}
          </b>{' '}
          <small>{note}</small>
        </button>
      ))}
      {Array.from({ length: Math.max(0, room - tiles.length) }, (_, i) => (
        <div key={i} className="risk-tile" data-state="empty" />
      ))}
    </div>
  );
}
