/** Detects when a datacenter has settled: before a case, and after its failure. */
import { HOUR, MINUTE, SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import { isServing, isStarting } from '../../../simulation/domain/machines/vm-status.ts';
import { pending } from '../../../simulation/engine/kernel/queue.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { clamp } from '../../../lib/format/numbers.ts';
import type { Branch, AvailabilityGap } from './branch.ts';

const POLL_MS = 30 * SECOND;
/** Longer than the isolation of a node and the boot of a host. */
const QUIET_MS = 10 * MINUTE;
const MAX_WAIT_MS = 6 * HOUR;

const isBusy = ({ hosts, components }: World): boolean =>
  Object.values(hosts).some(
    (it) => it.power.kind === 'booting' || it.goingDown !== null || it.evacuation !== null,
  ) ||
  Object.values(components).some(({ phase, silences }) => phase.kind !== 'stable' || silences.length > 0);

/**
 * Returns when an ongoing failover, boot or evacuation will be over, so that no case is blamed for it. Returns the
 * present if there is none or it never ends. Advances `scout`.
 */
export const restsAt = (scout: Branch, original: World): SimMs => {
  const { world } = scout;
  let [last, differing, wasBusy] = [world.now, '', isBusy(original)];
  while (scout.nextAt <= last + QUIET_MS) {
    if (last > original.now + MAX_WAIT_MS) return original.now;
    scout.runUntil(world.now + POLL_MS);
    const others = scout
      .changedMachines()
      .filter((vm) => isServing(vm) !== (vm.id in original.vms && isServing(original.vms[vm.id])));
    const [before, isBusyNow] = [differing, isBusy(world)];
    differing = others.map(({ id }) => id).join();
    if (wasBusy || isBusyNow || differing !== before) last = world.now;
    wasBusy = isBusyNow;
  }
  return last;
};

/** By then the cluster has tried every node, and only its long timers are left. */
const TRIED_MS = 30 * MINUTE;
/** Longer than the hour after which a cluster tries again by default. */
const CALM_MS = 70 * MINUTE;
/** Timers that can exceed `CALM_MS`, and end with a virtual machine being started or turned off. */
const LONG_TIMERS: ReadonlySet<string> = new Set([
  'cluster.retryGroup',
  'cluster.retryResource',
  'cluster.retryWitness',
  'cluster.isolationEnds',
  'cluster.quarantineEnds',
  'hyperv.storageTimesOut',
]);
/** The longest wait for storage is a day. */
const LONGEST_MS = 30 * HOUR;

/**
 * The work limit, in queue entries, which are the same on every computer. Each machine of a lost array tries up to 64
 * nodes, twice.
 */
const maxWork = ({ nextId }: World): number => 1_000_000 + 2_000 * (nextId.vm ?? 0);

const timersEndAt = ({ queue }: World): SimMs =>
  pending(queue).reduce((latest, { rule, at }) => (LONG_TIMERS.has(rule) ? Math.max(latest, at) : latest), 0);

/**
 * Runs until every timer that was pending after the last availability change has expired without another change. A
 * failed retry sets a new timer, so the queue may never empty. `gaps` returns the outages that count. Returns the time
 * of the last change, or null if it never settles, since any result would then be arbitrary.
 */
export const runUntilSettled = (
  branch: Branch,
  failsAt: SimMs,
  gaps: () => AvailabilityGap[],
): SimMs | null => {
  const { world } = branch;
  const { nextSeq } = world;
  let settledAt = failsAt;
  let endsAt: SimMs | null = null;
  for (;;) {
    branch.runUntil(clamp(endsAt ?? settledAt + TRIED_MS, world.now, world.now + HOUR));
    const changedAt = gaps().reduce((latest, { from, to }) => Math.max(latest, to ?? from), settledAt);
    if (changedAt > settledAt) [settledAt, endsAt] = [changedAt, null];
    if (world.now >= settledAt + TRIED_MS)
      endsAt ??= Math.max(settledAt + CALM_MS, timersEndAt(world) + QUIET_MS);
    if (endsAt !== null && world.now >= endsAt) {
      if (!branch.changedMachines().some(isStarting)) return settledAt;
      endsAt = world.now + QUIET_MS;
    }
    if (world.now - failsAt > LONGEST_MS || world.nextSeq - nextSeq > maxWork(world)) return null;
  }
};
