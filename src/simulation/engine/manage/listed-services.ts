/**
 * Adds new members to the services that a datacenter lists explicitly. Services derived from roles find them
 * automatically.
 */
import type { GuestClusterId, ServerId } from '../../domain/ids.ts';
import type { MemberId, Service } from '../../domain/services/service.ts';
import type { ReadWorld } from '../kernel/context.ts';
import type { World } from '../kernel/world.ts';

/** Adds a member beside the machines whose job it does. */
const join = (
  world: ReadWorld,
  member: MemberId,
  isLike: (id: MemberId, service: Service) => boolean,
): void => {
  if (!world.services) return;
  (world as World).services = world.services.map((service) => {
    const joined = (machines: MemberId[]) =>
      machines.some((id) => isLike(id, service)) ? [...machines, member] : machines;
    const { until, machines, parts } = service;
    return until === undefined
      ? { ...service, machines: joined(machines), ...(parts && { parts: parts.map(joined) }) }
      : service;
  });
};

/**
 * A new guest cluster provides the services of its nodes. The nodes stay listed, because their earlier outages still
 * count.
 */
export const takeOverServices = (world: ReadWorld, id: GuestClusterId): void =>
  join(world, id, (machine) => world.guestClusters[id].members.some(({ vm }) => vm === machine));

/** A new domain controller joins the services of its roles. */
export const serveRoles = (world: ReadWorld, id: ServerId): void =>
  join(world, id, (_, { role }) => world.servers[id].roles.some((own) => own === role));
