/** The services of a datacenter: its own, or those that follow from the roles of its machines. */
import { GUEST_CLUSTERS } from '../../../domain/clusters/guest-clusters.ts';
import type { VmId } from '../../../domain/ids.ts';
import { servicesByRole, type Candidate } from '../../../domain/services/roles.ts';
import type { MemberId, Service } from '../../../domain/services/service.ts';
import type { Span } from '../../../domain/services/stretches.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { numberOf } from '../../kernel/world.ts';
import { readAll } from '../../kernel/small-tables.ts';

const ALWAYS: Span = { from: 0, to: Infinity };

/** A virtual machine counts from when it is first available, so a spare or a new one degrades nothing. */
export const lifeIn = (world: ReadWorld, member: MemberId): Span | null => {
  if (Object.hasOwn(world.guestClusters, member) || Object.hasOwn(world.servers, member)) return ALWAYS;
  if (!Object.hasOwn(world.vms, member)) return world.removed[member]?.served ?? null;
  const vm = world.vms[member];
  if (vm.outage === null && !isServing(vm)) return null;
  const from = world.outages.firstAvailable?.[vm.id];
  return from === undefined ? ALWAYS : { from, to: Infinity };
};

const machinesIn = (world: ReadWorld): Candidate[] => {
  const roles = new Map(Object.values(world.servers).map((server) => [server.vm, server.roles]));
  const present: Candidate[] = [];
  for (const { id, app, guest, load, guestCluster } of readAll(world.vms)) {
    const life = guestCluster === null ? lifeIn(world, id) : null;
    if (life) present.push({ id, life, app, guest, curve: load?.curve, roles: roles.get(id) });
  }
  const deleted = Object.entries(world.removed).flatMap(([id, { served }]) =>
    served ? { ...served, id: id as VmId, life: served } : [],
  );
  return [...present, ...deleted].sort((a, b) => numberOf(a.id) - numberOf(b.id));
};

const candidatesIn = (world: ReadWorld): Candidate[] => [
  ...Object.values(world.guestClusters).map(({ id, kind }) => ({
    id,
    life: ALWAYS,
    app: GUEST_CLUSTERS[kind].app,
  })),
  ...machinesIn(world),
  ...Object.values(world.servers).flatMap(({ id, vm, roles }) =>
    vm === null ? { id, life: ALWAYS, app: 'none' as const, roles } : [],
  ),
];

/** Including those that have ended (`until`), whose outages still count. */
export const servicesIn = (world: ReadWorld): Service[] =>
  world.services ?? servicesByRole(candidatesIn(world));

export const isPresent = ({ until }: Service): boolean => until === undefined;

export const presentServices = (world: ReadWorld): Service[] => servicesIn(world).filter(isPresent);
