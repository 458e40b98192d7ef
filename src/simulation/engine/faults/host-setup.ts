/** Faults of a running host: its virtual network, memory, processors and management service. */
import type { HostId } from '../../domain/ids.ts';
import { setUpdateDifference } from '../hardware/host.ts';
import { checkConfiguration } from '../cluster/resources/configuration-health.ts';
import { replug } from '../hyperv/virtual-machine.ts';
import type { Ctx } from '../kernel/context.ts';
import { checkFaultHostOn } from './checks.ts';
import type { FaultRule } from './fault-rule.ts';
import { lacks } from '../../domain/hosts/bare.ts';

const setGuestNetwork = (ctx: Ctx, host: HostId, there: boolean, cause: number): void => {
  ctx.edit('hosts', host).guestNetwork = there && !lacks(ctx.world.hosts[host], 'switch');
  replug(ctx, host, cause);
};

/** F-33: affects all VMs on the host, since each has one adapter, on the single virtual network for guests. */
export const virtualNetworkMissing: FaultRule<'virtualNetworkMissing'> = {
  check: () => null,
  inject: (ctx, { host }, cause) => setGuestNetwork(ctx, host, false, cause),
  heal: (ctx, { host }, cause) => setGuestNetwork(ctx, host, true, cause),
};

/** F-31: running virtual machines keep their memory, but others may fail to start. */
export const hostMemoryPressure: FaultRule<'hostMemoryPressure'> = {
  check: () => null,
  inject: (ctx, { host, megabytes }, cause) => {
    ctx.edit('hosts', host).pressureMB = megabytes;
    ctx.emit('memoryTaken', { host }, { data: { megabytes }, cause });
  },
  heal: (ctx, { host }) => {
    ctx.edit('hosts', host).pressureMB = 0;
  },
};

/** memory saved on other processors cannot be restored on this host. */
export const cpuMismatch: FaultRule<'cpuMismatch'> = {
  check: () => null,
  inject: (ctx, { host }) => {
    ctx.edit('hosts', host).cpuLacks = true;
  },
  heal: (ctx, { host }) => {
    ctx.edit('hosts', host).cpuLacks = false;
  },
};

/** F-43: nodes should have the same updates, but a difference causes no failure. */
export const patchDrift: FaultRule<'patchDrift'> = {
  check: () => null,
  inject: (ctx, { host }, cause) => setUpdateDifference(ctx, host, true, cause),
  heal: (ctx, { host }, cause) => setUpdateDifference(ctx, host, false, cause),
};

/**
 * F-29: the configuration resources on the host fail their next IsAlive check. A service set to manual stays off after
 * a boot.
 */
export const vmmsStop: FaultRule<'vmmsStop'> = {
  check: (world, { host }) => checkFaultHostOn(world, host),
  inject: (ctx, { host: id }, cause) => {
    const host = ctx.edit('hosts', id);
    host.vmms = 'stopped';
    const eventId = ctx.emit('vmmsStopped', { host: id }, { cause });
    if (host.node === null) return;
    for (const group of ctx.world.clusters[host.cluster!].groups) {
      if (ctx.world.groups[group].owner !== host.node) continue;
      for (const resource of ctx.world.groups[group].resources)
        if (ctx.world.resources[resource].type === 'Virtual Machine Configuration')
          checkConfiguration(ctx, resource, eventId);
    }
  },
  heal: (ctx, { host }, cause) => {
    ctx.edit('hosts', host).vmms = 'running';
    ctx.emit('vmmsStarted', { host }, { cause });
  },
};
