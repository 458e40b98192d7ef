/** Invariants of a cluster's current and evicted nodes. */
import type { InvariantCheck } from './check.ts';

/** I-34: an evicted node owns nothing, has no vote, and appears in no list. */
export const evicted: InvariantCheck = (world) => {
  const wrong: string[] = [];
  const ofCluster = new Set(Object.values(world.clusters).flatMap(({ nodes }) => nodes));
  const checkIds = (what: string, ids: readonly (string | null)[]) => {
    for (const id of ids)
      if (id !== null && !ofCluster.has(id as `node:${number}`)) wrong.push(`I-34 ${what} names ${id}`);
  };
  for (const { id, name, host } of Object.values(world.nodes)) {
    if (!ofCluster.has(id)) wrong.push(`I-34 ${name} is a node of no cluster`);
    if (world.hosts[host].node !== id) wrong.push(`I-34 the host of ${name} does not know it`);
  }
  for (const { name, node } of Object.values(world.hosts)) checkIds(`host ${name}`, [node]);
  for (const { id, members, lost } of Object.values(world.components)) checkIds(id, [...members, ...lost]);
  for (const { name, owner, lastOwner, preferredOwners, tried } of Object.values(world.groups))
    checkIds(`group ${name}`, [owner, lastOwner, ...preferredOwners, ...tried]);
  for (const { name, possibleOwners } of Object.values(world.resources)) checkIds(name, possibleOwners ?? []);
  return wrong;
};
