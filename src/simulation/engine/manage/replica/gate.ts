/** The gate that refuses what a replica, its test or its lock does not allow (R-1802, R-1811, R-1812). */
import { namingFields, type ActionName } from '../../../domain/actions.ts';
import { isNoteAction } from '../../../domain/actions/notes.ts';
import { REPLICA_ACTIONS } from '../../../domain/replica/action-rows.ts';
import { isDetached, isLocked } from '../../../domain/replica/replica.ts';
import { listed } from '../../../domain/text/listed.ts';
import { refuse, type CheckResult } from '../../checks/command-rule.ts';
import { among, type Fields } from '../../checks/gates.ts';
import { vmsOf } from '../../cluster/resources/resource.ts';
import { recordIn } from '../../hardware/esx-object.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { readAll } from '../../kernel/small-tables.ts';
import { refusalDetailsOf, checkReplicaCommand } from './checks.ts';
import { isSameServer } from './enable.ts';
import { isReplicated, type Machine } from './ends.ts';

const POWER = [
  'shutDownVm',
  'turnOffVm',
  'saveVm',
  'pauseVm',
  'resumeVm',
  'resetVm',
  'discardSavedState',
] as const;
const FOR_TESTS = among(...POWER, 'startVm', 'configureVm', 'configureMemory', 'dismissTip');
/**
 * Refused for a replicated virtual machine: these actions remove it, or make it part of something that a failover would
 * tear apart.
 */
const NOT_REPLICATED = among('deleteVm', 'storeVm', 'createTemplate', 'createGuestCluster');
/** Refused for a locked primary: these actions start it or change its disks. */
const NOT_LOCKED = among(
  ...(['startVm', 'onlineGroup', 'restoreVm', 'restoreCheckpoint', 'moveVm'] as const),
  ...(['addDisk', 'removeDisk', 'convertDisk', 'expandDisk'] as const),
);

const checkMachine = (
  world: ReadWorld,
  name: ActionName,
  args: Fields,
  field: string,
  vm: Machine,
): CheckResult => {
  if (vm.testOf && !FOR_TESTS.has(name))
    return refuse('vm-is-test', field, { vm: vm.name, of: world.vms[vm.testOf].name });
  if (!isReplicated(vm) || name in REPLICA_ACTIONS) return null;
  if (
    NOT_REPLICATED.has(name) &&
    !(name !== 'createGuestCluster' && isDetached(vm.replica) && vm.replica.test === null)
  )
    return refuse('vm-is-replicated', field, refusalDetailsOf(world, vm));
  if (NOT_LOCKED.has(name) && isLocked(vm.replica))
    return refuse('primary-is-locked', field, { vm: vm.name });
  const to = name === 'moveVm' ? recordIn(world.hosts, args.to) : undefined;
  if (to && isSameServer(world, to.id, vm.replica.host))
    return refuse('replica-at-primary', 'to', refusalDetailsOf(world, vm));
  // A failover job has exclusive use of the virtual machine.
  const isBusy =
    field === 'vm' && vm.replica.work !== null && !name.endsWith('Tip') && name !== 'configureMoney';
  return isBusy ? checkReplicaCommand(world, vm.id, () => null) : null;
};

const checkKeepsReplicas = (world: ReadWorld, id: unknown): CheckResult => {
  const vms = readAll(world.vms).filter(({ replica }) => replica?.cluster === null && replica.host === id);
  return vms.length === 0
    ? null
    : refuse('host-has-replicas', 'host', {
        host: world.hosts[String(id)].name,
        vms: listed(vms.map(({ name }) => name)),
      });
};

export const checkReplicaGate = (world: ReadWorld, name: ActionName, args: Fields): CheckResult => {
  if (world.nextId.replica === undefined || isNoteAction(name)) return null;
  if (name === 'removeHost') return checkKeepsReplicas(world, args.host);
  for (const [field, kind] of namingFields(name)) {
    const group = name === 'onlineGroup' ? recordIn(world.groups, args.group) : undefined;
    for (const id of group ? vmsOf(world, group.id) : kind === 'vm' ? [args[field]].flat() : []) {
      const vm = recordIn(world.vms, id);
      const refusal = vm && checkMachine(world, name, args, field, vm);
      if (refusal) return refusal;
    }
  }
  return null;
};
