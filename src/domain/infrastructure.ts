/** The actions that set up hosts, host groups and clusters: their rows in the catalogue, and their arguments. */
import type { ClusterId, NetworkId } from './ids.ts';
import type { NetworkRole } from './records/hardware.ts';
import type { SimMs } from './units.ts';

export const INFRASTRUCTURE_ACTIONS = {
  configureHeartbeat: { on: 'cluster', path: 'heartbeat', job: 'Configure heartbeats', values: true },
  changeNetworkRole: { on: 'network', path: 'role', job: 'Change network role', values: true },
} as const;

export type InfrastructureJob = 'configureHeartbeat' | 'changeNetworkRole';

export type HeartbeatSettings = {
  delayMs: number;
  threshold: number;
  crossSubnetDelayMs: number;
  crossSubnetThreshold: number;
};

/** A setting that is left out does not change. */
export type HeartbeatChanges = {
  delayMs?: number | undefined;
  threshold?: number | undefined;
  crossSubnetDelayMs?: number | undefined;
  crossSubnetThreshold?: number | undefined;
};

export type InfrastructureArgs = {
  configureHeartbeat: { cluster: ClusterId } & HeartbeatChanges;
  changeNetworkRole: { network: NetworkId; role: NetworkRole };
};

/** The same as timed actions of a datacenter file, with names for ids. */
export type InfrastructureOrder =
  | ({ at: SimMs; do: 'configureHeartbeat'; cluster: string } & HeartbeatChanges)
  | { at: SimMs; do: 'changeNetworkRole'; network: string; role: NetworkRole };
