/** Fills in the defaults of a requested move, and checks the resulting plan. */
import type { HostId, LunId } from '../../../domain/ids.ts';
import { passThroughLuns } from '../../../domain/machines/virtual-disks.ts';
import type { MoveChoice, Transfer } from '../../../domain/machines/vm-move.ts';
import type { NewLun } from '../../hardware/new-lun.ts';
import { owningHostOf } from '../../hyperv/vm-files.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { checkFilesReached } from '../../checks/checkpoint-checks.ts';
import { checkNewLun, checkKnownLun, planLun } from '../../checks/lun-checks.ts';
import {
  checkInOrder,
  checkKnownHost,
  refuse,
  checkAtField,
  type CheckResult,
} from '../../checks/command-rule.ts';
import { checkAtRest, checkReadable } from '../../checks/vm-at-rest.ts';
import { checkHasNoSharedIso, checkNoticed, checkVmCommand } from '../../checks/vm-checks.ts';
import { checkEsxMove } from '../vmware/move-checks.ts';
import { copyNetwork, type Machine } from './route.ts';
import {
  checkReceiver,
  checkSan,
  checkSpaceAtTarget,
  isSharedVolume,
  ownerAt,
  receiversOf,
  defaultLunMB,
  type MoveDestination,
} from './storage.ts';
import { checkMoveTarget, isClusteredOn } from './target.ts';

/** In a network transfer, `newLun` is created unless `lun` is set. */
export type MovePlan = MoveDestination & {
  from: HostId;
  transfer: Transfer;
  lun: LunId | null;
  newLun: NewLun;
};

export const checkNames = (world: ReadWorld, { vm, to, lun }: MoveChoice): CheckResult =>
  (Object.hasOwn(world.vms, vm) ? null : refuse('unknown-vm', 'vm', { id: vm })) ??
  (to && checkKnownHost(world, to, 'to')) ??
  (lun && checkKnownLun(world, lun));

/** Plans a move whose choice has passed `checkNames`. VMM prefers a SAN transfer, because no file is copied. */
export const planMove = (world: ReadWorld, choice: MoveChoice): MovePlan => {
  const vm = world.vms[choice.vm];
  const from = owningHostOf(world, vm.id) ?? vm.lastHost;
  const to = choice.to ?? from;
  const target = { to, clustered: isClusteredOn(world, vm, to) };
  const namesLun = choice.lun !== null || choice.newLunMB !== null;
  const transfer = choice.transfer ?? (namesLun || checkSan(world, vm, from, target) ? 'network' : 'san');
  // Without a cluster role, the virtual machine goes onto a shared volume only if the user names it.
  const best = () =>
    receiversOf(world, vm, target).find(
      (lun) =>
        (target.clustered || !isSharedVolume(lun)) && checkReceiver(world, vm, lun.id, target) === null,
    );
  const lun = namesLun || transfer === 'san' ? choice.lun : (best()?.id ?? null);
  const sizeMB = choice.newLunMB ?? defaultLunMB(world, vm);
  return {
    ...target,
    from,
    transfer,
    lun,
    newLun: planLun(world, sizeMB, ownerAt(world, target), `LUN ${vm.name}`),
  };
};

const checkSource = (world: ReadWorld, { id, phase }: Machine): CheckResult =>
  checkVmCommand(
    world,
    id,
    () => (phase.kind === 'off' ? checkNoticed(world, id) : null),
    () => checkAtRest(world, id),
    () => checkReadable(world, id),
    () => checkHasNoSharedIso(world, id),
    () => checkFilesReached(world, id),
    () => {
      const { name: host, goingDown } = world.hosts[owningHostOf(world, id)!];
      return goingDown && refuse('host-going-down', 'vm', { host });
    },
  );

const checkHasOnlyFiles = (world: ReadWorld, vm: Machine): CheckResult => {
  const lun = passThroughLuns(vm).at(0);
  return lun ? refuse('move-pass-through', 'transfer', { vm: vm.name, lun: world.luns[lun].name }) : null;
};

export const checkCopy = (world: ReadWorld, vm: Machine, plan: MovePlan): CheckResult => {
  const { from, to, lun, newLun } = plan;
  if (from !== to && copyNetwork(world, from, to) === undefined)
    return refuse('move-needs-network', 'to', { from: world.hosts[from].name, host: world.hosts[to].name });
  if (lun !== null) return checkReceiver(world, vm, lun, plan);
  return checkAtField(
    'newLunMB',
    checkNewLun(world, newLun, ownerAt(world, plan)) ??
      checkSpaceAtTarget(world, vm, 'the new LUN', newLun.sizeMB),
  );
};

export const checkChoice = (vm: Machine, { lun, newLunMB, transfer }: MoveChoice): CheckResult => {
  if (lun !== null && newLunMB !== null) return refuse('move-two-luns', 'newLunMB', { vm: vm.name });
  return transfer === 'san' && (lun !== null || newLunMB !== null)
    ? refuse('move-no-san', 'transfer', { vm: vm.name, why: 'another LUN was chosen for its files' })
    : null;
};

export const checkMove = (world: ReadWorld, choice: MoveChoice, plan: MovePlan): CheckResult => {
  const vm = world.vms[choice.vm];
  return checkInOrder(
    () => checkChoice(vm, choice),
    () => checkEsxMove(world, vm, plan.to),
    () => checkSource(world, vm),
    () => checkMoveTarget(world, vm, plan.to, plan.clustered),
    () =>
      plan.transfer === 'san'
        ? checkSan(world, vm, plan.from, plan)
        : (checkHasOnlyFiles(world, vm) ?? checkCopy(world, vm, plan)),
  );
};
