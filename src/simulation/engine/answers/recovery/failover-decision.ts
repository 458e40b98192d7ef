/**
 * The rule for manual failover in Risks, Options and Years ahead: a fixed time after a site, an array or a standalone host
 * is lost, an administrator fails over to any copy, however far it lags.
 */
import type { Fault } from '../../../domain/faults.ts';
import type { ArrayId, HostId, LunId, SiteId, VmId } from '../../../domain/ids.ts';
import { stopOf } from '../../../domain/outages/freezes.ts';
import { isLocalDisks } from '../../../domain/storage/local-disks.ts';
import { MINUTE, type SimMs } from '../../../domain/units.ts';
import { figuresIn } from '../../business/figures/figures.ts';
import { replicationOf, sourcesIn } from '../../hardware/array-pair.ts';
import type { World } from '../../kernel/world.ts';
import { lunsOf, sourceArraysOf } from '../../manage/sites/scope.ts';
import { hasUsableReplica } from './replica-steps.ts';

/**
 * `site` is failed over to the copies of its arrays. `replicas`: the machines that the fault takes down while their
 * replicas survive.
 */
export type FailoverDecision = { afterMs: SimMs; site: SiteId | null; replicas: VmId[] };

const takesArray = ({ arrays }: World, fault: Fault, array: ArrayId): boolean => {
  if (fault.kind === 'siteLoss') return arrays[array].site === fault.site;
  if (fault.kind === 'controllerFailover') return fault.array === array && arrays[array].controllers === 1;
  return fault.kind === 'arrayDown' && fault.array === array;
};

/** `world` is the datacenter before the fault. Returns null if there is nothing to fail over to. */
export const decisionAfter = (world: World, fault: Fault): FailoverDecision | null => {
  const lostHost = fault.kind === 'nodePowerLoss' && world.hosts[fault.host].cluster === null && fault.host;
  const isLost = (luns: readonly LunId[], host: HostId) =>
    host === lostHost || luns.some((lun) => takesArray(world, fault, world.luns[lun].array));
  const replicas = (world.nextId.replica === undefined ? [] : Object.values(world.vms)).flatMap(
    ({ id, luns, lastHost, replica }) =>
      replica &&
      isLost(luns, lastHost) &&
      !isLost(replica.machine.luns, replica.host) &&
      hasUsableReplica(world, id)
        ? id
        : [],
  );
  // Either end counts, because the cluster may have reversed the replication earlier in the year.
  const array = sourcesIn(world)
    .flatMap((id) => [id, replicationOf(world, id).to])
    .find((id) => takesArray(world, fault, id));
  if (array === undefined && replicas.length === 0) return null;
  const isOfHost = lostHost || (fault.kind === 'arrayDown' && isLocalDisks(world.arrays[fault.array]));
  const minutes = figuresIn(world)[isOfHost ? 'standbyMinutes' : 'siteDecisionMinutes'];
  return { afterMs: Math.round(minutes * MINUTE), site: array ? world.arrays[array].site : null, replicas };
};

/** Returns the arrays of a site whose replication is not suspended. */
export const copiedIn = (world: World, site: SiteId | null): ArrayId[] =>
  site === null ? [] : sourceArraysOf(world, site, null).filter((id) => !replicationOf(world, id).suspended);

/** Returns the arguments of the site failover, or null if no role is waiting for one, as after an automatic takeover. */
export const siteFailoverOf = (world: World, site: SiteId | null) => {
  const waits = (vm: VmId) => world.vms[vm].group !== null && stopOf(world.vms[vm])?.planned === false;
  return site !== null && lunsOf(world, copiedIn(world, site)).some((lun) => world.luns[lun].vms.some(waits))
    ? { site, to: null, forced: true, updateDns: true }
    : null;
};
