/**
 * The space that checkpoints take on a LUN. After a checkpoint, a guest writes to a file that grows even if its disk is
 * fixed.
 */
import { formatMB } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { LunId, VmId } from '../ids.ts';

type Machine = {
  readonly name: string;
  readonly checkpoint: number | null;
  readonly checkpoints: readonly {
    readonly number: number;
    readonly name: string;
    readonly deleted: boolean;
  }[];
  readonly disks: readonly { readonly lun: LunId; readonly usedMB: number }[];
};

/** Smaller checkpoints are not blamed for filling a volume. */
const MIN_MB = 1_024;

/**
 * Returns a sentence about the checkpoint that has grown most on a LUN, or an empty string if none has reached
 * `MIN_MB`.
 */
export const checkpointGrowthText = (
  { id, vms }: { readonly id: LunId; readonly vms: readonly VmId[] },
  machineOf: (vm: VmId) => Machine | undefined,
): string => {
  const grown = vms.flatMap((vmId) => {
    const vm = machineOf(vmId);
    const checkpoint = vm?.checkpoints.find(({ number }) => number === vm.checkpoint);
    if (!vm || !checkpoint) return [];
    return { vm, checkpoint, megabytes: sumOf(vm.disks, ({ lun, usedMB }) => (lun === id ? usedMB : 0)) };
  });
  const largest = grown.sort((a, b) => b.megabytes - a.megabytes).at(0);
  if (!largest || largest.megabytes < MIN_MB) return '';
  const { vm, checkpoint, megabytes } = largest;
  const until = checkpoint.deleted
    ? `it is merged, for which ${vm.name} may have to be off`
    : 'you remove it';
  return `The checkpoint "${checkpoint.name}" of ${vm.name} has grown to ${formatMB(megabytes)}, and keeps growing until ${until}.`;
};
