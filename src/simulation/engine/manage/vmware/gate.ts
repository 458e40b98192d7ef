/** The gate that refuses what the console does not support for ESX. */
import { namingFields, type ActionName } from '../../../domain/actions.ts';
import { checkEsxLimits, type EsxObject } from '../../../domain/vmware/limits.ts';
import { among, type Fields } from '../../checks/gates.ts';
import { esxObject, recordIn } from '../../hardware/esx-object.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { refuse, type CheckResult } from '../../checks/command-rule.ts';
import { checkSameHypervisor } from './vmotion-checks.ts';

const MOVES = among('quickMigrate', 'liveMigrate', 'moveVm');

const checkMoveOfEsx = (world: ReadWorld, args: Fields): CheckResult => {
  const [vm, to] = [recordIn(world.vms, args.vm), recordIn(world.hosts, args.to)];
  return vm && to ? checkSameHypervisor(vm, to) : null;
};

const OF_HYPER_V = {
  dynamicMemory: 'Dynamic Memory',
  checkHeartbeat: 'Heartbeat monitoring',
  cpuCompatibility: 'Processor compatibility mode',
  dvd: 'An ISO image from the library',
};

const checkSettingsOfEsx = (args: Fields, { name }: EsxObject): CheckResult => {
  const [field, what] =
    args.liveMigration === false
      ? ['liveMigration', 'The setting for live migration']
      : (Object.entries(OF_HYPER_V).find(([it]) => Boolean(args[it])) ?? []);
  return field && what
    ? refuse('not-for-esx', field, { name, what, is: 'is a virtual machine of VMware ESX' })
    : null;
};

export const checkEsxGate = (world: ReadWorld, name: ActionName, args: Fields): CheckResult => {
  for (const [field, kind] of namingFields(name))
    for (const id of [args[field]].flat()) {
      const object = esxObject(world, kind, id);
      const refusal =
        object &&
        ((MOVES.has(name) ? checkMoveOfEsx(world, args) : null) ??
          checkEsxLimits(name, field, object) ??
          checkSettingsOfEsx(args, object));
      if (refusal) return refusal;
    }
  return null;
};
