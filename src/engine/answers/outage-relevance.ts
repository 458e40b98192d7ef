/**
 * An event has only one cause. So a chain can lead through another virtual machine that happened to be first, and miss
 * what a reader needs to follow it.
 */
import { FACTS, type Fact, type FactName } from '../../domain/facts.ts';
import type { FactId, VmId } from '../../domain/ids.ts';
import { chainOf, factsSince } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';

const BOOTS: ReadonlySet<FactName> = new Set(['hostPoweredOn', 'hostBooted', 'hostStarted']);

/** Returns the events of a chain that are about a virtual machine in another role, or about its disk. */
const ofOthers = ({ vms, groups, resources }: World, vm: VmId, chain: readonly Fact[]): Fact[] => {
  const { group: own } = vms[vm];
  const isOther = ({ kind, ids }: Fact): boolean => {
    // A fault or an action is a cause on any machine, and a machine can have waited for another one to be ready.
    if (FACTS[kind].area === 'order' || kind === 'applicationReady' || ids.vm === vm) return false;
    if (ids.vm) return own === null || vms[ids.vm]?.group !== own;
    return ids.group !== own && !!ids.group && !!groups[ids.group]?.resources.some((id) => resources[id].vm);
  };
  const others: Fact[] = [];
  for (const fact of chain)
    if (isOther(fact) || (FACTS[fact.kind].area === 'disk' && fact.cause === others.at(-1)?.id))
      others.push(fact);
  return others;
};

/** A side that loses quorum can leave the cluster running on the other one. */
const keptElsewhere = ({ history }: World, causes: readonly Fact[]): Fact[] => {
  const lost = causes.find(({ kind }) => kind === 'quorumLost');
  const regroup = lost && causes.findLast(({ kind, id }) => kind === 'regroupStarted' && id < lost.id);
  if (!regroup) return [];
  return factsSince(history, regroup.id).filter(
    ({ kind, ids, at }) =>
      kind === 'quorumKept' &&
      ids.cluster === lost.ids.cluster &&
      ids.component !== lost.ids.component &&
      at <= lost.at,
  );
};

/** The repair of a LUN matters only if the virtual machine or a witness is on it. */
const isOfOtherLun = ({ vms, clusters, resources }: World, vm: VmId, { kind, ids: { lun } }: Fact) =>
  kind === 'faultHealed' &&
  lun !== undefined &&
  !vms[vm].luns.includes(lun) &&
  !Object.values(clusters).some(({ witness }) => witness !== null && resources[witness].lun === lun);

type Events = Record<'causes' | 'planned' | 'back' | 'repairs' | 'own' | 'during', readonly Fact[]>;

/** `planned` is the chain with which planned downtime began. That of a failure is never shortened. */
export const relevanceOf = (
  world: World,
  vm: VmId,
  { causes, planned, back, repairs, own, during }: Events,
): { related: Fact[]; unrelated: FactId[] } => {
  if (!Object.hasOwn(world.vms, vm)) return { related: [], unrelated: [] };
  const { group } = world.vms[vm];
  const passed = ofOthers(world, vm, back);
  const kinds = new Set(passed.map(({ kind }) => kind));
  const host = own.findLast(({ ids }) => ids.host)?.ids.host;
  const kept = back.filter(({ kind }) => kind === 'quorumKept');
  const failedMove = own.find(({ kind }) => kind === 'migrationFailed');
  const isRelated = ({ id, kind, ids }: Fact): boolean => {
    if (BOOTS.has(kind)) return ids.host === host;
    if (kind === 'nodePaused') return failedMove !== undefined && id < failedMove.id;
    // The votes with which quorum was kept leave out a witness whose owner was lost.
    if (kind === 'witnessClaimed' || kind === 'witnessReady')
      return kept.some((it) => chainOf(world.history, id).includes(it));
    return ids.group === group && !ids.vm && kinds.has(kind);
  };
  const idle = repairs.filter((fact) => isOfOtherLun(world, vm, fact) && !back.includes(fact));
  return {
    related: [...keptElsewhere(world, causes), ...during.filter(isRelated)],
    unrelated: [...ofOthers(world, vm, planned), ...passed, ...idle].map(({ id }) => id),
  };
};
