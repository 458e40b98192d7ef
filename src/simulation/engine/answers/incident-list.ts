/** Describes incidents for the API and the command line, with the machines and applications that they interrupted. */
import type { VmId } from '../../domain/ids.ts';
import { unbroken } from '../../domain/outages/freezes.ts';
import type { DescribedIncident, ListedIncident } from '../../domain/outages/incidents.ts';
import { causesOf } from '../../domain/services/causes-text.ts';
import { isUnavailable } from '../../domain/services/intervals.ts';
import type { ServiceInterval } from '../../domain/services/service.ts';
import type { SimMs } from '../../domain/units.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { Sliced } from '../../../lib/slices.ts';
import {
  applicationOutages,
  isCounted,
  isOfMachine,
  memberOfOutage,
  outageLengthOf,
  type MemberOutage,
} from '../business/downtime.ts';
import {
  intervalsOf,
  lastIncidentIn,
  latestIncidentsIn,
  type Disruption,
  type FoundIncident,
} from '../business/incident-period.ts';
import { incidentCost } from '../business/figures/cost.ts';
import { machineOutages } from '../business/figures/losses.ts';
import { servicesIn } from '../business/services/defined.ts';
import { numberOf, type World } from '../kernel/world.ts';
import { incidentCausesIn } from './incident-ending.ts';
import { rootEventOf } from './outage-causes.ts';

const INCIDENTS_LISTED = 1_000;

const keyOf = (outage: MemberOutage): string => `${memberOfOutage(outage)} ${outage.from}`;

const keysBehind = ({ interval, outage }: Disruption): string[] =>
  interval
    ? causesOf(interval).flatMap((it) => (it.kind === 'down' ? `${it.member} ${it.since}` : []))
    : [keyOf(outage)];

/**
 * Returns a function that finds the outages of an incident: those that held up work, and others of its kind that began
 * during it or have the same root cause, such as that of a guest cluster's passive node. A machine that is part of it
 * counts with every outage that began during it, or its downtime would be too short.
 */
const outagesOfIncidentsIn = (world: World) => {
  const all = [...machineOutages(world).filter((it) => isCounted(world, it)), ...applicationOutages(world)];
  const byKey = new Map(all.map((it) => [keyOf(it), it]));
  const rootOf = (outage: MemberOutage) => rootEventOf(world.history, outage);
  return ({ from, to, isOpen, hindrances }: FoundIncident, planned: boolean): MemberOutage[] => {
    const behind = new Set(hindrances.flatMap(keysBehind).flatMap((key) => byKey.get(key) ?? []));
    const roots = new Set(Array.from(behind, rootOf));
    const overlaps = (it: MemberOutage) => (isOpen || it.from < to) && (it.to ?? Infinity) > from;
    const isOfKind = (it: MemberOutage) =>
      behind.has(it) ||
      (it.planned === planned && overlaps(it) && (it.from >= from || roots.has(rootOf(it))));
    const members = new Set(all.filter(isOfKind).map(memberOfOutage));
    return all.filter(
      (it) => members.has(memberOfOutage(it)) && (isOfKind(it) || (it.from >= from && overlaps(it))),
    );
  };
};

const isOpen = ({ to }: MemberOutage): boolean => to === null;

const machinesOf = (outages: readonly MemberOutage[]): VmId[] =>
  [...new Set(outages.filter(isOfMachine).map(({ vm }) => vm))].sort((a, b) => numberOf(a) - numberOf(b));

/** Returns the current wait for one machine or application, or else its whole downtime. */
const waitOf = (world: World, own: readonly MemberOutage[]): SimMs => {
  const open = unbroken(own).find(isOpen);
  return sumOf(open ? [open] : own, (it) => outageLengthOf(world, it));
};

/** Returns the longest wait among those that are still down, or else among all. Users wait for planned downtime, too. */
const longestWait = (world: World, outages: readonly MemberOutage[]): SimMs => {
  const isOver = !outages.some(isOpen);
  return [...Map.groupBy(outages, memberOfOutage).values()]
    .filter((own) => isOver || own.some(isOpen))
    .reduce((longest, own) => Math.max(longest, waitOf(world, own)), 0);
};

const listing = (world: World) => {
  const [outagesOf, causeOf] = [outagesOfIncidentsIn(world), incidentCausesIn(world)];
  return function* (incident: FoundIncident): Sliced<ListedIncident> {
    yield;
    const planned = incident.hindrances.every((it) => it.planned);
    const outages = outagesOf(incident, planned);
    const ofMachines = outages.filter(isOfMachine);
    const applications = Array.from(
      Map.groupBy(
        outages.flatMap((it) => (isOfMachine(it) ? [] : it)),
        ({ guestCluster }) => guestCluster,
      ),
      ([guestCluster, own]) => ({
        guestCluster,
        isUnavailable: own.some(isOpen),
        waitMs: waitOf(world, own),
      }),
    );
    return {
      from: incident.from,
      to: incident.isOpen ? null : incident.to,
      planned,
      vms: machinesOf(outages),
      unavailable: machinesOf(outages.filter(isOpen)),
      ...(applications.length > 0 && { applications }),
      cause: yield* causeOf(incident),
      waitMs: longestWait(world, ofMachines.length > 0 ? ofMachines : outages),
      outagesFrom: [...new Set(outages.map(({ from }) => from))].sort((a, b) => a - b),
    };
  };
};

export function* incidents(world: World): Sliced<ListedIncident[]> {
  const found = yield* latestIncidentsIn(world, servicesIn(world), INCIDENTS_LISTED);
  const list = listing(world);
  const listed: ListedIncident[] = [];
  for (const incident of found) listed.push(yield* list(incident));
  return listed;
}

export function* currentIncident(world: World): Sliced<DescribedIncident | null> {
  const services = servicesIn(world);
  const found = yield* lastIncidentIn(world, services);
  if (!found) return null;
  const listed = yield* listing(world)(found);
  // A service that was already unavailable does not count as interrupted.
  const since = Math.min(listed.from, listed.outagesFrom.at(0) ?? Infinity);
  // Nor does one that only the pause of a live migration interrupted.
  const vms = new Set<string>(listed.vms);
  const isListed = ({ cause }: ServiceInterval) =>
    cause.kind !== 'down' || !cause.member.startsWith('vm:') || vms.has(cause.member);
  const hit = intervalsOf({ ...found, to: found.to + Number(found.isOpen) }).filter(
    (interval) => isUnavailable(interval) && interval.cause.since >= since && isListed(interval),
  );
  const cost = yield* incidentCost(world, services, found);
  return { ...listed, services: [...new Set(hit.map(({ service }) => service))], cost };
}
