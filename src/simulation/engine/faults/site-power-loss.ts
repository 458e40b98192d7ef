/** F-61: hosts, arrays and physical servers lose power together. One that also has its own fault waits for both repairs. */
import type { CauseId, SiteId, ServerId } from '../../domain/ids.ts';
import type { ServerRole } from '../../domain/records/hardware.ts';
import type { SimMs } from '../../domain/units.ts';
import { losePower } from '../hardware/host.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { startRole, stopRole } from './directory.ts';
import type { FaultRule } from './fault-rule.ts';
import { returnPower } from './node-power-loss.ts';
import { arrayDown } from './storage-arrays.ts';

const faultsIn = (world: ReadWorld) => Object.values(world.faults).map(({ fault }) => fault);

const STOPPED_BY = { directory: 'dcDown', dns: 'dnsDown' } as const;

/** Whether the loss of power affects a host, an array or a server. */
type IsHit = (thing: { readonly site: SiteId | null }) => boolean;

/** The roles of physical servers, except those that another fault has stopped. */
const physicalRoles = (world: ReadWorld, isHit: IsHit) =>
  Object.values(world.servers)
    .filter(isHit)
    .flatMap(({ id, vm, roles }) => {
      const isStopped = (role: ServerRole) =>
        faultsIn(world).some((it) => it.kind === STOPPED_BY[role] && 'server' in it && it.server === id);
      return vm === null ? roles.filter((role) => !isStopped(role)).map((role) => ({ id, role })) : [];
    });

/** Starts the roles of a physical server that has been rebuilt, except those that another fault has stopped. */
export const startOwnRoles = (ctx: Ctx, server: ServerId, cause: CauseId): void => {
  for (const { id, role } of physicalRoles(ctx.world, () => true))
    if (id === server) startRole(ctx, id, role, cause);
};

/** The arrays, except those that another fault has turned off. */
const poweredArrays = (world: ReadWorld, isHit: IsHit) =>
  Object.values(world.arrays)
    .filter((array) => isHit(array) && !array.pool)
    .filter(({ id }) => !faultsIn(world).some((it) => it.kind === 'arrayDown' && it.array === id))
    .map(({ id }) => ({ kind: 'arrayDown' as const, array: id }));

export const cutPower = (ctx: Ctx, isHit: IsHit, cause: CauseId): void => {
  // A host that is off and has a timer is between the two halves of a restart.
  for (const { id, power, timer } of Object.values(ctx.world.hosts).filter(isHit))
    if (power.kind !== 'off' || timer !== null) losePower(ctx, id, cause);
  for (const array of poweredArrays(ctx.world, isHit)) arrayDown.inject(ctx, array, cause);
  for (const { id, role } of physicalRoles(ctx.world, isHit)) stopRole(ctx, id, role, cause);
};

/** Arrays and servers are ready before any host has booted, so their own start takes no time here. */
export const restorePower = (ctx: Ctx, isHit: IsHit, cause: CauseId, since: SimMs): void => {
  for (const array of poweredArrays(ctx.world, isHit)) arrayDown.heal(ctx, array, cause, since);
  for (const { id, role } of physicalRoles(ctx.world, isHit)) startRole(ctx, id, role, cause);
  for (const { id, power } of Object.values(ctx.world.hosts).filter(isHit))
    if (
      power.since >= since &&
      !faultsIn(ctx.world).some((it) => it.kind === 'nodePowerLoss' && it.host === id)
    )
      returnPower(ctx, id, cause);
};

export const sitePowerLoss: FaultRule<'sitePowerLoss'> = {
  check: () => null,
  inject: (ctx, _, cause) => cutPower(ctx, () => true, cause),
  heal: (ctx, _, cause, since) => restorePower(ctx, () => true, cause, since),
};
