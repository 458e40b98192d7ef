/** The equipment and outside services, which the Map places like its backup stores. */
import type { ServerId } from '../../../simulation/domain/ids.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { type StorePlace, shownStoresIn } from '../../store/selectors/storage/shown-stores.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';

export type RowPlace = StorePlace | (Omit<StorePlace, 'id'> & { id: ServerId });

/** A drill hides their state, so they are left out instead of being drawn as fine. */
const equipmentIn = ({ tables, isRedacted }: DatacenterState): RowPlace[] =>
  [...tables.servers.values()].flatMap(({ id, site, equipment }) =>
    equipment && !isRedacted ? { id, site, outside: equipment.outside } : [],
  );

const places = stableValue(equipmentIn);

/** Returns the equipment, and the stores that a picture without layers shows. */
export const rowPlacesIn = (state: DatacenterState): RowPlace[] => [
  ...equipmentIn(state),
  ...shownStoresIn(state).map(({ id, site, outside }) => ({ id, site, outside })),
];

export const useEquipment = (): readonly RowPlace[] => useDerived(places);
