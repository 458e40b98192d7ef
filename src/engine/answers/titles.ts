/** Names for readers who do not know the datacenter: "CX4-120" or "Witness" alone does not say what failed. */
import type { NameOf } from '../../domain/outages/fact-text.ts';
import { nameIn } from '../checks/names.ts';
import type { World } from '../kernel/world.ts';

const SAYS_STORAGE = /lun|volume|disk|stor(e|age)|array|pool/i;

const isWitnessSite = ({ sites, hosts }: World, id: string): boolean =>
  Object.hasOwn(sites, id) &&
  sites[id].fileServers.length > 0 &&
  Object.values(hosts).every(({ site }) => site !== id);

export const titleIn = (world: World): NameOf => {
  const nameOf = nameIn(world);
  return (id) => {
    const name = nameOf(id);
    if (Object.hasOwn(world.luns, id) && world.luns[id].witness) return 'the witness disk';
    if (isWitnessSite(world, id)) return `${name} (witness site)`;
    if (SAYS_STORAGE.test(name)) return name;
    if (Object.hasOwn(world.luns, id)) return `the volume ${name}`;
    return Object.hasOwn(world.arrays, id) ? `the storage system ${name}` : name;
  };
};
