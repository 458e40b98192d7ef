/** Preconditions for faults of a virtual machine. */
import type { VmId } from '../../domain/ids.ts';
import type { Refusal } from '../../domain/refusals.ts';
import { isActive, vmStatus } from '../../domain/machines/vm-status.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { refuseFault } from './fault-rule.ts';

const notUp = (world: ReadWorld, id: VmId): Refusal => {
  const { name, phase } = world.vms[id];
  return refuseFault('vm-not-up', 'vm', { vm: name, state: vmStatus(phase) });
};

/** Refuses unless the virtual machine has a worker process. */
export const checkHasProcess = (world: ReadWorld, id: VmId): Refusal | null =>
  isActive(world.vms[id].phase) ? null : notUp(world, id);

/** Refuses unless the guest is running and not hung. */
export const checkGuestRuns = (world: ReadWorld, id: VmId): Refusal | null => {
  const { phase, name } = world.vms[id];
  if (phase.kind !== 'running') return notUp(world, id);
  return phase.guest.kind === 'hung' ? refuseFault('guest-hangs', 'vm', { vm: name }) : null;
};

/** Like `checkGuestRuns`, but the guest must also be ready to be shut down from inside. */
export const checkGuestAnswers = (world: ReadWorld, id: VmId): Refusal | null => {
  const wrong = checkGuestRuns(world, id);
  const { phase, name } = world.vms[id];
  if (wrong !== null || phase.kind !== 'running') return wrong;
  const busy = { booting: 'booting', shuttingDown: 'shutting down' } as Record<string, string | undefined>;
  const state = busy[phase.guest.kind];
  return state === undefined ? null : refuseFault('guest-not-ready', 'vm', { vm: name, state });
};
