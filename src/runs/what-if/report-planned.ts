/** The planned downtime of a history, for the head of its report. */
import { jobLabel } from '../../domain/actions/job-labels.ts';
import type { Fact, FactName } from '../../domain/facts.ts';
import { isTrouble } from '../../domain/diagnosis.ts';
import { clauses, sentences } from '../../domain/diagnosis/wording.ts';
import { actionNoun } from '../../domain/outages/action-text.ts';
import type { PlannedDowntime, Report } from '../../domain/outages/report.ts';
import { DECIDES_TO_MOVE } from '../../domain/records/outages.ts';

import { listed } from '../../domain/text/listed.ts';
import { diagnose } from '../../engine/answers/diagnosis/diagnose.ts';
import { explanationIn } from '../../engine/answers/outage-list.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { factsSince, factOf, chainOf, allFacts } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Reasons } from './reasons.ts';
import type { Counted } from './report-harms.ts';
import { eventOf } from './report-tangles.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';
import { titleIn } from '../../engine/answers/titles.ts';
import { pausedAt, weaknessText, weaknessesAt } from './report-weakened.ts';
import type { SideEffects } from './report-side-effects.ts';
import { verdictOn, type Inquiry } from './report-causes.ts';
import { MINUTE } from '../../domain/units.ts';
import { formatDuration } from '../../format/format.ts';

const STOPS = [
  ['shutDownVm', 'shut it down'],
  ['turnOffVm', 'turned it off'],
  ['saveVm', 'saved its state'],
  ['pauseVm', 'paused it'],
] as const;

/** A machine that was stopped during its move stays down for that reason. */
const laterStop = ({ history }: World, { vm, because, to }: Counted) =>
  to === null &&
  factsSince(history, because).findLast(
    ({ kind, ids, data }) =>
      kind === 'ordered' && ids.vm === vm && STOPS.some(([it]) => jobLabel(it) === data!.command),
  );

const TAKES_DOWN = ['restartHost', 'shutDownHost', 'evictNode'] as const;

type Sources = Inquiry & { reasons: Reasons; sideEffects: SideEffects };

/** A node that drains itself stops its machines only if that fails, so emptying it first would not have helped. */
const stopText = ({ world, facts }: Sources, order: Fact): string => {
  const has = (kind: FactName) =>
    allFacts(world.history).some(
      (it) => it.kind === kind && chainOf(world.history, it.id).at(0)?.id === order.id,
    );
  const how =
    [has('vmSaving') && 'saved', has('vmShuttingDown') && 'shut down'].filter(Boolean).join(' or ') ||
    'stopped';
  const host = nameIn(world)(order.ids.host!);
  if (!has('nodeDrainsFirst')) return `${host} was not empty, so its machines were ${how}.`;
  const weakness = weaknessText(weaknessesAt(world, order, facts));
  return sentences(
    `Live migration could not move these machines off ${host}, so they were ${how}.`,
    weakness && `At that time, ${weakness}.`,
  );
};

const whyDown = (sources: Sources, chain: readonly Fact[]): string => {
  const { world, sideEffects } = sources;
  const { history } = world;
  const stop = factsSince(history, Math.max(history.from, chain[0].id)).find(
    ({ id, kind }) => kind === 'clusterDown' && chainOf(history, id)[0].id === chain[0].id,
  );
  const { host, vm } = chain[0].ids;
  if (stop && host) {
    const [cluster, name] = [stop.ids.cluster!, host].map(nameIn(world));
    const others = sideEffects.missing.get(stop.id)?.filter((it) => it !== name) ?? [];
    return others.length > 0
      ? `${name} was taken down while ${listed(others)} ${others.length > 1 ? 'were' : 'was'} unavailable, so the whole cluster ${cluster} stopped.`
      : `${cluster} stopped because it could not run without ${name}.`;
  }
  const paused = host && !vm ? pausedAt(world, chain[0], allFacts(history)) : [];
  if (paused.length > 0 && paused.length + 1 === world.clusters[world.hosts[host!].cluster!]?.nodes.length)
    return `The machines could not be moved off ${nameIn(world)(host!)} first, because ${listed(paused.map(nameIn(world)))} ${paused.length > 1 ? 'were' : 'was'} paused.`;
  if (vm) return '';
  if (chain.some(({ kind }) => kind === 'migrationStarted'))
    return 'Quick migration interrupts each machine that it moves.';
  return host &&
    TAKES_DOWN.some((it) => jobLabel(it) === chain[0].data!.command) &&
    (world.hosts[host].cluster ?? chain[0].ids.cluster)
    ? stopText(sources, chain[0])
    : '';
};

/** For machines that different actions have stopped. */
const causesText = (world: World, outages: readonly Counted[]): string => {
  const parts = Array.from(
    Map.groupBy(outages, (it) => eventOf(world, it)),
    ([id, own]) => {
      const order = factOf(world.history, id);
      const done = STOPS.find(([kind]) => jobLabel(kind) === order?.data?.command)?.[1];
      const noun = order?.kind === 'ordered' && actionNoun(order, Boolean(order.ids.vm));
      const who = own.length > 1 ? `${own.length} are` : `${nameIn(world)(own[0].vm)} is`;
      return done ? `${who} down because an administrator ${done}` : noun ? `${who} down for ${noun}` : '';
    },
  );
  if (
    outages.length > 1 &&
    outages.every(
      (it) =>
        laterStop(world, it) ||
        STOPS.some(([kind]) => jobLabel(kind) === factOf(world.history, eventOf(world, it))?.data?.command),
    )
  )
    return `An administrator stopped ${listed(
      outages.map(({ vm }) => nameIn(world)(vm)),
      3,
    )}.`;
  return parts.length === 2 && parts.every(Boolean) ? `${clauses(parts)}.` : '';
};

/** A drain falls back on quick migration, so the downtime is planned although a fault has caused it. */
const fallbackText = (world: World, { vm, from }: Counted): string => {
  const failure = allFacts(world.history).findLast(
    ({ kind, ids, at }) => kind === 'liveMigrationFailed' && ids.vm === vm && at === from,
  );
  const root = failure && chainOf(world.history, failure.id).at(0);
  return root && faultOf(root)
    ? `The live migration of ${nameIn(world)(vm)} failed when ${causeOf([root], titleIn(world))!.text}, so the machine was stopped for its move.`
    : '';
};

/** The end of maintenance mode starts no machine. */
const leftOffText = ({ history }: World, order: Fact | undefined, { to }: Counted): string => {
  const end =
    order?.data?.command === jobLabel('startMaintenanceMode') &&
    allFacts(history).find(
      ({ id, ids, data }) =>
        id > order.id && ids.host === order.ids.host && data?.command === jobLabel('stopMaintenanceMode'),
    );
  return end && to! - end.at > 5 * MINUTE
    ? `The maintenance ended ${formatDuration(to! - end.at)} earlier, but that starts no machine.`
    : '';
};

const sitesText = (world: World, outages: readonly Counted[]): string => {
  const sites = new Set(outages.flatMap(({ vm }) => world.hosts[world.vms[vm]?.lastHost]?.site ?? []));
  return sites.size > 0 ? `The machines are in ${listed([...sites].map(nameIn(world)))}.` : '';
};

const told = (sources: Sources, outages: readonly Counted[], back = 0): PlannedDowntime | null => {
  const { world, reasons } = sources;
  if (outages.length === 0) return null;
  const stop = outages.length === 1 && laterStop(world, outages[0]);
  const chain = stop ? [stop] : explanationIn(world)(outages[0]).chain;
  const isOrder =
    chain.at(0)?.kind === 'ordered' &&
    !chain.some(({ kind }) => DECIDES_TO_MOVE.has(kind)) &&
    outages.every((it) => eventOf(world, it) === eventOf(world, outages[0]));
  const fallback = fallbackText(world, outages[0]);
  const troubled = new Set(
    diagnose(world)
      .machines.filter(isTrouble)
      .flatMap(({ vms }) => vms),
  );
  const isStuck = outages.every(({ vm, to }) => to === null && troubled.has(vm));
  const isFutile =
    isOrder &&
    Object.values(world.jobs).some(
      ({ because, kind, state }) => because === chain[0].id && kind === 'failOverSite' && state === 'failed',
    );
  const isParked = outages.every(
    ({ vm, to }) =>
      to === null &&
      ['saved', 'saving'].includes(world.vms[vm].phase.kind) &&
      world.vms[vm].migration === null,
  );
  return {
    event: eventOf(world, outages[0]),
    names: [...new Set(outages.map(({ vm }) => nameIn(world)(vm)))],
    from: stop ? stop.at : Math.min(...outages.map(({ from }) => from)),
    ms: outages[0].ms,
    why:
      (isFutile && sitesText(world, outages)) ||
      fallback ||
      (isOrder
        ? isParked &&
          chain[0].data!.command === jobLabel('startMaintenanceMode') &&
          !chain.some(({ kind }) => kind === 'migrationStarted')
          ? `The machines on ${chain[0].data!.subject} were saved instead of moved.`
          : whyDown(sources, chain)
        : causesText(world, outages)),
    back,
    held:
      outages[0].to === null
        ? ''
        : reasons.obstacleOf(outages) || fallback || leftOffText(world, chain.at(0), outages[0]),
    isStuck,
    weakness: isOrder && isStuck ? weaknessText(verdictOn(sources, chain[0], outages).weaknesses) : '',
    stuck: outages.filter(({ vm, to }) => to === null && troubled.has(vm)).length,
    isRepeated: new Set(outages.map(({ vm }) => vm)).size < outages.length,
    action:
      (isFutile && 'a site failover that did not complete') ||
      (isOrder &&
        actionNoun(
          chain[0],
          outages.every(({ vm }) => vm === chain[0].ids.vm),
        )) ||
      '',
    done:
      isOrder &&
      chain[0].data!.command === jobLabel('startMaintenanceMode') &&
      isParked &&
      !chain.some(({ kind }) => kind === 'migrationStarted')
        ? `put ${chain[0].data!.subject} into maintenance mode`
        : (STOPS.find(([kind]) => isOrder && jobLabel(kind) === chain[0].data!.command)?.[1] ?? ''),
  };
};

/** `outages`: the longest first. */
export const plannedIn = (
  sources: Sources,
  outages: readonly Counted[],
): Pick<Report, 'stopped' | 'planned'> => {
  const { world } = sources;
  const all = outages.filter(({ planned }) => planned);
  const byCause = [...Map.groupBy(all, (it) => eventOf(world, it)).values()];
  const ended = byCause.filter((own) => own.every(({ to }) => to !== null)).slice(0, 3);
  const over = ended.map((own) => told(sources, own)!);
  const names = [...new Set(over.flatMap((it) => it.names))];
  const areMoves = over.length > 1 && !over[0].held && over.every((it) => it.action && !it.done);
  return {
    stopped: told(
      sources,
      all.filter(({ to }) => to === null),
      new Set(
        byCause
          .filter((own) => own.some(({ to }) => to === null))
          .flat()
          .flatMap(({ vm }) => (world.vms[vm]?.outage === null ? vm : [])),
      ).size,
    ),
    planned: areMoves
      ? {
          ...over[0],
          why: over.every(({ why }) => why === over[0].why) ? over[0].why : '',
          from: Math.min(...over.map(({ from }) => from)),
          names,
          action: listed([
            ...new Set(
              ended
                .map(([it]) => explanationIn(world)(it).chain[0])
                .sort((a, b) => a.id - b.id)
                .flatMap((it) => actionNoun(it) || []),
            ),
          ]),
          isRepeated:
            over.some((it) => it.isRepeated) || names.length < over.flatMap((it) => it.names).length,
        }
      : (over.at(0) ?? null),
  };
};
