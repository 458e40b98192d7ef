/** One row for each cluster, and for each platform whose verdict differs. The page below is about the chosen one. */
import { useId, type KeyboardEvent } from 'react';
import type { Row } from '../../domain/weak-points/page/rows.ts';
import type { Tile } from '../../domain/weak-points/page/tiles.ts';
import { clamp } from '../../format/numbers.ts';
import { Icon } from '../../ui/icons.tsx';

/** `hosts`: the tile for the loss of one host of each row. */
type ClusterRowsProps = {
  rows: readonly Row[];
  hosts: readonly (Tile | undefined)[];
  chosen: Row;
  onChoose: (id: string) => void;
};

export function ClusterRows({ rows, hosts, chosen, onChoose }: ClusterRowsProps) {
  const [id, place] = [useId(), rows.indexOf(chosen)];
  const onKeyDown = (event: KeyboardEvent) => {
    const moves: Partial<Record<string, number>> = {
      ArrowUp: place - 1,
      ArrowDown: place + 1,
      Home: 0,
      End: rows.length,
    };
    const wanted = moves[event.key];
    if (wanted === undefined) return;
    event.preventDefault();
    const to = clamp(wanted, 0, rows.length - 1);
    event.currentTarget.children[to].scrollIntoView({ block: 'nearest' });
    onChoose(rows[to].id);
  };
  return (
    <div
      className="risks-rows"
      role="listbox"
      aria-label="Clusters"
      aria-activedescendant={`${id}${place}`}
      tabIndex={0}
      onKeyDown={onKeyDown}
    >
      {rows.map((row, i) => (
        // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/interactive-supports-focus -- the list has the keys
        <div
          key={row.id}
          id={`${id}${i}`}
          role="option"
          aria-selected={i === place}
          onClick={() => onChoose(row.id)}
        >
          <b>{row.name}</b>{' '}
          <span data-state={hosts[i]?.state}>
            {hosts[i]?.state === 'weak' && <Icon name="warning" />}
            {hosts[i]?.figure}
            <span className={i === 0 ? undefined : 'ui-visually-hidden'}> (one host lost)</span>
          </span>
        </div>
      ))}
    </div>
  );
}
