/**
 * Adds new members to the services that a datacenter lists explicitly. Services derived from roles find them
 * automatically.
 */
import type { GuestClusterId, ServerId } from '../../domain/ids.ts';
import type { MemberId, Service } from '../../domain/services/service.ts';
import type { ReadWorld } from '../kernel/context.ts';
import type { World } from '../kernel/world.ts';

const join = (world: ReadWorld, member: MemberId, isFor: (service: Service) => boolean): void => {
  if (!world.services) return;
  (world as World).services = world.services.map((service) =>
    service.until === undefined && isFor(service)
      ? { ...service, machines: [...service.machines, member] }
      : service,
  );
};

/**
 * A new guest cluster provides the services of its nodes. The nodes stay listed, because their earlier outages still
 * count.
 */
export const takeOverServices = (world: ReadWorld, id: GuestClusterId): void =>
  join(world, id, ({ machines }) => world.guestClusters[id].members.some(({ vm }) => machines.includes(vm)));

/** A new domain controller joins the services of its roles. */
export const serveRoles = (world: ReadWorld, id: ServerId): void =>
  join(world, id, ({ role }) => world.servers[id].roles.some((own) => own === role));
