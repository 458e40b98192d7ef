/** Takes from a warning the remedies that would destroy the best clean copy of an encrypted virtual machine (R-1963). */
import type { Warning, WarningAction } from '../../../../domain/diagnosis/warnings.ts';
import type { VmId } from '../../../../domain/ids.ts';
import type { ReadWorld } from '../../../kernel/context.ts';
import { threatsOf, type AnyAction } from '../copy-threat.ts';

/** A warning about replicas has its action for each virtual machine that is `ready`. */
const actionsOf = (warning: Warning): WarningAction[] => {
  const { action } = warning;
  if (action === null) return [];
  return warning.kind === 'replica' && warning.ready.length > 0
    ? warning.ready.map((vm) => ({ ...action, args: { ...action.args, vm } }) as WarningAction)
    : [action];
};

export const sparingCopies = (world: ReadWorld, encrypted: readonly VmId[], warning: Warning): Warning => {
  const spared = new Set<VmId>();
  const isHarmless = (action: AnyAction): boolean => {
    const threats = threatsOf(world, encrypted, action);
    for (const { vm } of threats) spared.add(vm);
    return threats.length === 0;
  };
  const actions = actionsOf(warning).filter(isHarmless);
  const repairs = warning.repairs.filter(({ id }) => isHarmless({ name: 'healFault', args: { fault: id } }));
  if (spared.size === 0) return warning;
  const ready = actions.flatMap(({ args }) => ('vm' in args ? args.vm : []));
  const rest = { action: actions.at(0) ?? null, repairs, keepsCopiesOf: [...spared] };
  return warning.kind === 'replica' ? { ...warning, ...rest, ready } : { ...warning, ...rest };
};
