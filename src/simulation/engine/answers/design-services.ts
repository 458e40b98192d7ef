/**
 * The services of one design, in a datacenter that holds several designs only to compare them. Each design is a company of
 * its own: a web server of one does not stand in for that of another.
 */
import type { VmId } from '../../domain/ids.ts';
import type { UsedService } from '../../domain/services/work.ts';
import type { Sliced } from '../../../lib/slices.ts';
import { servicesAmong } from '../business/services/defined.ts';
import type { World } from '../kernel/world.ts';
import { workIn } from './work.ts';

/** Names must be unique, so a file tells the designs apart by a suffix, as in "Mail (cluster)". */
const SUFFIX = / \([^()]*\)$/;

/** Drops the suffix if all services have the same one, because the heading of a design already says which it is. */
const withoutSuffix = (services: UsedService[]): UsedService[] => {
  const suffixes = new Set(services.map(({ name }) => SUFFIX.exec(name)?.[0] ?? ''));
  if (suffixes.size > 1 || suffixes.has('')) return services;
  const plain = (name: string) => name.replace(SUFFIX, '');
  return services.map(({ name, awaited, ...service }) => ({
    ...service,
    name: plain(name),
    awaited: awaited && { ...awaited, service: awaited.service && plain(awaited.service) },
  }));
};

/** Returns the services that people use on these virtual machines. */
export function* servicesOfDesign(world: World, vms: ReadonlySet<VmId>): Sliced<UsedService[]> {
  const { services } = yield* workIn({ ...world, services: servicesAmong(world, vms) });
  return withoutSuffix(services.filter((service) => service.vms.some((id) => vms.has(id))));
}
