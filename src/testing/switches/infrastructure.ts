/** Setting up hosts, host groups and clusters. */
import { always, off, type SwitchedOff } from './off.ts';

/** An action that is accepted and does nothing. */
const ignored = always({ ok: true, value: { job: 'job:0' } });

export const INFRASTRUCTURE_SWITCHES: readonly SwitchedOff[] = [
  off(
    'R-360',
    'a failed interface is counted by the old heartbeat settings',
    'heartbeats-are-tuned',
    ['cluster/network-troubles.ts', 'recountTroubles'],
    always(undefined),
  ),
  off(
    'R-361',
    'a network keeps its role',
    'a-network-changes-its-role',
    ['orders/cluster-networks.ts', 'changeNetworkRole'],
    ignored,
  ),
];
