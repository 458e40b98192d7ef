/** The settings of heartbeats and networks that an administrator can change, in the words of Failover Cluster Manager. */
import type { HeartbeatSettings } from './infrastructure.ts';
import type { NetworkRole } from './records/hardware.ts';

type Setting = { label: string; property: string; least: number; most: number };

/** The cluster properties of Windows Server 2008 and 2008 R2, with the ranges that Microsoft documents for them. */
export const HEARTBEAT_SETTINGS: Record<keyof HeartbeatSettings, Setting> = {
  delayMs: { label: 'Delay', property: 'SameSubnetDelay', least: 250, most: 2_000 },
  threshold: { label: 'Threshold', property: 'SameSubnetThreshold', least: 3, most: 10 },
  crossSubnetDelayMs: {
    label: 'Delay between subnets',
    property: 'CrossSubnetDelay',
    least: 250,
    most: 4_000,
  },
  crossSubnetThreshold: {
    label: 'Threshold between subnets',
    property: 'CrossSubnetThreshold',
    least: 3,
    most: 10,
  },
};

export const HEARTBEAT_FIELDS = Object.keys(HEARTBEAT_SETTINGS) as (keyof HeartbeatSettings)[];

type Beat = { readonly delayMs: number; readonly threshold: number };

export const heartbeatSettingsOf = ({
  heartbeat,
  crossSubnet,
}: {
  heartbeat: Beat;
  crossSubnet: Beat;
}): HeartbeatSettings => ({
  delayMs: heartbeat.delayMs,
  threshold: heartbeat.threshold,
  crossSubnetDelayMs: crossSubnet.delayMs,
  crossSubnetThreshold: crossSubnet.threshold,
});

export const NETWORK_ROLES: Record<NetworkRole, string> = {
  0: 'Not used by the cluster',
  1: 'Cluster only',
  3: 'Cluster and clients',
};
