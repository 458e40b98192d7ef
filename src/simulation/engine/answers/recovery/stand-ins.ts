/** Which virtual machines replace each other, and so must not be stopped together. */
import type { VmId } from '../../../domain/ids.ts';
import { partsOf } from '../../../domain/services/parts.ts';
import { presentServices } from '../../business/services/defined.ts';
import { isController } from '../../hardware/directory.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';

/** Returns a lookup of the other machines of the same part of a service or guest cluster, and of the other domain controllers. */
export const standInsIn = (world: ReadWorld): ((vm: VmId) => VmId[]) => {
  const teams = [
    ...presentServices(world).flatMap(partsOf),
    ...allOf(world.guestClusters).map(({ members }) => members.map(({ vm }) => vm)),
    allOf(world.vms).flatMap(({ id }) => (isController(world, id) ? id : [])),
  ].map((members) => members.filter((id): id is VmId => Object.hasOwn(world.vms, id)));
  return (vm) => teams.flatMap((team) => (team.includes(vm) ? team.filter((other) => other !== vm) : []));
};
