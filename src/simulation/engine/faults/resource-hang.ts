import type { Refusal } from '../../domain/refusals.ts';
import type { VmId } from '../../domain/ids.ts';
import { endResourceHang, hangAtNextCheck } from '../cluster/resources/deadlock.ts';
import { noticeLater } from '../hyperv/health.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { refuseFault, type FaultRule } from './fault-rule.ts';

const checkOnline = (world: ReadWorld, id: VmId): Refusal | null => {
  const { resource, name } = world.vms[id];
  if (resource === null) return refuseFault('not-highly-available', 'vm', { vm: name });
  const { state } = world.resources[resource];
  return state === 'Online' ? null : refuseFault('resource-not-online', 'vm', { resource: name, state });
};

/** F-30: lasts until the cluster ends the resource's monitor, or the resource leaves Online or is removed. */
export const resourceHang: FaultRule<'resourceHang'> = {
  check: (world, { vm }) => checkOnline(world, vm),
  inject: (ctx, { vm }, cause) => hangAtNextCheck(ctx, ctx.world.vms[vm].resource!, cause),
  heal: (ctx, { vm }, cause) => {
    endResourceHang(ctx, ctx.world.vms[vm].resource!, cause);
    // The next health check finds a virtual machine that stopped during the hang.
    if (ctx.world.vms[vm].phase.kind === 'off') noticeLater(ctx, vm, cause);
  },
};
