/** What a backup can do for virtual machines whose LUN is gone (R-1125). */
import type { BlockedVms } from '../diagnosis.ts';
import { copyLossText } from '../array-replication/loss.ts';
import { lowered, machinesText, sentences, verbsFor, type TextContext } from './wording.ts';

/** `repair`: the next step that brings the LUN itself back. */
export const backupNext = (
  { vms, backups, blocker }: BlockedVms,
  repair: string,
  textContext: TextContext,
): string => {
  if (backups === undefined) return repair;
  const saved = new Set(backups.vms);
  const without = vms.filter((vm) => !saved.has(vm) && !backups.partial.includes(vm));
  const partial =
    backups.partial.length > 0 &&
    `A backup cannot bring back ${machinesText(backups.partial, textContext)}, because backups leave out pass-through disks.`;
  const none =
    without.length > 0 &&
    `${machinesText(without, textContext)} ${verbsFor(without.length, textContext).has} no backup.`;
  // A LUN that is merely not presented still has all its data.
  const isIntact = blocker.kind === 'obstacle' && blocker.obstacle.kind === 'lun';
  if (saved.size === 0) return sentences(repair, !isIntact && none, partial);
  const loses = copyLossText({ workLostMs: backups.mostLostMs }, saved.size);
  if (isIntact)
    return sentences(
      repair,
      `Restoring ${machinesText(backups.vms, textContext)} from backup instead would lose ${loses}.`,
      none,
      partial,
    );
  return sentences(
    `Restore ${machinesText(backups.vms, textContext)} from backup, which loses ${loses}, or ${lowered(repair)}`,
    none,
    partial,
  );
};
