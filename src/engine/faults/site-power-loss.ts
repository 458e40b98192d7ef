/** F-61: hosts, arrays and physical servers lose power together. What also has a fault of its own waits for both repairs. */
import { takesPower } from '../../domain/faults/power.ts';
import type { ServerRole } from '../../domain/records/hardware.ts';
import { losePower, powerOn } from '../hardware/host.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { startRole, stopRole } from './directory.ts';
import type { FaultRule } from './fault-rule.ts';
import { arrayDown } from './storage-arrays.ts';

const faultsIn = (world: ReadWorld) => Object.values(world.faults).map(({ fault }) => fault);

const STOPPED_BY = { directory: 'dcDown', dns: 'dnsDown' } as const;

/** The roles of physical servers, except those that another fault has stopped. */
const physicalRoles = (world: ReadWorld) =>
  Object.values(world.servers).flatMap(({ id, vm, roles }) => {
    const isStopped = (role: ServerRole) =>
      faultsIn(world).some((it) => it.kind === STOPPED_BY[role] && 'server' in it && it.server === id);
    return vm === null ? roles.filter((role) => !isStopped(role)).map((role) => ({ id, role })) : [];
  });

/** The arrays, except those that another fault has turned off. */
const poweredArrays = (world: ReadWorld) =>
  Object.values(world.arrays)
    .filter(({ id }) => !faultsIn(world).some((it) => it.kind === 'arrayDown' && it.array === id))
    .map(({ id }) => ({ kind: 'arrayDown' as const, array: id }));

export const sitePowerLoss: FaultRule<'sitePowerLoss'> = {
  check: () => null,
  inject: (ctx, _, cause) => {
    // A host that is off and has a timer is between the two halves of a restart.
    for (const { id, power, timer } of Object.values(ctx.world.hosts))
      if (power.kind !== 'off' || timer !== null) losePower(ctx, id, cause);
    for (const array of poweredArrays(ctx.world)) arrayDown.inject(ctx, array, cause);
    for (const { id, role } of physicalRoles(ctx.world)) stopRole(ctx, id, role, cause);
  },
  // Arrays and servers are ready before any host has booted, so their own start takes no time here.
  heal: (ctx, _, cause, since) => {
    for (const array of poweredArrays(ctx.world)) arrayDown.heal(ctx, array, cause, since);
    for (const { id, role } of physicalRoles(ctx.world)) startRole(ctx, id, role, cause);
    for (const { id, power } of Object.values(ctx.world.hosts))
      if (power.since >= since && !faultsIn(ctx.world).some((it) => takesPower(it, id)))
        powerOn(ctx, id, cause);
  },
};
