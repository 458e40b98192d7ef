/** Volumes that all nodes have mounted. */
import { always, idle, off, type SwitchedOff } from './off.ts';

export const VOLUME_SWITCHES: readonly SwitchedOff[] = [
  off(
    'R-702',
    'a node never gives up a shared volume',
    'a-node-loses-the-shared-volume',
    ['cluster/shared-volumes.ts', 'volumeGivenUp'],
    idle,
  ),
  off(
    'R-704',
    'the locks of a node that is cut off stay with it',
    'locks-instead-of-a-fence',
    ['cluster/shared-volumes.ts', 'takeLocks'],
    idle,
  ),
  off(
    'R-703',
    'machines run on without their volume',
    'the-shared-volume-is-lost-for-all',
    ['hyperv/inside.ts', 'loseVolume'],
    idle,
  ),
  off(
    'R-706',
    'there is no network to the coordinator',
    'a-node-redirects-its-io',
    ['cluster/routes.ts', 'networkBetween'],
    always(undefined),
  ),
  off(
    'R-707',
    'nobody follows the coordinator',
    'the-coordinator-dies',
    ['cluster/shared-volumes.ts', 'volumesFollow'],
    idle,
  ),
  off(
    'R-509',
    'nobody misses a heartbeat of a guest',
    'a-guest-without-a-heartbeat',
    ['hyperv/inside.ts', 'heartbeatMissed'],
    idle,
  ),
  off(
    'R-709',
    'nobody hears that a volume is back',
    'a-volume-lost-for-all',
    ['cluster/shared-volumes.ts', 'volumesFollow'],
    idle,
  ),
  off(
    'R-715',
    'the memory of the shell is never ready',
    'live-migration',
    ['hyperv/live-migration.ts', 'shellReady'],
    idle,
  ),
  off(
    'R-711',
    'nothing follows the first copy',
    'live-migration',
    ['hyperv/live-migration.ts', 'liveCopied'],
    idle,
  ),
  off(
    'R-712',
    'nobody tries again what had to wait',
    'live-migrations-wait-their-turn',
    ['orders/live-queue.ts', 'liveTriedAgain'],
    idle,
  ),
  off(
    'R-713',
    'a lost target is not missed',
    'live-migration-loses-its-target',
    ['hyperv/live-migration.ts', 'liveFollows'],
    idle,
  ),
  off(
    'R-714',
    'the pause never ends',
    'live-migration-goes-back',
    ['hyperv/live-migration.ts', 'liveSwitches'],
    idle,
  ),
];
