/** Backups of virtual machines from their hosts, and restores from them. */
import type { FlowId, HostId, JobId, LunId } from '../ids.ts';
import { stopOf } from '../outages/freezes.ts';
import type { Outage } from '../records/virtual-machines.ts';
import type { CopyLoss } from '../array-replication/loss.ts';
import type { SimMs } from '../units.ts';
import type { RestorePoint } from './disaster.ts';

export type Backup = {
  /** The instant of its snapshot; negative before the start of the simulation. */
  at: SimMs;
  /** Counts the completed backups of the virtual machine. The first has no stored number; see `numberOfBackup`. */
  number?: number | undefined;
  /** The guest's note in this backup, unless it was empty. */
  note?: string | undefined;
};

/** How many backups a virtual machine can keep, and keeps by default. Both are our choice (R-1127). */
export const KEPT_BACKUPS = [1, 64] as const;
export const DEFAULT_KEPT_BACKUPS = 7;

type BackupHistory = {
  readonly lastBackup: Backup | null;
  readonly earlierBackups?: readonly Backup[] | undefined;
};

export const numberOfBackup = ({ number = 1 }: Backup): number => number;

/** Returns the backups of a virtual machine, newest first. */
export const backupsOf = ({ lastBackup, earlierBackups = [] }: BackupHistory): Backup[] =>
  lastBackup ? [lastBackup, ...earlierBackups] : [];

/** Returns the backup with this number, or the newest if there is no number. */
export const chosenBackup = (vm: BackupHistory, number: number | undefined): Backup | undefined =>
  backupsOf(vm).find((it) => number === undefined || numberOfBackup(it) === number);

export const nextBackupNumber = ({ lastBackup }: BackupHistory): number =>
  lastBackup ? numberOfBackup(lastBackup) + 1 : 1;

/** Returns the backups that the retention removes when one more is completed. */
export const displacedBackups = (vm: BackupHistory, keep = DEFAULT_KEPT_BACKUPS): Backup[] =>
  backupsOf(vm).slice(keep - 1);

/**
 * A backup goes through `saving` (only a guest that cannot make a snapshot while it runs), `snapshot` and `reading`. A
 * restore goes through `writing` and `starting`.
 */
export const BACKUP_STAGES = ['saving', 'snapshot', 'reading', 'writing', 'starting'] as const;

export type BackupWork = {
  job: JobId;
  host: HostId;
  stage: (typeof BACKUP_STAGES)[number];
  since: SimMs;
  /** When the job next checks its virtual machine; null while it waits for its flow. */
  lookAt: SimMs | null;
  flow: FlowId | null;
  /** The job keeps the virtual machine stopped, and starts it again however it ends. */
  resumes: boolean;
  /** For a restore to another LUN: the LUN that receives the files, and the space that they take there in MiB. */
  lun: LunId | null;
  reservedMB: number;
  /** For a restore: the number of the backup, if one was chosen. */
  backup?: number | undefined;
  /** For a restore from a point of a store, instead of a manual backup. */
  point?: RestorePoint | undefined;
  /** For a restore: the work that it loses. Absent if an earlier version began it. */
  workLostMs?: SimMs | undefined;
};

/** The last restore. `downtimeMs`: from the failure until users could work again; null while they cannot. */
export type Restore = {
  at: SimMs;
  workLostMs: SimMs;
  downtimeMs: SimMs | null;
  /** Set after a loss of its files; null: it was reinstalled. */
  point?: RestorePoint | null | undefined;
};

/** What a backup or a restore of a virtual machine would mean now, in sentences. */
export type BackupForecast = { backup: string; restore: string };

export const isRestore = ({ stage }: Pick<BackupWork, 'stage'>): boolean =>
  stage === 'writing' || stage === 'starting';

/**
 * Returns why a backup or restore blocks other actions on a virtual machine, or null. Reading the snapshot blocks
 * nothing.
 */
export const busyWithBackup = (work: Pick<BackupWork, 'stage'> | null): string | null => {
  if (work === null || work.stage === 'reading' || work.stage === 'starting') return null;
  return work.stage === 'writing' ? 'being restored from its backup' : 'being backed up';
};

type Stopped = {
  readonly outage: Outage | null;
  readonly phase: { readonly since: SimMs };
};

/**
 * Returns the work that restoring a stopped virtual machine loses: from the snapshot until users last worked with it.
 * Nothing else is lost: it returns to its own network, and a restore is refused if a lost disk is in no backup
 * (R-1623).
 */
export const backupLoss = ({ outage, phase }: Stopped, { at }: Pick<Backup, 'at'>): CopyLoss => ({
  workLostMs: Math.max(0, (stopOf({ outage })?.from ?? phase.since) - at),
});
