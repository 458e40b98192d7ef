/** The data that a failover leaves behind, and the price of lost data. `disasters.ts` has what a disaster destroys. */
import type { Fault } from '../../../simulation/domain/faults.ts';
import type { ArrayId, VmId } from '../../../simulation/domain/ids.ts';
import type { LossInterval } from '../../../simulation/domain/business-figures/cost.ts';
import type { Money } from '../../../simulation/domain/business-figures/money.ts';
import { DAY, HOUR, type SimMs } from '../../../simulation/domain/units.ts';
import { exposuresIn } from '../../../simulation/engine/business/figures/if-down.ts';
import { survivingStoreOf } from '../../../simulation/engine/faults/store-losses.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { backlogAt } from '../../../simulation/engine/manage/array-replication/copy.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { ScheduledFailure, DrawnFailure } from './failures.ts';
import { meanWorkLostMs } from './replicas.ts';
import { replicatedLuns } from '../../../simulation/engine/hardware/array-pair.ts';
import { arrayLag, missingDisks } from '../../../simulation/engine/manage/copy-loss.ts';
import { isReplicated } from '../../../simulation/engine/manage/replica/ends.ts';
import { WRITABLE_MS } from '../../../simulation/engine/manage/sites/steps.ts';
import { copiedIn } from '../../../simulation/engine/answers/recovery/failover-decision.ts';
import { backupIntervalMs } from './backup-interval.ts';

/** The virtual machines that lose data, and the time span lost. It is endless for a machine without a copy. */
export type LostData = Map<VmId, SimMs>;

export const lacksCopy = (lost: LostData): boolean => lost.values().some((ms) => ms === Infinity);

/** A failure comes on average halfway between two backups. */
export const sinceBackup = (world: World, vms: readonly VmId[]): LostData =>
  new Map(vms.map((vm) => [vm, backupIntervalMs(world, vm) / 2]));

/** Like `sinceBackup` after a fire in the room of the first host, which takes the stores there. */
export const lostToFire = (world: World, vms: readonly VmId[]): LostData => {
  const { site } = Object.values(world.hosts)[0];
  const fire: Fault = site ? { kind: 'siteDestroyed', site } : { kind: 'datacenterDestroyed' };
  return new Map(
    vms.map((vm) => {
      const left = survivingStoreOf(world, vm, fire);
      return [vm, left?.meanAgeMs ?? Infinity];
    }),
  );
};

/** Returns the mean lag of an array's copy over the next week. While the copy is unusable, the backup counts. */
const meanLagMs = (world: World, source: ArrayId): SimMs => {
  const backupMs = Math.min(...Object.values(world.stores).map(({ everyHours }) => everyHours * HOUR)) / 2;
  const lags: SimMs[] = [];
  backlogAt(world, source, world.now + 7 * DAY, {
    from: world.now,
    step: (backlog) => lags.push(arrayLag(world, source, backlog)?.workLostMs ?? backupMs),
  });
  return sumOf(lags, (ms) => ms) / Math.max(1, lags.length);
};

/** Returns the data that a scheduled failover loses. A copy that lacks a disk sets its machine back to the backup. */
const leftBehind = (world: World, scheduled: ScheduledFailure, vms: readonly VmId[]): LostData => {
  if (!('failsOver' in scheduled)) return new Map();
  const replicas = new Set(scheduled.failsOver.replicas);
  // A site that is back before the copies are writable keeps its data.
  const isCalledOff = scheduled.until <= scheduled.at + WRITABLE_MS;
  const lags = new Map(
    copiedIn(world, scheduled.failsOver.site).flatMap((source) => {
      const lagMs = meanLagMs(world, source);
      return replicatedLuns(world, source).map((lun) => [lun, lagMs] as const);
    }),
  );
  return new Map(
    vms.flatMap((id): [VmId, SimMs][] => {
      const [vm, backupMs] = [world.vms[id], backupIntervalMs(world, id) / 2];
      const copied = vm.group === null ? [] : vm.luns.filter((lun) => lags.has(lun));
      if (copied.length < vm.luns.length && replicas.has(id) && isReplicated(vm))
        return [[id, Math.max(meanWorkLostMs(world, id), missingDisks(vm).length > 0 ? backupMs : 0)]];
      return copied.length === 0 || isCalledOff
        ? []
        : [[id, Math.max(...vm.luns.map((lun) => lags.get(lun) ?? backupMs))]];
    }),
  );
};

/** Returns the data that `vms` lose in a failure that destroys nothing. A failover loses work all the same. */
export const dataLostBy = (world: World, failure: DrawnFailure, vms: readonly VmId[]): LostData =>
  new Map(failure.scheduledFailures.flatMap((scheduled) => [...leftBehind(world, scheduled, vms)]));

/** The price of lost data is a share of what an outage of the same machines would have cost in the time before `at`. */
export const dataCost = (
  world: World,
  lost: LostData,
  {
    at,
    money,
    costOf,
  }: {
    at: SimMs;
    money: Money;
    costOf: (losses: LossInterval[], money: Money, startsAt: string) => { total: number };
  },
): number => {
  const lengths = [...new Set(lost.values())].filter((ms) => ms > 0 && ms < Infinity).sort((a, b) => a - b);
  if (lengths.length === 0) return 0;
  const exposureOf = exposuresIn(world, { isOutsideUp: true });
  const losses = lengths.flatMap((ms, i) =>
    exposureOf([...lost.keys()].filter((vm) => lost.get(vm)! >= ms)).map((exposure, number) => ({
      ...exposure,
      name: String(number),
      from: at - ms,
      to: at - (lengths[i - 1] ?? 0),
    })),
  );
  return (costOf(losses, money, world.datacenter.startsAt).total * money.lostDataPercent) / 100;
};
