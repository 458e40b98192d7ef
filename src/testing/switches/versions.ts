/** Rules that came with later versions of Windows Server. */
import { always, off, type SwitchedOff } from './off.ts';

export const VERSION_SWITCHES: readonly SwitchedOff[] = [
  off(
    'R-1302',
    'a later cluster waits for a domain controller',
    'a-later-cluster-starts-without-the-directory',
    ['hardware/directory.ts', 'needsDirectory'],
    always(true),
  ),
  off(
    'R-1300',
    'every version has the thresholds of 2008',
    'a-later-node-is-missed-later',
    ['../domain/versions.ts', 'defaultThresholds'],
    always({ sameSubnet: 5, crossSubnet: 5 }),
  ),
  off(
    'R-1301',
    'sites do not change the heartbeat',
    'heartbeats-between-two-sites',
    ['../domain/clusters/cluster-networks.ts', 'crossSiteOf'],
    always(null),
  ),
  off(
    'R-1304',
    'no guest is monitored by default',
    'a-later-cluster-restarts-a-silent-guest',
    ['../scenario/version-defaults.ts', 'usualMonitoring'],
    always(() => false),
  ),
];
