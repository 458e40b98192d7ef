/** Virtual machines that users cannot reach, and those that an administrator has stopped: a row for each blocker. */
import type { Blocked } from '../domain/diagnosis.ts';
import { explainMachines } from '../domain/diagnosis/machine-text.ts';
import { machinesText } from '../domain/diagnosis/wording.ts';
import type { AnyId, VmId } from '../domain/ids.ts';
import { listed } from '../domain/text/listed.ts';
import type { Vm } from '../domain/records/virtual-machines.ts';
import { formatQuantity } from '../format/format.ts';
import { blockedIn } from '../store/blocked.ts';
import type { DatacenterState } from '../store/datacenter-store.ts';
import { isNeverStarted } from '../store/never-started.ts';
import { downIn, isLasting } from './down.ts';
import type { Remedy, Trouble } from './trouble.ts';
import { wordsOf } from './words.ts';

/** One by one they would push everything else out of sight. */
const MOST = 4;

const earliest = (times: readonly number[]): number => times.reduce((a, b) => Math.min(a, b));

const sinceOf = (vms: readonly Vm[]): number =>
  earliest(vms.map(({ outage, phase }) => outage?.from ?? phase.since));

const remedyOf = ({ remedy }: Blocked, vms: VmId[]): Remedy | null => remedy && { name: remedy, vms };

const ofLasting = (blocked: Blocked, state: DatacenterState, explained: ReadonlySet<AnyId>): Trouble[] => {
  const ids = blocked.vms.filter((id) => !explained.has(id));
  if (ids.length === 0) return [];
  const vms = ids.map((id) => state.tables.vms.get(id)!);
  const isRunning = vms.every(({ phase, connected }) => phase.kind === 'running' && !connected);
  const [is, it] = ids.length === 1 ? ['is', 'it'] : ['are', 'them'];
  const words = wordsOf(state);
  return [
    {
      id: `blocked ${ids[0]}`,
      on: ids[0],
      name: machinesText(ids, words),
      severity: 'serious',
      since: sinceOf(vms),
      text: isRunning ? `${is} running, but users cannot reach ${it}` : `${is} unavailable`,
      // The row of a stopped cluster has its reason.
      ...(blocked.blocker.kind !== 'clusterStopped' && {
        reason: explainMachines({ ...blocked, vms: ids }, state.diagnosis, words).reason,
      }),
      remedy: remedyOf(blocked, ids),
    },
  ];
};

/** The virtual machines that are failing over or restarting. */
const recoveringIn = (state: DatacenterState): Vm[] =>
  downIn(state).filter(({ id }) => {
    const blocked = blockedIn(state, id);
    return blocked === undefined || !isLasting(blocked);
  });

const ofRecovering = (state: DatacenterState, explained: ReadonlySet<AnyId>): Trouble[] => {
  const down = recoveringIn(state).filter(({ id }) => !explained.has(id));
  const row = { severity: 'serious', remedy: null } as const;
  if (down.length <= MOST)
    return down.map((vm) => ({
      ...row,
      id: vm.id,
      on: vm.id,
      name: vm.name,
      since: sinceOf([vm]),
      text: 'is unavailable',
    }));
  const name = formatQuantity(down.length, 'virtual machine');
  return [{ ...row, id: 'unavailable', on: down[0].id, name, since: sinceOf(down), text: 'are unavailable' }];
};

/** What an administrator has stopped stays so until an administrator starts it. */
const ofStopped = (blocked: Blocked, { tables }: DatacenterState): Trouble[] => {
  if (blocked.blocker.kind !== 'stopped') return [];
  const vms = blocked.vms.map((id) => tables.vms.get(id)!).filter((vm) => !isNeverStarted(vm));
  if (vms.length === 0) return [];
  return [
    {
      id: `stopped ${vms[0].id}`,
      on: vms[0].id,
      name: listed(vms.map(({ name }) => name)),
      severity: 'note',
      since: earliest(vms.map(({ phase }) => phase.since)),
      text: `${vms.length === 1 ? 'is' : 'are'} ${blocked.blocker.state}`,
      ...(vms.length === 1 && blocked.blocker.state === 'off' && { ofSeveral: 'are off' }),
      remedy: remedyOf(
        blocked,
        vms.map(({ id }) => id),
      ),
    },
  ];
};

export const machineTroubles = (state: DatacenterState, explained: ReadonlySet<AnyId>): Trouble[] => {
  const { machines } = state.diagnosis;
  return [
    ...machines.filter(isLasting).flatMap((blocked) => ofLasting(blocked, state, explained)),
    ...ofRecovering(state, explained),
    ...machines.flatMap((blocked) => ofStopped(blocked, state)),
  ];
};
