/** Network adapters, switches and cuts between hosts. Events notify higher levels of changes in reachability. */
import { addressWorks, guestSubnets } from '../../domain/hosts/adapters.ts';
import type { CauseId, HostId, NetworkId } from '../../domain/ids.ts';
import { listed } from '../../domain/text/listed.ts';
import type { NetworkCut } from '../../domain/records/hardware.ts';
import type { SimMs } from '../../domain/units.ts';
import { adapterObstacle } from '../../domain/machines/vm-devices.ts';
import { noteCapacity } from '../kernel/activity-log.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import type { World } from '../kernel/world.ts';
import { linkCutSince } from './sites.ts';
import { LIVE_REFUSALS } from '../../domain/hosts/live-refusal.ts';

export const isPlugged = (world: ReadWorld, host: HostId, network: NetworkId): boolean =>
  world.hosts[host].nics.some((nic) => nic.network === network);

export const hasLink = (world: ReadWorld, host: HostId, network: NetworkId): boolean =>
  world.hosts[host].nics.some((nic) => nic.network === network && nic.link === 'up');

/** Whether users can reach virtual machines on this host. */
const reachesGuests = ({ guestNetwork, guestLink }: ReadWorld['hosts'][string]): boolean =>
  guestNetwork && guestLink;

type HostAsRead = ReadWorld['hosts'][string];

export const guestSubnetsOn = (world: ReadWorld, { nics }: HostAsRead): string[] =>
  guestSubnets(nics, (network) => world.networks[network].subnet);

/** Whether a virtual machine's address belongs to a guest subnet of the host. */
export const hasSubnetOf = (
  world: ReadWorld,
  host: HostAsRead,
  { subnet }: ReadWorld['vms'][string],
): boolean => subnet === null || addressWorks(subnet, guestSubnetsOn(world, host));

/** An adapter that is disconnected needs no virtual network. */
export const lacksNetworkFor = (host: HostAsRead, vm: ReadWorld['vms'][string]): boolean =>
  !host.guestNetwork && adapterObstacle(vm) !== 'disconnected';

/** Whether users can reach this virtual machine on this host. */
export const reachesGuest = (world: ReadWorld, host: HostAsRead, vm: ReadWorld['vms'][string]): boolean =>
  // A test failover has no users, and needs no network (R-1811).
  vm.testOf !== undefined ||
  (reachesGuests(host) && hasSubnetOf(world, host, vm) && adapterObstacle(vm) === null);

const isOn = (cut: NetworkCut, to: HostId, network: NetworkId | null): boolean =>
  (cut.other === null || cut.other === to) && (cut.network === null || cut.network === network);

const isCut = (world: ReadWorld, from: HostId, to: HostId, network: NetworkId | null): boolean =>
  world.hosts[from].cuts.some((cut) => isOn(cut, to, network));

/** Whether traffic between two hosts is dropped on a network, or on all networks if it is null. */
export const isCutBetween = (world: ReadWorld, a: HostId, b: HostId, network: NetworkId | null): boolean =>
  isCut(world, a, b, network) || isCut(world, b, a, network) || linkCutSince(world, a, b) !== null;

/** Whether two hosts can reach each other over this network. */
export const carries = (world: ReadWorld, a: HostId, b: HostId, network: NetworkId): boolean =>
  hasLink(world, a, network) && hasLink(world, b, network) && !isCutBetween(world, a, b, network);

/** Returns when two hosts lost contact over this network, or null if they have contact. */
export const cutSince = (world: ReadWorld, a: HostId, b: HostId, network: NetworkId): SimMs | null => {
  const ofLink = linkCutSince(world, a, b);
  const since: SimMs[] = ofLink === null ? [] : [ofLink];
  for (const [from, to] of [
    [a, b],
    [b, a],
  ]) {
    const ports = world.hosts[from].nics.filter((nic) => nic.network === network);
    if (ports.every(({ link }) => link === 'down')) since.push(Math.max(...ports.map((nic) => nic.since)));
    for (const one of world.hosts[from].cuts) if (isOn(one, to, network)) since.push(one.since);
  }
  return since.length === 0 ? null : Math.min(...since);
};

/** Updates a host's links on a network from the state of its adapters and the switch. */
const updateLinks = (ctx: Ctx, host: HostId, network: NetworkId): void => {
  const { down } = ctx.world.networks[network];
  const edited = ctx.edit('hosts', host);
  for (const nic of edited.nics) {
    const link = nic.failed || down ? 'down' : 'up';
    if (nic.network !== network || nic.link === link) continue;
    nic.link = link;
    nic.since = ctx.world.now;
  }
  const ports = edited.nics.filter(({ purpose }) => purpose === 'guest');
  const linked = ports.filter(({ link }) => link === 'up').length;
  edited.guestLink = ports.length === 0 || linked > 0;
  if (ports.some((port) => port.network === network)) noteCapacity(ctx.world as World, host, linked);
};

/** The ports of a host on a network, which are a team if there are several. */
export const teamOf = (world: ReadWorld, host: HostId, network: NetworkId) =>
  world.hosts[host].nics.filter((nic) => nic.network === network);

/**
 * Sets which adapters of a team have failed, by index. The host's connectivity changes only when the last link is lost
 * or the first returns.
 */
export const setAdapters = (
  ctx: Ctx,
  host: HostId,
  network: NetworkId,
  failed: (place: number) => boolean,
  cause: CauseId,
): void => {
  const linked = () => teamOf(ctx.world, host, network).filter(({ link }) => link === 'up').length;
  const before = linked();
  const team = ctx.edit('hosts', host).nics.filter((nic) => nic.network === network);
  team.forEach((nic, place) => (nic.failed = failed(place)));
  updateLinks(ctx, host, network);
  const left = linked();
  if (left === before) return;
  const staysConnected = left > 0 && before > 0;
  const eventName =
    left < before
      ? staysConnected
        ? 'adapterLost'
        : 'linkLost'
      : staysConnected
        ? 'adapterReturned'
        : 'linkReturned';
  ctx.emit(
    eventName,
    { host, network },
    { ...(staysConnected && { data: { left, of: team.length } }), cause },
  );
};

/** One switch represents a whole network, so its failure takes down the link of every host on it. */
export const setSwitch = (ctx: Ctx, network: NetworkId, down: boolean, cause: CauseId): void => {
  ctx.edit('networks', network).down = down;
  for (const id in ctx.world.hosts) {
    const host = ctx.world.hosts[id].id;
    if (isPlugged(ctx.world, host, network)) updateLinks(ctx, host, network);
  }
  ctx.emit(down ? 'networkLost' : 'networkReturned', { network }, { cause });
};

/** Identifies a connection to cut or repair. */
export type CutEnds = Omit<NetworkCut, 'since'>;

const nameOf = (world: ReadWorld, host: HostId, { other, network }: CutEnds): string => {
  const who =
    other === null ? `the other ${world.hosts[host].esx ? 'hosts' : 'nodes'}` : world.hosts[other].name;
  return network === null ? who : `${who} on ${world.networks[network].name}`;
};

/** Emits a single event for several simultaneous cuts of one host. */
const emitPathChange = (
  ctx: Ctx,
  host: HostId,
  cuts: readonly CutEnds[],
  lost: boolean,
  cause: CauseId,
): void => {
  const others = listed(
    cuts.map((one) => nameOf(ctx.world, host, one)),
    Infinity,
  );
  ctx.emit(lost ? 'pathLost' : 'pathReturned', { host }, { data: { others }, cause });
};

export const cut = (ctx: Ctx, host: HostId, cuts: readonly CutEnds[], cause: CauseId): void => {
  ctx.edit('hosts', host).cuts.push(...cuts.map((one) => ({ ...one, since: ctx.world.now })));
  emitPathChange(ctx, host, cuts, true, cause);
};

export const repairCuts = (ctx: Ctx, host: HostId, cuts: readonly CutEnds[], cause: CauseId): void => {
  const kept = ctx.edit('hosts', host).cuts;
  for (const { other, network } of cuts) {
    const at = kept.findIndex((one) => one.other === other && one.network === network);
    if (at >= 0) kept.splice(at, 1);
  }
  emitPathChange(ctx, host, cuts, false, cause);
};

/** F-73: Returns why two hosts cannot open a live migration connection. An open connection is not affected. */
export const whyConnectionRefused = (
  world: ReadWorld,
  { from, to }: { from: HostId; to: HostId },
): string | null => {
  const host = [world.hosts[from], world.hosts[to]].find(({ refusesLive }) => refusesLive);
  return host ? `${host.name} ${LIVE_REFUSALS[host.refusesLive!]}` : null;
};
