/** The row of services above the Map. Each tile is a button. */
import { ServiceRow } from '../../components/work-flow/service-row.tsx';
import type { UsedService } from '../../../simulation/domain/services/work.ts';
import type { ServiceTile } from '../../view-models/flow/service-tiles.ts';
import type { Box, MeasureText } from '../../view-models/layout/geometry.ts';
import { Thing } from './thing.tsx';

/** The id of a tile is this, followed by its index. A service's name could contain anything. */
const SERVICE = 'service:';

export const isServiceId = (id: string | null): boolean => id?.startsWith(SERVICE) === true;

export const tileWithId = (tiles: readonly ServiceTile[], id: string | null): ServiceTile | undefined =>
  tiles.find((_, i) => SERVICE + i === id);

/** Returns the id of the tile that a service has to itself, if it has one. */
export const tileIdOf = (tiles: readonly ServiceTile[], service: string | undefined): string | null => {
  const index = tiles.findIndex(({ key }) => key === service);
  return index < 0 ? null : SERVICE + index;
};

/** What a picture needs to draw its services and the card of the `chosen` tile. */
export type ServiceProps = {
  /** Null if the picture has no row for them. While they are not known yet, the list is empty. */
  services: readonly UsedService[] | null;
  chosen: string | null;
};

type RowProps = Pick<ServiceProps, 'chosen'> & {
  tiles: readonly ServiceTile[];
  boxes: readonly Box[];
  measure: MeasureText;
};

export function Services({ chosen, ...row }: RowProps) {
  if (row.tiles.length === 0) return null;
  return (
    <ServiceRow
      {...row}
      chosen={tileWithId(row.tiles, chosen)?.key}
      asButton={({ label }, i, face) => (
        <Thing id={SERVICE + i} label={label} className="map-service">
          {face}
        </Thing>
      )}
    />
  );
}
