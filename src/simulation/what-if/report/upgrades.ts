/** Names the versions of the clusters that were upgraded in a history. */
import { OS_NAMES, OS_YEARS } from '../../domain/versions/cluster-os.ts';
import { nextVersion } from '../../domain/versions/rolling-upgrade.ts';
import { newerNodesOf } from '../../engine/hardware/version.ts';
import type { World } from '../../engine/kernel/world.ts';
import { formatQuantity } from '../../../lib/format/format.ts';

const versionsIn = (world: World) =>
  Object.values(world.clusters).map(({ id, name, os, nodes }) => ({
    id,
    name,
    os,
    nodes: nodes.length,
    newer: newerNodesOf(world, id).length,
  }));

/** Notes the versions in `start`, and returns a function that describes how those of a later state differ. */
export const upgradesSince = (start: World) => {
  const before = new Map(versionsIn(start).map((it) => [it.id, it]));
  return (world: World): string[] =>
    versionsIn(world).flatMap(({ id, name, os, nodes, newer }) => {
      const first = before.get(id) ?? { os, newer: 0 };
      if (first.os === os && newer <= first.newer) return [];
      const from = `${name} from ${OS_NAMES[first.os]} to`;
      if (newer === 0) return `${from} ${OS_YEARS[os]}`;
      const count = `${newer} of ${formatQuantity(nodes, 'node')}`;
      return `${from} ${OS_YEARS[nextVersion(os)!]} on ${count}, at the functional level of ${OS_YEARS[os]}`;
    });
};
