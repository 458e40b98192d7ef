/** The action that gives a host another network port. */
import { HOST_LIMITS, nameAfter } from '../../../domain/hosts/new-host.ts';
import type { HostId, NetworkId } from '../../../domain/ids.ts';
import type { Nic } from '../../../domain/records/hardware.ts';
import { can } from '../../../domain/versions/versions.ts';
import {
  accept,
  checkKnownHost,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { addNetworkLinks } from '../../hardware/links.ts';
import { hasLink, isPlugged, teamOf } from '../../hardware/network.ts';
import { pathsChanged } from '../../hardware/storage-changes.ts';
import { capacityKey, FORGOTTEN, noteCapacity } from '../../kernel/activity-log.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import type { World } from '../../kernel/world.ts';
import { newNic } from '../../records/hardware.ts';
import { completeStep } from '../../vmm/job.ts';

const networkForGuests = (world: ReadWorld, host: HostId): NetworkId | undefined => {
  const all = Object.values(world.networks).filter(({ purpose }) => purpose === 'guest');
  return (all.find(({ id }) => isPlugged(world, host, id)) ?? all.at(0))?.id;
};

/**
 * If the datacenter file lists no ports, the host implicitly has all it needs. Adding a first port would take those
 * away.
 */
const checkCanTake = (world: ReadWorld, id: HostId, to: NetworkId): CheckResult => {
  if (!Object.hasOwn(world.networks, to)) return refuse('unknown-network', 'network', { id: to });
  const { name: host, nics, fabric } = world.hosts[id];
  const { name: network, purpose, down } = world.networks[to];
  if (nics.every((nic) => nic.network === null)) return refuse('adapters-not-listed', 'host', { host });
  if (nics.length >= HOST_LIMITS.adapters)
    return refuse('too-many-adapters', 'host', { host, most: HOST_LIMITS.adapters });
  if (purpose === 'storage' && !(fabric.startsWith('iscsi') && nics.some((nic) => nic.purpose === purpose)))
    return refuse('adapter-without-iscsi', 'network', { host, network });
  return down || (isPlugged(world, id, to) && !hasLink(world, id, to))
    ? refuse('adapter-without-link', 'network', { host, network })
    : null;
};

/**
 * Builds the new port. It joins the team of the last port on its network, and gets the network's subnet in the host's
 * site.
 */
const portOn = (world: ReadWorld, id: HostId, network: NetworkId): Nic => {
  const { nics, site } = world.hosts[id];
  const last = teamOf(world, id, network).at(-1);
  const neighbor = Object.values(world.hosts).find(
    (it) => it.site === site && isPlugged(world, it.id, network),
  );
  const { subnet = null } = last ?? (neighbor && teamOf(world, neighbor.id, network)[0]) ?? {};
  const { name: defaultName, purpose } = world.networks[network];
  const taken = nics.map(({ name }) => name);
  const name =
    last || taken.includes(defaultName) ? nameAfter(last?.name ?? defaultName, taken) : defaultName;
  const session = purpose === 'storage' && world.hosts[id].lacks ? 'none' : undefined;
  return newNic({ name, purpose, network, team: last?.team ?? null, subnet, since: world.now, session });
};

/**
 * Logs the new guest port. Before the log's first entry, charts assume all current ports, so the old count is recorded
 * first.
 */
const noteGuestPort = (ctx: Ctx, id: HostId): void => {
  const world = ctx.world as World;
  const ports = world.hosts[id].nics.filter(({ purpose }) => purpose === 'guest');
  const log = (world.series[capacityKey(id)] ??= []);
  if (log[0] !== 0 && log[1] !== FORGOTTEN) log.unshift(0, ports.length - 1);
  noteCapacity(world, id, ports.filter(({ link }) => link === 'up').length);
  ctx.edit('hosts', id).guestLink = true;
};

const showToCluster = (ctx: Ctx, host: HostId, network: NetworkId): void => {
  const { cluster } = ctx.world.hosts[host];
  if (cluster === null) return;
  const { networks, os } = ctx.edit('clusters', cluster);
  if (!networks.includes(network)) networks.push(network);
  if (can(os, 'liveMigration')) addNetworkLinks(ctx.world as World, host);
};

export const addHostAdapter: CommandRule<'addHostAdapter'> = (ctx, { host, network: chosen }) => {
  const { world } = ctx;
  const unknown = checkKnownHost(world, host, 'host');
  if (unknown) return unknown;
  const network = chosen ?? networkForGuests(world, host);
  if (!network) return refuse('no-network-for-guests', 'network', {});
  const refusal = checkCanTake(world, host, network);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'addHostAdapter', { host });
  const port = portOn(world, host, network);
  ctx.edit('hosts', host).nics.push(port);
  if (port.purpose === 'guest') noteGuestPort(ctx, host);
  showToCluster(ctx, host, network);
  const data = { ports: teamOf(world, host, network).length };
  const eventId = ctx.emit('adapterAdded', { host, network }, { data, cause });
  if (port.purpose === 'storage') pathsChanged(ctx, host, eventId);
  completeStep(ctx, job, eventId);
  return { ok: true, value: { job } };
};
