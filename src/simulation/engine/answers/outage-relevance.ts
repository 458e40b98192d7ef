/**
 * Decides which events are relevant to an outage. An event has only one cause, so a chain can lead through another
 * virtual machine that happened to be first, and omit events that a reader needs.
 */
import { SIM_EVENTS, type SimEvent, type SimEventName } from '../../domain/events.ts';
import type { SimEventId, VmId } from '../../domain/ids.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';
import { chainOf, eventsSince } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';

const BOOTS: ReadonlySet<SimEventName> = new Set(['hostPoweredOn', 'hostBooted', 'hostStarted']);

/** Returns the events of a chain that are about a virtual machine in another role, or about its disk. */
const ofOthers = ({ vms, groups, resources }: World, vm: VmId, chain: readonly SimEvent[]): SimEvent[] => {
  const { group: own } = vms[vm];
  const isOther = ({ kind, ids }: SimEvent): boolean => {
    // A fault or action counts as a cause whichever machine it hit, and a machine may have waited for another to be ready.
    if (SIM_EVENTS[kind].area === 'order' || kind === 'applicationReady' || ids.vm === vm) return false;
    if (ids.vm) return own === null || vms[ids.vm]?.group !== own;
    return ids.group !== own && !!ids.group && !!groups[ids.group]?.resources.some((id) => resources[id].vm);
  };
  const others: SimEvent[] = [];
  for (const event of chain)
    if (isOther(event) || (SIM_EVENTS[event.kind].area === 'disk' && event.cause === others.at(-1)?.id))
      others.push(event);
  return others;
};

/** Returns the events in which another side kept quorum while this side lost it. */
const keptElsewhere = ({ history }: World, causes: readonly SimEvent[]): SimEvent[] => {
  const lost = causes.find(({ kind }) => kind === 'quorumLost');
  const regroup = lost && causes.findLast(({ kind, id }) => kind === 'regroupStarted' && id < lost.id);
  if (!regroup) return [];
  return eventsSince(history, regroup.id).filter(
    ({ kind, ids, at }) =>
      kind === 'quorumKept' &&
      ids.cluster === lost.ids.cluster &&
      ids.component !== lost.ids.component &&
      at <= lost.at,
  );
};

/** The repair of a LUN matters only if the virtual machine or a witness is on it. */
const isOfOtherLun = ({ vms, clusters, resources }: World, vm: VmId, { kind, ids: { lun } }: SimEvent) =>
  kind === 'faultHealed' &&
  lun !== undefined &&
  !vms[vm].luns.includes(lun) &&
  !Object.values(clusters).some(({ witness }) => witness !== null && resources[witness].lun === lun);

const repairsFault = (repair: SimEvent, fault: SimEvent): boolean =>
  repair.id > fault.id &&
  repair.data?.kind === faultOf(fault) &&
  repair.data?.subject === fault.data?.subject;

/** The events that take a pool volume offline. The events of its virtual machines say only that it is unreachable. */
const POOL_LOSSES: ReadonlySet<SimEventName> = new Set([
  'poolQuorumLost',
  'poolVolumeDetached',
  'poolVolumeLost',
]);

type Events = Record<'causes' | 'planned' | 'back' | 'repairs' | 'own' | 'during', readonly SimEvent[]>;

/**
 * Returns the events to add (`related`) and to hide (`unrelated`). `planned` is the chain that began planned downtime;
 * a failure's chain is never shortened.
 */
export const relevanceOf = (
  world: World,
  vm: VmId,
  { causes, planned, back, repairs, own, during }: Events,
): { related: SimEvent[]; unrelated: SimEventId[] } => {
  if (!Object.hasOwn(world.vms, vm)) return { related: [], unrelated: [] };
  const { group, luns } = world.vms[vm];
  const passed = ofOthers(world, vm, back);
  const kinds = new Set(passed.map(({ kind }) => kind));
  const host = own.findLast(({ ids }) => ids.host)?.ids.host;
  const elsewhere = keptElsewhere(world, causes);
  const kept = [...causes, ...elsewhere, ...back].filter(({ kind }) => kind === 'quorumKept');
  const failedMove = own.find(({ kind }) => kind === 'migrationFailed');
  const isRelated = (event: SimEvent): boolean => {
    const { id, kind, ids } = event;
    if (BOOTS.has(kind)) return ids.host === host;
    if (kind === 'faultHealed') return causes.some((it) => repairsFault(event, it));
    if (kind === 'groupTakenOver') return ids.group === group;
    if (POOL_LOSSES.has(kind))
      return luns.some((lun) => (ids.lun ? ids.lun === lun : ids.array === world.luns[lun].array));
    if (kind === 'nodePaused') return failedMove !== undefined && id < failedMove.id;
    // The vote count in `quorumKept` omits a witness whose owner was lost.
    if (kind === 'witnessClaimed' || kind === 'witnessReady')
      return kept.some((it) => chainOf(world.history, id).includes(it));
    return ids.group === group && !ids.vm && kinds.has(kind);
  };
  const idle = repairs.filter((event) => isOfOtherLun(world, vm, event) && !back.includes(event));
  return {
    related: [...elsewhere, ...during.filter(isRelated)],
    unrelated: [...ofOthers(world, vm, planned), ...passed, ...idle].map(({ id }) => id),
  };
};
