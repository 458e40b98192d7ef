/** The state and a few properties of the selected object; the other views show all details. */
import { useMemo, type ReactNode } from 'react';
import { TONES, type PicturePart } from '../../view-models/picture/part-state.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { partsIn } from './scene.ts';
import { selectionOf } from './selection.ts';
import { usePlaces } from './use-places.ts';

type LineProps = { selected: string | null; part?: PicturePart; children?: ReactNode };

/** Describes the selected object or, without a selection, the latest migration, if there is one. */
export function DetailsLine({ selected, part, children }: LineProps) {
  const ofRecord = useDerived(
    useMemo(() => stableValue((state) => selectionOf(state, selected)), [selected]),
  );
  const selection =
    ofRecord ?? (part ? { name: part.name, tone: TONES[part.state], status: part.word, facts: [] } : null);
  return (
    selection && (
      <p className="map-details">
        <strong translate="no">{selection.name}</strong>{' '}
        <span className={`map-status map-${selection.tone}`}>{selection.status}</span>
        {selection.facts.map(({ name, value }) => (
          <span key={name} className="map-fact">
            {' '}
            <span className="ui-quiet">{name}</span> {value}
          </span>
        ))}{' '}
        {children}
      </p>
    )
  );
}

/** `onOpen` is null for a part that has no view of its own. */
type SelectedProps = { selected: string; onOpen: ((id: string) => void) | null };

export function SelectedDetails({ selected, onOpen }: SelectedProps) {
  const { framed } = usePlaces(selected);
  return (
    <DetailsLine selected={selected} part={framed.flatMap(partsIn).find(({ id }) => id === selected)}>
      {onOpen && <LinkButton onClick={() => onOpen(selected)}>Show all details</LinkButton>}
    </DetailsLine>
  );
}
