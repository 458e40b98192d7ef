/** Makes the array copy writable, which reverses the direction of replication (R-1105). */
import { joinedFlaws, copyLossText, type CopyLoss } from '../../../domain/array-replication/loss.ts';
import { CONTROLLERS, otherController } from '../../../domain/storage/controllers.ts';
import type { ArrayId, CauseId, LunId } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import type { SimMs } from '../../../domain/units.ts';
import { arrayChanged } from '../../hardware/storage-changes.ts';
import { rewindDisk } from '../../hyperv/note.ts';
import { lunArrayKey, noteUntilNow } from '../../kernel/activity-log.ts';
import type { Ctx } from '../../kernel/context.ts';
import { invariant } from '../../kernel/invariant.ts';
import { takeOut } from '../../kernel/list.ts';
import { readAll } from '../../kernel/small-tables.ts';
import { numberOf, type World } from '../../kernel/world.ts';
import { formerLag, arrayFlaws, arrayLag } from '../copy-loss.ts';
import { chartKey, settleReplication, updateReplicationState } from './update.ts';
import { fullCopyMB, replicatedLuns, replicationOf } from '../../hardware/array-pair.ts';
import { isAwayFromHome } from '../../../domain/array-replication/replication.ts';
import { followCopy, machinesWithDataOn } from '../../hyperv/lost-files.ts';

/** Makes a scheduled replication take a snapshot now, as it does before a planned failover. */
export const sendNow = (ctx: Ctx, source: ArrayId): void => {
  settleReplication(ctx);
  const { backlog } = replicationOf(ctx.world, source);
  const unsent = backlog.unsent.map((it) =>
    it.snapshotAt === null ? it : { ...it, snapshotAt: Math.min(it.snapshotAt, backlog.at) },
  );
  updateReplicationState(ctx, source, { backlog: { ...backlog, unsent } });
};

const moveLun = (ctx: Ctx, id: LunId, to: ArrayId): void => {
  const lun = ctx.edit('luns', id);
  takeOut(ctx.edit('arrays', lun.array).luns, id);
  const { luns, controllers, controllersOut } = ctx.edit('arrays', to);
  const preferred = CONTROLLERS[luns.length % controllers];
  noteUntilNow(ctx.world as World, lunArrayKey(id), numberOf(lun.array));
  lun.array = to;
  lun.preferredController = preferred;
  lun.controller =
    controllersOut.includes(preferred) && controllers > 1 ? otherController(preferred) : preferred;
  luns.push(id);
};

export type TakeoverResult = CopyLoss & { luns: LunId[]; currentTo: SimMs; eventId: CauseId };

/**
 * Moves the LUNs, with their ids, to the other array, which gets the suspended replication. The copy must be usable. If
 * the former source has writes that the copy lacks, or lost its data, only a full copy makes them equal again.
 */
export const makeWritable = (ctx: Ctx, source: ArrayId, cause: CauseId): TakeoverResult => {
  settleReplication(ctx);
  const { world } = ctx;
  const before = replicationOf(world, source);
  const lag = before.suspended ? formerLag(before.backlog) : arrayLag(world, source, before.backlog);
  invariant(lag !== null, 'only a usable copy is made writable');
  const luns = replicatedLuns(world, source);
  const loss = { ...lag, ...joinedFlaws([{ missingDisks: arrayFlaws(world, source).missingDisks }]) };
  const differs = lag.workLostMs > 0 || world.arrays[source].dataLost;
  const resyncMB = differs ? fullCopyMB(world, source) : 0;
  const skipped = [...new Set([...before.skipped, ...world.arrays[before.to].luns])];
  for (const lun of luns) moveLun(ctx, lun, before.to);
  for (const { id, note, disks } of readAll(world.vms))
    if (note && luns.includes(disks[0].lun)) rewindDisk(ctx, id, lag.currentTo);
  ctx.edit('arrays', source).replication = null;
  delete (world as World).series[chartKey(source)];
  ctx.edit('arrays', before.to).replication = {
    ...before,
    to: source,
    skipped,
    suspended: true,
    interrupted: false,
    backlog: { at: world.now, resyncMB, unsent: [] },
    resyncLookAt: null,
    takenOver: {
      at: world.now,
      ...loss,
      ...(before.takenOver && {
        isBack: isAwayFromHome(before, world.sites[world.arrays[source].site!].failover),
      }),
    },
  };
  const lost = loss.missingDisks
    ? `everything on ${listed(loss.missingDisks)}${loss.workLostMs > 0 ? `, along with ${copyLossText({ workLostMs: loss.workLostMs })},` : ''}`
    : copyLossText(loss);
  const data = { source: world.arrays[source].name, luns: luns.length, lost, workLostMs: lag.workLostMs };
  const eventId = ctx.emit('copyMadeWritable', { array: before.to }, { data, cause });
  for (const vm of machinesWithDataOn(world, before.to)) if (world.vms[vm].loss) followCopy(ctx, vm, eventId);
  arrayChanged(ctx, before.to, eventId);
  return { luns, ...loss, eventId };
};
