/** The queries of replication, backup and restore. */
import type { BackupForecast } from '../domain/backup/backup.ts';
import type { ArrayId, VmId } from '../domain/ids.ts';
import type { Refusal } from '../domain/refusals.ts';
import type { ReplicationReport, ReplicationSettings } from '../domain/array-replication/replication.ts';
import type { CopyList } from '../domain/backup/copies.ts';
import type { Args, CommandName } from './commands.ts';

export type DataProtectionQueries = {
  replication: { args: { array: ArrayId }; answer: ReplicationReport | Refusal };
  replicationSettings: { args: { array: ArrayId }; answer: ReplicationSettings | Refusal };
  backupOutlook: {
    args: Pick<Args<'restoreVm'>, 'vm' | 'backup' | 'store' | 'pointAt'> & { keep?: number | undefined };
    answer: BackupForecast | Refusal;
  };
  copies: { args: { vm: VmId }; answer: CopyList | Refusal };
  /** A warning for each encrypted virtual machine whose best clean copy the action would destroy. */
  copyThreats: { args: { name: CommandName; args: Args<CommandName> }; answer: { vm: VmId; text: string }[] };
};
