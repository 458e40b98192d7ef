/**
 * What keeps clusters and virtual machines down now. Nothing here changes the datacenter.
 *
 * It calls the checks with which the rules form a cluster, join it, mount a LUN and start a virtual machine, and never
 * looks at what began an outage. The result is data, which frames carry whenever it changes. `domain/diagnosis/` puts it
 * into words for the console, the report, the API and the command line.
 */
import { HEALTHY, type Diagnosis } from '../../../domain/diagnosis.ts';
import type { ClusterId, LunId, VmId } from '../../../domain/ids.ts';
import { same } from '../../../domain/same.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { Changed } from '../../../protocol/frames.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { numberOf } from '../../kernel/world.ts';
import { diagnoseCluster, troubledClusters } from './clusters.ts';
import { blockedAmong, isHeld, stalledOn } from './machines.ts';

type Suspects = { clusters: readonly ClusterId[]; vms: Iterable<VmId>; luns: Iterable<LunId> };

const inOrder = <Id extends string>(ids: Iterable<Id>): Id[] =>
  [...ids].sort((a, b) => numberOf(a) - numberOf(b));

export const diagnoseAmong = (world: ReadWorld, { clusters, vms, luns }: Suspects): Diagnosis => ({
  clusters: clusters.map((id) => diagnoseCluster(world, id)),
  machines: blockedAmong(world, inOrder(vms)),
  stalled: stalledOn(world, inOrder(luns)),
});

export const unavailableIn = (world: ReadWorld): VmId[] =>
  allOf(world.vms).flatMap((vm) => (isServing(vm) ? [] : [vm.id]));

const heldIn = (world: ReadWorld): LunId[] =>
  allOf(world.luns).flatMap((lun) => (isHeld(lun) ? [lun.id] : []));

export const diagnose = (world: ReadWorld): Diagnosis =>
  diagnoseAmong(world, { clusters: troubledClusters(world), vms: unavailableIn(world), luns: heldIn(world) });

/** Frames leave out what is merely under way: windows see that in the records, and thousands may be migrating. */
export const forFrames = (diagnosis: Diagnosis): Diagnosis => ({
  ...diagnosis,
  machines: diagnosis.machines.filter(({ blocker }) => blocker.kind !== 'underWay'),
});

/** `changed` has all records that changed since the last call; null: any may have. */
export type Diagnoser = (world: ReadWorld, changed: Changed | null) => Diagnosis;

const keepIf = <Id>(ids: Set<Id>, id: Id, is: boolean): void => void (is ? ids.add(id) : ids.delete(id));

/**
 * Returns a function that gives the diagnosis for each frame, and the same object while nothing about it is different. It
 * follows the changes, so it never looks at a virtual machine or LUN that is healthy and stays so.
 */
export const createDiagnoser = (): Diagnoser => {
  let known: { vms: Set<VmId>; luns: Set<LunId> } | null = null;
  let last = HEALTHY;
  let told = 0;
  let seenAt = 0;
  return (world, changed) => {
    // A repair may only remove its fault, which is an event but no changed record.
    const hasNews = world.nextFact !== told;
    told = world.nextFact;
    const since = seenAt;
    seenAt = world.now;
    const isNew = changed === null || known === null;
    if (changed === null || known === null)
      known = { vms: new Set(unavailableIn(world)), luns: new Set(heldIn(world)) };
    for (const vm of changed?.vms ?? []) keepIf(known.vms, vm.id, !isServing(vm));
    for (const lun of changed?.luns ?? []) keepIf(known.luns, lun.id, isHeld(lun));
    for (const id of known.vms) keepIf(known.vms, id, Object.hasOwn(world.vms, id));
    for (const id of known.luns) keepIf(known.luns, id, Object.hasOwn(world.luns, id));
    const clusters = troubledClusters(world);
    if (clusters.length + known.vms.size + known.luns.size === 0) return (last = HEALTHY);
    const isStill = !isNew && !hasNews && Object.values(changed).every(({ length }) => length === 0);
    // Time alone moves the expected start of a stopped cluster, and lets a server outside begin to respond.
    const hasAged =
      last.clusters.some(({ stop }) => stop !== null) ||
      allOf(world.servers).some(({ reachableAt }) => since < reachableAt && reachableAt <= world.now);
    if (isStill && !hasAged) return last;
    const next = forFrames(diagnoseAmong(world, { clusters, ...known }));
    return (last = same(last, next) ? last : next);
  };
};
