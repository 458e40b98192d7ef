/** The actions on host groups. They change nothing but the tree, so they work whatever is down. */
import { ROOT_GROUP } from '../../../domain/hosts/host-groups.ts';
import type { HostGroupId, HostId, Ids } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import { nameKey } from '../../../domain/names.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { newHostGroup } from '../../records/hardware.ts';
import { completeStep } from '../../vmm/job.ts';
import {
  accept,
  checkKnownHost,
  refuse,
  checkKnownCluster,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';

/** The limits of a datacenter file. */
const LIMITS = { hosts: 1_000, clusters: 64, hostGroups: 256, guestClusters: 64 };

export const checkHasCapacityFor = (world: ReadWorld, kind: keyof typeof LIMITS, count = 1): CheckResult =>
  Object.keys(world[kind]).length + count <= LIMITS[kind]
    ? null
    : refuse('datacenter-full', 'name', {
        most: LIMITS[kind],
        what: kind.replace(/[A-Z]/, (letter) => ` ${letter.toLowerCase()}`),
      });

/** A null id means the root group, All Hosts. */
export const checkKnownHostGroup = (world: ReadWorld, id: HostGroupId | null, field: string): CheckResult =>
  id === null || Object.hasOwn(world.hostGroups, id) ? null : refuse('unknown-host-group', field, { id });

const nameOf = (world: ReadWorld, id: HostGroupId | null): string =>
  id === null ? ROOT_GROUP : world.hostGroups[id].name;

/** Checks that the name is unique. A rename may change only the capitalization. */
const checkNewName = (world: ReadWorld, name: string, renamed?: HostGroupId): CheckResult => {
  const others = Object.values(world.hostGroups).filter((it) => it.id !== renamed || it.name === name);
  const taken = [ROOT_GROUP, ...others.map((it) => it.name)].find(
    (other) => nameKey(other) === nameKey(name),
  );
  return taken === undefined ? null : refuse('host-group-name-taken', 'name', { name: taken });
};

const createHostGroup: CommandRule<'createHostGroup'> = (ctx, { name, parent }) => {
  const { world } = ctx;
  const refusal =
    checkKnownHostGroup(world, parent, 'parent') ??
    checkNewName(world, name) ??
    checkHasCapacityFor(world, 'hostGroups');
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'createHostGroup', { subject: name });
  ctx.add('hostGroups', newHostGroup({ id: `hostGroup:${ctx.newNumber('hostGroup')}`, name, parent }));
  completeStep(
    ctx,
    job,
    ctx.emit('hostGroupCreated', {}, { data: { name, parent: nameOf(world, parent) }, cause }),
  );
  return { ok: true, value: { job } };
};

const renameHostGroup: CommandRule<'renameHostGroup'> = (ctx, { hostGroup, name }) => {
  const { world } = ctx;
  const refusal = checkKnownHostGroup(world, hostGroup, 'hostGroup') ?? checkNewName(world, name, hostGroup);
  if (refusal) return refusal;
  const before = nameOf(world, hostGroup);
  const { cause, job } = accept(ctx, 'renameHostGroup', { subject: `${before} to ${name}` });
  ctx.edit('hostGroups', hostGroup).name = name;
  completeStep(ctx, job, ctx.emit('hostGroupRenamed', {}, { data: { before, name }, cause }));
  return { ok: true, value: { job } };
};

/** A host group and all host groups in it, the innermost first. */
const treeOf = (world: ReadWorld, id: HostGroupId): HostGroupId[] => [
  ...Object.values(world.hostGroups).flatMap((it) => (it.parent === id ? treeOf(world, it.id) : [])),
  id,
];

const checkHasNoHosts = (world: ReadWorld, id: HostGroupId): CheckResult => {
  const tree = new Set<HostGroupId | null>(treeOf(world, id));
  const members = Object.values(world.hosts)
    .filter(({ hostGroup }) => tree.has(hostGroup))
    .map((host) => (host.cluster === null ? host : world.clusters[host.cluster]));
  const content = listed([...new Set(members)].map(({ name }) => name));
  return content === ''
    ? null
    : refuse('host-group-not-empty', 'hostGroup', { hostGroup: nameOf(world, id), content });
};

const deleteHostGroup: CommandRule<'deleteHostGroup'> = (ctx, { hostGroup }) => {
  const { world } = ctx;
  const refusal = checkKnownHostGroup(world, hostGroup, 'hostGroup') ?? checkHasNoHosts(world, hostGroup);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'deleteHostGroup', { subject: nameOf(world, hostGroup) });
  const eventIds = treeOf(world, hostGroup).map((id) => {
    const name = nameOf(world, id);
    ctx.remove('hostGroups', id);
    return ctx.emit('hostGroupDeleted', {}, { data: { name }, cause });
  });
  completeStep(ctx, job, eventIds.at(-1)!);
  return { ok: true, value: { job } };
};

/** A host or a cluster, and the hosts that move with it. */
type Member = { name: string; on: Pick<Ids, 'host' | 'cluster'>; hosts: readonly HostId[] };

const move = (
  ctx: Ctx,
  kind: 'moveHost' | 'moveCluster',
  { name, on, hosts }: Member,
  to: HostGroupId | null,
) => {
  const unknown = checkKnownHostGroup(ctx.world, to, 'to');
  if (unknown) return unknown;
  const hostGroup = nameOf(ctx.world, to);
  if (ctx.world.hosts[hosts[0]].hostGroup === to) return refuse('same-host-group', 'to', { name, hostGroup });
  const { cause, job } = accept(ctx, kind, on, `${name} to ${hostGroup}`);
  for (const host of hosts) ctx.edit('hosts', host).hostGroup = to;
  completeStep(ctx, job, ctx.emit('hostGroupEntered', on, { data: { name, to: hostGroup }, cause }));
  return { ok: true, value: { job } } as const;
};

const checkStandsAlone = (world: ReadWorld, id: HostId): CheckResult => {
  const { name: host, cluster } = world.hosts[id];
  return cluster === null
    ? null
    : refuse('node-moves-with-cluster', 'host', { host, cluster: world.clusters[cluster].name });
};

const moveHost: CommandRule<'moveHost'> = (ctx, { host, to }) => {
  const refusal = checkKnownHost(ctx.world, host, 'host') ?? checkStandsAlone(ctx.world, host);
  if (refusal) return refusal;
  const { name } = ctx.world.hosts[host];
  return move(ctx, 'moveHost', { name, on: { host }, hosts: [host] }, to);
};

const moveCluster: CommandRule<'moveCluster'> = (ctx, { cluster, to }) => {
  const refusal = checkKnownCluster(ctx.world, cluster);
  if (refusal) return refusal;
  const { name, nodes } = ctx.world.clusters[cluster];
  const hosts = nodes.map((node) => ctx.world.nodes[node].host);
  return move(ctx, 'moveCluster', { name, on: { cluster }, hosts }, to);
};

export const hostGroupActions = { createHostGroup, renameHostGroup, deleteHostGroup, moveHost, moveCluster };
