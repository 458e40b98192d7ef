/** Invariants of time, shared links and storage. */
import type { InvariantCheck } from './check.ts';
import { vmHost, waitsForStorage } from '../../domain/machines/vm-status.ts';
import { reachesLun } from '../hardware/lun-access.ts';
import { stateFileMB } from '../hyperv/memory.ts';
import { policiesOf } from '../../domain/clusters/policies.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { pending } from '../kernel/queue.ts';
import type { World } from '../kernel/world.ts';

/** The next health check notices a removed disk; a group that is just going offline dismounts it a moment later. */
const POLL_MS = 5_000 + 2_000;

/** I-25, and the consistency of the kernel's queue, flows and links. */
export const timeInvariants: InvariantCheck = (world) => {
  const wrong: string[] = [];
  const queue = pending(world.queue);
  if (queue.some((due) => due.at < world.now)) wrong.push('I-25 an entry lies in the past');
  if (new Set(queue.map(({ seq }) => seq)).size !== queue.length)
    wrong.push('I-25 an entry would be processed twice');
  if (world.unsettledLinks.length > 0) wrong.push('links are not shared out at a settled instant');
  for (const flow of Object.values(world.flows)) {
    if (flow.rate <= 0 && !flow.stalled) wrong.push(`${flow.id} does not move`);
    for (const link of flow.links)
      if (!world.links[link].flows.includes(flow.id)) wrong.push(`${link} does not know ${flow.id}`);
  }
  for (const [key, link] of Object.entries(world.links)) {
    const rate = link.flows.reduce((sum, id) => sum + world.flows[id].rate, 0);
    if (rate > link.capacity * 1.000_001) wrong.push(`${key} carries more than it can`);
  }
  return wrong;
};

/** A plain LUN is mounted where the VM is; a shared volume is open there, or its I/O waits within the hold time. */
const isAccessible = (
  { kind, mountedOn, access }: World['luns'][string],
  on: string,
  now: number,
): boolean => {
  if (kind === 'plain') return mountedOn === on;
  const way = access.find(({ host }) => host === on);
  return way !== undefined && way.how !== 'lost' && (way.until === null || way.until > now);
};

/** Returns the health check interval of a LUN's disk resource. */
const pollMs = (world: World, { id, cluster }: World['luns'][string]): number => {
  const groups = cluster === null ? [] : world.clusters[cluster].groups;
  const disk = groups
    .flatMap((it) => world.groups[it].resources)
    .find((it) => world.resources[it].lun === id);
  if (!disk) return 0;
  const { looksAliveMs, isAliveMs } = policiesOf(world.resources[disk]);
  return Math.min(looksAliveMs, isAliveMs);
};

/** A node that is cut off, or in a regroup, keeps what it runs until that is decided. */
const isDecided = (world: World, on: string | null): boolean => {
  const node = on === null ? null : world.hosts[on].node;
  if (node === null) return true;
  const { component } = world.clusters[world.nodes[node].cluster];
  if (component === null) return false;
  const { members, phase } = world.components[component];
  return phase.kind === 'stable' && members.includes(node) && world.nodes[node].hungUntil === null;
};

/** Returns the size of a machine's files on a LUN: disks, checkpoint files, and memory unless it is off. */
const filesMB = (vm: World['vms'][string], lun: string): number => {
  const work = vm.fileWork;
  const memories = vm.checkpoints.reduce((sum, { memory }) => sum + (memory?.ramMB ?? 0), stateFileMB(vm));
  let sum = vm.luns[0] === lun ? memories : 0;
  vm.disks.forEach((disk, i) => {
    if (disk.lun !== lun) return;
    sum += disk.usedMB + (work === null || work.kind === 'create' ? 0 : (work.extra[i] ?? 0));
    for (const { files } of vm.checkpoints) sum += files[i];
  });
  return work?.kind === 'create' && work.adds.lun === lun ? sum + work.extra[0] : sum;
};

/** I-02, I-03, I-27, I-28: reservations and mounts. */
export const storage: InvariantCheck = (world) => {
  const wrong: string[] = [];
  for (const lun of Object.values(world.luns)) {
    const on = lun.mountedOn;
    if (on !== null && lun.reservedBy !== on && !lun.stolen)
      wrong.push(`I-02 ${lun.name} is mounted on ${world.hosts[on].name} without its reservation`);
    if (on !== null && !world.hosts[on].mounted.includes(lun.id))
      wrong.push(`I-02 ${world.hosts[on].name} does not know that ${lun.name} is mounted`);
    if (on !== null && world.hosts[on].power.kind !== 'on')
      wrong.push(`I-02 ${lun.name} is mounted on a host without power`);
    if (
      on !== null &&
      (lun.frozen === null) !== reachesLun(world as ReadWorld, on, lun) &&
      !lun.frozen?.removed
    )
      wrong.push(
        `I-03 the I/O of ${lun.name} is ${lun.frozen ? 'frozen with' : 'not frozen without'} a path`,
      );
    if (on === null && lun.frozen !== null) wrong.push(`I-03 ${lun.name} is frozen and mounted nowhere`);
    if (
      lun.frozen !== null &&
      isDecided(world, on) &&
      world.now > lun.frozen.until + POLL_MS &&
      world.now > lun.frozen.until + pollMs(world, lun)
    )
      wrong.push(`I-03 ${lun.name} is frozen beyond its hold time`);
    const min = lun.vms.reduce((sum, id) => sum + filesMB(world.vms[id], lun.id), 0);
    if (lun.usedMB > lun.sizeMB + 0.001 || min > lun.usedMB + 0.001)
      wrong.push(`I-27 ${lun.name} holds more than its size, or less than its files`);
    if (lun.kind === 'plain' && new Set(lun.vms.map((id) => world.vms[id].group)).size > 1)
      wrong.push(`I-28 ${lun.name} is shared by two groups`);
  }
  for (const { id, name, mounted } of Object.values(world.hosts))
    if (new Set(mounted).size !== mounted.length || mounted.some((lun) => world.luns[lun].mountedOn !== id))
      wrong.push(`I-02 ${name} counts a volume that is mounted elsewhere`);
  for (const vm of Object.values(world.vms)) {
    const on = vmHost(vm.phase);
    if (on === null || waitsForStorage(vm.phase)) continue;
    for (const lun of vm.luns)
      if (!isAccessible(world.luns[lun], on, world.now))
        wrong.push(
          `I-03 ${vm.name} is ${vm.phase.kind} on ${world.hosts[on].name} without ${world.luns[lun].name}`,
        );
  }
  return wrong;
};

/** A LUN is served by a controller that works, or waits for the other one, unless none is left. */
export const controllers: InvariantCheck = (world) =>
  Object.values(world.arrays).flatMap((array) => {
    const out = array.controllersOut;
    const left = array.controllers - out.length;
    const waits = array.stallUntil !== null && array.stallUntil >= world.now;
    const orphans = array.luns.some((lun) => out.includes(world.luns[lun].controller));
    const wrong: string[] = [];
    if (left > 0 && orphans && !waits) wrong.push(`F-20 ${array.name} has LUNs that no controller serves`);
    if (array.stallUntil !== null && (left !== 1 || out.length !== 1 || !waits))
      wrong.push(`F-20 ${array.name} waits for a controller that does not take over`);
    return wrong;
  });

/** I-29: a mounted disk is in the same group as the disk that holds its folder, and depends on it. */
export const mountPoints: InvariantCheck = (world) => {
  const mounted = Object.values(world.luns).filter(({ mountedUnder }) => mountedUnder !== null);
  if (mounted.length === 0) return [];
  const disks = Object.values(world.resources).filter(({ lun }) => lun !== null);
  return mounted.flatMap(({ id, name, mountedUnder }) =>
    disks.every(({ lun, group, dependsOn }) =>
      lun === id
        ? disks.some((root) => root.lun === mountedUnder && dependsOn.includes(root.id))
        : lun !== mountedUnder || disks.every((it) => it.lun !== id || it.group === group),
    )
      ? []
      : [`I-29 ${name} and the disk that it is mounted under are not in one group`],
  );
};
