/** What the target of a live migration needs before the copy begins: a logon, and the virtual machine's files. */
import type { VmId } from '../../domain/ids.ts';
import { speedOf } from '../../domain/load/speed.ts';
import { SECOND } from '../../domain/units.ts';
import { lacksComputerObject } from '../cluster/resources/address.ts';
import { resourcesOf } from '../cluster/resources/resource.ts';
import type { ReadWorld } from '../kernel/context.ts';

const SHELL_MS = SECOND;

/** R-1965: the nodes authenticate a live migration as the cluster, which needs its name and computer object. */
export const whyNotAuthenticated = (
  world: ReadWorld,
  { group }: ReadWorld['migrations'][string],
): string | null => {
  const { cluster } = world.groups[group];
  if (!lacksComputerObject(world, cluster)) return null;
  const core = resourcesOf(world, world.groups[world.clusters[cluster].coreGroup]);
  return core.some(({ type, state }) => type === 'Network Name' && state !== 'Online')
    ? 'the cluster name is not online, because its computer object was deleted'
    : null;
};

/** R-1966: the target opens the virtual machine's files, which takes longer in proportion on a slow array. */
export const shellMs = (world: ReadWorld, id: VmId): number =>
  Math.round(
    SHELL_MS / Math.min(...world.vms[id].luns.map((lun) => speedOf(world.arrays[world.luns[lun].array]))),
  );
