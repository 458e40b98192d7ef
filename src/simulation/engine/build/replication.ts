/** Replications begin with a copy that is current. */
import type { Scenario } from '../../domain/scenario.ts';
import type { World } from '../kernel/world.ts';
import { newReplication } from '../records/hardware.ts';

export const addReplications = (world: World, { arrays }: Scenario): void => {
  const built = Object.values(world.arrays);
  arrays.forEach(({ replication }, i) => {
    if (!replication) return;
    const { to, kind, intervalMinutes, luns, suspended = false } = replication;
    const skipped = built[i].luns.filter((lun) => luns?.includes(world.luns[lun].name) === false);
    const { id } = built.find(({ name }) => name === to)!;
    built[i].replication = newReplication({ to: id, kind, intervalMinutes, skipped, suspended }, 0);
  });
};
