/** Heartbeats between the nodes of a cluster. They are sent at every multiple of the delay, and missed ones are counted. */
import type { Silence } from '../../../simulation/domain/records/failover-cluster.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { Tables } from '../../store/datacenter-store.ts';

/**
 * Returns how many of a silent peer's heartbeats have been missed. The count reaches the threshold at the instant that
 * the peer is considered down.
 */
export const missed = ({ downAt, delayMs, threshold }: Silence, now: number): number =>
  Math.min(threshold, Math.max(0, threshold - Math.ceil((downAt - now) / delayMs)));

export type Heartbeats = { missed: number; threshold: number };

/**
 * Returns the heartbeats of a host that its cluster has missed; null while they arrive, or after the cluster has
 * removed the node.
 */
export const heartbeatsOf = (host: Host, tables: Tables, now: number): Heartbeats | null => {
  const component = host.cluster && tables.clusters.get(host.cluster)?.component;
  const silence =
    component && tables.components.get(component)?.silences.find(({ node }) => node === host.node);
  return silence ? { missed: missed(silence, now), threshold: silence.threshold } : null;
};
