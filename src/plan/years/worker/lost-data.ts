/** The data that a failure destroys: all that was written since the last copy in another site, or else the last backup. */
import type { ArrayId, VmId } from '../../../simulation/domain/ids.ts';
import type { LossInterval } from '../../../simulation/domain/business-figures/cost.ts';
import type { Money } from '../../../simulation/domain/business-figures/money.ts';
import { DAY, HOUR, type SimMs } from '../../../simulation/domain/units.ts';
import { exposuresIn } from '../../../simulation/engine/business/figures/if-down.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { backlogAt } from '../../../simulation/engine/manage/array-replication/copy.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { ScheduledFailure, DrawnFailure } from './failures.ts';
import { meanWorkLostMs } from './replicas.ts';
import { replicatedLuns } from '../../../simulation/engine/hardware/array-pair.ts';
import { arrayLag, missingDisks } from '../../../simulation/engine/manage/copy-loss.ts';
import { isReplicated } from '../../../simulation/engine/manage/replica/ends.ts';
import { WRITABLE_MS } from '../../../simulation/engine/manage/sites/steps.ts';
import { copiedIn } from './decision.ts';

/** The virtual machines that lose data, and the time span lost. */
export type LostData = Map<VmId, SimMs>;

/** A failure comes on average halfway between two backups. */
export const sinceBackup = (vms: readonly VmId[], { backupHours }: Money): LostData =>
  new Map(vms.map((vm) => [vm, (backupHours * HOUR) / 2]));

/** Returns the mean lag of an array's copy over the next week. While the copy is unusable, the backup counts. */
const meanLagMs = (world: World, source: ArrayId, backupMs: SimMs): SimMs => {
  const lags: SimMs[] = [];
  backlogAt(world, source, world.now + 7 * DAY, {
    from: world.now,
    step: (backlog) => lags.push(arrayLag(world, source, backlog)?.workLostMs ?? backupMs),
  });
  return sumOf(lags, (ms) => ms) / Math.max(1, lags.length);
};

const withSite = (world: World, site: string, vms: readonly VmId[], money: Money): LostData => {
  const backupMs = (money.backupHours * HOUR) / 2;
  const hasSites = Object.hasOwn(world.sites, site);
  const lostMs = new Map<string, SimMs>();
  for (const { id, site: own, luns, replication } of Object.values(world.arrays)) {
    if (hasSites && own !== site) continue;
    const copied =
      replication?.suspended === false ? luns.filter((lun) => !replication.skipped.includes(lun)) : [];
    const lagMs = copied.length > 0 ? meanLagMs(world, id, backupMs) : 0;
    for (const lun of luns) lostMs.set(lun, copied.includes(lun) ? lagMs : backupMs);
  }
  return new Map(
    vms.map((vm) => [vm, Math.max(0, ...world.vms[vm].luns.map((lun) => lostMs.get(lun) ?? 0))]),
  );
};

const destroyedBy = (
  world: World,
  { name, on }: DrawnFailure,
  vms: readonly VmId[],
  money: Money,
): LostData => {
  if (name === 'siteDestroyed') return withSite(world, on, vms, money);
  return sinceBackup(name === 'localDisks' ? vms.filter((vm) => world.vms[vm].lastHost === on) : [], money);
};

/** Returns the data that a scheduled failover loses. A copy that lacks a disk sets its machine back to the backup. */
const leftBehind = (
  world: World,
  scheduled: ScheduledFailure,
  vms: readonly VmId[],
  money: Money,
): LostData => {
  if (!('failsOver' in scheduled)) return new Map();
  const [replicas, backupMs] = [new Set(scheduled.failsOver.replicas), (money.backupHours * HOUR) / 2];
  // A site that is back before the copies are writable keeps its data.
  const isCalledOff = scheduled.until <= scheduled.at + WRITABLE_MS;
  const lags = new Map(
    copiedIn(world, scheduled.failsOver.site).flatMap((source) => {
      const lagMs = meanLagMs(world, source, backupMs);
      return replicatedLuns(world, source).map((lun) => [lun, lagMs] as const);
    }),
  );
  return new Map(
    vms.flatMap((id): [VmId, SimMs][] => {
      const vm = world.vms[id];
      const copied = vm.group === null ? [] : vm.luns.filter((lun) => lags.has(lun));
      if (copied.length < vm.luns.length && replicas.has(id) && isReplicated(vm))
        return [[id, Math.max(meanWorkLostMs(world, id), missingDisks(vm).length > 0 ? backupMs : 0)]];
      return copied.length === 0 || isCalledOff
        ? []
        : [[id, Math.max(...vm.luns.map((lun) => lags.get(lun) ?? backupMs))]];
    }),
  );
};

/**
 * Returns the data that `vms` lose in a failure of the repaired datacenter. A failover loses work even if nothing is
 * destroyed.
 */
export const dataLostBy = (
  world: World,
  failure: DrawnFailure,
  vms: readonly VmId[],
  money: Money,
): LostData =>
  new Map([
    ...destroyedBy(world, failure, vms, money),
    ...failure.scheduledFailures.flatMap((scheduled) => [...leftBehind(world, scheduled, vms, money)]),
  ]);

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
  const lengths = [...new Set(lost.values())].filter((ms) => ms > 0).sort((a, b) => a - b);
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
