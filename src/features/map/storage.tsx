/** Shared storage below a row of nodes, with each disk below its owner. */
import { useContext, useMemo } from 'react';
import type { ArrayId } from '../../domain/ids.ts';
import { arrayHealth } from '../../store/array-health.ts';
import { useEntity } from '../../store/hooks.tsx';
import { useDerived } from '../../store/rows.ts';
import { stableRows } from '../../store/stable-rows.ts';
import { Bar } from '../../ui/bar.tsx';
import { Icon } from '../../ui/icons.tsx';
import type { Layout } from './layout.ts';
import { diskOf, type DiskRow, type NodeRow } from './node-rows.ts';
import type { Places } from './places.ts';
import { Shape } from '../../explain/picture/shape.tsx';
import { classes, PointingContext, Thing, variables } from './thing.tsx';

/** `first`: of several rows of nodes, only the first has the disks without an owner. */
type StorageProps = { rows: readonly NodeRow[]; places: Places; layout: Layout; first: boolean };

export function Storage({ rows, places, layout: { disks: grid, measure }, first }: StorageProps) {
  if (grid === null) return null;
  return (
    <div role="group" aria-label="Storage" className="map-storage">
      <div className="map-storage-head">
        {places.arrays.map((id) => (
          <ArrayName key={id} id={id} echo={!first} />
        ))}
        {first && places.unowned.length > 0 && <Unowned places={places} />}
      </div>
      <div className="map-columns">
        {rows.map(({ id, disks }) => (
          <div
            key={id}
            className="map-disks"
            data-disks={id}
            style={variables({ '--columns': grid.columns, '--rows': grid.rows })}
          >
            {disks.map((disk) =>
              disk.kind === 'free' ? (
                <div key={disk.id} data-slot={disk.id} />
              ) : (
                <Disk
                  key={disk.id}
                  row={disk}
                  named={grid.named}
                  shaped={!grid.named || measure(disk.name) + 24 <= grid.w}
                />
              ),
            )}
            {disks.every(({ kind }) => kind === 'free') && (
              <span className="map-no-disks">Owns no disks</span>
            )}
          </div>
        ))}
      </div>
    </div>
  );
}

function ArrayName({ id, echo }: { id: ArrayId; echo: boolean }) {
  const array = useEntity('arrays', id);
  if (!array) return null;
  const { status, says } = arrayHealth(array);
  return (
    <Thing
      id={id}
      label={`${array.name}, ${array.model}, ${says}`}
      echo={echo}
      className={`map-array map-${status}`}
    >
      {status === 'ok' ? <Icon name="array" /> : <Shape tone={status} size={14} />}
      <span className="map-name">
        {status === 'error' ? says : status === 'ok' ? array.name : `${array.name}: ${says}`}
      </span>
    </Thing>
  );
}

function Unowned({ places }: { places: Places }) {
  const disks = useDerived(
    useMemo(
      () =>
        stableRows((state) =>
          places.unowned.map((id) => diskOf({ id, state: 'here', move: null }, places, state)),
        ),
      [places],
    ),
  );
  return (
    <>
      <span className="map-unowned">No owner:</span>
      {disks.map((disk) => disk.kind === 'disk' && <Disk key={disk.id} row={disk} named shaped />)}
    </>
  );
}

function Disk({ row, named, shaped }: { row: DiskRow; named: boolean; shaped: boolean }) {
  const { selected } = useContext(PointingContext);
  const isUsed = row.vms.some((vm) => vm === selected);
  return (
    <Thing
      id={row.id}
      label={row.label}
      className={classes(
        'map-disk',
        `map-${row.tone}`,
        row.vote !== null && 'map-witness',
        isUsed && 'map-used',
      )}
    >
      {shaped && <Shape tone={row.tone} />}
      {named ? (
        <span className="map-name">{row.name}</span>
      ) : (
        row.tone === 'ok' && <Icon name="lun" size={12} />
      )}
      {row.saved > 0 && <Bar fraction={row.saved} tone={row.tone === 'busy' ? 'busy' : 'load'} />}
    </Thing>
  );
}
