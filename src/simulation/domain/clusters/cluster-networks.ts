/** The settings of heartbeats and networks that an administrator can change, in the words of Failover Cluster Manager. */
import type { ClusterOs } from '../versions/cluster-os.ts';
import type { NetworkRole } from '../records/hardware.ts';
import { can, LARGEST, VERSIONS, type Capability } from '../versions/versions.ts';

export type HeartbeatSettings = {
  delayMs: number;
  threshold: number;
  crossSubnetDelayMs: number;
  crossSubnetThreshold: number;
  /** These are left out for a version that lacks them. */
  crossSiteDelayMs?: number | undefined;
  crossSiteThreshold?: number | undefined;
  routeHistoryLength?: number | undefined;
};

type Setting = { label: string; property: string; min: number; max: number; needs?: Capability };

/** The cluster properties, with the widest ranges of any version. Older versions allow lower thresholds. */
export const HEARTBEAT_SETTINGS: Record<keyof HeartbeatSettings, Setting> = {
  delayMs: { label: 'Delay', property: 'SameSubnetDelay', min: 250, max: 2_000 },
  threshold: { label: 'Threshold', property: 'SameSubnetThreshold', min: 3, max: LARGEST.maxThreshold },
  crossSubnetDelayMs: {
    label: 'Delay between subnets',
    property: 'CrossSubnetDelay',
    min: 250,
    max: 4_000,
  },
  crossSubnetThreshold: {
    label: 'Threshold between subnets',
    property: 'CrossSubnetThreshold',
    min: 3,
    max: LARGEST.maxThreshold,
  },
  crossSiteDelayMs: {
    label: 'Delay between sites',
    property: 'CrossSiteDelay',
    min: 250,
    max: 4_000,
    needs: 'siteAwareness',
  },
  crossSiteThreshold: {
    label: 'Threshold between sites',
    property: 'CrossSiteThreshold',
    min: 3,
    max: LARGEST.maxThreshold,
    needs: 'siteAwareness',
  },
  routeHistoryLength: {
    label: 'Heartbeats kept in the log',
    property: 'RouteHistoryLength',
    min: 0,
    max: 40,
    needs: 'routeHistory',
  },
};

export const HEARTBEAT_FIELDS = Object.keys(HEARTBEAT_SETTINGS) as (keyof HeartbeatSettings)[];

type Beat = { readonly delayMs: number; readonly threshold: number };

type Settings = {
  readonly os: ClusterOs;
  readonly heartbeat: Beat;
  readonly crossSubnet: Beat;
  readonly crossSite?: Beat | undefined;
  readonly routeHistoryLength?: number | undefined;
};

export const DEFAULT_CROSS_SITE_HEARTBEAT: Beat = { delayMs: 1_000, threshold: 20 };

/** Returns the heartbeat between nodes in different sites; null if the version does not know sites (R-1301). */
export const crossSiteOf = ({ os, crossSite }: Settings): Beat | null =>
  can(os, 'siteAwareness') ? (crossSite ?? DEFAULT_CROSS_SITE_HEARTBEAT) : null;

/** Returns the settings that the version of the cluster has. */
export const heartbeatSettingsOf = (cluster: Settings): HeartbeatSettings => {
  const { os, heartbeat, crossSubnet, routeHistoryLength = VERSIONS[os].routeHistory } = cluster;
  const crossSite = crossSiteOf(cluster);
  return {
    delayMs: heartbeat.delayMs,
    threshold: heartbeat.threshold,
    crossSubnetDelayMs: crossSubnet.delayMs,
    crossSubnetThreshold: crossSubnet.threshold,
    ...(crossSite && { crossSiteDelayMs: crossSite.delayMs, crossSiteThreshold: crossSite.threshold }),
    ...(can(os, 'routeHistory') && { routeHistoryLength }),
  };
};

export const NETWORK_ROLES: Record<NetworkRole, string> = {
  0: 'Not used by the cluster',
  1: 'Cluster only',
  3: 'Cluster and clients',
};
