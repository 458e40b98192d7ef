/** Windows Setup runs during a restart of its host, and ends with the boot or with a failure of the host (R-2001). */
import type { CauseId, HostId } from '../../domain/ids.ts';
import { OS_NAMES } from '../../domain/versions/cluster-os.ts';
import type { Ctx } from '../kernel/context.ts';
import { keepVmVersions, localVmsOf, versionOn } from './version.ts';

export const finishSetup = (ctx: Ctx, id: HostId): void => {
  const { upgrade } = ctx.world.hosts[id];
  if (!upgrade) return;
  const before = versionOn(ctx.world, id);
  Object.assign(ctx.edit('hosts', id), {
    os: upgrade.os,
    updateLevel: upgrade.updateLevel,
    upgrade: undefined,
  });
  keepVmVersions(ctx, localVmsOf(ctx.world, id), before, versionOn(ctx.world, id));
  ctx.emit('hostUpgraded', { host: id }, { data: { os: OS_NAMES[upgrade.os] } });
};

export const rollBackSetup = (ctx: Ctx, id: HostId, cause: CauseId): void => {
  const { upgrade } = ctx.world.hosts[id];
  if (!upgrade) return;
  ctx.edit('hosts', id).upgrade = undefined;
  ctx.emit('upgradeRolledBack', { host: id }, { data: { os: OS_NAMES[upgrade.os] }, cause });
};
