import type { Refusal } from '../../domain/refusals.ts';
import { refuseFault, type FaultRule } from './fault-rule.ts';
import { PRIORITY } from '../kernel/priority.ts';

/** R-1823: there is nothing to heal; the replication must be resumed. */
export const replicationError: FaultRule<'replicationError'> = {
  check: (world, { vm: id }): Refusal | null => {
    const { name: vm, replica } = world.vms[id];
    if (!replica) return refuseFault('vm-not-replicated', 'vm', { vm });
    const facts = { vm, is: replica.state, needs: 'a replication that is sending its logs' };
    return replica.stage === 'replicating' && (replica.paused ?? replica.obstacle ?? replica.work) === null
      ? null
      : refuseFault('replica-in-other-state', 'vm', facts);
  },
  inject: (ctx, { vm }, cause) => ctx.after(0, 'replicas.stop', { vm }, { class: PRIORITY.action, cause }),
  heal: () => {},
};
