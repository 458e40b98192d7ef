/** Virtual machines that are restored from their backups or replicas, in the headline of their outage. */
import { leftText, sentences, machinesText } from '../../domain/diagnosis/wording.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { timeLeftMs } from '../../domain/machines/countdown.ts';
import { joinedLoss, losesAnything, lossText, type CopyLoss } from '../../domain/replication/loss.ts';
import { formatCount, formatQuantity } from '../../format/format.ts';
import { blockedIn } from '../../store/blocked.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import type { Lines } from './headline-parts.ts';
import type { Outage } from '../outages/outage.ts';

const copyLeftMs = ({ id, backupWork }: Vm, { countdowns, at }: DatacenterState): number =>
  backupWork?.flow ? (timeLeftMs(countdowns.backup[id], at) ?? Infinity) : 0;

/** Null unless the files of one of them are being copied from its backup, which takes longer than any restart. */
export const restoreLines = (down: readonly Vm[], state: DatacenterState) => {
  const all = down.filter(({ backupWork }) => backupWork?.stage === 'writing');
  if (all.length === 0) return null;
  const [who, is] =
    all.length === 1 ? [all[0].name, 'is'] : [`${formatCount(all.length)} virtual machines`, 'are'];
  const leftMs = Math.max(...all.map((vm) => copyLeftMs(vm, state)));
  return {
    effect: { who, what: `${is} being restored from backup` },
    isOfAll: all.length > 1 && all.length === down.length,
    outlook: sentences(
      Number.isFinite(leftMs)
        ? `Copying takes about ${leftText(leftMs)} more; then ${all.length === 1 ? 'the guest boots' : 'the guests boot'}.`
        : 'The copy is waiting for storage.',
      down.length > all.length &&
        `${formatQuantity(down.length - all.length, 'other virtual machine is', 'other virtual machines are')} unavailable.`,
    ),
  };
};

const hasFailedOver = ({ replica, outage }: Vm): boolean =>
  outage !== null && (replica?.lastFailover?.at ?? -1) >= outage.from;

/** Null unless all of them are starting after a failover to their replicas. */
export const replicaLines = (down: readonly Vm[], state: DatacenterState): Lines | null => {
  if (down.length === 0 || !down.every((vm) => hasFailedOver(vm) && !blockedIn(state, vm.id))) return null;
  const who = down.length === 1 ? `${down[0].name} is` : `${formatCount(down.length)} virtual machines are`;
  return {
    sentence: `${who} starting after a failover to Hyper-V Replica.`,
    detail: lostText(
      'failover',
      down.map(({ replica }) => replica!.lastFailover!),
    ),
  };
};

const lostText = (what: string, lost: readonly CopyLoss[]): string =>
  lost.length === 0 ? '' : `The ${what} lost ${lossText(joinedLoss(lost), lost.length)}.`;

/** Empty unless a restore or a failover to a replica ended the outage of one of its virtual machines. `onlyLosses`: and lost something. */
export const restoredText = (
  { hit, since }: Pick<Outage, 'hit' | 'since'>,
  { tables, facts }: DatacenterState,
  onlyLosses = false,
): string => {
  const lostIn = (lastOf: (vm: Vm) => (CopyLoss & { at: number }) | null | undefined) =>
    hit.flatMap((id) => {
      const vm = tables.vms.get(id);
      const last = vm && lastOf(vm);
      return last && last.at >= since && (!onlyLosses || losesAnything(last)) ? last : [];
    });
  const reverted = new Set(
    facts.flatMap(({ kind, at, ids }) =>
      kind === 'checkpointRestored' && at >= since && hit.includes(ids.vm!) ? ids.vm! : [],
    ),
  );
  return sentences(
    reverted.size > 0 &&
      `${machinesText([...reverted], { nameOf: nameOfIn(tables) })} lost all work since the restored checkpoint${reverted.size > 1 ? 's' : ''}.`,
    lostText(
      'restore',
      lostIn((vm) => vm.lastRestore),
    ),
    lostText(
      'failover',
      lostIn((vm) => vm.replica?.lastFailover),
    ),
  );
};
