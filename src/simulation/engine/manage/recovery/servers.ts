/**
 * Physical servers after a disaster. They are small, so a restore takes no time; without a backup, they are installed
 * anew (R-2106, R-2110). Either begins without an action, as soon as it is possible.
 */
import type { RestorePoint } from '../../../domain/backup/disaster.ts';
import { recoveryTime } from '../../../domain/backup/recovery-times.ts';
import type { CauseId, ServerId } from '../../../domain/ids.ts';
import type { SimMs } from '../../../domain/units.ts';
import { startOwnRoles } from '../../faults/site-power-loss.ts';
import { attackIn, destroys } from '../../hardware/disasters.ts';
import { pointsOfServer, reachesStore } from '../../hardware/stores.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { completeStep, endJob, openJob } from '../../vmm/job.ts';

type Server = ReadWorld['servers'][string];

/** Returns the newest point of a server that is older than `before`. */
export const serverPointOf = (
  world: ReadWorld,
  server: Server,
  before: SimMs = Infinity,
): RestorePoint | null =>
  allOf(world.stores)
    .flatMap((store) => {
      const at = pointsOfServer(world, store, server).find((it) => it < before);
      return at === undefined ? [] : { at, store: store.id };
    })
    .sort((a, b) => b.at - a.at)
    .at(0) ?? null;

export const hasHardware = (world: ReadWorld, { site }: Server): boolean =>
  !allOf(world.faults).some(({ fault }) => destroys(fault, site));

export const reviveServer = (ctx: Ctx, server: ServerId, how: string, cause: CauseId): CauseId => {
  Object.assign(ctx.edit('servers', server), { damage: undefined, loss: undefined });
  const eventId = ctx.emit('serverRebuilt', { server }, { data: { how }, cause });
  startOwnRoles(ctx, server, eventId);
  return eventId;
};

const install = (ctx: Ctx, { id: server, name }: Server): void => {
  const ms = recoveryTime(ctx.world.money, 'install');
  const job = openJob(ctx, 'installAnew', { subject: name, steps: [`Reinstall ${name}`] }, ctx.cause);
  ctx.edit('servers', server).loss!.installation = { job, until: ctx.world.now + ms };
  ctx.after(ms, 'recovery.serverInstalled', { server }, { class: PRIORITY.action });
};

export const updateServers = (ctx: Ctx): void => {
  const { world } = ctx;
  for (const server of allOf(world.servers).filter(({ loss }) => loss)) {
    const { installation } = server.loss!;
    const isPossible = hasHardware(world, server) && !attackIn(world);
    if (installation && !isPossible) {
      endJob(ctx, ctx.edit('jobs', installation.job), 'failed', ctx.cause);
      ctx.edit('servers', server.id).loss!.installation = undefined;
    }
    if (installation || !isPossible) continue;
    const store = serverPointOf(world, server)?.store;
    if (!store) install(ctx, server);
    else if (reachesStore(world, server.site, world.stores[store]))
      reviveServer(ctx, server.id, `restored from ${world.stores[store].name}`, ctx.cause);
  }
};

/** Rule: the installation of a server is due to end, unless it was given up meanwhile. */
export const serverInstalled: Rule<'server'> = (ctx, { server }) => {
  const installation = ctx.world.servers[server].loss?.installation;
  if (installation?.until === ctx.world.now)
    completeStep(ctx, installation.job, reviveServer(ctx, server, 'reinstalled', ctx.cause));
};
