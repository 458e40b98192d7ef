/** Names for readers who do not know the datacenter: "CX4-120" or "Witness" alone does not say what failed. */
import type { NameOf } from '../../domain/outages/fact-text.ts';
import { nameIn } from '../checks/names.ts';
import type { World } from '../kernel/world.ts';

const SAYS_STORAGE = /lun|volume|disk|stor(e|age)|array|pool/i;

export const titleIn = (world: World): NameOf => {
  const nameOf = nameIn(world);
  return (id) => {
    const name = nameOf(id);
    if (Object.hasOwn(world.luns, id) && world.luns[id].witness) return 'the witness disk';
    if (SAYS_STORAGE.test(name)) return name;
    if (Object.hasOwn(world.luns, id)) return `the volume ${name}`;
    return Object.hasOwn(world.arrays, id) ? `the storage system ${name}` : name;
  };
};
