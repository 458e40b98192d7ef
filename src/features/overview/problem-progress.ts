/** How far the virtual machines of a listed problem are on their way back. */
import { recoveringIn } from '../../explain/machine-troubles.ts';
import { leftText, recoveryOf, type Recovery } from '../../explain/recovery.ts';
import type { Trouble } from '../../explain/trouble.ts';
import type { VmId } from '../../domain/ids.ts';
import { vmHost } from '../../domain/machines/vm-status.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';

type Progress = { text: string; fraction: number; left: string };

const TEXTS: Partial<Record<Recovery['word'], string>> = {
  'Moving disk': 'waiting for its disk',
  'Starting app': 'starting its app',
};

const ofOne = (id: VmId, state: DatacenterState): Progress | null => {
  const vm = state.tables.vms.get(id);
  const recovery = vm && recoveryOf(vm, state, state.at);
  if (!recovery || recovery.word === 'Down') return null;
  const { word, fraction, leftMs } = recovery;
  const host = word === 'Booting' ? vmHost(vm.phase) : null;
  const where = host === null ? '' : ` on ${nameOfIn(state.tables)(host)}`;
  return {
    text: `is ${TEXTS[word] ?? word.toLowerCase()}${where}`,
    fraction,
    left: leftMs === null ? '' : leftText(leftMs),
  };
};

/** Many machines share one line, whose bar is that of the slowest. */
const ofMany = (state: DatacenterState): Progress | null => {
  const all = recoveringIn(state).flatMap((vm) => recoveryOf(vm, state, state.at) ?? []);
  if (all.length === 0 || all.some(({ word }) => word === 'Down')) return null;
  const leftMs = Math.max(...all.map((one) => one.leftMs ?? Infinity));
  return {
    text: 'are restarting',
    fraction: Math.min(...all.map(({ fraction }) => fraction)),
    left: leftMs < Infinity ? leftText(leftMs) : '',
  };
};

/** Returns null for a problem that nothing is repairing automatically. */
export const progressOf = ({ id }: Trouble, state: DatacenterState): Progress | null => {
  if (id === 'unavailable') return ofMany(state);
  return id.startsWith('vm:') ? ofOne(id as VmId, state) : null;
};
