/** The equipment and backup stores of the Map, each with what it holds or does. */
import { useMemo } from 'react';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { Icon } from '../../ui/controls/icons.tsx';
import { cssPositionOf, type MeasureText } from '../../view-models/layout/geometry.ts';
import { type PictureLayout } from '../../view-models/layout/layout.ts';
import { classes, Thing } from './thing.tsx';
import type { RowId } from '../../view-models/layout/store-rows.ts';
import { type StoreItem, type PlacedStore, storeItemOf, placedStoresOf } from './drawing/stores.ts';
import './stores.css';

const STATES = { ok: 'fine', good: 'fine', warning: 'halted', error: 'failed', busy: 'moving' } as const;

function StoreThing({ item, caption, box }: { item: StoreItem; caption: string; box?: PlacedStore }) {
  const { id, kind, name, tone, label, icon, isOutside, isRuin, isWired } = item;
  return (
    <Thing
      id={id}
      part={{ id, kind, state: STATES[tone] }}
      label={label}
      className={classes(
        `map-store map-${tone}`,
        isOutside && 'map-store-outside',
        isRuin && 'map-ruin',
        isWired && box && box.place !== 'beside' && 'map-store-wired',
      )}
      style={box && cssPositionOf(box)}
    >
      <Icon name={icon} size={16} />
      {name && (
        <b className="map-name" translate="no" data-may-cut={!box || undefined}>
          {name}
        </b>
      )}
      {caption && (
        <span className="map-caption" data-may-cut={!box || undefined}>
          {caption}
        </span>
      )}
    </Thing>
  );
}

/** A store in a line of text, as above a heat map. */
export function Store({ id }: { id: RowId }) {
  const item = useDerived(useMemo(() => stableValue((state) => storeItemOf(id, state)), [id]));
  return item && <StoreThing item={item} caption={item.captions[0]} />;
}

export const usePlacedStores = (layout: PictureLayout, measure: MeasureText): PlacedStore[] =>
  useDerived(
    useMemo(() => stableValue((state) => placedStoresOf(layout, state, measure)), [layout, measure]),
  );

export function Stores({ layout, measure }: { layout: PictureLayout; measure: MeasureText }) {
  return usePlacedStores(layout, measure).map((it) => (
    <StoreThing key={it.id} item={it} caption={it.caption} box={it} />
  ));
}
