/** Describes the data that each replication action would lose now, for its dialogs and forms (R-1820). */
import { sentences } from '../../../domain/diagnosis/wording.ts';
import { diskName } from '../../../domain/machines/disk-slots.ts';
import { twinOf } from '../../../domain/replica/disks.ts';
import {
  cutOffText,
  disksText,
  losesAnything,
  copyLossText,
  type CopyLoss,
} from '../../../domain/array-replication/loss.ts';
import type { LossAction } from '../../../domain/replica/replica.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { formerLoss, givenUpLoss } from '../copy-loss.ts';
import { holderOf, type Replicated, mayReturn } from './ends.ts';
import { ENDS_REPLICATION } from '../../../domain/replica/diagnosis-text.ts';
import { copiesOf, encryptedCopyText } from '../copies.ts';
import { pointsAtStake } from '../discarded-work.ts';

const failoverText = ({ name }: Replicated, loss: CopyLoss | undefined): string =>
  loss ? sentences(losesAnything(loss) && `${name} would lose ${copyLossText(loss)}.`, cutOffText(loss)) : '';

const cancelText = (world: ReadWorld, vm: Replicated): string => {
  const { stage, former } = vm.replica;
  if (stage !== 'failedOver') return '';
  const loss = formerLoss(world, vm);
  return sentences(
    holderOf(world, vm.replica) === null
      ? `${vm.name} would be down, because its former primary cannot start.`
      : former!.runsSince === null && !former!.restarts && `${vm.name} would be off until you start it.`,
    losesAnything(loss) && `${vm.name} would lose ${copyLossText(loss)}.`,
  );
};

/** The disks that only the other copy has. A reversal leaves them alone. */
export const disksLeft = (vm: Replicated): string[] => {
  const { machine } = vm.replica;
  return machine.disks
    .filter((disk) => !twinOf(vm, disk))
    .map((disk) => `${diskName({ ...vm, ...machine }, disk)} of ${vm.name}`);
};

const givenUpText = (world: ReadWorld, vm: Replicated): string => {
  const { former, lastFailover } = vm.replica;
  const loss = former && givenUpLoss(world, vm);
  if (!loss?.workLostMs) return '';
  return loss.workLostMs > lastFailover!.workLostMs
    ? `Only the former primary of ${vm.name} has up to ${copyLossText(loss)}, from before and after the failover.`
    : `Only the former primary of ${vm.name} has the ${copyLossText(loss)} that the failover lost.`;
};

/** Says that a failover to the latest recovery point would bring encrypted data; empty if it would not. */
export const encryptedPointText = (world: ReadWorld, vm: Replicated): string => {
  const latest = copiesOf(world, vm, ['recoveryPoint']).at(0);
  return latest?.access === 'direct' && !latest.isClean ? encryptedCopyText(world, vm, latest) : '';
};

export const lossesOf = (world: ReadWorld, vm: Replicated): Record<LossAction, string> => {
  const left = disksLeft(vm);
  const latest = vm.replica.former === null ? pointsAtStake(world, vm).at(0) : undefined;
  return {
    plannedFailover: failoverText(vm, latest && { ...latest, workLostMs: 0 }),
    failOverVm: latest
      ? encryptedPointText(world, vm) ||
        `From the latest recovery point: ${failoverText(vm, latest) || 'no work would be lost.'}`
      : mayReturn(world, vm)
        ? sentences(failoverText(vm, formerLoss(world, vm)), ENDS_REPLICATION)
        : '',
    cancelFailover: cancelText(world, vm),
    markAsReplica: givenUpText(world, vm),
    deleteOtherCopy: sentences(
      left.length > 0 && `Only the other copy has ${disksText(left)}.`,
      givenUpText(world, vm),
    ),
  };
};
