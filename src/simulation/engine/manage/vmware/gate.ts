/** Wraps the rule of every action in a check that refuses what the console does not support for ESX. */
import { ACTION_NAMES, namingFields, type ActionName } from '../../../domain/actions.ts';
import { checkEsxLimits, type EsxObject } from '../../../domain/vmware/limits.ts';
import { esxObject, recordIn } from '../../hardware/esx-object.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { refuse, type CheckResult, type CommandRule, type CommandRules } from '../../checks/command-rule.ts';
import { checkSameHypervisor } from './vmotion-checks.ts';

type Fields = Readonly<Record<string, unknown>>;

const MOVES: ReadonlySet<ActionName> = new Set<ActionName>(['quickMigrate', 'liveMigrate', 'moveVm']);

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

const gated = <N extends ActionName>(name: N, rule: CommandRule<N>): CommandRule<N> => {
  const fields = namingFields(name);
  const check = (world: ReadWorld, args: Fields): CheckResult => {
    for (const [field, kind] of fields) {
      const value = args[field];
      for (const id of Array.isArray(value) ? value : [value]) {
        const object = esxObject(world, kind, id);
        const refusal =
          object &&
          ((MOVES.has(name) ? checkMoveOfEsx(world, args) : null) ??
            checkEsxLimits(name, field, object) ??
            checkSettingsOfEsx(args, object));
        if (refusal) return refusal;
      }
    }
    return null;
  };
  return (ctx, args) => (check(ctx.world, args) as ReturnType<CommandRule<N>> | null) ?? rule(ctx, args);
};

export const withEsxGate = (rules: CommandRules): CommandRules =>
  Object.fromEntries(
    ACTION_NAMES.map((name) => [name, gated(name, rules[name] as CommandRule<ActionName>)]),
  ) as CommandRules;
