/**
 * Guests that start in a site with another subnet need new addresses, and their clients need the new DNS records
 * (R-1148).
 */
import type { CauseId, SiteId, VmId } from '../../../domain/ids.ts';
import { MINUTE } from '../../../domain/units.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { guestSubnetsOn, hasSubnetOf } from '../../hardware/network.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';

/** How long clients cache a DNS name: the default for records that Windows registers. */
export const CACHED_NAME_MS = 20 * MINUTE;

export const misaddressedIn = (world: ReadWorld, site: SiteId): VmId[] =>
  Object.values(world.vms).flatMap((vm) => {
    const host = isActive(vm.phase) ? world.hosts[vm.lastHost] : null;
    return host?.site === site && !hasSubnetOf(world, host, vm) ? [vm.id] : [];
  });

/** Gives the misaddressed guests of a site their host's subnet, and returns the emitted event. */
export const readdress = (ctx: Ctx, site: SiteId, because: CauseId): CauseId => {
  const { world } = ctx;
  const vms = misaddressedIn(world, site);
  const cause = ctx.emit('addressesUpdated', { site }, { data: { count: vms.length }, cause: because });
  for (const id of vms) {
    const vm = ctx.edit('vms', id);
    [vm.subnet] = guestSubnetsOn(world, world.hosts[vm.lastHost]);
  }
  ctx.after(0, 'hyperv.guestLinksChange', {}, { class: PRIORITY.vm, cause });
  return cause;
};
