/** The disks of quick migrations. Each fills with memory, crosses to the other host, and empties, in simulated time. */
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { useAnimationTime } from '../../store/hooks.tsx';
import { useTables } from '../../store/use-tables.ts';
import { wirePathOf } from '../../view-models/flow/marks.ts';
import { partOfWay, wayOfDisk } from '../../view-models/flow/memory-marks.ts';
import type { Point } from '../../view-models/layout/geometry.ts';
import { HANDOVER } from '../../view-models/outages/recovery.ts';
import { elapsedFraction } from '../../view-models/picture/elapsed-fraction.ts';
import { migrationOf, type MemoryTransfer } from '../../view-models/picture/transfers.ts';
import type { Drawn } from './drawing/drawn.ts';
import { transfersIn } from './drawing/memory.ts';
import './moving-disks.css';

const CORNER_RADIUS = 6;
/** The height of a disk's side. */
const SIDE = 11;

/** Returns the path of a cylinder around the origin, filled to a level from 0 to 1. */
const cylinder = (level: number): string =>
  `M-7.5 ${SIDE / 2}a7.5 3 0 0 0 15 0v${-SIDE * level}a7.5 3 0 0 1 -15 0z`;

function Disk({ at: { x, y }, level }: { at: Point; level: number }) {
  return (
    <g transform={`translate(${x} ${y})`}>
      <path d={cylinder(1)} />
      <path className="map-disk-memory" d={cylinder(level)} />
      <ellipse cy={-SIDE / 2} rx={7.5} ry={3} />
    </g>
  );
}

/** Returns the part of its way that a disk has covered. A move without a migration has no forecast, and takes the usual time. */
const coveredAt = (now: SimMs, vm: Vm | undefined, tables: Tables): number => {
  if (vm?.phase.kind !== 'saved') return 0;
  const migration = migrationOf(vm, tables);
  const since = migration?.savedAt ?? vm.phase.since;
  return elapsedFraction(since, since + (migration?.predicted.ownerMs ?? HANDOVER.ms), now);
};

function Crossing({ transfer, way }: { transfer: MemoryTransfer; way: readonly Point[] }) {
  const tables = useTables();
  const passed = partOfWay(way, coveredAt(useAnimationTime(), tables.vms.get(transfer.vm), tables));
  return (
    <>
      <path className="map-disk-trail" d={wirePathOf(passed, CORNER_RADIUS)} />
      <Disk at={passed.at(-1)!} level={1} />
    </>
  );
}

export function MovingDisks({ drawn }: { drawn: Drawn }) {
  const all = transfersIn(drawn)
    .map((placed) => ({ transfer: placed.transfer, way: wayOfDisk(placed) }))
    .filter(({ way }) => way.length > 0);
  if (all.length === 0) return null;
  return (
    <svg className="map-moving-disks" aria-hidden="true">
      {all.map(({ transfer, way }) =>
        way.length > 1 ? (
          <Crossing key={transfer.vm} transfer={transfer} way={way} />
        ) : (
          <Disk key={transfer.vm} at={way[0]} level={transfer.inLun} />
        ),
      )}
    </svg>
  );
}
