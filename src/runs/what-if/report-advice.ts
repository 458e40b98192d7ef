/** Finds the one change that would have helped most, by running the history again with each. */

import { CLUSTER_RESILIENCY } from '../../domain/clusters/resiliency.ts';
import { amountText } from '../../domain/money/amount-text.ts';
import type { Advice } from '../../domain/outages/report.ts';
import { changeObject, type Change } from '../../domain/runs/changes.ts';
import type { Pair } from '../../domain/runs/comparison.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { SECOND, type SimMs, MINUTE } from '../../domain/units.ts';
import { can } from '../../domain/versions.ts';
import { buildWorld } from '../../engine/build.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { chainOf } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { formatQuantity, formatDuration } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { pricesIn } from '../cost/plan.ts';
import { plansOf, type History } from './history.ts';
import { AFTERWARDS_MS } from './prove.ts';
import { part, Replay, type Plan, type Run, type VmOutage, type Work } from './replay.ts';

type Kind = Advice['kind'];
type Result = Pick<Advice, 'measure' | 'left' | 'right' | 'backAfterMs' | 'outage'> & {
  savedVms: number;
  savedMs: SimMs;
};

/** Almost any change shifts some seconds for each machine, which is no reason to recommend it. */
const NEGLIGIBLE = { share: 0.1, leastMs: 5 * SECOND, msEach: 30 * SECOND };

/** The changes that need no hardware, each with its drawback. */
const SETTINGS: Partial<Record<Kind, string>> = {
  failback: 'Free, but each move interrupts its machine.',
  shorterIsolation: 'Free, but brief network faults then restart machines.',
  longerStorageWait: 'Free, but paused machines wait longer before they restart.',
  witness: 'It needs a file share outside the cluster.',
  nodeVotes: 'Free, but the cluster then needs half of its nodes.',
  liveMigration: 'It needs more network bandwidth.',
  highlyAvailable: 'Free, but the other nodes need room for the machine.',
  allOwners: 'Free, unless its software is licensed by host.',
  heartbeatMonitoring: 'The cluster then restarts a hung guest, which loses its unsaved work.',
  processorCompatibility: 'The guest cannot use newer processor features.',
  separateMonitor: 'Free, but it takes one more process on the node.',
  saveWhenOffline: 'Free, but a saved state needs matching processors.',
  separateLun: 'It is one more LUN to manage.',
  fixedDisks: 'The disks take their full size at once.',
};

/**
 * By name, because ids may differ with a change. A long job, such as an update, may be moving a virtual machine when the
 * run ends. That one does not stay down.
 */
const outagesByName = ({ world, outages }: Run, end: SimMs): Map<string, VmOutage[]> => {
  const isPassing = ({ to, planned, from }: VmOutage) => to === null && planned && from > end;
  const all = outages.map((outage) => (isPassing(outage) ? { ...outage, to: world.now } : outage));
  return Map.groupBy(all, ({ vm }) => nameIn(world)(vm));
};

const faultBehind = ({ world }: Run, { because }: VmOutage): string =>
  String(chainOf(world.history, because).at(0)?.data?.kind);

/** Such a machine comes back if it happens to be on a host that fails later, which is no merit of a change. */
const staysHung = (run: Run, outage: VmOutage): boolean =>
  outage.to === null && ['appCrash', 'guestHang'].includes(faultBehind(run, outage));

const both = <A, B>({ left, right }: Pair<A>, read: (side: A) => B): Pair<B> => ({
  left: read(left),
  right: read(right),
});
const staysDown = (outages: readonly VmOutage[]): boolean => outages.some(({ to }) => to === null);
const saves = ({ left, right }: Pair<SimMs>, outages = 1): boolean =>
  left - right > Math.max(Math.min(NEGLIGIBLE.share * left, NEGLIGIBLE.msEach * outages), NEGLIGIBLE.leastMs);

/** Null if the change does not help, or leaves down a machine that came back. What stays down is counted, never timed. */
const resultOf = (runs: Pair<Run>, kind: Kind, end: SimMs): Result | null => {
  const restarts = both(runs, ({ outages }) => outages.filter(({ memory }) => memory === 'lost').length);
  // The wait has done its job if it spared machines a restart.
  if (kind === 'shorterIsolation' && restarts.right > restarts.left) return null;
  const sides = both(runs, (run) => outagesByName(run, end));
  for (const [name, own] of sides.left)
    // Heartbeat monitoring can need a newer version, and gets no credit for what else that changes.
    if (
      kind === 'heartbeatMonitoring'
        ? !own.some((it) => faultBehind(runs.left, it) === 'guestHang')
        : own.some((it) => staysHung(runs.left, it))
    )
      sides.right.set(name, own);
  const down = both(
    sides,
    (side) => new Set([...side].flatMap(([name, own]) => (staysDown(own) ? name : []))),
  );
  if ([...down.right].some((name) => !down.left.has(name))) return null;
  const over = both(sides, (side) => [...side].flatMap(([name, own]) => (down.right.has(name) ? [] : own)));
  const lengthOf = ({ from, to }: VmOutage) => (to ?? from) - from;
  const total = both(over, (all) => sumOf(all, lengthOf));
  const saved = { savedVms: down.left.size - down.right.size, savedMs: total.left - total.right };
  const failed = runs.left.outages.filter(({ to, planned }) => to === null && !planned).length;
  const stopped = [...down.right].filter((name) =>
    sides.left.get(name)!.some(({ to, planned }) => to === null && planned),
  ).length;
  // A change that spares one of many has missed the cause. A shorter wait escapes a later obstacle only by chance.
  if (saved.savedVms > 0)
    return 2 * saved.savedVms < failed || kind === 'shorterIsolation'
      ? null
      : {
          ...saved,
          measure: 'stayDown',
          backAfterMs: [...down.left]
            .flatMap((name) =>
              (sides.right.get(name) ?? []).filter(
                ({ to }) => to! > sides.left.get(name)!.find((it) => it.to === null)!.from,
              ),
            )
            .reduce((most, it) => Math.max(most, lengthOf(it)), 0),
          ...both(down, ({ size }) => size - stopped),
        };
  // Beside machines that stay down, a shorter outage of others misses the point.
  if (!saves(total, over.left.length) || failed > 0) return null;
  const isPlanned = over.left.every(({ planned }) => planned);
  const counted = both(over, (all) => all.filter(({ planned }) => isPlanned || !planned));
  // The wait for a host is only the end of an outage that began inside the guest.
  const isOfGuest = (run: Run, it: VmOutage) =>
    ['appCrash', 'guestHang', 'guestBugcheck'].includes(faultBehind(run, it));
  if (kind === 'shorterIsolation') counted.left = counted.left.filter((it) => !isOfGuest(runs.left, it));
  if (counted.left.length === 0) return null;
  const worst = counted.left.reduce((most, it) => (lengthOf(it) > lengthOf(most) ? it : most));
  // The wait is meant for a cluster service that restarts. If it ran out, something else prevented that.
  if (kind === 'shorterIsolation' && faultBehind(runs.left, worst) === 'clusterServiceKill') return null;
  // Planned work would have stopped the machine again, which a shorter failure would hide.
  const replayed = sides.right.get(nameIn(runs.left.world)(worst.vm)) ?? [];
  if (
    !isPlanned &&
    replayed.some((it) => it.planned && lengthOf(it) > MINUTE && worst.from < it.from && it.from < worst.to!)
  )
    return null;
  // An earlier or later incident is not what became of this one.
  // Nor is another fault at the same time, if either is inside a guest.
  const isOther = (it: VmOutage) =>
    (isOfGuest(runs.right, it) || isOfGuest(runs.left, worst)) &&
    faultBehind(runs.right, it) !== faultBehind(runs.left, worst);
  const longest = both({ ...counted, right: counted.right.filter((it) => !isOther(it)) }, (all) =>
    all.reduce(
      (most, it) =>
        !isPlanned && (it.to! <= worst.from || it.from >= worst.to!) ? most : Math.max(most, lengthOf(it)),
      0,
    ),
  );
  // An outage can vanish only because an earlier one left the machines elsewhere.
  if (saves(longest, Infinity) && (longest.right > 0 || kind !== 'shorterIsolation'))
    return {
      ...saved,
      measure: 'longest',
      ...longest,
      outage: { from: worst.from, isOpen: worst.to! > end },
    };
  if (kind === 'longerStorageWait' && restarts.right < restarts.left)
    return { ...saved, measure: 'restarts', ...restarts };
  return total.right <= 0.75 * total.left ? { ...saved, measure: 'total', ...total } : null;
};

/** The difference that Cost would show, with the figures that the datacenter has at the end. */
const priceOf = (designs: Pair<Scenario>, { money }: World): { price: number; text: string } => {
  const { left, right } = both(designs, (it) => pricesIn({ ...buildWorld(it, it.seed), money }));
  const price = left && right ? right.designs[0].price - left.designs[0].price : 0;
  if (price < 1) return { price: Number.MAX_VALUE, text: 'It needs new hardware.' };
  return {
    price,
    text: `It costs ${amountText(price, left!.currency)} over ${formatQuantity(left!.years, 'year')}.`,
  };
};

const titleOf = (change: Change, { clusters }: Scenario, { hosts }: Scenario): string => {
  if (
    change.kind === 'liveMigration' &&
    clusters.some(({ name, os }) => name === change.name && can(os, 'liveMigration'))
  )
    return 'Live migration instead of quick migration.';
  if (change.kind === 'shorterIsolation') {
    const { resiliencyPeriodSeconds: seconds = CLUSTER_RESILIENCY.resiliencyPeriodSeconds } =
      clusters.find(({ name }) => name === change.name) ?? {};
    return `Waiting 10 s, not ${formatDuration(seconds * SECOND)}, for a lost host (the resiliency period).`;
  }
  // The same node in another site might not help.
  const site = change.kind === 'oneMoreNode' && hosts.at(-1)!.site;
  return `${changeObject(change).replace(/^./, (letter) => letter.toUpperCase())}${site ? `, in ${site}` : ''}.`;
};

const withFailback = (scenario: Scenario): Scenario => ({
  ...scenario,
  vms: scenario.vms.map((vm) => ({ ...vm, autoFailback: true, preferredOwners: [vm.on] })),
});

/** The cheapest of those that bring back as many machines as the best, or else save at least half as much time. */
const bestOf = <T extends Result & { price: number }>(found: readonly T[]): T | undefined => {
  const ranked = found.toSorted((a, b) => b.savedVms - a.savedVms || b.savedMs - a.savedMs);
  const [best] = ranked;
  return ranked
    .filter(
      ({ savedVms, savedMs }) => savedVms === best.savedVms && (savedVms > 0 || 2 * savedMs >= best.savedMs),
    )
    .sort((a, b) => a.price - b.price)
    .at(0);
};

/** The runs continue without new actions, so that a change gets no credit for downtime that it only delays. */
export function* advice(history: History, changes: readonly Change[]): Work<Advice | null> {
  const { scenario, at: end } = history;
  const plans = plansOf(history);
  const trials = changes.flatMap((change): { kind: Kind; title: string; plan: Plan }[] => {
    const plan = plans.changed(change);
    return 'reason' in plan
      ? []
      : [{ kind: change.kind, title: titleOf(change, scenario, plan.scenario), plan }];
  });
  if (trials.length === 0) return null;
  // Room can be short only because a host stood empty after an earlier failure.
  if (trials.some(({ kind }) => kind === 'oneMoreNode' || kind === 'moreMemory'))
    trials.push({
      kind: 'failback',
      title: 'Moving machines back when their host returns.',
      plan: plans.redesigned(withFailback(scenario)),
    });
  const run = (plan: Plan, place: number) => {
    const replay = new Replay({ ...plan, steps: plan.steps.filter(({ at }) => at <= end) });
    return part(replay.run(end + AFTERWARDS_MS), place, trials.length + 1);
  };
  const left = yield* run(plans.original, 0);
  const found = [];
  for (const [place, trial] of trials.entries()) {
    const right = yield* run(trial.plan, place + 1);
    const result = resultOf({ left, right }, trial.kind, end);
    if (!result) continue;
    const text = SETTINGS[trial.kind];
    const cost = text
      ? { price: 0, text }
      : priceOf({ left: scenario, right: trial.plan.scenario }, left.world);
    found.push({ ...trial, ...result, ...cost });
  }
  const best = bestOf(found);
  if (!best) return null;
  const { kind, title, measure, backAfterMs, outage, text: detail } = best;
  return { kind, title, detail, measure, backAfterMs, outage, left: best.left, right: best.right };
}
