/** The worst facts of a history, for the head of its report. */
import { jobLabel } from '../../domain/actions.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';
import type { Fact } from '../../domain/facts.ts';
import { worstFirst } from '../../domain/importance.ts';
import { isUpdate } from '../../domain/outages/action-text.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import { causesClause, faultOf, outageCause, WITNESS_LOSSES } from '../../domain/outages/outage-cause.ts';
import type { Harm } from '../../domain/outages/report.ts';
import { joinedFlaws, joinedLoss, losesAnything } from '../../domain/replication/loss.ts';
import { SECOND, type SimMs, MINUTE } from '../../domain/units.ts';
import { rootOf } from '../../engine/answers/incident-list.ts';
import { explanationIn } from '../../engine/answers/outage-list.ts';
import { momentText, isTold } from '../../engine/answers/moments.ts';
import { titleIn } from '../../engine/answers/titles.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { chainOf, factOf, allFacts } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { sumOf } from '../../format/numbers.ts';
import type { VmOutage } from './replay.ts';
import { lossOf, type Loss } from './report-losses.ts';
import { repairBefore, takeover, hasMoved, earlyAmong, wasBackWithout } from './report-endings.ts';
import { listed } from '../../domain/text/listed.ts';
import {
  standingAt,
  bootingAt,
  hostsAwayAt,
  pathlessAt,
  cutsAfter,
  pausedAt,
  outOfSiteAt,
  witnessStateAt,
} from './report-weakened.ts';

/** In letters. A cause with more circumstances than this would not fit a headline. */
const LONGEST_CAUSE = 110;

/** Machines that take longer may have waited for an action. */
const LONGEST_FAILOVER_MS = 8 * MINUTE;

const MOST_CAUSES = 3;
const MOST_EXPLAINED = 32;

export type Counted = VmOutage & { ms: SimMs };

/** A harm, and the outages that it consists of, the longest first. */
type Found = Harm & { outages: readonly Counted[] };

const byLoss = (losses: readonly Loss[]) =>
  worstFirst(
    losses.map((it) => ({
      ...it,
      importance: 'workLost' as const,
      size: it.missingDisks ? Infinity : it.workLostMs,
    })),
  );

const ofLosses = (world: World, losses: readonly Loss[]): Found[] => {
  const events = byLoss(losses.filter(({ vms }) => vms.length > 0));
  const machines = byLoss(
    [...new Set(events.flatMap(({ vms }) => vms))].map((vm) => ({ vms: [vm], ...lossOf(losses, vm) })),
  ).filter(losesAnything);
  if (machines.length === 0) return [];
  const [{ importance, size, vms: worst }] = machines;
  const { fact } = events.find(({ vms }) => vms.includes(worst[0]))!;
  const [{ workLostMs: ms }, { missingDisks }] = [joinedLoss(machines), joinedFlaws(events)];
  const names = machines.flatMap(({ vms }) => vms).map(nameIn(world));
  return [
    {
      importance,
      size,
      names,
      ms,
      missingDisks,
      at: fact?.at ?? world.now,
      event: fact?.id ?? 0,
      cause: '',
      isOpen: false,
      causes: [],
      isAutomatic: false,
      outages: [],
    },
  ];
};

/** A machine that failed by itself is not named a second time. */
export const ownCause = (
  world: World,
  { names, event, cause }: Pick<Harm, 'names' | 'event' | 'cause'>,
): string => {
  const root = factOf(world.history, event);
  if (
    root?.kind === 'faultHealed' &&
    root.data!.kind === 'partition' &&
    root.ids.host &&
    allFacts(world.history).some(({ id, kind }) => id < root.id && kind === 'clusterForced')
  )
    return `${nameIn(world)(root.ids.host)} was reconnected while a cluster was running with forced quorum`;
  const own = root?.ids.vm && names.length === 1 && causeOf([root], nameIn(world));
  if (!own || own.text !== cause || own.name !== names[0]) return cause;
  if (own.fault === 'appCrash') return 'its application crashed';
  return own.subject ? `it${own.one[1]}` : cause;
};

/** `obstacle`: the fault that the recovery plan repairs first. */
type Sources = { losses: readonly Loss[]; facts: readonly Fact[]; obstacle: Fact | undefined };

/** `failures`: the unplanned outages, the longest first. */
export const harmsOf = (
  world: World,
  failures: readonly Counted[],
  { losses, facts, obstacle }: Sources,
): Found[] => {
  const [nameOf, explain] = [nameIn(world), explanationIn(world)];
  const isActive = (id: number) => Object.values(world.faults).some(({ because }) => because === id);
  const open = failures.filter(({ to }) => to === null);
  const byCause = (some: readonly Counted[]) =>
    worstFirst(
      Array.from(
        Map.groupBy(some, (it) => rootOf(world.history, it)),
        ([event, outages]) => ({
          importance: 'outage' as const,
          size: sumOf(outages, ({ ms }) => ms),
          event,
          outages,
        }),
      ),
    );
  const told = (group: Pick<Found, 'importance' | 'size' | 'event' | 'outages'>): Found => {
    const { outages, event } = group;
    const explained = explain(outages[0]);
    const helpAt =
      facts.find((it) => it.id > event && (it.kind === 'ordered' || it.kind === 'faultHealed') && isTold(it))
        ?.at ?? Infinity;
    const root = factOf(world.history, event);
    const ends = outages.map(({ endedBy }) => chainOf(world.history, endedBy ?? 0).at(0));
    const [end] = ends;

    const hasOneEnd = end !== undefined && ends.every((it) => it === end);
    const isAutomatic =
      (root &&
        ['guestHang', 'nicFailure'].includes(faultOf(root) ?? '') &&
        hasOneEnd &&
        end === root &&
        explained.setbacks.length === 0) ||
      (outages.every(({ to }) => to !== null && to < helpAt) &&
        !(root?.ids.vm && explained.setbacks.length > 0)) ||
      (hasOneEnd &&
        end === root &&
        end.ids.host !== undefined &&
        outages[0].memory === 'lost' &&
        outages.every((it) => hasMoved(world, it)) &&
        explained.circumstances.length + explained.setbacks.length === 0 &&
        outages[0].ms < LONGEST_FAILOVER_MS);
    const repair = isAutomatic
      ? undefined
      : [root, ...explained.circumstances.filter(faultOf)]
          .flatMap((it) => repairBefore(outages, it, facts) ?? [])
          .sort((a, b) => b.id - a.id)
          .at(0);
    // An older fault is a cause too if the machines would have come back without it.
    const older =
      group.importance === 'stillDown' &&
      outages.length === open.length &&
      obstacle &&
      obstacle.id < event &&
      !(obstacle.ids.network && world.networks[obstacle.ids.network].purpose === 'guest') &&
      !root?.ids.lun &&
      !root?.ids.network
        ? [obstacle]
        : [];
    // A later one is what keeps them down, even if it stopped none of them.
    const newer =
      group.importance === 'stillDown' &&
      outages.length === open.length &&
      obstacle &&
      obstacle.id > event &&
      !explained.circumstances.includes(obstacle)
        ? [obstacle]
        : [];
    const away =
      explained.circumstances.some(({ kind }) => kind === 'clusterDown') ||
      outages.length === Object.keys(world.vms).length
        ? hostsAwayAt(world, root, facts)
        : [];
    // A second fault can be why many of them went down, although the first one began it all.
    const sample = outages.slice(0, MOST_EXPLAINED);
    const shared = [
      ...Map.groupBy(
        sample.flatMap((it) => explain(it).circumstances.filter(faultOf)),
        (it) => it,
      ),
    ].flatMap(([fact, { length }]) => (3 * length > sample.length ? fact : []));
    if (root?.ids.host) shared.push(...cutsAfter(world, root, sample, facts));
    const contributing = [
      ...new Set([
        ...older,
        ...shared,
        ...explained.circumstances,
        ...explained.setbacks.filter((it) => it.id < event && faultOf(it)),
      ]),
    ];
    const standing = new Map(contributing.map((it) => [it, root ? standingAt(world, it, root, facts) : '']));
    const cause =
      outageCause(
        explained.chain,
        {
          ...explained,
          circumstances: contributing.filter(
            (it) => !standing.get(it) && away.every(({ order }) => order !== it),
          ),
          // A machine that has failed by itself was down anyway.
          setbacks: explained.setbacks.filter(
            (it) =>
              !(outages.length === 1 && (root?.ids.vm ?? root?.ids.lun)) &&
              !standing.get(it) &&
              away.every(({ order }) => order !== it),
          ),
        },
        titleIn(world),
      )?.clause ?? '';
    // An action that stopped the cluster has prolonged the outage, even if it stopped no machine.
    const stoppers = explained.circumstances.flatMap(({ id, kind }) =>
      kind === 'clusterDown' ? chainOf(world.history, id).slice(0, 1) : [],
    );
    // So has a restart of the host that the cluster was waiting for.
    if (root && faultOf(root) === 'clusterServiceKill')
      stoppers.push(
        ...facts.filter(
          ({ kind, ids, data, at }) =>
            kind === 'ordered' &&
            ids.host === root.ids.host &&
            [jobLabel('restartHost'), jobLabel('shutDownHost')].includes(String(data!.command)) &&
            root.at <= at &&
            at < root.at + MINUTE,
        ),
      );
    const states = away
      .filter(
        ({ host }) =>
          !contributing.some(
            (it) => it.ids.host === host && faultOf(it) === 'nodePowerLoss' && standing.get(it),
          ),
      )
      .map(
        ({ host, order }) =>
          `${nameOf(host)} was ${order && isUpdate(order) ? 'restarting for updates' : order?.data?.command === jobLabel('restartHost') ? 'restarting' : root?.kind === 'ordered' ? 'already off' : 'shut down'}`,
      );
    states.push(...[...standing.values()].filter(Boolean));
    const stop = explained.circumstances.find(
      ({ kind, at }) => kind === 'clusterDown' && !root?.ids.vm && at - outages[0].from < 2 * MINUTE,
    );
    if (stop && root && faultOf(root) !== 'sitePowerLoss')
      states.push(
        ...bootingAt(world, root, stop, facts)
          .filter((host) => contributing.every(({ ids }) => ids.host !== host))
          .map((host) => `${nameOf(host)} was still booting`),
      );
    // The lost node was the only way to the storage for a node without paths.
    if (
      root?.ids.host &&
      (explained.chain.at(-1)!.kind === 'vmPausedWithoutStorage' ||
        (outages.length === Object.keys(world.vms).length && outages[0].ms > LONGEST_FAILOVER_MS))
    )
      states.push(
        ...pathlessAt(world, root, facts)
          .filter((it) => !contributing.includes(it))
          .map(({ ids }) => `${nameOf(ids.host!)} had no storage path`),
      );
    if (
      stop &&
      root?.ids.host &&
      explained.circumstances.some(
        ({ id, kind }) => WITNESS_LOSSES.has(kind) && (id < event || faultOf(root) !== 'hostStorageLoss'),
      )
    )
      states.push(witnessStateAt(root, facts));
    for (const host of outOfSiteAt(world, chainOf(world.history, outages[0].because), facts))
      if (!contributing.some((it) => it.ids.host === host && faultOf(it)))
        states.push(`${nameOf(host)} was already down`);
    for (const { id, kind, ids } of stop && root?.ids.host && !contributing.some((it) => it.ids.siteLink)
      ? facts
      : [])
      if (
        kind === 'nodeEvicted' &&
        id < event &&
        ids.cluster === stop!.ids.cluster &&
        !world.hosts[ids.host!]?.cluster
      )
        states.push(`${nameOf(ids.host!)} was no longer in the cluster`);
    if (
      root?.ids.host &&
      !root.ids.vm &&
      (!stop || faultOf(root) === 'hostStorageLoss') &&
      states.length === 0 &&
      outages[0].memory === 'lost' &&
      (outages[0].ms > LONGEST_FAILOVER_MS || outages.length === Object.keys(world.vms).length)
    )
      states.push(...pausedAt(world, root, facts).map((host) => `${nameOf(host)} was paused`));

    const crashed = outages.filter(({ memory }) => memory === 'lost');
    const whole = sentences(cause, states.length > 0 && `while ${listed([...new Set(states)])}`);
    return {
      ...group,
      names: [...new Set(outages.map(({ vm }) => vm))].map(nameOf),
      at: factOf(world.history, event)?.at ?? outages[0].from,
      ms: outages[0].ms,
      cause:
        whole.length > LONGEST_CAUSE
          ? `${causeOf(explained.chain, titleIn(world))!.text}${explained.circumstances.length > 0 ? ', on top of other problems' : ''}`
          : whole,
      isOpen: outages.some(({ to }) => to === null),
      causes: [event],
      isAutomatic,

      circumstances: [...older, ...shared, ...explained.circumstances, ...explained.setbacks].map(
        ({ id }) => id,
      ),
      ...(whole.length > LONGEST_CAUSE &&
        whole.length < 2 * LONGEST_CAUSE && { background: `Several causes came together: ${whole}.` }),
      moved:
        outages.every((it) => hasMoved(world, it)) &&
        (outages.some(({ memory }) => memory) ? 'restarted' : 'running'),

      early: earlyAmong(world, outages),
      isEven: outages.every(({ ms }) => outages[0].ms - ms < SECOND),
      repair:
        takeover(world, outages[0], facts) ??
        (repair && !wasBackWithout(explained.circumstances, facts, repair)
          ? { at: repair.at, text: momentText(repair, world) }
          : undefined),
      setbacks: [
        ...new Set(
          [...newer, ...stoppers, ...sample.flatMap((it) => explain(it).setbacks)].filter(
            (it) => !shared.includes(it),
          ),
        ),
      ].flatMap((it) =>
        it.id > event &&
        (faultOf(it) ?? (stoppers.includes(it) || (outages[0].memory && explained.setbacks.includes(it)))) &&
        (group.importance !== 'stillDown' ||
          !isActive(event) ||
          stoppers.includes(it) ||
          isActive(it.id) ||
          (root?.ids.array && it.ids.host))
          ? {
              event: it.id,
              at: it.at,
              text: `${causesClause([[it]], titleIn(world))}${it.kind === 'ordered' && it.ids.host === root?.ids.host && root && faultOf(root) === 'clusterServiceKill' && it.at < root.at + MINUTE ? ', before the service could restart' : ''}`,
              repairedAt: repairBefore([], it, facts)?.at,
              lostMemory:
                crashed.length < outages.length &&
                crashed.length <= MOST_EXPLAINED &&
                it.ids.host &&
                !root?.ids.host &&
                crashed.every((one) => explain(one).setbacks.findLast(({ ids }) => ids.host) === it)
                  ? crashed.length
                  : 0,
              isOfLongest: [...newer, ...explained.setbacks].includes(it),
            }
          : [],
      ),
    };
  };

  const causes = byCause(open).sort((a, b) => b.outages.length - a.outages.length || b.event - a.event);
  const roots = causes.map(({ event }) => event);
  const recovered = failures.filter(
    (it) =>
      roots.includes(rootOf(world.history, it)) &&
      Object.hasOwn(world.vms, it.vm) &&
      !world.vms[it.vm].outage,
  );
  const groups = causes.slice(0, 1).map((it) => told({ ...it, importance: 'stillDown' }));
  const stillDown = groups.map((first) => ({
    ...first,

    size: open.length,
    outages: [...first.outages, ...open.filter((it) => rootOf(world.history, it) !== first.event)],
    names: open.map(({ vm }) => nameOf(vm)),
    causes: roots,
    backMs: recovered.at(0)?.ms ?? 0,
    // Beside an earlier fault, the count would leave out the machines that only that one took down.
    back:
      explain(first.outages[0]).circumstances.some(faultOf) || (obstacle && obstacle.id < first.event)
        ? 0
        : new Set(recovered.map(({ vm }) => vm)).size,
  }));
  return worstFirst([
    ...stillDown,
    ...ofLosses(world, losses),
    ...byCause(failures).slice(0, MOST_CAUSES).map(told),
  ]).map((it, _, all) => ({
    ...it,
    cause: `${ownCause(world, it)}${factOf(world.history, it.event)?.kind === 'faultInjected' && it.cause && all.some(({ cause, event }) => cause === it.cause && event < it.event && factOf(world.history, event)?.kind === 'faultInjected') ? ' again' : ''}`,
  }));
};

export const wasWeakened = (facts: readonly Fact[], outage: Counted | undefined): boolean => {
  const before = facts.filter(({ at }) => at < (outage?.to ?? Infinity));
  const faults = new Set(before.flatMap(({ kind, at }) => (kind === 'faultInjected' ? at : [])));
  return (
    faults.size > 1 ||
    before.some((it) => isUpdate(it) || (it.kind === 'ordered' && it.ids.host && !it.ids.vm))
  );
};
