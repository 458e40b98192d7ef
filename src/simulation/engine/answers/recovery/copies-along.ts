/** Plays the steps of a plan, to tell which copy each one goes back to, and which clean copies it removes. */
import { copyId, type VmCopy } from '../../../domain/backup/copies.ts';
import { copiesName } from '../../../domain/backup/copy-text.ts';
import { sentences } from '../../../domain/diagnosis/wording.ts';
import type { RecoveryStep } from '../../../domain/outages/recovery-plan.ts';
import type { World } from '../../kernel/world.ts';
import { datedClockIn } from '../../manage/copies.ts';
import { everEncryptedIn, removalTexts, removedBy, type CopyRemoval } from '../diagnosis/copy-removal.ts';
import { Rehearsal } from './rehearsal.ts';
import { copyRestoredBy } from './to-copy.ts';
import { runInSlices } from './waits.ts';

const goesBack = ({ name }: RecoveryStep): boolean => name === 'restoreVm' || name === 'failOverVm';

export function* copiesAlong(world: World, steps: readonly RecoveryStep[]) {
  const hit = everEncryptedIn(world);
  const played = hit.length > 0 ? steps : steps.slice(0, steps.findLastIndex(goesBack) + 1);
  const used = new Map<RecoveryStep, VmCopy | undefined>();
  /** A copy belongs to the last step that brings its end forward. */
  const removals = new Map<string, CopyRemoval & { step: RecoveryStep }>();
  let play: Rehearsal | undefined;
  for (const step of played) {
    play ??= new Rehearsal(world, new Set());
    yield* runInSlices(play, step.at);
    const { world: now } = play;
    used.set(step, copyRestoredBy(now, step));
    for (const removal of removedBy(now, hit, () => play!.take(step)))
      removals.set(`${removal.vm} ${copyId(removal.copy)}`, { ...removal, step });
  }
  return {
    copiesOf: (stage: readonly RecoveryStep[]): string | null => {
      const copies = stage.flatMap((step) => used.get(step) ?? []);
      return copies.length === stage.length ? copiesName(copies, datedClockIn(world)) : null;
    },
    removalOf: (stage: readonly RecoveryStep[]): string => {
      const own = [...removals.values()].filter(({ step }) => stage.includes(step));
      return sentences(...removalTexts(world, own).map(({ text }) => text));
    },
  };
}
