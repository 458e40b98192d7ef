/** The action that adds a host. */
import type { HostOptions } from '../../../domain/actions/infrastructure.ts';
import { OS_NAMES } from '../../../domain/versions/cluster-os.ts';
import { FAULT_CATALOGUE } from '../../../domain/faults.ts';
import { parentMB } from '../../../domain/hosts/memory.ts';
import type { CauseId, HostGroupId, HostId, NetworkId } from '../../../domain/ids.ts';
import { editionIn } from '../../../domain/versions/limits.ts';
import { nameKey } from '../../../domain/names.ts';
import { HOST_LIMITS, maxHostCpus, maxHostMB, osLike } from '../../../domain/hosts/new-host.ts';
import { formatMB } from '../../../../lib/format/format.ts';
import type { Args } from '../../../protocol/commands.ts';
import { buildHost, type HostDesign } from '../../build/hardware.ts';
import { isSiteDark } from '../../hardware/site-power.ts';
import { versionOn } from '../../hardware/version.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { recordSeriesValue } from '../../kernel/series.ts';
import type { World } from '../../kernel/world.ts';
import { completeStep } from '../../vmm/job.ts';
import { checkHasCapacityFor, checkKnownHostGroup } from './host-groups.ts';
import {
  accept,
  checkRange,
  checkKnownHost,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';

type Host = ReadWorld['hosts'][string];

/** Hosts and clusters are computers of one domain, so no two of them have the same name. */
export const checkNewComputer = (world: ReadWorld, name: string): CheckResult => {
  const hosts = Object.values(world.hosts);
  const clusters = [...Object.values(world.clusters), ...hosts.flatMap(({ newCluster }) => newCluster ?? [])];
  const hasIt = (other: { name: string }) => nameKey(other.name) === nameKey(name);
  const host = hosts.find(hasIt);
  const other = host ?? clusters.find(hasIt);
  return other
    ? refuse('computer-name-taken', 'name', { what: host ? 'host' : 'cluster', name: other.name })
    : null;
};

/**
 * Builds adapters by copying those of the host `like`. An additional adapter gets the team and subnet of the last one
 * on its network.
 */
const adaptersOn = (world: ReadWorld, networks: readonly NetworkId[], like: Host): HostDesign['nics'] =>
  networks.map((network, i) => {
    const place = networks.slice(0, i).filter((other) => other === network).length;
    const others = like.nics.filter((nic) => nic.network === network);
    const { name, purpose } = world.networks[network];
    const { team = null, subnet = null } = others.at(place) ?? others.at(-1) ?? {};
    return {
      name: others.at(place)?.name ?? (place === 0 ? name : `${name} #${place + 1}`),
      purpose,
      network,
      team,
      subnet,
    };
  });

/** Returns the new host's design: the hardware of the host `like`, without its faults, overridden by `args`. */
export const newHostHardware = (
  world: ReadWorld,
  args: Pick<Args<'addHost'>, 'name'> & Partial<HostOptions>,
  like: Host,
) => {
  const likeOs = osLike(like, Object.values(world.clusters));
  const os = args.os ?? likeOs;
  const fabric = args.fabric ?? like.fabric;
  return {
    name: args.name,
    model: args.model ?? like.model,
    os,
    edition: args.edition ?? like.edition,
    install: args.install ?? like.install,
    coreSavesMemory: like.coreSavesMemory,
    ramMB: args.ramMB ?? like.ramMB,
    logicalCpus: args.logicalCpus ?? Math.min(like.logicalCpus, maxHostCpus(os)),
    logo: args.logo ?? like.logo,
    cpu: like.cpu,
    site: like.site,
    processorUpdate: like.processorUpdate,
    fabric,
    ...(os === likeOs && { powerPlan: like.powerPlan, mpio: fabric === like.fabric ? like.mpio : null }),
    ...(like.shutdownGraceIsSet && { shutdownGraceMs: like.shutdownGraceMs }),
    nics: !args.adapters
      ? like.nics.map(({ name, purpose, network, team, subnet }) => ({
          name,
          purpose,
          network,
          team,
          subnet,
        }))
      : adaptersOn(world, args.adapters, like),
    power: 'on',
  } satisfies HostDesign;
};

/** Checks the design against the limits of its version and edition. The minimum memory is what Windows itself needs. */
const checkSupported = ({
  ramMB,
  logicalCpus,
  nics,
  os,
  edition,
  ...parent
}: ReturnType<typeof newHostHardware>): CheckResult =>
  checkRange('ramMB', `The memory in MB with the ${editionIn(edition, os)} edition`, ramMB, [
    parentMB(parent),
    maxHostMB(edition, os),
  ]) ??
  checkRange('logicalCpus', `The number of logical processors with ${OS_NAMES[os]}`, logicalCpus, [
    1,
    maxHostCpus(os),
  ]) ??
  checkRange('adapters', 'The number of adapters', nics.length, [0, HOST_LIMITS.adapters]);

const checkKnownNetworks = (world: ReadWorld, networks: readonly NetworkId[]): CheckResult => {
  const id = networks.find((network) => !Object.hasOwn(world.networks, network));
  return id === undefined ? null : refuse('unknown-network', 'adapters', { id });
};

/** Adds the host, with the update level and reserves of the host `like`. */
export const installHost = (
  ctx: Ctx,
  design: HostDesign,
  like: Host,
  hostGroup: HostGroupId | null,
): HostId => {
  const world = ctx.world as World;
  const host = buildHost(world, design);
  ctx.add('hosts', world.hosts[host]);
  const { updateLevel, reserves } = like;
  Object.assign(ctx.edit('hosts', host), { hostGroup, updateLevel, reserves: reserves && { ...reserves } });
  recordSeriesValue(world, `memory|${host}`, 0);
  return host;
};

export const emitAdded = (ctx: Ctx, host: HostId, cause: CauseId): CauseId => {
  const { model, ramMB, edition, install } = ctx.world.hosts[host];
  const os = versionOn(ctx.world, host);
  const hardware = `${model} with ${formatMB(ramMB)} of memory and ${OS_NAMES[os]} ${editionIn(edition, os)} (${install})`;
  return ctx.emit('hostAdded', { host }, { data: { hardware }, cause });
};

export const addHost: CommandRule<'addHost'> = (ctx, args) => {
  const { world } = ctx;
  const like = args.like ?? Object.values(world.hosts).at(-1)!.id;
  const unusable =
    checkNewComputer(world, args.name) ??
    checkKnownHost(world, like, 'like') ??
    checkKnownNetworks(world, args.adapters ?? []) ??
    checkKnownHostGroup(world, args.hostGroup, 'hostGroup') ??
    checkHasCapacityFor(world, 'hosts') ??
    (isSiteDark(world, world.hosts[like].site)
      ? refuse('host-has-no-power', 'name', {
          host: args.name,
          fault: FAULT_CATALOGUE[isSiteDark(world) ? 'sitePowerLoss' : 'siteLoss'].label,
        })
      : null);
  if (unusable) return unusable;
  const design = newHostHardware(world, args, world.hosts[like]);
  const unsupported = checkSupported(design);
  if (unsupported) return unsupported;
  const host = installHost(ctx, design, world.hosts[like], args.hostGroup);
  const { cause, job } = accept(ctx, 'addHost', { host });
  completeStep(ctx, job, emitAdded(ctx, host, cause));
  return { ok: true, value: { job } };
};
