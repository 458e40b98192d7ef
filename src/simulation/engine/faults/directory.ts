/** R-95, F-37, F-45: faults of Active Directory, DNS, and a cluster's name and address. */
import type { ServerId } from '../../domain/ids.ts';
import type { ServerRole } from '../../domain/records/hardware.ts';
import type { Refusal } from '../../domain/refusals.ts';
import { isSiteDark } from '../hardware/site-power.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { listOtherOutage } from '../kernel/outages.ts';
import { refuseFault, type FaultRule } from './fault-rule.ts';

export const duplicateIP: FaultRule<'duplicateIP'> = {
  check: () => null,
  inject: (ctx, { cluster }, cause) => void ctx.emit('addressDuplicated', { cluster }, { cause }),
  heal: () => {},
};

/** Has no effect until the network name next comes Online. */
export const computerObjectDeleted: FaultRule<'computerObjectDeleted'> = {
  check: () => null,
  inject: () => {},
  heal: () => {},
};

const ROLE_LABELS: Record<ServerRole, string> = { directory: 'a directory service', dns: 'a DNS service' };

const checkHasRole = (world: ReadWorld, id: ServerId, role: ServerRole): Refusal | null => {
  const { name, roles } = world.servers[id];
  return roles.includes(role)
    ? null
    : refuseFault('server-has-no-role', 'server', { server: name, role: ROLE_LABELS[role] });
};

export const stopRole = (ctx: Ctx, id: ServerId, role: ServerRole, cause: number): void => {
  if (ctx.world.servers[id].stopped.includes(role)) return;
  const server = ctx.edit('servers', id);
  server.stopped.push(role);
  const because = ctx.emit(
    'serverStopped',
    { server: id },
    { data: { service: ROLE_LABELS[role].slice(2) }, cause },
  );
  const outage = { from: ctx.world.now, to: null, planned: false, because, endedBy: null };
  listOtherOutage(ctx.world, { ...outage, of: server.vm ?? id, role });
};

export const startRole = (ctx: Ctx, id: ServerId, role: ServerRole, cause: number): void => {
  const { vm, site, loss } = ctx.world.servers[id];
  if (loss || (vm === null && isSiteDark(ctx.world, site))) return;
  const server = ctx.edit('servers', id);
  server.stopped = server.stopped.filter((other) => other !== role);
  const outage = ctx.world.outages.others?.findLast((it) => it.of === (server.vm ?? id) && it.role === role);
  if (outage) outage.to ??= ctx.world.now;
  ctx.emit('serverStarted', { server: id }, { data: { service: ROLE_LABELS[role].slice(2) }, cause });
};

export const dcDown: FaultRule<'dcDown'> = {
  check: (world, { server }) => checkHasRole(world, server, 'directory'),
  inject: (ctx, { server }, cause) => stopRole(ctx, server, 'directory', cause),
  heal: (ctx, { server }, cause) => startRole(ctx, server, 'directory', cause),
};

export const dnsDown: FaultRule<'dnsDown'> = {
  check: (world, { server }) => checkHasRole(world, server, 'dns'),
  inject: (ctx, { server }, cause) => stopRole(ctx, server, 'dns', cause),
  heal: (ctx, { server }, cause) => startRole(ctx, server, 'dns', cause),
};
