/** Finds when a component was in use again, which can be long after its repair. */
import type { World } from '../kernel/world.ts';
import { WITNESS_LOSSES } from '../../domain/outages/outage-cause.ts';
import type { SimMs } from '../../domain/units.ts';
import type { ClusterId } from '../../domain/ids.ts';
import type { SimEvent } from '../../domain/events.ts';
import { warningsIn } from './diagnosis/warnings/warnings.ts';

const isWitnessBack = ({ kind }: SimEvent): boolean => kind === 'witnessClaimed' || kind === 'witnessReady';

export const isComeback = (it: SimEvent): boolean =>
  it.kind === 'nodeJoined' || isWitnessBack(it) || WITNESS_LOSSES.has(it.kind);

const clusterOfEvent = ({ nodes }: World, { ids }: SimEvent): ClusterId | undefined =>
  ids.cluster ?? nodes[ids.node!]?.cluster;

/** Returns when a witness that had lost its vote regained it after `repair`, or Infinity if it is still failed. */
export const witnessBackAt = (
  world: World,
  repair: SimEvent,
  events: readonly SimEvent[],
): SimMs | undefined => {
  const { id, kind, ids, data } = repair;
  const disk = data?.kind === 'lunLost' ? world.luns[ids.lun!] : undefined;
  const cluster = disk?.witness
    ? disk.cluster
    : ['witnessDiskFail', 'witnessShareDown'].includes(String(data?.kind)) && ids.cluster;
  if (kind !== 'faultHealed' || !cluster) return undefined;
  const own = events.filter((it) => clusterOfEvent(world, it) === cluster);
  const last = own.findLast((it) => it.id < id && (WITNESS_LOSSES.has(it.kind) || isWitnessBack(it)));
  if (!last || isWitnessBack(last)) return undefined;
  const next = own.find(
    (it) => it.id > id && (isWitnessBack(it) || it.data?.kind === data!.kind || it.kind === 'clusterDown'),
  );
  if (next) return isWitnessBack(next) ? next.at : undefined;
  return warningsIn(world).some((it) => it.kind === 'witnessFailed' && it.cluster === cluster)
    ? Infinity
    : undefined;
};
