/** One row for each cluster, and for each platform whose verdict differs. The page below is about the chosen one. */
import { useId, type KeyboardEvent } from 'react';
import type { RowLabel } from '../model/page/page.ts';
import type { RiskRow } from '../model/page/rows.ts';
import { clamp } from '../../../lib/format/numbers.ts';
import { Icon } from '../../../console/ui/controls/icons.tsx';

type ClusterRowsProps = {
  rows: readonly Pick<RiskRow, 'id' | 'name'>[];
  labels: readonly (RowLabel | undefined)[];
  chosen: string;
  onChoose: (id: string) => void;
};

export function ClusterRows({ rows, labels, chosen, onChoose }: ClusterRowsProps) {
  const [id, place] = [useId(), rows.findIndex((row) => row.id === chosen)];
  const explained = labels.findIndex((label) => label?.isOfHost);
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
          <span data-state={labels[i]?.state}>
            {labels[i]?.state === 'weak' && <Icon name="warning" />}
            {labels[i]?.figure}
            {labels[i]?.isOfHost && (
              <span className={i === explained ? undefined : 'ui-visually-hidden'}> (one host lost)</span>
            )}
          </span>
        </div>
      ))}
    </div>
  );
}
