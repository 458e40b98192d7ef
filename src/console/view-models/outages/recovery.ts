/**
 * Computes one progress bar from "down" to "available" for a failover, a start or a migration. Each step has a fixed
 * share of the bar, so load changes its speed but never moves it backward. It restarts only if the guest does, after
 * another failure.
 */
import { stopOf } from '../../../simulation/domain/outages/freezes.ts';
import type { Migration, Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { timeLeftMs } from '../../../simulation/domain/machines/countdown.ts';
import { arrivingOn, isServing } from '../../../simulation/domain/machines/vm-status.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { activityOf, type Activity } from '../../store/selectors/vms/vm-activity.ts';
import { formatElapsed } from '../../../lib/format/format.ts';

export type RecoveryInput = Pick<DatacenterState, 'tables' | 'at' | 'countdowns'>;

export type RecoveryProgress = {
  /** `Down`: nothing is bringing the virtual machine back at the moment. */
  word:
    | 'Down'
    | 'Moving disk'
    | 'Moving'
    | 'Starting'
    | 'Booting'
    | 'Starting app'
    | 'Saving'
    | 'Restoring'
    | 'Copying'
    | 'Switching';
  /** From 0 to just under 1. */
  fraction: number;
  /** null if it cannot be known, such as before a node has found memory for the virtual machine. */
  leftMs: number | null;
};

type Step = Omit<RecoveryProgress, 'leftMs'>;

/**
 * Shares of the bar and typical durations, for the wait for another node after a failure and for the handover of a
 * move.
 */
const TAKEOVER = { share: 0.12, ms: 11_000 };
export const HANDOVER = { from: 0.4, to: 0.6, ms: 8_000 };
const END = 0.99;

const between = (from: number, to: number, part: number): number =>
  from + (to - from) * Math.min(1, Math.max(0, part));

/** The first round copies all memory; each later one takes half of the rest of the bar. */
const liveStep = (activity: Activity, { flow }: Migration): Step => {
  if (activity.kind === 'switching') return { word: 'Switching', fraction: END };
  if (activity.kind !== 'copying') return { word: 'Copying', fraction: 0 };
  const rounds = activity.round - 1 + (flow === null ? 1 : activity.fraction);
  return { word: 'Copying', fraction: rounds < 1 ? 0.8 * rounds : between(END, 0.8, 0.5 ** (rounds - 1)) };
};

/** Returns the step of a virtual machine that moves with its saved memory. */
const moveStep = ({ phase }: Vm, activity: Activity, movesDisk: boolean, now: SimMs): Step | null => {
  const { from, to, ms } = HANDOVER;
  if (activity.kind === 'saving') return { word: 'Saving', fraction: between(0, from, activity.fraction) };
  if (activity.kind === 'restoring')
    return { word: 'Restoring', fraction: between(to, END, activity.fraction) };
  return phase.kind === 'saved'
    ? { word: movesDisk ? 'Moving disk' : 'Moving', fraction: between(from, to, (now - phase.since) / ms) }
    : null;
};

/** Whether the machine's group is moving to another node, rather than stopping or starting in place. */
const isMoving = ({ group }: Vm, { tables }: RecoveryInput): boolean => {
  const work = group && tables.groups.get(group)?.work;
  if (!work || !('reason' in work) || (work.kind === 'goingOffline' && work.to === null)) return false;
  return !['admin', 'restart', 'retry', 'idleMove'].includes(work.reason);
};

const isArriving = ({ group: id }: Vm, { tables }: RecoveryInput): boolean => {
  const group = id && tables.groups.get(id);
  const node = group && arrivingOn(group);
  return Boolean(node && tables.nodes.get(node)?.phase.kind === 'active');
};

/** A shared volume stays where it is. */
const takesDisk = ({ luns }: Vm, { tables }: RecoveryInput): boolean =>
  tables.luns.get(luns[0])?.kind === 'plain';

const ofMove = (vm: Vm, activity: Activity, state: RecoveryInput, now: SimMs): RecoveryProgress | null => {
  const migration = vm.migration && state.tables.migrations.get(vm.migration);
  if (!migration && !isMoving(vm, state)) return null;
  const step = migration?.live
    ? liveStep(activity, migration)
    : moveStep(vm, activity, takesDisk(vm, state), now);
  return step && { ...step, leftMs: timeLeftMs(state.countdowns.migration[vm.id], now) };
};

/** Returns the progress of a move with files. The transfer takes nearly all of the time, and so most of the bar. */
const ofTransfer = (
  vm: Vm,
  activity: Activity,
  { countdowns }: RecoveryInput,
  now: SimMs,
): RecoveryProgress => {
  const part = 'fraction' in activity ? activity.fraction : 0;
  const { stage } = vm.move!;
  if (stage === 'saving') return { word: 'Saving', fraction: between(0, 0.1, part), leftMs: null };
  if (stage === 'restoring') return { word: 'Restoring', fraction: between(0.9, END, part), leftMs: null };
  return {
    word: 'Moving',
    fraction: between(0.1, 0.9, part),
    leftMs: timeLeftMs(countdowns.move[vm.id], now),
  };
};

/** Returns null for a virtual machine that is available and not moving, or that an administrator is stopping. */
export const recoveryOf = (vm: Vm, state: RecoveryInput, now: SimMs): RecoveryProgress | null => {
  if (vm.migration === null && isServing(vm)) return null;
  const activity = activityOf(vm, state.tables, now);
  if (vm.move?.resumes === true) return ofTransfer(vm, activity, state, now);
  if (activity.kind === 'fromBackup')
    return { word: 'Restoring', fraction: between(0, 0.9, activity.fraction), leftMs: null };
  const move = ofMove(vm, activity, state, now);
  if (move) return move;
  const failure = vm.outage?.planned === false ? stopOf(vm) : null;
  const afterTakeover = (part: number) => between(failure ? TAKEOVER.share : 0, END, part);
  const { kind } = activity;
  if (kind === 'restoring')
    return { word: 'Restoring', fraction: afterTakeover(activity.fraction), leftMs: null };
  if (kind === 'powering' || kind === 'booting' || kind === 'applicationStarting')
    return {
      word: kind === 'applicationStarting' ? 'Starting app' : 'Booting',
      fraction: afterTakeover(activity.fraction),
      leftMs: timeLeftMs(state.countdowns.start[vm.id], now),
    };
  if (!failure) return null;
  const isComing = vm.phase.kind === 'off' && isArriving(vm, state);
  const hasDiskToMove = isMoving(vm, state) && takesDisk(vm, state);
  return {
    word: !isComing ? 'Down' : hasDiskToMove ? 'Moving disk' : 'Starting',
    fraction: between(0, TAKEOVER.share, (now - failure.from) / TAKEOVER.ms),
    leftMs: null,
  };
};

export { timeLeftText } from '../../../simulation/domain/diagnosis/wording.ts';

export { formatElapsed as elapsedText };
