/** The gate that refuses what a disaster has made impossible (R-2103 to R-2107). */
import { namingFields, type ActionName } from '../../../domain/actions.ts';
import { refuse, type CheckResult } from '../../checks/command-rule.ts';
import { among, type Fields } from '../../checks/gates.ts';
import { vmsOf } from '../../cluster/resources/resource.ts';
import { recordIn } from '../../hardware/esx-object.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import type { Machine } from '../moving/route.ts';
import { checkContained } from './directory.ts';

const AFTER_CONTAINMENT = among(
  'restoreVm',
  'restoreCheckpoint',
  'failOverVm',
  'plannedFailover',
  'failOverSite',
);

/** These have checks of their own, or only describe a machine. */
const FOR_ANY_MACHINE = among(
  ...(['restoreMachines', 'installAnew', 'restoreVm', 'addBackupStore', 'changeBackupStore'] as const),
  ...(['addService', 'changeService', 'configureMoney', 'dismissTip'] as const),
);

/** These need only the replica of a machine, which may have survived. */
const FOR_REPLICAS = among(
  ...(['failOverVm', 'cancelFailover', 'configureVmReplication', 'suspendVmReplication'] as const),
  ...(['removeVmReplication', 'startTestFailover', 'stopTestFailover', 'turnOffReplica'] as const),
);

const checkMachine = (name: ActionName, field: string, { name: vm, loss }: Machine): CheckResult => {
  if (!loss || FOR_ANY_MACHINE.has(name)) return null;
  if (FOR_REPLICAS.has(name)) return loss.rebuild?.work ? refuse('rebuild-ordered', field, { vm }) : null;
  if (loss.rebuild) return refuse('rebuild-ordered', field, { vm });
  return name === 'deleteVm' ? null : refuse('files-lost', field, { vm });
};

/** Only a start of a damaged host, or its removal, would pass the action's own checks. */
const checkHost = (world: ReadWorld, name: ActionName, id: unknown): CheckResult => {
  const host = name === 'startHost' || name === 'removeHost' ? recordIn(world.hosts, id) : undefined;
  if (!host?.damage) return null;
  return refuse(host.damage === 'destroyed' ? 'host-destroyed' : 'host-attacked', 'host', {
    host: host.name,
  });
};

export const checkDisasterGate = (world: ReadWorld, name: ActionName, args: Fields): CheckResult => {
  if (!world.nextId.recovery) return null;
  const group = name === 'onlineGroup' ? recordIn(world.groups, args.group) : undefined;
  for (const [field, kind] of namingFields(name))
    for (const id of group ? vmsOf(world, group.id) : kind === 'vm' ? [args[field]].flat() : []) {
      const vm = recordIn(world.vms, id);
      const refusal = vm && checkMachine(name, field, vm);
      if (refusal) return refusal;
    }
  return AFTER_CONTAINMENT.has(name)
    ? checkContained(world, namingFields(name)[0][0])
    : checkHost(world, name, args.host);
};
