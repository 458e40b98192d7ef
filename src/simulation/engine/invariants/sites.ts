/** I-40: sites, and failovers between them. */
import { pending } from '../kernel/queue.ts';
import type { World } from '../kernel/world.ts';
import type { InvariantCheck } from './check.ts';

const ofSite = (world: World, { id, name, down, failover }: World['sites'][string]): string[] => {
  const hosts = Object.values(world.hosts).filter(({ site }) => site === id);
  const powered = [
    ...hosts.filter(({ power }) => power.kind !== 'off'),
    ...Object.values(world.arrays).filter((array) => array.site === id && !array.down && !array.pool),
  ];
  const far = hosts
    .flatMap(({ mounted }) => mounted.map((lun) => world.luns[lun]))
    .filter(({ array, frozen }) => world.arrays[array].site !== id && frozen === null);
  const isStuck =
    failover?.endedAt === null &&
    !pending(world.queue).some(({ at, ids }) => at === failover.lookAt && ids.site === id);
  return [
    ...(down ? powered : []).map((thing) => `I-40 ${thing.name} has power although ${name} is lost`),
    ...far.map((lun) => `I-40 a host in ${name} uses ${lun.name}, which is in another site`),
    ...(isStuck ? [`I-40 the failover of ${name} is running and nothing will end it`] : []),
  ];
};

export const sites: InvariantCheck = (world) =>
  Object.values(world.sites).flatMap((site) => ofSite(world, site));
