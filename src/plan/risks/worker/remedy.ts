/** Finds the smallest change, or set of changes, that removes a risk, by replaying its cases with each. */
import { isolationMs } from '../../../simulation/domain/clusters/resiliency.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';

import { stopOf } from '../../../simulation/domain/outages/freezes.ts';
import { riskAdviceFor, type Copies } from '../model/advice.ts';
import {
  longestMs,
  caseLossOf,
  staysDown,
  type FailureCase,
  type CaseCell,
  type Remedy,
} from '../model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import {
  burnsWith,
  hasArrayCopy,
  hostsFor,
  candidatesFor,
  fitsFor,
  MEMORY_SHARES,
  unplacedMachinesIn,
  type CandidateChange,
} from './candidates.ts';
import type { Variants } from './variants.ts';
import type { Testbed } from './testbed.ts';
import { LOSES_HOSTS } from './imported.ts';
import { processorsWithout } from './processors.ts';
import type { DownReason } from '../../../simulation/domain/failures/outcome.ts';

/** A case of a risk. `excused`: the machines and applications that stay down because of another risk. */
export type RemedyGoal = { one: FailureCase; excused: string[] };

/** A case that is not survived, and why. `hosts`: how many more hosts the load needs. */
type Miss = { goal: RemedyGoal; reasons: DownReason[]; hosts?: number };

const MAX_ATTEMPTS = 16;
const MAX_CANDIDATES = 3;

const availableIn = ({ vms, guestClusters }: World): Set<string> =>
  new Set(
    [
      ...Object.values(vms).filter(isServing),
      ...Object.values(guestClusters).filter((cluster) => stopOf(cluster) === null),
    ].map(({ name }) => name),
  );

/** Only what is available in the unchanged datacenter counts. */
const missIn = (cell: CaseCell, goal: RemedyGoal, counted: ReadonlySet<string>): Miss | null => {
  const excused = new Set(goal.excused);
  const counts = (name: string) => counted.has(name) && !excused.has(name);
  // Any member that stays down may be why a guest cluster's application is down.
  if (cell.applications.some((it) => staysDown(it) && counts(it.name)))
    return { goal, reasons: cell.reasons };
  const reasons = cell.reasons
    .map((it) => ({ ...it, vms: it.vms.filter(counts) }))
    .filter(({ vms }) => vms.length > 0);
  return reasons.length > 0 || cell.verdict === 'unknown' ? { goal, reasons } : null;
};

const firstMiss = (
  testbed: Testbed,
  goals: readonly RemedyGoal[],
  counted: ReadonlySet<string>,
): Miss | null => {
  // A machine that is down from the start would pass for one that survives.
  const available = availableIn(testbed.world);
  if ([...counted].some((name) => !available.has(name))) return { goal: goals[0], reasons: [] };
  for (const goal of goals) {
    const miss = missIn(testbed.judge(goal.one), goal, counted);
    if (miss) return miss;
  }
  return null;
};

type Attempt = { candidates: CandidateChange[]; before: Miss };

const sizeOf = ({ candidates }: Attempt): number => candidates.reduce((sum, { size }) => sum + size, 0);

const fixCandidateOf = ({ candidates }: Attempt): FixCandidate => {
  const fixes = new Map(candidates.flatMap((it) => it.fixes ?? []).map((fix) => [JSON.stringify(fix), fix]));
  return {
    repairs: candidates.some(({ kind }) => kind === 'repair'),
    changes: candidates.flatMap(({ changes }) => changes),
    ...(fixes.size > 0 && { fixes: [...fixes.values()] }),
  };
};

/** From 2016 on, most of the remaining outage is the wait for the lost node, which no remedy shortens. */
const outageIn = (testbed: Testbed, one: FailureCase): Pick<Remedy, 'outage' | 'after'> => {
  const cell = testbed.play(one);
  const cluster =
    one.faults[0].fault === 'nodePowerLoss' && named(testbed.world, 'clusters', one.cluster ?? '');
  const waitMs = cluster ? isolationMs(cluster) : 0;
  const outage = { longestMs: waitMs && longestMs(cell.machines), waitMs };
  return { after: caseLossOf(cell), ...(outage.longestMs > waitMs && { outage }) };
};

/**
 * Whether `next` can be combined with `chosen`. Memory is not added twice, since the larger step is a candidate anyway;
 * nodes and settings of other machines may be.
 */
const fits = (next: CandidateChange, chosen: readonly CandidateChange[]): boolean =>
  chosen.every(({ kind, changes }) =>
    kind === next.kind
      ? kind === 'oneMoreNode' ||
        kind === 'mend' ||
        next.changes.some(({ name }) => changes.every((it) => it.name !== name))
      : !(kind in MEMORY_SHARES && next.kind in MEMORY_SHARES),
  );

const summaryOf = ({ goal, reasons }: Miss): string =>
  JSON.stringify([goal.one.subject, reasons.map(({ kind, vms }) => [kind, vms])]);

/**
 * Whether to extend a failed attempt. One more vote often changes nothing, while two do. The same holds for a node that
 * the node in maintenance is drained onto.
 */
const isWorthMore = ({ candidates, before }: Attempt, miss: Miss): boolean => {
  const lacks = (what: string) => miss.reasons.some(({ kind }) => kind === what);
  const isNodeUsedUp =
    miss.goal.one.kind === 'maintenance' && candidates.at(-1)!.kind === 'oneMoreNode' && lacks('memory');
  return (
    candidates.filter((it) => !it.isForLoad).length < MAX_CANDIDATES &&
    candidates.at(-1)!.kind !== 'replicaSite' &&
    (lacks('votes') ||
      isNodeUsedUp ||
      candidates.at(-1)!.kind === 'fit' ||
      summaryOf(miss) !== summaryOf(before))
  );
};

const copiesOf = (world: World, { goal, reasons }: Miss): Copies => {
  const [all, names] = [Object.values(world.vms), new Set(reasons.flatMap((it) => it.vms))];
  const down = all.filter(({ name }) => names.has(name));
  if (down.length > 0 && down.every((vm) => hasArrayCopy(world, vm))) return 'array';
  if (down.some(({ replica }) => replica)) return 'replica';
  if (all.some(({ replica }) => replica)) return 'ofOthers';
  return down.length > 0 && down.every((vm) => burnsWith(world, goal.one, vm)) ? 'burnt' : null;
};

/**
 * Returns how many more hosts an import's measured load needs in a case. `fixCandidate` is already applied to the
 * testbed.
 */
const hostsLackingIn = (
  { world, imported, origins }: Testbed,
  one: FailureCase,
  fixCandidate?: FixCandidate,
): number => {
  const cluster = imported && LOSES_HOSTS.has(one.kind) && named(world, 'clusters', one.cluster ?? '');
  const applied = [...(origins.applied ?? []), ...(fixCandidate ? [fixCandidate] : [])];
  return (
    (cluster && processorsWithout(world, cluster, { ...origins, applied }, one.hosts.length)?.moreHosts) || 0
  );
};

/** `goals`: the worst case first. A candidate that helps but is not enough is extended according to its own result. */
export const findRemedy = (
  goals: readonly RemedyGoal[],
  reasons: DownReason[],
  unchanged: Testbed,
  variants: Variants,
): Remedy => {
  const { world, imported } = unchanged;
  const worst = goals[0].one;
  const lacking = hostsLackingIn(unchanged, worst);
  const evidence = imported?.evidence ?? [];
  const waiting = unplacedMachinesIn(evidence, worst);
  const counted = new Set([...availableIn(world), ...waiting]);
  const [open, seen, tried] = [[] as Attempt[], new Set<string>(), [] as FixCandidate[]];
  const nextAfter = (chosen: readonly CandidateChange[], before: Miss): CandidateChange[] => {
    const { one } = before.goal;
    // No candidate counts unless all machines that should run do, so each begins with the memory for them.
    if (chosen.length === 0 && waiting.length > 0) return fitsFor(world, one, waiting);
    if (before.hosts) return [hostsFor(one.cluster!, before.hosts)];
    const all = candidatesFor(world, one, before.reasons, imported ?? {});
    return chosen.length === 0 && lacking > 0
      ? [...all.filter(({ kind }) => kind === 'repair'), hostsFor(one.cluster!, lacking)]
      : all;
  };
  const extend = (chosen: CandidateChange[], before: Miss) => {
    for (const next of nextAfter(chosen, before)) {
      const candidates = [...chosen, next];
      const key = candidates
        .map(({ changes, fixes }) => JSON.stringify([changes, fixes]))
        .sort()
        .join();
      if (fits(next, chosen) && !seen.has(key)) open.push({ candidates, before });
      seen.add(key);
    }
  };
  let last: Miss = { goal: goals[0], reasons };
  extend([], last);
  // Other changes fail to apply because the datacenter already has them, which needs no explanation.
  let whyNoNode: string | undefined;
  // The repair alone is the smallest candidate. If it makes no difference to these cases, a fix need not name it.
  let needsRepairs = false;
  while (open.length > 0 && tried.length < MAX_ATTEMPTS) {
    const attempt = open.sort((a, b) => sizeOf(a) - sizeOf(b)).shift()!;
    const fixCandidate = needsRepairs ? variants.asTested(fixCandidateOf(attempt)) : fixCandidateOf(attempt);
    const testbed = variants.testbedWith(fixCandidate);
    if ('reason' in testbed) {
      if (attempt.candidates.at(-1)!.kind === 'oneMoreNode') whyNoNode ??= testbed.reason;
      continue;
    }
    const { goal } = attempt.before;
    const hosts = hostsLackingIn(testbed, worst, fixCandidate);
    const miss =
      hosts > 0
        ? { ...attempt.before, hosts }
        : firstMiss(testbed, [goal, ...goals.filter((it) => it !== goal)], counted);
    if (miss === null) return { found: fixCandidate, tried, advice: '', ...outageIn(testbed, worst) };
    tried.push(fixCandidate);
    if (miss.reasons.length > 0) last = miss;
    needsRepairs ||= attempt.candidates.every(({ kind }) => kind === 'repair') && isWorthMore(attempt, miss);
    // Hosts added for the load need not help with anything else.
    const isForLoad = hosts > 0 || attempt.candidates.at(-1)!.isForLoad;
    if (isForLoad || isWorthMore(attempt, miss)) extend(attempt.candidates, miss);
  }
  return {
    found: null,
    tried,
    advice: sentences(
      riskAdviceFor(last.goal.one, last.reasons, copiesOf(world, last)),
      whyNoNode !== undefined && `Another node could not be tested. ${whyNoNode}`,
    ),
  };
};
