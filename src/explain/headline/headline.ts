/** What happens now, in one sentence and a second line: an outage first, then migrations, then risks, then calm. */
import { explainMachines } from '../../domain/diagnosis/machine-text.ts';
import { idOf } from '../../domain/diagnosis/warnings.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';
import { inSameEsxCluster } from '../../domain/vmware/esx.ts';
import { isNeverStarted, isServing } from '../../domain/machines/vm-status.ts';
import type { HostId } from '../../domain/ids.ts';
import { listed } from '../../domain/text/listed.ts';
import type { Migration } from '../../domain/records/virtual-machines.ts';
import { isVmotion } from '../../domain/vmware/esx.ts';
import { clusterHealthIn, type ClusterHealth } from '../../store/cluster-health.ts';
import type { AskedForm } from '../../store/asked-form.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { availableIn, missingIn, neverStartedIn } from '../../store/never-started.ts';
import { recordsWhere } from '../../store/records-where.ts';
import { formatCount, formatDuration, formatQuantity } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { downIn, reasonsIn } from '../outages/down.ts';
import { withTwoClusters } from './forced-headline.ts';
import { briefly, briefPauseText, stallOf, type Lines } from './headline-parts.ts';
import { settingOf, waitedText } from './isolation-wait.ts';
import { endedHeadline, outageHeadline, recap } from './outage-headline.ts';
import { movedHeadline, movingHeadline } from './moving.ts';
import type { Outage } from '../outages/outage.ts';
import { leftText, recoveryOf } from '../outages/recovery.ts';
import { restoredText } from './restoring.ts';
import { withFailover } from './site-headline.ts';
import type { Trouble } from '../problems/trouble.ts';
import { updateLines } from './update-headline.ts';
import { compareTexts } from '../../ui/text/natural-order.ts';
import { wordsOf } from '../words.ts';
import type { Weighed } from '../../domain/importance.ts';
import { isUnfinished } from '../../domain/hosts/bare.ts';

export type Headline = Lines & {
  tone: 'error' | 'busy' | 'warning' | 'good' | 'info' | 'calm';
  /** The setting that `detail` ends with. */
  setting?: AskedForm;
  /** Its rank, where the tone does not tell it. */
  importance?: Weighed['importance'];
};

/** How long good news is shown as such. */
const GOOD_NEWS_MS = 10_000;

export const ALL_IS_WELL = 'All is well.';

/** Returns the cluster that is closest to going down. */
export const weakestOf = (clusters: readonly ClusterHealth[]): ClusterHealth | undefined =>
  clusters.toSorted(
    (a, b) => Number(a.up) - Number(b.up) || Number(b.forced) - Number(a.forced) || a.survives - b.survives,
  )[0];

export const hasNoSpare = ({ poolSpare, survives, forced }: ClusterHealth): boolean =>
  (poolSpare ?? survives) === 0 || forced;

/** Stopped and failed machines are listed as problems, so the other missing ones are on their way. */
export const isAnyOnItsWay = (state: DatacenterState, problems: readonly Trouble[]): boolean =>
  missingIn(state) > sumOf(problems, ({ claim }) => claim?.vms.length ?? 0);

const STEPS: Partial<Record<Migration['phase']['kind'], string>> = {
  preparing: 'reserving memory',
  copying: 'copying memory while the guest keeps running',
  switching: 'paused to switch hosts',
  saving: 'saving memory to disk',
  changingOwner: 'changing the owner',
  restoring: 'restoring memory from disk',
};

const wayOf = (it: Migration): string =>
  isVmotion(it) ? 'VMotion' : it.live ? 'Live migration' : 'Quick migration';

const ofMigrations = (running: readonly Migration[], state: DatacenterState): Headline => {
  const nameOf = nameOfIn(state.tables);
  const [{ vm, from, to, live, phase }] = running;
  const along = state.diagnosis.machines.find(({ blocker }) => blocker.kind === 'sharedLun');
  const why = along && explainMachines(along, state.diagnosis, wordsOf(state)).reason;
  if (running.length > 1) {
    const target = running.every((one) => one.to === to)
      ? nameOf(to)
      : running.some(isVmotion)
        ? 'other hosts'
        : 'other nodes';
    const quick = running.filter((one) => !one.live).length;
    return {
      tone: 'busy',
      sentence: `${formatCount(running.length)} virtual machines are moving to ${target}.`,
      detail:
        quick === 0
          ? `${wayOf(running[0])}: the guests keep running while their memory is copied.`
          : sentences(
              why,
              `${along ? 'Quick migration' : formatQuantity(quick, 'quick migration')}: each virtual machine is unavailable while its memory is saved and restored.`,
            ),
    };
  }
  const machine = state.tables.vms.get(vm)!;
  if (machine.phase.kind === 'restoring' && machine.phase.on !== to)
    return {
      tone: 'busy',
      sentence: `${nameOf(vm)} is being restored on ${nameOf(machine.phase.on)}.`,
      detail: `Its migration to ${nameOf(to)} did not succeed.`,
    };
  const leftMs = recoveryOf(machine, state, state.at)?.leftMs ?? null;
  const end = leftMs === null ? '' : ` ${live ? 'Finished' : 'Running again'} in about ${leftText(leftMs)}.`;
  return {
    tone: 'busy',
    sentence: `${nameOf(vm)} is moving from ${nameOf(from)} to ${nameOf(to)}.`,
    detail: sentences(why, `${wayOf(running[0])}: ${STEPS[phase.kind]}.${end}`),
  };
};

const downtimeOf = ({ live, startedAt, savedAt, endedAt }: Migration): number =>
  endedAt! - (live ? savedAt! : startedAt);

const ofEnded = (last: Migration, { tables }: DatacenterState): Headline => {
  const { vm, to, live, phase, group, startedAt } = last;
  const nameOf = nameOfIn(tables);
  if (phase.kind === 'failed')
    return {
      tone: 'warning',
      sentence: `${nameOf(vm)} did not move to ${nameOf(to)}.`,
      detail: 'The migration was not completed. The events of the virtual machine give the reason.',
    };
  // Virtual machines on one LUN move together.
  const all = [...tables.migrations.values()].filter(
    (one) =>
      one.group === group && one.to === to && one.startedAt === startedAt && one.phase.kind === phase.kind,
  );
  const names = all.map((one) => nameOf(one.vm)).toSorted();
  const longest = formatDuration(Math.max(...all.map(downtimeOf)));
  const [downtime, guests] = all.length > 1 ? [`up to ${longest}`, 'guests'] : [longest, 'guest'];
  return {
    tone: 'good',
    sentence: `${all.length > 2 ? formatQuantity(all.length, 'virtual machine') : listed(names)} moved to ${nameOf(to)}.`,
    detail: `${isVmotion({ group }) ? 'VMotion' : `The ${live ? 'live' : 'quick'} migration`} caused ${downtime} of downtime. The ${guests} did not restart.`,
  };
};

const countText = (state: DatacenterState): string => {
  const { vms, serving } = availableIn(state);
  if (vms === 0) return 'There are no virtual machines.';
  if (serving > 1 && serving === vms && neverStartedIn(state).length > 0)
    return `All ${formatCount(serving)} running virtual machines are available.`;
  return vms === serving && vms > 1
    ? `All ${formatCount(vms)} virtual machines are available.`
    : `${formatCount(serving)} of ${formatQuantity(vms, 'virtual machine')} ${serving === 1 || vms === 1 ? 'is' : 'are'} available.`;
};

const availability = (state: DatacenterState): string => sentences(countText(state), briefPauseText(state));

/** Problems in the order of their news value: the newest first, and what follows from a fault not at all. */
const newsAmong = (problems: readonly Trouble[], { diagnosis }: DatacenterState): Trouble[] => {
  const effects = new Set(
    diagnosis.warnings
      .filter(({ kind, repairs }) => kind === 'pool' || kind === 'nameFailed' || repairs.length > 0)
      .map(idOf),
  );
  return problems
    .filter(({ id, isDormant }) => !effects.has(id) && !isDormant)
    .toSorted((a, b) => (b.since ?? -1) - (a.since ?? -1));
};

const isNothingAvailable = (state: DatacenterState): boolean => {
  const { vms, serving } = availableIn(state);
  return vms > 2 && serving === 0;
};

/** The newest of the worst problems, unless most virtual machines were stopped, or several after everything else. */
const leadOf = (problems: readonly Trouble[], state: DatacenterState): Trouble | undefined => {
  const news = newsAmong(problems, state);
  const worst = news.find(({ severity }) => severity === problems[0].severity) ?? problems.at(0);
  const outweighs = ({ claim, since }: Trouble) =>
    claim &&
    (2 * claim.vms.length > Math.max(2, availableIn(state).vms) ||
      (claim.vms.length > 2 && since! > (worst!.since ?? Infinity)));
  const stopped = isNothingAvailable(state) ? problems.find(({ claim }) => claim) : undefined;
  return problems.find(outweighs) ?? stopped ?? worst;
};

const alikeOf = (lead: Trouble, problems: readonly Trouble[]): Trouble[] =>
  lead.ofSeveral ? problems.filter((one) => one.ofSeveral === lead.ofSeveral) : [lead];

/** The leading problem, with all hosts that have the same one. The second line has its detail, and names what is newer or may be its cause. `result`: what it led to. */
const ofProblems = (
  lead: Trouble,
  problems: readonly Trouble[],
  rest: string,
  state: DatacenterState,
  result = '',
): Headline => {
  const { text, gist = text, detail: why, ofSeveral, reason, since, claim } = lead;
  const alike = alikeOf(lead, problems);
  const names = alike.map(({ name }) => name).sort(compareTexts);
  const news = newsAmong(problems, state);
  const isEffect = claim || !news.includes(lead);
  // In brief, other replicas would read as some of those of the first line.
  const isApart = (one: Trouble) => !alike.includes(one) && !(lead.isOfReplica && one.isOfReplica);
  const also = news
    .filter((one) => isApart(one) && (isEffect || one.claim || (one.since ?? 0) > (since ?? 0)))
    .slice(0, 2);
  const others = problems.filter((one) => isApart(one) && !also.includes(one) && !one.isDormant);
  const other = others.find(({ isGrave }) => isGrave) ?? others.at(0);
  // Naming one of several with the same problem would clear the rest.
  const isAlone = others.every((one) => one === other || one.text !== other!.text);
  return {
    tone: problems[0].severity === 'note' ? 'info' : 'warning',
    sentence: `${listed(names)} ${names.length === 1 ? gist : ofSeveral}.`,
    detail: sentences(
      names.length === 1 && why && `${why[0].toUpperCase()}${why.slice(1)}.`,
      names.length === 1 && reason,
      result,
      ...also.map(briefly),
      other && (isAlone || other.isGrave) && briefly(other),
      rest,
    ),
  };
};

/** The events of the faults that a problem is, or goes back to. */
const originsOf = ({ id, remedy }: Trouble, { tables, diagnosis }: DatacenterState): number[] =>
  remedy?.name === 'healFault'
    ? [tables.faults.get(remedy.args.fault)!.because]
    : (diagnosis.warnings.find((it) => idOf(it) === id)?.causes.map((fact) => fact.id) ?? []);

/** Whether these problems are all that caused an outage. */
const haveCaused = (some: readonly Trouble[], { causes }: Outage, state: DatacenterState): boolean => {
  const origins = some.flatMap((it) => originsOf(it, state));
  return causes.every(({ id }) => origins.includes(id));
};

/** The outage whose result is still told. After a later problem, or one that has not caused it, it would read as the result of that. */
const recapped = (
  state: DatacenterState,
  outage: Outage | null,
  problems: readonly Trouble[],
): Outage | null => {
  if (!outage?.hit.length || state.incidents.planned || missingIn(state) > 0) return null;
  const lead = leadOf(problems, state);
  // After a later action, it would read as the result of that.
  const isLatest =
    state.facts.every(({ kind, at }) => kind !== 'ordered' || at <= (outage.overAt ?? at)) &&
    problems.every(({ since }) => (since ?? 0) <= (outage.overAt ?? 0));
  return isLatest && (!lead || haveCaused(alikeOf(lead, problems), outage, state)) ? outage : null;
};

const missingVms = recordsWhere('vms', (vm) => !isServing(vm) && !isNeverStarted(vm));

/** What is left of the VMware cluster of a host that is not running; null for any other problem. */
const esxText = ({ tables }: DatacenterState, worst: Trouble | undefined): string | null => {
  const host = worst && tables.hosts.get(worst.on as HostId);
  if (!host?.esx || host.power.kind === 'on') return null;
  const { cluster } = host.esx;
  const left = [...tables.hosts.values()].filter(
    (it) => it.power.kind === 'on' && inSameEsxCluster(host, it),
  ).length;
  if (cluster === null) return '';
  if (left === 0) return `No host of ${cluster} is running.`;
  return left === 1 ? `${cluster} has no spare host left.` : `${cluster} has ${left} running hosts left.`;
};

const atRest = (state: DatacenterState, outage: Outage | null, problems: readonly Trouble[]): Headline => {
  const weakest = weakestOf(clusterHealthIn(state));
  const missing = missingIn(state);
  const lead = leadOf(problems, state);
  const ended = recapped(state, outage, problems);
  const users = ended ? sentences(recap(ended, state), restoredText(ended, state)) : availability(state);
  const isResult = ended && lead;
  const quorum = weakest ? `${weakest.sentence}.` : '';
  const isAtRisk = weakest !== undefined && hasNoSpare(weakest);
  const ofEsx = esxText(state, lead);
  // Spare votes and servers are left out: memory may give way first, which the figure of spare nodes knows.
  const detail = sentences(
    !isResult && users,
    ended && briefPauseText(state),
    ofEsx,
    (isAtRisk || (ofEsx === null && !weakest?.isMargin)) && quorum,
  );
  const told = lead && {
    ...ofProblems(lead, problems, detail, state, isResult ? users : ''),
    ...(isAtRisk && { tone: 'warning' as const }),
  };
  const isSplitNews = told && weakest?.isSplit && availableIn(state).serving > 0;
  if (isAnyOnItsWay(state, problems) && !isSplitNews)
    return {
      tone: isAtRisk || told?.tone === 'warning' ? 'warning' : 'busy',
      sentence: `${missingVms(state).length === 1 ? `${missingVms(state)[0].name} is` : formatQuantity(missing, 'virtual machine is', 'virtual machines are')} in planned downtime.`,
      detail: told ? sentences(told.sentence, told.detail) : detail,
    };
  if (told) return told;
  if (isAtRisk) return { tone: 'warning', sentence: quorum, detail: users };
  if (state.veiled)
    return {
      tone: 'info',
      sentence: 'No outage is reported.',
      detail: `${detail} A drill hides its faults.`,
    };
  const late = [...state.tables.servers.values()].find(({ reachableAt }) => reachableAt > state.at);
  if (late) return { tone: 'warning', sentence: `${late.name} is not responding yet.`, detail };
  const hosts = [...state.tables.hosts.values()];
  if (state.tables.clusters.size === 0 && hosts.some(({ lacks }) => lacks))
    return { tone: 'info', sentence: 'There is no cluster yet.', detail };
  const unfinished = hosts.find((host) => host.node && isUnfinished(host));
  if (unfinished) return { tone: 'warning', sentence: `${unfinished.name} is not fully set up.`, detail };
  if (ended && restoredText(ended, state, true))
    return { tone: 'info', sentence: 'The outage is over, but work was lost.', detail };
  return { tone: 'calm', sentence: ALL_IS_WELL, detail };
};

/** The wait explains only an outage that had no other cause. */
const withWait = (headline: Headline, outage: Outage | null, state: DatacenterState): Headline =>
  outage?.isolation && outage.causes.length <= 1
    ? {
        ...headline,
        detail: sentences(headline.detail, waitedText(outage, state)),
        ...settingOf(outage, state),
      }
    : headline;

/** A cluster can be down while no user notices it: it has only replicas, or its virtual machines were failed over. */
const withUsers = (headline: Headline, outage: Outage | null, state: DatacenterState): Headline => {
  const { vms, serving } = availableIn(state);
  if (vms === 0 || serving < vms || reasonsIn(state).length === 0) return headline;
  const lost = outage && restoredText(outage, state);
  return {
    ...headline,
    importance: 'lostProtection',
    detail: sentences(countText(state), lost, headline.detail),
  };
};

const usualHeadline = (
  state: DatacenterState,
  outage: Outage | null,
  problems: readonly Trouble[],
): Headline => {
  const open = outage?.overAt === null ? outage : null;
  if ((open && (open.state !== 'recovering' || downIn(state).length > 0)) || reasonsIn(state).length > 0)
    return withUsers({ tone: 'error', ...outageHeadline(open, state) }, outage, state);
  const stall = stallOf(state);
  if (stall) return { tone: 'error', sentence: stall.effect, detail: sentences(stall.reason, stall.next) };
  const migrations = [...state.tables.migrations.values()];
  const running = migrations.filter(({ endedAt }) => endedAt === null);
  // Planned work causes warnings of its own, but no faults and nothing serious.
  const unplanned = problems.filter(
    ({ severity, remedy }) => severity === 'serious' || remedy?.name === 'healFault',
  );
  const grave = problems.filter(({ isGrave }) => isGrave);
  const lead = leadOf(unplanned, state) ?? grave.at(0);
  const update = updateLines(state, !lead);
  if (update && !(lead && isNothingAvailable(state))) {
    const now = running.length > 0 ? ofMigrations(running, state).sentence : availability(state);
    return lead
      ? ofProblems(lead, [...unplanned, ...grave], sentences(update.sentence, now), state)
      : { tone: 'busy', sentence: update.sentence, detail: sentences(update.doing, now) };
  }
  const moving = running.length > 0 ? ofMigrations(running, state) : movingHeadline(state);
  // A move without downtime must not hide machines that are stopped.
  const stopped =
    running.length > 0 &&
    running.every(({ live }) => live) &&
    problems.find(({ claim }) => claim && claim.vms.length > 2);
  if (moving && stopped) return ofProblems(stopped, problems, moving.sentence, state);
  if (moving) return { ...moving, detail: sentences(moving.detail, lead && briefly(lead)) };
  const isNews = (at: number | null) => at !== null && state.at - at < GOOD_NEWS_MS;
  // The figures tell a planned downtime that is in progress, so the end of a failure is no good news then.
  const isPlannedOpen = state.incidents.planned?.to === null;
  if (outage?.hit.length && isNews(outage.overAt) && !isPlannedOpen)
    return { tone: 'good', ...endedHeadline(outage, state) };
  const ended = missingIn(state) <= 0 && migrations.findLast(({ endedAt }) => isNews(endedAt));
  if (ended) return ofEnded(ended, state);
  const isCalm = problems.every(({ severity }) => severity !== 'serious') && !isNothingAvailable(state);
  return (
    (isCalm && movedHeadline(state)) ||
    withWait(atRest(state, outage, problems), recapped(state, outage, problems), state)
  );
};

/** A learner who is cut off is told first what is known, and then what the console makes of it. */
const fromSeat = (headline: Headline, { exercise }: DatacenterState): Headline => {
  const seat = exercise?.kind === 'drill' ? exercise.seat : null;
  if (!seat?.isCutOff || headline.tone !== 'error') return headline;
  return {
    ...headline,
    sentence: `No response from ${seat.other}.`,
    detail: `Seen from ${seat.name}: ${headline.sentence}`,
  };
};

export const headlineOf: typeof usualHeadline = (state, outage, problems) =>
  fromSeat(
    withFailover(withTwoClusters(usualHeadline(state, outage, problems), state), state, problems),
    state,
  );
