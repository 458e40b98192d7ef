/** Preconditions for a VMotion, and the conditions that abort one in progress. */
import type { HostId, VmId } from '../../../domain/ids.ts';
import { vmMemoryMB } from '../../../domain/hosts/memory.ts';
import { hasSubnetOf, lacksNetworkFor } from '../../hardware/network.ts';
import { volumeObstacle } from '../../hardware/shared-volume.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { hasProcessorsFor } from '../../hyperv/processors.ts';
import { isFull } from '../../hyperv/virtual-machine.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { copyNetwork } from '../moving/route.ts';
import { checkProcessorsFit } from '../../checks/live-checks.ts';
import { checkKnownHost, refuse, type CheckResult } from '../../checks/command-rule.ts';
import { checkAtRest } from '../../checks/vm-at-rest.ts';
import { checkRunning, checkVmCommand } from '../../checks/vm-checks.ts';
import { isUp, type Host, type Machine } from './hosts.ts';

/** No virtual machine moves between the two hypervisors. */
export const checkSameHypervisor = (vm: Machine, host: Host, field = 'to'): CheckResult =>
  (vm.esx === null) === (host.esx === null)
    ? null
    : refuse(vm.esx ? 'convert-it-first' : 'convert-it-elsewhere', field, { vm: vm.name, host: host.name });

/** Why the target cannot run the virtual machine now, as a clause; null if it can. */
export const whyNotThere = (world: ReadWorld, vm: Machine, to: Host): string | null => {
  if (!isUp(to)) return `${to.name} is ${to.power.kind === 'on' ? 'shutting down' : 'not running'}`;
  if (volumeObstacle(world, vm, to.id) !== null) return `${to.name} cannot reach its datastore`;
  return lacksNetworkFor(to, vm) ? `its virtual network does not exist on ${to.name}` : null;
};

const whyUnfit = (world: ReadWorld, vm: Machine, to: Host): string | null => {
  const from = world.hosts[vm.lastHost];
  if (to.id === from.id) return 'it already runs there';
  if (to.esx!.virtualCenter !== from.esx!.virtualCenter)
    return 'another VirtualCenter server manages that host';
  if (!hasProcessorsFor(to, vm)) return `${to.name} has too few logical processors`;
  if (isFull(world, to)) return `${to.name} already runs its maximum number of virtual machines`;
  if (!hasSubnetOf(world, to, vm)) return `${to.name} is not on its subnet ${vm.subnet}`;
  const isCut = copyNetwork(world, from.id, to.id) === undefined;
  return whyNotThere(world, vm, to) ?? (isCut ? 'the two hosts have no working network in common' : null);
};

/** The checks that depend only on the target. Host ratings use them too. */
export const checkVmotionTarget = (world: ReadWorld, vm: Machine, to: Host): CheckResult => {
  const why = whyUnfit(world, vm, to);
  return why === null ? null : refuse('no-vmotion', 'to', { vm: vm.name, host: to.name, why });
};

const checkHasMemory = (world: ReadWorld, vm: Machine, to: Host): CheckResult => {
  const needMB = vmMemoryMB(vm.ramMB);
  const freeMB = Math.max(0, freeMemoryMB({ world }, to.id));
  return needMB <= freeMB
    ? null
    : refuse('move-lacks-memory', 'to', { vm: vm.name, host: to.name, needMB, freeMB });
};

export const checkOfEsx = ({ name, esx }: Machine | Host, field: string): CheckResult =>
  esx === null ? refuse('not-on-esx', field, { name }) : null;

export const checkVmotion = (world: ReadWorld, id: VmId, to: HostId): CheckResult =>
  checkVmCommand(
    world,
    id,
    () => checkKnownHost(world, to, 'to'),
    () => checkSameHypervisor(world.vms[id], world.hosts[to]) ?? checkOfEsx(world.vms[id], 'vm'),
    () => checkRunning(world, id),
    () => checkAtRest(world, id),
    () => checkVmotionTarget(world, world.vms[id], world.hosts[to]),
    () => checkProcessorsFit(world, id, to),
    () => checkHasMemory(world, world.vms[id], world.hosts[to]),
  );
