/** The fields for a storage pool: the drives of each host, and the resiliency of the volumes. */
import { useId } from 'react';
import {
  capacityText,
  minDrivesOf,
  POOL_OFFERS,
  type PoolValues,
} from '../../../simulation/domain/new-datacenter/pool.ts';
import type { FormValues } from '../../../simulation/domain/new-datacenter/values.ts';
import {
  LAYOUTS,
  POOL_DRIVES,
  RESILIENCIES,
  whyNotOffered,
} from '../../../simulation/domain/pools/layouts.ts';
import { Choice } from './fields.tsx';

type Props = { values: FormValues; pool: PoolValues; onChange: (pool: PoolValues) => void };

export function PoolFields({ values: { hosts, os }, pool, onChange }: Props) {
  const id = useId();
  return (
    <>
      <div className="draft-row">
        <Choice
          label="Drives per host"
          value={pool.drives}
          options={POOL_OFFERS.drives.map((count) => [
            count,
            count < POOL_DRIVES.defaultValue ? `${count} (Azure Local)` : String(count),
            count < minDrivesOf(pool),
          ])}
          onChange={(drives) => onChange({ ...pool, drives })}
        />
        <Choice
          label="Drive size"
          value={pool.driveGB}
          options={POOL_OFFERS.driveGB.map((gb) => [gb, `${gb / 1_000} TB`])}
          onChange={(driveGB) => onChange({ ...pool, driveGB })}
        />
        <Choice
          label="Drive type"
          value={pool.media}
          options={[
            ['flash', 'Flash'],
            ['hardDisks', 'Hard disks with a cache'],
          ]}
          onChange={(media) => onChange({ ...pool, media })}
        />
      </div>
      <div className="draft-explained">
        <Choice
          label="Volumes"
          value={pool.resiliency}
          options={RESILIENCIES.map((it) => [
            it,
            LAYOUTS[it].label,
            whyNotOffered(it, { servers: hosts, drives: pool.drives, os }) !== null,
          ])}
          describedBy={id}
          onChange={(resiliency) => onChange({ ...pool, resiliency })}
        />
        <span id={id} className="ui-muted">
          {capacityText(hosts, pool)}
        </span>
      </div>
    </>
  );
}
