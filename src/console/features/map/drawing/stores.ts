/** Fills the rows of equipment and backup stores. In a narrow row, those with the same fate merge. */
import { type StoreHealth, storeHealth, storeIconOf } from '../../../store/selectors/storage/store-health.ts';
import { type RowId, STORE, type StoreRow } from '../../../view-models/layout/store-rows.ts';
import type { IconName } from '../../../ui/controls/icons.tsx';
import { lookUpId } from '../../../view-models/picture/topology.ts';
import { equipmentAppearance } from '../../../view-models/picture/equipment.ts';
import type { DatacenterState } from '../../../store/datacenter-store.ts';
import type { BackupStore } from '../../../../simulation/domain/backup/stores.ts';
import { hasLostFiles } from '../../../store/selectors/storage/shown-stores.ts';
import { storePointsIn } from '../../../store/selectors/storage/store-points.ts';
import { lastDisasterIn } from '../../../view-models/disaster/current.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { storeCaptionsOf } from '../../../view-models/disaster/store-text.ts';
import { storeRowsIn, type PictureLayout } from '../../../view-models/layout/layout.ts';
import {
  type Box,
  type MeasureText,
  divide,
  divideEvenly,
  centerOf,
} from '../../../view-models/layout/geometry.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';

type StoreTone = StoreHealth['status'] | 'good';

/** `captions` has the longest first. `fate` is the shortest, and empty while all is well. */
export type StoreItem = {
  id: RowId;
  kind: 'store' | 'equipment';
  name: string;
  icon: IconName;
  tone: StoreTone;
  captions: string[];
  fate: string;
  label: string;
  isOutside: boolean;
  isRuin: boolean;
  isWired: boolean;
};

/** `ids` has all that it stands for. `name` and `caption` are empty where they do not fit. */
export type PlacedStore = Box & StoreItem & { ids: RowId[]; caption: string; place: StoreRow['place'] };

const equipmentItemOf = (id: RowId, state: DatacenterState): StoreItem | null => {
  const server = lookUpId(state.tables.servers, id);
  if (!server?.equipment) return null;
  const [{ name }, { outside }] = [server, server.equipment];
  const { status, captions, fate } = equipmentAppearance(server, state);
  const look = { icon: outside ? 'cloud' : 'network', tone: status, isRuin: false, isWired: false } as const;
  return {
    ...look,
    id,
    kind: 'equipment',
    name,
    captions,
    fate,
    label: `${name}, ${captions[0]}`,
    isOutside: Boolean(outside),
  };
};

/** Counts the backups from before the last disaster, for as long as machines wait for their files. */
const survivorsIn = (store: BackupStore, state: DatacenterState): number =>
  hasLostFiles(state)
    ? storePointsIn(store, state).filter((at) => at <= lastDisasterIn(state)!.at).length
    : 0;

export const storeItemOf = (id: RowId, state: DatacenterState): StoreItem | null => {
  const store = lookUpId(state.tables.stores, id);
  if (!store) return equipmentItemOf(id, state);
  const { name, outside, protection, damage, assumed } = store;
  const { status, fate } = storeHealth(store, state);
  const survivors = status === 'ok' && !assumed ? survivorsIn(store, state) : 0;
  const look =
    survivors > 0
      ? {
          tone: 'good' as const,
          captions: [`${formatQuantity(survivors, 'backup')} survived`],
          fate: 'survived',
        }
      : { tone: status, captions: storeCaptionsOf(store, state), fate };
  return {
    ...look,
    id,
    kind: 'store',
    name,
    icon: storeIconOf(store),
    label: `Backup store ${name}, ${look.captions[0]}`,
    isOutside: Boolean(outside),
    isRuin: Boolean(damage),
    isWired: !damage && protection !== 'offline',
  };
};

type Merged = StoreItem & { ids: RowId[] };

const NOUNS = { store: 'store', equipment: 'device' };

const merged = (items: readonly Merged[]): Merged[] =>
  Array.from(Map.groupBy(items, ({ kind, fate }) => `${kind} ${fate}`).values(), (all) => {
    const [first] = all;
    if (all.length === 1) return first;
    const [name, label] = [
      formatQuantity(all.length, NOUNS[first.kind]),
      all.map((it) => it.label).join('; '),
    ];
    return { ...first, name, label, captions: [], ids: all.map(({ id }) => id) };
  });

/** The widths of an icon with its padding, and of the gap before each text. */
const WIDTHS = { icon: 34, gap: 6 };

export const storeWidthOf = ({ name, tone }: StoreItem, caption: string, measure: MeasureText): number =>
  WIDTHS.icon +
  (name ? WIDTHS.gap + measure(name, true) : 0) +
  (caption ? WIDTHS.gap + measure(caption, tone !== 'ok') : 0);

/** The forms of a row, the fullest first. Names give way before fates, because a fate is why the store is drawn. */
const formsOf = (items: readonly StoreItem[]): Merged[][] => {
  const single = items.map((it) => ({ ...it, ids: [it.id] }));
  const few = merged(single);
  const only = (isNamed: (it: Merged) => boolean) =>
    few.map((it) => (isNamed(it) ? it : { ...it, name: '' }));
  return [
    single,
    few,
    only(({ fate }) => fate !== ''),
    only(({ fate }) => fate === ''),
    only(() => false),
    few.map((it) => ({ ...it, name: '', fate: '' })),
  ];
};

const placeRow = (row: StoreRow, items: readonly StoreItem[], measure: MeasureText): PlacedStore[] => {
  const { y, h, place } = row;
  const needOf = (it: StoreItem) => storeWidthOf(it, it.fate, measure);
  const forms = formsOf(items);
  const form =
    forms.find((all) => sumOf(all, needOf) + STORE.gap * (all.length - 1) <= row.w) ?? forms.at(-1)!;
  const even = divideEvenly(row, form === forms[0] ? row.columns : form.length, STORE.gap);
  const spans = form.every((it) => needOf(it) <= even[0].w) ? even : divide(row, form.map(needOf), STORE.gap);
  return form.map((it, i) => {
    const w = Math.min(spans[i].w, place === 'outside' ? Math.max(STORE.maxOutside, needOf(it)) : Infinity);
    const caption = it.captions.find((text) => storeWidthOf(it, text, measure) <= w) ?? it.fate;
    return { ...it, x: centerOf(spans[i]) - w / 2, y, w, h, place, caption };
  });
};

export const placedStoresOf = (
  layout: PictureLayout,
  state: DatacenterState,
  measure: MeasureText,
): PlacedStore[] =>
  storeRowsIn(layout).flatMap((row) =>
    placeRow(
      row,
      row.ids.flatMap((id) => storeItemOf(id, state) ?? []),
      measure,
    ),
  );
