/** The copies of a virtual machine's data: backups, checkpoints, and what its replications keep (R-1962). */
import type { PlanAction } from '../outages/recovery-plan.ts';
import type { CopyLoss } from '../array-replication/loss.ts';
import type { SimMs } from '../units.ts';
import type { StoreId } from '../ids.ts';

export const COPY_KINDS = ['backup', 'checkpoint', 'recoveryPoint', 'formerPrimary', 'arrayCopy'] as const;
export type CopyKind = (typeof COPY_KINDS)[number];

/**
 * What it takes to use a copy. `afterBackup`: its backup must be completed. `afterCancel`: a failover must be canceled.
 * `none`: no action on this virtual machine leads to it, as with the copy of an array whose site works.
 */
export const COPY_ACCESSES = ['direct', 'afterBackup', 'afterCancel', 'none'] as const;

/** The loss is that of going back to the copy now. */
export type VmCopy = CopyLoss & {
  kind: CopyKind;
  /** The copy has every write up to this instant. */
  at: SimMs;
  /** Whether its data is not encrypted. */
  isClean: boolean;
  /** The earliest time at which it is removed or overwritten if nothing is done; null: it stays. */
  expiresAt: SimMs | null;
  access: (typeof COPY_ACCESSES)[number];
  /** The argument that chooses the copy in `restoreVm`, `restoreCheckpoint` or `failOverVm`. */
  backup?: number | undefined;
  checkpoint?: string | undefined;
  point?: number | undefined;
  /** The store of a scheduled backup, which `at` chooses. */
  store?: StoreId | undefined;
};

/** A copy in the diagnosis. `canBeKept`: pausing the replication or canceling the backup would stop its expiry. */
export type CopyOutline = Pick<VmCopy, 'kind' | 'at' | 'checkpoint' | 'access' | 'expiresAt'> & {
  canBeKept: boolean;
};

/** A copy as the console and the API show it. */
export type ListedCopy = Omit<VmCopy, 'isClean'> & {
  /** Stays the same for as long as the copy exists. */
  id: string;
  /** null: a drill hides it. */
  isClean: boolean | null;
  /** The actions that go back to the copy, in one instant; empty if that is not possible now. */
  steps: PlanAction[];
  /** Why there are no steps, in sentences. */
  obstacle: string | null;
};

export type CopyList = {
  at: SimMs;
  /** When the present data was encrypted; null if it is not, or a drill hides it. */
  encryptedAt: SimMs | null;
  /** The id of the copy to which encrypted data should go back. */
  best: string | null;
  /** Newest first. */
  copies: ListedCopy[];
};

/** A recovery point is identified by its time, because its number changes with every hour. */
export const copyId = ({ kind, at, backup, checkpoint, store }: VmCopy): string =>
  kind === 'arrayCopy' ? kind : `${kind} ${backup ?? `${checkpoint ?? store ?? ''}@${at}`}`;
