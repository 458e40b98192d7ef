/**
 * Checks that the worst case of each kind in All failures is what Watch it plays, and that a fix's price is the difference
 * in Options once it is applied. Both need a whole analysis, so each runs on only some histories.
 */
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { stopOf } from '../../../simulation/domain/outages/freezes.ts';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { type CaseCell, type RisksJob, caseLossOf, CASE_KINDS } from '../../../plan/risks/model/analysis.ts';
import { fixCandidatesIn } from '../../../plan/risks/model/prices.ts';
import { caseDowntimeText, cellLabel, verdictLabel } from '../../../plan/risks/model/text.ts';
import type { Engine } from '../../../simulation/engine/engine.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';
import type { History } from '../../../simulation/engine/testing/random-history.ts';
import { membersOf } from '../../../plan/risks/views/marked-map/members.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import { appliedWorld } from '../../../plan/risks/worker/applied/answer.ts';
import { savedOf } from '../../../plan/risks/worker/job.ts';
import { openForAnalysis, openForCases } from '../../../plan/risks/worker/open.ts';
import { pricesOf } from '../../../plan/risks/worker/prices.ts';
import { analyze } from '../../../plan/risks/worker/testing/analyze.ts';
import { watchFailure } from '../../../plan/risks/worker/watch/tasks.ts';
import type { ReplayRun } from '../../../simulation/what-if/replay.ts';
import { finished } from '../../../simulation/what-if/testing/histories.ts';
import { met, skipped } from '../counts.ts';
import { worstCaseOf } from '../../../plan/risks/model/worst-case.ts';
import { Variants } from '../../../plan/risks/worker/variants.ts';
import { versionIn } from '../../../simulation/engine/business/figures/figures.ts';
import { worldOfSetup, Biller } from '../../../plan/bill/worker/biller.ts';

/** Larger datacenters have hundreds of failure pairs, so they get only single failures. */
const MAX_HOSTS = 5;

const jobOf = ({ scenario, engine, journal }: History, singlesOnly: boolean): RisksJob => ({
  saved: savedOf(scenario, engine.world, journal),
  singlesOnly: singlesOnly || Object.keys(engine.world.hosts).length > MAX_HOSTS,
});

/**
 * Computes a case's figure from a run's records, for machines available at its start. The pause of a live migration is
 * not an outage.
 */
const figureIn = (start: World, { world, outages, applications }: ReplayRun, failsAt: number): string => {
  const wasUp = (id: string) =>
    id in start.vms
      ? isServing(start.vms[id])
      : id in start.guestClusters && !stopOf(start.guestClusters[id]);
  const machines = Object.values(world.vms).filter((vm) => wasUp(vm.id) && !isServing(vm)).length;
  const guests = Object.values(world.guestClusters).filter((it) => wasUp(it.id) && stopOf(it)).length;
  if (machines + guests > 0) return `${machines || guests} down`;
  const ended = [...outages.map((it) => ({ ...it, of: it.vm })), ...applications].filter(
    ({ of, from, to, planned }) =>
      wasUp(of) && to !== null && to > Math.max(from, failsAt) && !(planned && to - from < 2 * SECOND),
  );
  const sums = Array.from(Map.groupBy(ended, ({ of }) => of).values(), (own) =>
    own.reduce((sum, { from, to }) => sum + to! - Math.max(from, failsAt), 0),
  );
  if (sums.length === 0) return 'No outage';
  const longest = caseDowntimeText(Math.max(...sums));
  const lost = Object.values(world.vms).flatMap(({ replica }) =>
    replica?.lastFailover?.isPlanned === false && replica.lastFailover.at >= failsAt
      ? replica.lastFailover.workLostMs
      : [],
  );
  for (const { failover } of Object.values(world.sites))
    if (failover && failover.startedAt >= failsAt && failover.workLostMs !== null)
      lost.push(failover.workLostMs);
  const hasFewerDisks = ({ id, disks }: World['vms'][string]) => disks.length < start.vms[id]?.disks.length;
  if (lost.length > 0 && Object.values(world.vms).some(hasFewerDisks)) return 'Disk lost';
  if (lost.length === 0) return `Recovers within ${longest}`;
  const [most, minutes] = [Math.max(...lost), Math.ceil(Math.max(...sums) / MINUTE)];
  return `Manual failover: ${caseDowntimeText(minutes * MINUTE)} down${most > 0 ? ', loses work' : ''} (${most} ms)`;
};

/** Returns the figure that All failures claims for a case. */
const saidBy = (cell: CaseCell): string => {
  const { down, longestMs, failover } = caseLossOf(cell);
  if (down > 0) return cellLabel(cell);
  if (cell.verdict !== 'recovers') return verdictLabel(cell);
  if (!failover) return `Recovers within ${caseDowntimeText(longestMs)}`;
  const minutes = caseDowntimeText(Math.ceil(longestMs / MINUTE) * MINUTE);
  return `Manual failover: ${minutes} down${failover.workLostMs > 0 ? ', loses work' : ''} (${failover.workLostMs} ms)`;
};

const LOST_WORK = /(?:, loses work)? \((\d+) ms\)$/;

/** For a disaster, a case gives the loss just before the next copy, which is at least that of any play (R-2112). */
const isWorstOf = (said: string, played: string): boolean =>
  said.replace(LOST_WORK, '') === played.replace(LOST_WORK, '') &&
  Number(LOST_WORK.exec(said)?.[1]) >= Number(LOST_WORK.exec(played)?.[1]);

export const untrueTiles = (history: History): string[] => {
  const job = jobOf(history, false);
  const analysis = analyze(job);
  const start = openForCases(job.saved).testbed.world;
  const places = membersOf(consoleOf(history.engine).state()).flatMap((members) =>
    CASE_KINDS.flatMap((kind) => worstCaseOf(analysis, members, kind) ?? []),
  );
  return [...new Set(places)].flatMap((place) => {
    const [failure, cell] = [analysis.cases[place], analysis.cells[place]!];
    if (cell.isCalculated) return skipped('the case was not played');
    const said = saidBy(cell);
    met('tile');
    const watched = (steps: typeof cell.steps) => {
      const { answer, replays } = finished(watchFailure({ job, failure, cell: { ...cell, steps } }));
      return figureIn(start, finished(replays.left.run(answer.until)), cell.failsAt);
    };
    const played = watched(cell.steps);
    // A case omits machines that go down even without the failure, as when a LUN fills up.
    const isTrue =
      played === said ||
      (cell.recovery !== undefined && isWorstOf(said, played)) ||
      watched(cell.steps.filter(({ at }) => at < cell.failsAt)) !== 'No outage';
    return isTrue
      ? []
      : `tile: All failures says ${said}, and the loss of ${failure.subject} plays ${played}`;
  });
};

export const untruePrice = (history: History, dice: Dice): string[] => {
  const job = jobOf(history, dice.below(2) === 0);
  const candidates = fixCandidatesIn(analyze(job));
  if (candidates.length === 0) return skipped('no fix has a price');
  const candidate = dice.pick(candidates);
  const made = appliedWorld(openForAnalysis(job.saved), candidate);
  if ('reason' in made) return [`price: a tested fix cannot be applied. ${made.reason}`];
  const { setup } = new Variants(openForAnalysis(job.saved));
  if (versionIn(worldOfSetup(setup)) !== versionIn(made.world))
    return skipped('another version can have another price list');
  const [before, after] = [setup, made.scenario].map((it) => {
    const biller = new Biller({ ...it, alreadyOwned: false });
    return biller.billOf(biller.today).total;
  });
  const [value] = pricesOf({ job, trials: [candidate], alreadyOwned: false });
  return value === null || value.price === after - before
    ? []
    : [`price: ${JSON.stringify(candidate)} costs ${value.price}, and Options shows ${after - before}`];
};

/** Returns the same history in an imported datacenter, with some questions open and some answered. */
export const asImported = (history: History, dice: Dice): History => {
  const topics = ['array', 'site', 'switches', 'witness', 'boot-times'] as const;
  const assumptions = topics.map((topic) => ({
    topic,
    ...(dice.below(2) === 0 && { answered: true as const }),
  }));
  const evidence = dice.below(2) === 0 ? [{ topic: 'vmware' as const }] : [];
  return { ...history, scenario: { ...history.scenario, assumptions, evidence } };
};

export const tilesOfSome = (_: Engine, dice: Dice, history: History): string[] =>
  dice.below(16) === 0
    ? untrueTiles(dice.below(3) === 0 ? asImported(history, dice) : history)
    : skipped('not drawn');

export const priceOfSome = (_: Engine, dice: Dice, history: History): string[] =>
  dice.below(40) === 0
    ? untruePrice(dice.below(3) === 0 ? asImported(history, dice) : history, dice)
    : skipped('not drawn');
