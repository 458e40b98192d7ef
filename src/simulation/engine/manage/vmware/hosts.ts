/** Which ESX hosts belong together, and where their virtual machines can be started. */
import { hasManagementLink } from '../../../domain/hosts/adapters.ts';
import type { HostId } from '../../../domain/ids.ts';
import type { Refusal } from '../../../domain/refusals.ts';
import { hasHa, inSameEsxCluster } from '../../../domain/vmware/esx.ts';
import { accessOf, volumeObstacle } from '../../hardware/shared-volume.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { startFailure } from '../../hyperv/start-checks.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { refuse } from '../../checks/command-rule.ts';

export type Machine = ReadWorld['vms'][string];
export type Host = ReadWorld['hosts'][string];

export const isUp = ({ power, goingDown }: Host): boolean => power.kind === 'on' && goingDown === null;

/** Whether a host is up but isolated on its management network. */
export const isCutOff = (host: Host): boolean =>
  isUp(host) && (!hasManagementLink(host.nics) || host.cuts.some(({ other }) => other === null));

/** Returns the hosts of a host's VMware cluster, including itself. */
export const peersOf = (world: ReadWorld, host: Host): Host[] =>
  allOf(world.hosts).filter((other) => inSameEsxCluster(host, other));

/** Returns the hosts that may start a virtual machine, its own first. Others qualify only if VMware HA protects it. */
export const startingHostsOf = (world: ReadWorld, vm: Machine): Host[] => {
  const own = world.hosts[vm.lastHost];
  return [own, ...(hasHa(vm, own) ? peersOf(world, own).filter(({ id }) => id !== own.id) : [])];
};

/** Returns the virtual machine's own host if that can start it, else the able host with the most free memory, else null. */
export const hostToStart = (world: ReadWorld, vm: Machine): HostId | null => {
  const freeMB = ({ id }: Host) => freeMemoryMB({ world }, id);
  const able = startingHostsOf(world, vm).filter(
    (host) =>
      isUp(host) && volumeObstacle(world, vm, host.id) === null && startFailure(world, vm, host) === null,
  );
  if (able[0]?.id === vm.lastHost) return vm.lastHost;
  return able.sort((a, b) => freeMB(b) - freeMB(a)).at(0)?.id ?? null;
};

/** The datastores of a VirtualCenter server become plain, unused LUNs when its last host is removed. */
export const releaseDatastores = (ctx: Ctx, leaving: HostId): void => {
  const { hosts, luns } = ctx.world;
  const server = hosts[leaving].esx?.virtualCenter;
  if (
    server === undefined ||
    allOf(hosts).some(({ id, esx }) => id !== leaving && esx?.virtualCenter === server)
  )
    return;
  for (const { id, virtualCenter } of allOf(luns))
    if (virtualCenter === server) Object.assign(ctx.edit('luns', id), { kind: 'plain', virtualCenter: null });
};

/**
 * Returns the host on which the Start action tries, or a refusal. Lack of memory is not refused: the job fails, as with
 * Hyper-V.
 */
export const placeToStart = (world: ReadWorld, vm: Machine): HostId | Refusal => {
  const running = startingHostsOf(world, vm).filter(isUp);
  if (running.length === 0) return refuse('vm-has-no-host', 'vm', { vm: vm.name });
  const host = hostToStart(world, vm) ?? running.find(({ id }) => volumeObstacle(world, vm, id) === null)?.id;
  if (host !== undefined) return host;
  const [{ id, name }] = running;
  const lun = vm.luns.find((it) => accessOf(world.luns[it], id)?.how !== 'direct')!;
  return refuse('files-not-reached', 'vm', { vm: vm.name, host: name, lun: world.luns[lun].name });
};
