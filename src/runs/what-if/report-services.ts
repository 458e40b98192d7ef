/** The times in which users were without a service, for the head of a report. */
import { repairText } from '../../domain/diagnosis/plan-text.ts';
import { lowered, clauses } from '../../domain/diagnosis/wording.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import { LONGEST_PAUSE_MS, wholeOutages } from '../../domain/outages/chronicle.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';
import type { Report } from '../../domain/outages/report.ts';
import { countedUnder, isUnpriced } from '../../domain/services/counted-under.ts';
import { atOnce } from '../../domain/slices.ts';
import { listed } from '../../domain/text/listed.ts';
import { MINUTE, type SimMs } from '../../domain/units.ts';
import { serviceDowntime } from '../../engine/answers/recent.ts';
import { servicesIn } from '../../engine/business/services/defined.ts';
import { serviceOutages } from '../../engine/business/services/outages.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { allFacts } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { expectedStretches } from '../../engine/business/services/states.ts';
import type { Counted } from './report-harms.ts';
import type { Fact } from '../../domain/facts.ts';
import { sumOf } from '../../format/numbers.ts';
import { hasLiveMove } from '../../engine/answers/chronicle-lanes.ts';
import { frozenIn } from '../../engine/answers/diagnosis/diagnose.ts';
import type { MemberId } from '../../domain/services/service.ts';
import { stoppedWithout } from '../../domain/services/stretches.ts';

export const servicesDownIn = (world: World, outages: readonly Counted[]): Report['services'] => {
  const { now, servers, guestClusters } = world;
  const all = servicesIn(world);
  const unpriced = new Set(
    all.flatMap((it) => (isUnpriced({ ...it, countedUnder: countedUnder(it, all) }) ? it.name : [])),
  );
  const broken = new Set<unknown>(
    Object.values(world.faults).flatMap(({ fault }) => ('server' in fault ? fault.server : [])),
  );
  const lostNode = (cluster: string, at: SimMs) =>
    outages.some(
      ({ vm, from, to }) => world.vms[vm]?.guestCluster === cluster && from <= at && at < (to ?? Infinity),
    );
  const withoutVm = atOnce(serviceOutages(world)).filter(
    ({ member, planned, from }) =>
      member &&
      !planned &&
      ((Object.hasOwn(servers, member) && !outages.some((it) => it.from === from && !it.planned)) ||
        (Object.hasOwn(guestClusters, member) && !lostNode(member, from))),
  );
  const isOfDisk = (it: Fact, { member, from }: (typeof withoutVm)[number]) =>
    faultOf(it) === 'lunLost' &&
    Object.hasOwn(guestClusters, member!) &&
    world.luns[it.ids.lun!]?.vms.length === 0 &&
    !world.luns[it.ids.lun!].witness &&
    it.at <= from &&
    from - it.at < 2 * MINUTE;
  // "Directory is down because the directory service is" would explain nothing.
  const causeText = (outage: (typeof withoutVm)[number] | undefined): string => {
    const fault =
      outage &&
      allFacts(world.history).find(
        (it) =>
          faultOf(it) &&
          (it.ids.server === outage.member || faultOf(it) === 'sitePowerLoss' || faultOf(it) === 'siteLoss'
            ? it.at === outage.from
            : isOfDisk(it, outage)),
      );
    return fault ? causeOf([fault], nameIn(world))!.text : (outage?.cause ?? '');
  };
  const { stretches } = atOnce(expectedStretches(world, 0, now + 1));
  const recoveries = Map.groupBy(
    stretches.filter(({ recovering }) => recovering),
    ({ service }) => service,
  );
  return atOnce(serviceDowntime(world))
    .flatMap(({ of: name, spans }) =>
      wholeOutages(
        spans.filter(
          ({ from, to, kind }) =>
            (to ?? (kind === 'planned' && hasLiveMove(world) ? now : Infinity)) - from > LONGEST_PAUSE_MS,
        ),
      ).map(({ from, to }) => ({
        name,
        from,
        ms: (to ?? now) - from,
        isOpen: to === null,
        reconnects: (recoveries.get(name) ?? []).some((it) => (to === null ? it.to > now : it.to === to)),
        isUnpriced: unpriced.has(name),
        needsRepair:
          to === null && withoutVm.some((it) => it.name === name && it.to === null && broken.has(it.member)),
        cause: causeText(
          withoutVm.find(
            (it) =>
              it.name === name &&
              (it.from === from || (it.from < from && !outages.some((vm) => vm.from === from))) &&
              from < (it.to ?? Infinity),
          ),
        ),
      })),
    )
    .sort((a, b) => b.ms - a.ms);
};

/** Beside services that were down, others that were degraded for about as long are no news. */
export const degradedIn = (world: World, outages: readonly Counted[]): Report['degraded'] => {
  const troubles = atOnce(serviceOutages(world));
  const wasDown = troubles.some(({ unavailableMs }) => unavailableMs > LONGEST_PAUSE_MS);
  const least =
    3 * MINUTE + (wasDown ? (outages.find(({ planned, to }) => !planned || to !== null)?.ms ?? 0) : 0);
  const isExplained = ({ member, from }: (typeof troubles)[number]) =>
    outages.some((it) => it.vm === member && it.from <= from && from <= (it.to ?? Infinity));
  const all = troubles
    .filter(({ member }) => !member || !Object.hasOwn(world.servers, member))
    .filter(
      (it) =>
        it.state === 'Degraded' && it.degradedMs > (it.to === null && !isExplained(it) ? 3 * MINUTE : least),
    )
    .filter(({ member }) => !wasDown || outages.every(({ vm, ms }) => vm !== member || ms < least))
    .sort((a, b) => Number(isExplained(a)) - Number(isExplained(b)) || b.degradedMs - a.degradedMs);
  if (all.length === 0) return null;
  const [{ from, to, cause, member }] = all;

  const names = all.flatMap((it) =>
    (it.to === null) === (to === null) && Math.abs(it.from - from) < MINUTE ? it.name : [],
  );
  const controller = allFacts(world.history).findLast(
    ({ at, data }) => at <= from && data?.kind === 'controllerFailover',
  );
  const circumstance = cause && controller?.kind === 'faultInjected' ? ' after the loss of a controller' : '';
  const spells = troubles.filter(
    (it) => it.name === all[0].name && it.member === member && it.state === 'Degraded',
  );
  return {
    names,
    ms: sumOf(spells, ({ degradedMs }) => degradedMs),
    isSum: spells.length > 1,
    isOpen: to === null,
    // The fault of a domain controller is told by itself.
    cause:
      allFacts(world.history).some((it) => it.at === from && faultOf(it) && it.ids.server) ||
      isExplained(all[0])
        ? ''
        : cause + circumstance,
  };
};

/** The recovery plan of the machines leaves these out. */
export const serverRepairsIn = (world: World, services: Report['services']): string => {
  const names = services.flatMap(({ name, needsRepair, cause }) => (needsRepair && cause ? name : []));
  const steps = Object.values(world.faults).flatMap(({ fault }) =>
    'server' in fault ? lowered(repairText(fault, { nameOf: nameIn(world) })) : [],
  );
  return names.length > 0 ? `To restore ${listed(names)}, ${clauses(steps)}.` : '';
};

/** Empty if only the pause of a live migration has degraded them. */
export const degradedNowIn = (world: World): string[] => {
  const all = atOnce(serviceDowntime(world)).flatMap(({ of, spans }) =>
    spans.flatMap(({ kind, from, to }) => (kind === 'degraded' && to === null ? { of, from } : [])),
  );
  return all.flatMap(({ of, from }) =>
    world.now - from > LONGEST_PAUSE_MS || !hasLiveMove(world) ? of : [],
  );
};

/** The services that count as available, but answer nobody because their machines are frozen. */
export const frozenServicesIn = (world: World, down: Report['services']): string[] => {
  const [{ guestClusters, servers, vms }, frozen] = [world, frozenIn(world)];
  if (frozen.size === 0) return [];
  const isOut = (id: MemberId) => {
    const vm = vms[guestClusters[id]?.lastActive ?? servers[id]?.vm ?? id];
    return Boolean(vm?.outage) || frozen.has(vm?.id);
  };
  return [...stoppedWithout(servicesIn(world), isOut)].filter(
    (name) => !down.some((it) => it.isOpen && it.name === name),
  );
};
