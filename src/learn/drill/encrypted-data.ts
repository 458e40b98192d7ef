/** Tells a learner which data is still encrypted at the end of a drill, and what became of its clean copies. */
import { copyName } from '../../simulation/domain/backup/copy-text.ts';
import { sentences } from '../../simulation/domain/diagnosis/wording.ts';
import type { Drill } from '../../simulation/domain/exercise/drill.ts';
import { copyLossText } from '../../simulation/domain/array-replication/loss.ts';
import { encryptedIn } from '../../simulation/engine/answers/diagnosis/copy-threat.ts';
import { copiesToKeep, datedClockIn } from '../../simulation/engine/manage/copies.ts';
import { drillRunOf, type PlayedAttempt } from './play.ts';

export const encryptedDataIn = (drill: Drill, { attempt, run: { world } }: PlayedAttempt): string[] => {
  const encrypted = encryptedIn(world).filter((vm) => !world.vms[vm].testOf);
  if (encrypted.length === 0) return [];
  const untouched = drillRunOf(drill, attempt.variant);
  untouched.catchUp({ actions: [], repairs: [] }, drill.takeoverMs);
  const context = datedClockIn(world);
  return encrypted.map((id) => {
    const [before, left] = [untouched.world, world].map((it) =>
      encryptedIn(it).includes(id) ? copiesToKeep(it, it.vms[id]).at(0) : undefined,
    );
    return sentences(
      `${world.vms[id].name} still has encrypted data.`,
      before &&
        before.at > (left?.at ?? -Infinity) &&
        `When you took over, ${copyName(before, context)} was clean, but it is gone now.`,
      left
        ? `The newest clean copy is ${copyName(left, context)}, which loses ${copyLossText(left)}.`
        : 'No clean copy is left.',
    );
  });
};
