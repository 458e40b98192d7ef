/** Reads the outages of virtual machines and applications, and says which of them count as downtime. */
import type { GuestClusterId } from '../../domain/ids.ts';
import { LONGEST_PAUSE_MS } from '../../domain/outages/outage-chart.ts';
import type { PastOutage, OutageTransitions } from '../../domain/records/outages.ts';
import type { Outage } from '../../domain/records/virtual-machines.ts';
import type { SimMs } from '../../domain/units.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { readAll, allOf } from '../kernel/small-tables.ts';
import type { World } from '../kernel/world.ts';

/** An outage of a virtual machine, ended or in progress. */
export type AnyOutage = Outage &
  OutageTransitions &
  Pick<PastOutage, 'vm'> &
  Partial<Pick<PastOutage, 'reasons' | 'deleted'>>;

/** Returns the outages of virtual machines that are in progress. */
export const openOutages = (world: ReadWorld): readonly AnyOutage[] =>
  readAll(world.vms).flatMap(({ id, outage }) =>
    outage ? { ...outage, ...world.outages.turns?.[id], vm: id } : [],
  );

export type ApplicationOutage = Omit<AnyOutage, 'vm'> & { guestCluster: GuestClusterId };

/** An outage of a virtual machine, or of the application of a guest cluster. */
export type MemberOutage = AnyOutage | ApplicationOutage;

export const isOfMachine = (outage: MemberOutage): outage is AnyOutage => 'vm' in outage;

export const memberOfOutage = (outage: MemberOutage) =>
  isOfMachine(outage) ? outage.vm : outage.guestCluster;

/** Returns the outages of the applications of guest clusters, ended or not. */
export const applicationOutages = ({ guestClusters, outages }: World): ApplicationOutage[] => {
  const open = allOf(guestClusters).flatMap(({ id, outage }) => (outage ? { ...outage, of: id } : []));
  return [...(outages.others ?? []), ...open].flatMap(({ of, ...outage }) =>
    Object.hasOwn(guestClusters, of) && outage.from !== outage.to
      ? { ...outage, guestCluster: guestClusters[of].id }
      : [],
  );
};

export const outageLengthOf = ({ now }: World, { from, to }: Outage): number => (to ?? now) - from;

/**
 * Planned pauses of up to 2 s are never counted. Downtime that has just begun can be such a pause only during a live
 * migration.
 */
export const isCounted = (world: World, outage: AnyOutage): boolean =>
  !outage.planned ||
  outageLengthOf(world, outage) > LONGEST_PAUSE_MS ||
  (outage.to === null && !world.migrations[world.vms[outage.vm].migration!]?.live);

/** Returns a test for the downtime that is only the pause of a live migration, by its machine and its start. */
export const pausesIn = (world: World): ((member: string, since: SimMs) => boolean) => {
  const pauses = new Set(
    [...world.outages.past, ...openOutages(world)].flatMap((it) =>
      isCounted(world, it) ? [] : `${it.vm} ${it.from}`,
    ),
  );
  return (member, since) => pauses.has(`${member} ${since}`);
};
