/** Faults that make a virtual machine's configuration or saved state unreadable. */
import type { VmId } from '../../domain/ids.ts';
import { vmStatus } from '../../domain/machines/vm-status.ts';
import { checkConfiguration } from '../cluster/resources/configuration-health.ts';
import type { Ctx } from '../kernel/context.ts';
import { refuseFault, type FaultRule } from './fault-rule.ts';

const configurationOf = ({ world }: Ctx, vm: VmId) => {
  const { group } = world.vms[vm];
  return group === null
    ? undefined
    : world.groups[group].resources.find(
        (id) => world.resources[id].type === 'Virtual Machine Configuration' && world.resources[id].vm === vm,
      );
};

/** F-34: VMMS stops responding for this virtual machine, which the cluster detects at the next IsAlive check. */
export const vmConfigCorrupt: FaultRule<'vmConfigCorrupt'> = {
  check: (world, { vm }) =>
    world.vms[vm].group === null
      ? refuseFault('not-highly-available', 'vm', { vm: world.vms[vm].name })
      : null,
  inject: (ctx, { vm }, cause) => {
    const id = configurationOf(ctx, vm);
    if (id !== undefined) checkConfiguration(ctx, id, cause);
  },
  heal: () => {},
};

/** has no effect until the saved state is restored. */
export const savedStateCorrupt: FaultRule<'savedStateCorrupt'> = {
  check: (world, { vm }) => {
    const { phase, name } = world.vms[vm];
    return phase.kind === 'saved'
      ? null
      : refuseFault('no-saved-state', 'vm', { vm: name, state: vmStatus(phase) });
  },
  inject: () => {},
  heal: () => {},
};
