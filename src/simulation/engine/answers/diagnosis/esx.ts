/** Finds why an ESX virtual machine that is off or saved does not start. */
import type { Blocker } from '../../../domain/diagnosis.ts';
import type { SimEventName } from '../../../domain/events.ts';
import { hasHa } from '../../../domain/vmware/esx.ts';
import { absentHost, hostAbsence } from '../../checks/absence.ts';
import { obstructedOn } from '../../checks/obstacles.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { eventOf } from '../../kernel/history.ts';
import { startingHostsOf, isUp, type Machine } from '../../manage/vmware/hosts.ts';

/** The events with which a virtual machine goes down while its host keeps sending heartbeats. */
const ON_A_RUNNING_HOST: ReadonlySet<SimEventName | undefined> = new Set<SimEventName>([
  'vmWorkerCrashed',
  'vmVolumeLost',
  'vmShutDownInside',
]);

/**
 * Returns null if VMware HA does not protect the virtual machine, which then depends on its host like any unclustered
 * one.
 */
export const esxBlocker = (world: ReadWorld, vm: Machine): Blocker | null => {
  if (!hasHa(vm, world.hosts[vm.lastHost])) return null;
  const { restart } = vm.esx!;
  const homes = startingHostsOf(world, vm);
  const running = homes.filter(isUp).map(({ id }) => id);
  if (running.length === 0) {
    const hosts = homes.map(({ id }) => absentHost(world, id, hostAbsence(world, id)!));
    return { kind: 'noEsxHost', hosts, isAwaited: restart !== null };
  }
  const obstructed = obstructedOn(world, vm, running);
  if (obstructed !== null) return obstructed;
  if (restart !== null) return { kind: 'haRestart', host: vm.lastHost, ...restart };
  const stop = vm.phase.kind === 'off' ? eventOf(world.history, vm.phase.because)?.kind : undefined;
  return { kind: 'idle', why: ON_A_RUNNING_HOST.has(stop) ? 'hostDidNotFail' : 'hostStopped' };
};
