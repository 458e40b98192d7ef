/** The texts about a virtual machine's copies and what to do with them. */
import type { TextContext } from '../diagnosis/wording.ts';
import type { CopyKind, CopyOutline } from './copies.ts';
import { listed } from '../text/listed.ts';

export const COPY_LABELS: Record<CopyKind, string> = {
  backup: 'Backup',
  checkpoint: 'Checkpoint',
  recoveryPoint: 'Recovery point',
  formerPrimary: 'Former primary',
  arrayCopy: 'Array copy',
};

/** Such as "the backup of 08:00:10". */
export const copyName = (
  { kind, at, checkpoint }: Pick<CopyOutline, 'kind' | 'at' | 'checkpoint'>,
  { clock }: Pick<TextContext, 'clock'>,
): string =>
  `the ${COPY_LABELS[kind].toLowerCase()}${checkpoint === undefined ? '' : ` "${checkpoint}"`} of ${clock(at)}`;

const PLURALS: Record<CopyKind, string> = {
  backup: 'backups',
  checkpoint: 'checkpoints',
  recoveryPoint: 'recovery points',
  formerPrimary: 'former primaries',
  arrayCopy: 'array copies',
};

/** Names several copies by kind, such as "the recovery points of 09:00:00 and 10:00:00". */
export const copiesName = (
  copies: readonly Parameters<typeof copyName>[0][],
  { clock }: Pick<TextContext, 'clock'>,
): string =>
  listed(
    Array.from(
      Map.groupBy(copies, ({ kind }) => kind),
      ([kind, some]) => {
        if (some.length === 1) return copyName(some[0], { clock });
        const times = [...new Set(some.toSorted((a, b) => a.at - b.at).map(({ at }) => clock(at)))];
        return `the ${PLURALS[kind]} of ${times.length > 2 ? `${times[0]} to ${times.at(-1)}` : listed(times)}`;
      },
    ),
  );

/** Why no action on the virtual machine leads to a copy of each kind. */
export const OUT_OF_REACH: Record<CopyKind, string> = {
  backup: 'A backup cannot be restored while a pass-through disk is lost.',
  checkpoint: 'The checkpoint stayed with the other copy, and returns with a failback.',
  recoveryPoint: 'The failover can no longer be canceled.',
  formerPrimary: 'The failover can no longer be canceled.',
  arrayCopy: 'Only a forced failover of the whole site can use an array copy.',
};

const KEPT_BY: Partial<Record<CopyKind, string>> = {
  backup: ', unless you cancel the running backup',
  recoveryPoint: ', unless you pause the replication',
};

/** Returns what to do with a copy from before an encryption, and how long there is time for it. */
export const copyAdvice = (copy: CopyOutline, context: Omit<TextContext, 'nameOf'>): string => {
  const clock = context.datedClock ?? context.clock;
  const { kind, access, expiresAt } = copy;
  const name = copyName(copy, { clock });
  const advice = {
    direct: `Go back to ${name}, which is from before the encryption.`,
    afterBackup: 'Wait for the running backup, which is from before the encryption, and restore it.',
    afterCancel: `Go back to ${name}, which is from before the encryption, in the tab Copies. That also cancels the failover.`,
    none: `The newest copy from before the encryption is ${name}. ${OUT_OF_REACH[kind]}`,
  }[access];
  if (expiresAt === null) return advice;
  const when = expiresAt > context.now ? `at ${clock(expiresAt)}` : 'any moment';
  return `${advice} That copy expires ${when}${copy.canBeKept ? KEPT_BY[kind] : ''}.`;
};
