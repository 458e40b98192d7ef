/** What the diagnosis says about the copies of virtual machines whose data is lost or encrypted (R-1125, R-1960). */
import type { BlockedVms, Blocker } from '../../../domain/diagnosis.ts';
import type { VmCopy } from '../../../domain/backup/copies.ts';
import { joinedLoss } from '../../../domain/array-replication/loss.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { isLoss, lostPassThrough } from '../../manage/backup/lost.ts';
import { bestBackupOf, copiesToKeep } from '../../manage/copies.ts';
import { stepToKeep } from '../recovery/to-copy.ts';

/** Adds to a diagnosis entry about a lost LUN the virtual machines that a backup can bring back. */
export const withBackups = (world: ReadWorld, blocked: BlockedVms): BlockedVms => {
  const { blocker, vms } = blocked;
  if (blocker.kind !== 'obstacle' || !isLoss(blocker.obstacle)) return blocked;
  const backedUp = vms.flatMap((id) => {
    const backup = bestBackupOf(world, world.vms[id]);
    return backup ? { id, backup, isPartial: lostPassThrough(world, world.vms[id]) !== undefined } : [];
  });
  const whole = backedUp.filter(({ isPartial }) => !isPartial);
  const backups = {
    vms: whole.map(({ id }) => id),
    mostLostMs: joinedLoss(whole.map(({ backup }) => backup)).workLostMs,
    partial: backedUp.flatMap(({ id, isPartial }) => (isPartial ? id : [])),
  };
  return { ...blocked, backups };
};

/** Leaves out the loss, so that virtual machines with equal copies share an entry. */
const outlineOf = ({ kind, at, checkpoint, access, expiresAt }: VmCopy) => ({
  kind,
  at,
  ...(checkpoint !== undefined && { checkpoint }),
  access,
  expiresAt,
});

export const encryptionOf = (world: ReadWorld, vm: ReadWorld['vms'][string]): Blocker => {
  const copies = copiesToKeep(world, vm).map((copy) => ({
    ...outlineOf(copy),
    canBeKept: stepToKeep(world, vm, copy) !== null,
  }));
  return { kind: 'encrypted', hasCleanPoint: copies.length > 0, copies };
};
