/** Switches a moving virtual machine from its source to its target, in a single instant. */
import type { CauseId, ClusterId, LunId, VmId } from '../../../domain/ids.ts';
import { integrationOf } from '../../../domain/machines/integration.ts';
import { listed } from '../../../domain/text/listed.ts';
import type { VmMove } from '../../../domain/machines/vm-move.ts';
import { availableStorage } from '../../cluster/storage/available-storage.ts';
import { addDiskTo, presentLun } from '../../cluster/storage/presentation.ts';
import { joinCluster } from '../../hyperv/availability.ts';
import { settleGrowth } from '../../hyperv/disk-growth.ts';
import { lunsOwnedBy } from '../../hyperv/own-luns.ts';
import { leaveCluster } from '../../hyperv/removal.ts';
import { extendMemoryFile, stopWaiting } from '../../hyperv/memory-file.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { releaseSpace, switchFiles } from './files.ts';
import { continueOn, keepOnline } from './live.ts';
import { applySettings, roleSettingsOf } from './settings.ts';
import { forgetLoad } from '../../kernel/activity-log.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { versionToStore } from '../../../domain/machines/vm-versions.ts';
import { configurationOf } from '../../checks/vm-version.ts';
import { versionOn } from '../../hardware/version.ts';

/** An empty LUN stays with its single host, or goes into Available Storage of its cluster. */
const leaveEmpty = (ctx: Ctx, id: LunId, cause: CauseId): void => {
  const lun = ctx.edit('luns', id);
  lun.mountedUnder = lun.growth = null;
  if (lun.cluster === null) return;
  const group = availableStorage(ctx, lun.cluster);
  addDiskTo(ctx, group, id, ctx.emit('moveLeftLun', { lun: id, group }, { cause }));
};

const availabilityText = (world: ReadWorld, before: ClusterId | null, { to, clustered }: VmMove): string => {
  const after = clustered ? world.hosts[to].cluster : null;
  if (before === after) return '';
  return after === null
    ? ', and is no longer highly available'
    : `, and is highly available in ${world.clusters[after].name}`;
};

/** Completes the move, and returns the id of the emitted event. */
export const completeMove = (ctx: Ctx, id: VmId, move: VmMove): CauseId => {
  const { world } = ctx;
  const { to, lun, clustered, reservedMB } = move;
  const luns = lun === null ? world.vms[id].luns : [lun];
  const { group } = world.vms[id];
  const before = group && world.groups[group].cluster;
  const data = {
    lun: listed(luns.map((it) => world.luns[it].name)),
    availability: availabilityText(world, before, move),
  };
  // The event names a cluster that is left, because earlier outages are explained with that cluster.
  const ids = { vm: id, host: to, ...(before !== null && data.availability !== '' && { cluster: before }) };
  const eventId = ctx.emit(move.converts ? 'vmConverted' : 'vmMoved', ids, { data });
  const settings = roleSettingsOf(world, id);
  const configurationVersion = versionToStore(configurationOf(world, id), versionOn(world, to));
  const emptied = lun === null ? [] : lunsOwnedBy(world, [id]);
  // Between shared volumes, a virtual machine that keeps running keeps its group.
  const keepsGroup =
    move.live &&
    move.from === to &&
    [...world.vms[id].luns, ...luns].every((it) => world.luns[it].kind !== 'plain');
  if (move.live) for (const it of world.vms[id].luns) settleGrowth(ctx, it);
  if (move.live) ctx.after(0, 'hyperv.growthChanges', { vm: id }, { class: PRIORITY.vm, cause: eventId });
  if (!keepsGroup) leaveCluster(ctx, id, eventId);
  if (lun !== null) {
    releaseSpace(ctx, id, lun, reservedMB, eventId);
    // The memory file of a virtual machine that keeps running may have waited for space on the old LUN.
    if (move.live) stopWaiting(ctx, world.vms[id]);
    switchFiles(ctx, id, lun, eventId);
    if (move.live) extendMemoryFile(ctx, id, eventId);
  } else if (!clustered) for (const it of luns) presentLun(ctx, it, { host: to }, eventId);
  for (const it of emptied) leaveEmpty(ctx, it, eventId);
  if (move.live && move.from !== to) continueOn(ctx, id, to, eventId);
  Object.assign(ctx.edit('vms', id), { lastHost: to, lastFact: eventId, configurationVersion });
  // The conversion replaces VMware Tools with the integration components.
  if (move.converts && !ctx.world.vms[id].integrationServices) forgetLoad(ctx.world);
  if (move.converts)
    Object.assign(ctx.edit('vms', id), {
      esx: null,
      integrationServices: true,
      integration: integrationOf(true),
    });
  if (keepsGroup) return eventId;
  if (clustered) joinCluster(ctx, id, eventId);
  if (clustered && settings) applySettings(ctx, id, settings, eventId);
  if (move.live) keepOnline(ctx, id, eventId);
  return eventId;
};
