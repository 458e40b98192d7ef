/** The amount of a replica's data, and how long it takes to compare it (R-1809). */
import { replicatedDisks } from '../../../domain/replica/disks.ts';
import { HOUR, SECOND, type SimMs } from '../../../domain/units.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { timingOf } from '../../kernel/timing.ts';
import type { Replicated } from './ends.ts';
import { copiedDisk, usedBy } from './record.ts';

/** Microsoft's team measured 1 to 2 hours for 80 GB. */
const COMPARED_MB_PER_HOUR = 80_000;

/** The data on the replicated disks, MB (10^6 bytes). */
export const replicatedDataMB = (world: ReadWorld, vm: Replicated): number =>
  Math.max(1, usedBy(replicatedDisks(vm, vm.replica.machine).map((disk) => copiedDisk(vm, disk, disk.lun)))) *
  timingOf(world).megabytesPerMiB;

export const compareMs = (world: ReadWorld, vm: Replicated): SimMs =>
  Math.ceil(((replicatedDataMB(world, vm) / COMPARED_MB_PER_HOUR) * HOUR) / SECOND) * SECOND;
