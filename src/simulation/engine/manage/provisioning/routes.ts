/** The route of a copy of virtual machine files: storage paths and the management network. */
import type { CauseId, HostId, VmId } from '../../../domain/ids.ts';
import { addNetworkLinks, networkPath, transferPath } from '../../hardware/links.ts';
import { isStalled } from '../../hardware/lun-access.ts';
import { hasLink, isCutBetween } from '../../hardware/network.ts';
import { canWork, owningHostOf } from '../../hyperv/vm-files.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { endFlow } from '../../kernel/flows.ts';
import { timingOf } from '../../kernel/timing.ts';
import type { World } from '../../kernel/world.ts';

/** An end of a copy: the files of a virtual machine on a host, or the library. */
export type CopyEndpoint = VmId | 'library';

/** `why` is a clause; `because` is the event behind it, if one is known. */
export type CopyObstacle = { why: string; because?: CauseId };

/** Returns the host's management network; null if the datacenter file lists no ports, so that the network always works. */
const networkOf = (world: ReadWorld, host: HostId) =>
  world.hosts[host].nics.find(({ purpose }) => purpose === 'parent')?.network ?? null;

/** Why two hosts, or a host and the library (null), cannot copy files to each other. */
export const networkObstacle = (
  world: ReadWorld,
  a: HostId | null,
  b: HostId | null,
): CopyObstacle | null => {
  if (a === b) return null;
  for (const host of [a, b]) {
    const network = host && networkOf(world, host);
    if (network && !hasLink(world, host, network))
      return { why: `${world.hosts[host].name} has no link to ${world.networks[network].name}` };
  }
  return a && b && isCutBetween(world, a, b, networkOf(world, a))
    ? { why: `${world.hosts[a].name} cannot reach ${world.hosts[b].name}` }
    : null;
};

/** Why the host of a virtual machine cannot read or write its files. */
export const filesObstacle = (world: ReadWorld, vm: VmId): CopyObstacle | null => {
  const host = owningHostOf(world, vm);
  if (host === null) return { why: `the cluster of ${world.vms[vm].name} is not running` };
  const { name, power } = world.hosts[host];
  if (power.kind === 'off') return { why: `${name} is off`, because: power.because };
  return canWork(world, vm, host) ? null : { why: `${name} cannot open the files of ${world.vms[vm].name}` };
};

const hostAt = (world: ReadWorld, end: CopyEndpoint) => (end === 'library' ? null : owningHostOf(world, end));

export const copyObstacle = (world: ReadWorld, from: CopyEndpoint, to: CopyEndpoint): CopyObstacle | null =>
  (from === 'library' ? null : filesObstacle(world, from)) ??
  networkObstacle(world, hostAt(world, from), hostAt(world, to));

/** The library server has two 1 GbE ports, which all copies share. Links are added with the first copy that needs them. */
const networkLink = (world: World, host: HostId | null, way: 'read' | 'write'): string => {
  if (host === null) {
    const capacity = (2 * timingOf(world).network) / 1000;
    world.links[`library|${way}`] ??= { capacity, flows: [], throughput: null };
    return `library|${way}`;
  }
  addNetworkLinks(world, host);
  return networkPath(host, host, networkOf(world, host))[way === 'read' ? 0 : 1];
};

/** Returns the links of a copy, and whether storage stalls it. Without a source, a blank disk is written. */
export const copyRouteOf = (world: ReadWorld, from: CopyEndpoint | null, to: CopyEndpoint) => {
  const isLocal = from === null || hostAt(world, from) === hostAt(world, to);
  const links = new Set<string>();
  let stalled = false;
  for (const [end, way] of [
    [from, 'read'],
    [to, 'write'],
  ] as const) {
    if (end === null) continue;
    const host = hostAt(world, end);
    if (!isLocal) links.add(networkLink(world as World, host, way));
    if (host === null) continue;
    const lun = world.luns[world.vms[end].luns[0]];
    for (const link of transferPath(world, host, lun, way)) links.add(link);
    stalled ||= isStalled(world, host, lun);
  }
  return { links: [...links], stalled };
};

/** Ends the file work of a virtual machine. If its flow has just ended, the id may already be reused. */
export const endCopy = (ctx: Ctx, id: VmId): void => {
  const vm = ctx.edit('vms', id);
  const { flow } = vm.fileWork!;
  if (ctx.world.flows[flow]?.vm === id) endFlow(ctx, flow);
  vm.fileWork = vm.timer = null;
};
