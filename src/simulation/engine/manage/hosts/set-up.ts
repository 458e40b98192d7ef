/** The actions that set up a bare host (R-1950 to R-1953). All of them take effect immediately. */
import type { SetupJob } from '../../../domain/actions/setup.ts';
import { lacks, type HostPart } from '../../../domain/hosts/bare.ts';
import type { CauseId, HostId, NetworkId } from '../../../domain/ids.ts';
import { nameKey } from '../../../domain/names.ts';
import type { Nic } from '../../../domain/records/hardware.ts';
import { isApart } from '../../../domain/sites/reach.ts';
import { sessionPorts } from '../../../domain/storage/fabrics.ts';
import { virtualNetworkName } from '../../../domain/terms/vmm-names.ts';
import {
  accept,
  checkKnownHost,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { serves } from '../../hardware/lun-access.ts';
import { pathsChanged } from '../../hardware/storage-changes.ts';
import { replug } from '../../hyperv/virtual-machine.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { completeStep } from '../../vmm/job.ts';
import { checkPoweredOn } from './nodes.ts';

const PARTS = {
  clustering: { what: 'Failover Clustering', fact: 'clusteringInstalled' },
  multipath: { what: 'Multipath I/O', fact: 'multipathInstalled' },
  switch: { what: 'a virtual switch', fact: 'virtualSwitchCreated' },
  initiator: { what: 'a running iSCSI service', fact: 'iscsiServiceStarted' },
  claim: { what: 'MPIO for iSCSI', fact: 'iscsiDisksClaimed' },
} as const;

const checkResponds = (world: ReadWorld, host: HostId): CheckResult =>
  checkKnownHost(world, host, 'host') ?? checkPoweredOn(world, host);

const checkLacksAny = (
  world: ReadWorld,
  id: HostId,
  parts: readonly HostPart[],
  field = 'host',
): CheckResult =>
  parts.some((part) => lacks(world.hosts[id], part))
    ? null
    : refuse('already-set-up', field, {
        name: world.hosts[id].name,
        what: parts.map((part) => PARTS[part].what).join(' and '),
      });

const checkHasMultipath = (world: ReadWorld, id: HostId, field: string): CheckResult =>
  lacks(world.hosts[id], 'multipath')
    ? refuse('feature-missing', field, { host: world.hosts[id].name, feature: PARTS.multipath.what })
    : null;

/** Runs the job that adds those of `parts` that the host lacks. `finish` gets the event of the last one. */
const setUp = (
  ctx: Ctx,
  kind: SetupJob,
  { host, parts }: { host: HostId; parts: readonly HostPart[] },
  finish?: (cause: CauseId) => void,
) => {
  const { cause, job } = accept(ctx, kind, { host });
  const edited = ctx.edit('hosts', host);
  const added = parts.filter((part) => lacks(edited, part));
  edited.lacks = edited.lacks?.filter((part) => !added.includes(part));
  const eventId = added.map((part) => ctx.emit(PARTS[part].fact, { host }, { cause })).at(-1) ?? cause;
  finish?.(eventId);
  completeStep(ctx, job, eventId);
  return { ok: true as const, value: { job } };
};

export const installFeatures: CommandRule<'installFeatures'> = (ctx, { host, ...chosen }) => {
  const { world } = ctx;
  const parts = (['clustering', 'multipath'] as const).filter((part) => chosen[part]);
  return (
    checkResponds(world, host) ??
    (parts.length === 0
      ? refuse('no-feature-chosen', 'clustering', { host: world.hosts[host].name })
      : checkLacksAny(world, host, parts)) ??
    setUp(ctx, 'installFeatures', { host, parts })
  );
};

const switchNameIn = (world: ReadWorld): string => virtualNetworkName(Object.values(world.networks));
const guestNetworkIn = (world: ReadWorld) =>
  Object.values(world.networks).find(({ purpose }) => purpose === 'guest');

/** The simulation has one virtual network, which the first switch names. Windows would accept another name, and fail at the first move. */
const checkMayName = (world: ReadWorld): CheckResult => {
  const other = Object.values(world.hosts).find((host) => !lacks(host, 'switch'));
  if (other) return refuse('switch-name-differs', 'name', { other: other.name, name: switchNameIn(world) });
  return guestNetworkIn(world) ? null : refuse('no-network-for-guests', 'name', {});
};

export const createVirtualSwitch: CommandRule<'createVirtualSwitch'> = (ctx, { host, name }) => {
  const { world } = ctx;
  const isNewName = name !== null && nameKey(name) !== nameKey(switchNameIn(world));
  return (
    checkResponds(world, host) ??
    checkLacksAny(world, host, ['switch']) ??
    (isNewName ? checkMayName(world) : null) ??
    setUp(ctx, 'createVirtualSwitch', { host, parts: ['switch'] }, (cause) => {
      if (isNewName) ctx.edit('networks', guestNetworkIn(world)!.id).switchName = name;
      ctx.edit('hosts', host).guestNetwork = !Object.values(world.faults).some(
        ({ fault }) => fault.kind === 'virtualNetworkMissing' && fault.host === host,
      );
      replug(ctx, host, cause);
    })
  );
};

const isOnNetwork = (network: NetworkId | null) => (nic: Readonly<Nic>) =>
  nic.purpose === 'storage' && (network === null || nic.network === network);

const checkUsesIscsi = (world: ReadWorld, id: HostId, network: NetworkId | null = null): CheckResult => {
  const { name: host, fabric, nics } = world.hosts[id];
  if (!fabric.startsWith('iscsi')) return refuse('no-iscsi-port', 'host', { host, network: 'any network' });
  if (network === null || nics.some(isOnNetwork(network))) return null;
  return Object.hasOwn(world.networks, network)
    ? refuse('no-iscsi-port', 'network', { host, network: world.networks[network].name })
    : refuse('unknown-network', 'network', { id: network });
};

export const startIscsiService: CommandRule<'startIscsiService'> = (ctx, { host }) =>
  checkResponds(ctx.world, host) ??
  checkUsesIscsi(ctx.world, host) ??
  checkLacksAny(ctx.world, host, ['initiator']) ??
  setUp(ctx, 'startIscsiService', { host, parts: ['initiator'] });

export const claimIscsiDisks: CommandRule<'claimIscsiDisks'> = (ctx, { host }) =>
  checkResponds(ctx.world, host) ??
  checkUsesIscsi(ctx.world, host) ??
  checkLacksAny(ctx.world, host, ['claim']) ??
  checkHasMultipath(ctx.world, host, 'host') ??
  setUp(ctx, 'claimIscsiDisks', { host, parts: ['claim'] }, (cause) => pathsChanged(ctx, host, cause));

const checkReachesTarget = (world: ReadWorld, id: HostId, ports: readonly Readonly<Nic>[]): CheckResult => {
  const host = world.hosts[id];
  const hasTarget = Object.values(world.arrays).some((array) => serves(array) && !isApart(host, array));
  const dead = ports.find(({ link, session }) => session === 'none' && (link === 'down' || !hasTarget));
  return dead ? refuse('target-not-reached', 'network', { host: host.name, adapter: dead.name }) : null;
};

/**
 * Connects the host's iSCSI sessions, starting the service first, like the iSCSI Initiator in Control Panel. An
 * existing session can be made persistent.
 */
export const connectIscsi: CommandRule<'connectIscsi'> = (ctx, { host, network, multipath, persistent }) => {
  const { world } = ctx;
  const unusable = checkResponds(world, host) ?? checkUsesIscsi(world, host, network);
  if (unusable) return unusable;
  const isChanged = (nic: Readonly<Nic>) =>
    isOnNetwork(network)(nic) && (nic.session === 'none' || (persistent && nic.session === 'temporary'));
  const ports = world.hosts[host].nics.filter(isChanged);
  if (ports.length === 0 && !(multipath && lacks(world.hosts[host], 'claim')))
    return refuse('already-set-up', network ? 'network' : 'host', {
      name: world.hosts[host].name,
      what: network ? 'an iSCSI session on this network' : 'all of its iSCSI sessions',
    });
  return (
    (multipath ? checkHasMultipath(world, host, 'multipath') : null) ??
    checkReachesTarget(world, host, ports) ??
    setUp(
      ctx,
      'connectIscsi',
      { host, parts: multipath ? ['initiator', 'claim'] : ['initiator'] },
      (cause) => {
        const edited = ctx.edit('hosts', host);
        for (const port of edited.nics.filter(isChanged))
          if (persistent) delete port.session;
          else port.session = 'temporary';
        const data = { sessions: sessionPorts(edited).length };
        pathsChanged(ctx, host, ctx.emit('iscsiConnected', { host }, { data, cause }));
      },
    )
  );
};
