/** Switches that disable the rules of membership, networks, quorum, and nodes joining and leaving. */
import type { NodeId } from '../../../simulation/domain/ids.ts';
import type { ReadWorld } from '../../../simulation/engine/kernel/context.ts';
import { always, idle, off, type SwitchedOff } from './off.ts';

export const MEMBER_SWITCHES: readonly SwitchedOff[] = [
  off(
    'R-304',
    'a host that is restarted stays off',
    'a-host-restarts',
    ['hardware/host.ts', 'continueRestart'],
    idle,
  ),
  off(
    'R-102',
    'an adapter at another site is reported as one at hand',
    'an-adapter-at-another-site',
    ['cluster/membership/routes.ts', 'subnetsOn'],
    always(['10.0.0.0/24']),
  ),
  off(
    'R-104',
    'with one adapter its whole team fails',
    'a-team-of-adapters',
    ['hardware/network.ts', 'setAdapters'],
    (real) => (ctx, host, network, _, cause) => real(ctx, host, network, () => true, cause),
  ),
  off(
    'R-102',
    'all heartbeats are of one subnet',
    'cross-subnet-heartbeat',
    ['cluster/membership/routes.ts', 'routesOf'],
    (real) =>
      (...args) =>
        [real(...args)].flat().map((it) => ({ ...(it as object), delayMs: 1_000, threshold: 5 })),
  ),
  off(
    'R-30',
    'a second silence is forgotten',
    'death-and-isolation-in-one-regroup',
    ['cluster/membership/membership.ts', 'peerDown'],
    (real) => {
      let wasCalled = false;
      return (...args) => {
        if (wasCalled) return undefined;
        wasCalled = true;
        return real(...args);
      };
    },
  ),
  off(
    'R-33',
    'nothing goes on after the decision',
    'a-move-waits-for-the-regroup',
    ['cluster/resources/failure.ts', 'resumeHeld'],
    idle,
  ),
  off(
    'R-34',
    'a connection that is down is not looked at again',
    'healed-while-opening',
    ['cluster/membership/silence.ts', 'connectionDown'],
    always(1),
  ),
  off(
    'R-202',
    'whoever is left has the votes',
    'a-leave-too-many',
    ['cluster/quorum/quorum.ts', 'votesOf'],
    (real) =>
      (...args) => ({ ...(real(...args) as object), need: 1 }),
  ),
  off(
    'R-40',
    'votes are not counted when the witness fails',
    'the-witness-was-in-use',
    ['cluster/quorum/witness-failure.ts', 'countAgain'],
    idle,
  ),
  off(
    'F-15',
    'an arbitration of R2 has all the time of the world',
    'r2-arbitrates-for-twenty-seconds',
    ['cluster/quorum/witness.ts', 'arbitrationMs'],
    always(7_000),
  ),
  off(
    'F-15',
    'an arbitration has all the time of the world',
    'the-witness-answers-too-late',
    ['cluster/quorum/witness.ts', 'arbitrationMs'],
    always(7_000),
  ),
  off(
    'R-210',
    'a waiting set does not form',
    'the-witness-was-in-use',
    ['cluster/membership/service.ts', 'tryForm'],
    idle,
  ),
  off('F-01', 'nobody removes the dead', 'node-dies', ['cluster/membership/membership.ts', 'peerDown'], idle),
  off(
    'F-61',
    'the domain controller keeps its power',
    'the-site-loses-power',
    ['faults/directory.ts', 'stopRole'],
    idle,
  ),
  off('F-02', 'no dump is written', 'blue-screen', ['hardware/host.ts', 'dumpWritten'], idle),
  off(
    'F-04',
    'machines outlive their cluster service',
    'cluster-service-killed',
    ['hyperv/power.ts', 'dieWithService'],
    idle,
  ),
  off(
    'F-05',
    'a service may hang for ever',
    'cluster-service-hangs',
    ['cluster/membership/hang.ts', 'hangNoticed'],
    idle,
  ),
  off(
    'R-16',
    'whoever comes at the same instant comes too late',
    'healed-one-by-one',
    ['cluster/membership/come-in-time.ts', 'comeInTime'],
    always(false),
  ),
  off(
    'R-301',
    'a service that has stopped does not start',
    'started-while-it-stops',
    ['cluster/membership/service.ts', 'startService'],
    idle,
  ),
  off(
    'R-302',
    'a shutdown waits for ever',
    'shutdown-is-forced',
    ['hyperv/host-shutdown.ts', 'graceEnds'],
    idle,
  ),
  off(
    'R-332',
    'nobody watches the interface of an address',
    'the-address-loses-its-link',
    ['cluster/resources/address-health.ts', 'addressAlive'],
    idle,
  ),
  off(
    'R-333',
    'nobody watches the interface of an address',
    'route-lost-in-silence',
    ['cluster/resources/address-health.ts', 'addressAlive'],
    idle,
  ),
  off(
    'R-331',
    'an address comes Online without an adapter',
    'an-address-needs-its-network',
    ['cluster/resources/address.ts', 'addressObstacleOf'],
    always(null),
  ),
  off(
    'F-45',
    'an address may be used twice',
    'duplicate-address',
    ['cluster/resources/address.ts', 'addressObstacleOf'],
    always(null),
  ),
  off(
    'R-201',
    'a witness counts for nothing',
    'the-share-witness-is-challenged',
    ['../domain/clusters/quorum.ts', 'quorumVerdictOf'],
    (real) =>
      (_, ...rest) =>
        real('NM', ...rest),
  ),
  off(
    'R-41',
    'a defence is worth nothing',
    'disk-only',
    ['../domain/clusters/quorum.ts', 'quorumVerdictOf'],
    (real) =>
      (...args) => {
        const verdict = real(...args);
        return verdict === 'defended' ? 'challenge' : verdict;
      },
  ),
  off(
    'F-47',
    'the second silence is forgotten',
    'second-fault-while-regrouping',
    ['cluster/membership/membership.ts', 'peerDown'],
    (real) => {
      let wasCalled = false;
      return (...args) => {
        if (wasCalled) return undefined;
        wasCalled = true;
        return real(...args);
      };
    },
  ),
  off(
    'R-89',
    'a node that leaves is as good as another',
    'nowhere-to-go',
    ['cluster/groups/failover-policy.ts', 'bestTarget'],
    always('node:1'),
  ),
  off(
    'F-38',
    'memory is never short',
    'a-site-loses-its-power',
    ['hardware/free-memory.ts', 'freeMemoryMB'],
    always(1_000_000),
  ),
  off(
    'R-61',
    'nobody is asked before a force',
    'forced-beside-a-cluster-that-runs',
    ['manage/clusters/quorum.ts', 'forceQuorum'],
    always({ ok: true, value: {} }),
  ),
  off(
    'F-40',
    'who is forced does not form',
    'forced-beside-a-cluster-that-runs',
    ['cluster/quorum/force.ts', 'forcedForms'],
    idle,
  ),
  off(
    'F-41',
    'nobody is evicted',
    'evicting-the-dead-saves-the-quorum',
    ['manage/clusters/evict.ts', 'evictNode'],
    always({ ok: true, value: {} }),
  ),
  off(
    'F-44',
    'one Windows Server is as good as another',
    'another-windows-server',
    ['cluster/membership/start-failure.ts', 'isUnfit'],
    always(false),
  ),
  off(
    'R-306',
    'nobody says what suits',
    'a-node-is-added',
    ['cluster/quorum/advice.ts', 'adviseQuorum'],
    idle,
  ),
  off(
    'R-209',
    'a share may lie anywhere',
    'two-halves-form',
    ['cluster/quorum/advice.ts', 'adviseShare'],
    idle,
  ),
  off(
    'R-44',
    'nobody waits for the witness of others',
    'two-halves-form',
    ['cluster/membership/service.ts', 'formWaitEnds'],
    idle,
  ),
  off(
    'R-101',
    'nobody counts heartbeats',
    'node-dies',
    ['cluster/membership/silence.ts', 'heartbeatLost'],
    idle,
  ),
  off(
    'R-103',
    'every network carries heartbeats',
    'storage-network-carries-no-heartbeat',
    ['hardware/network.ts', 'carries'],
    always(true),
  ),
  off(
    'R-10',
    'a node without links goes on',
    'no-link-left',
    ['cluster/membership/connectivity.ts', 'connectivityGone'],
    idle,
  ),
  off(
    'R-12',
    'troubles of networks are not told',
    'network-down',
    ['cluster/membership/network-problems.ts', 'networkProblemPersists'],
    idle,
  ),
  off(
    'R-35',
    'what another membership took over is started twice',
    'the-winner-dies-before-it-fences',
    ['cluster/groups/stray.ts', 'returnToRunningNode'],
    always(false),
  ),
  off(
    'R-15',
    'a node joins whoever it hears',
    'join-waits-for-the-silent',
    ['cluster/membership/routes.ts', 'exchangesHeartbeats'],
    always(true),
  ),
  off(
    'R-20',
    'a service that ended stays so',
    'cluster-service-killed',
    ['cluster/membership/service.ts', 'serviceStarts'],
    idle,
  ),
  off(
    'R-31',
    'whoever is left out stays in',
    'pruned-node',
    ['cluster/membership/routes.ts', 'fullyConnected'],
    () =>
      (...args) =>
        args.find((it) => Array.isArray(it)),
  ),
  off(
    'R-32',
    'nobody is out of reach',
    'halves-fight-for-the-witness',
    ['cluster/membership/routes.ts', 'connectedParts'],
    () =>
      (...args) => [args.find((it) => Array.isArray(it))],
  ),
  off(
    'R-49',
    'a fenced machine runs on',
    'halves-fight-for-the-witness',
    ['hyperv/power.ts', 'dieFenced'],
    idle,
  ),

  off(
    'R-50',
    'machines outlive the quorum of their node',
    'isolated-node-loses',
    ['hyperv/power.ts', 'dieWithService'],
    idle,
  ),
  off(
    'R-10',
    'a node without links goes on',
    'no-link-left',
    ['cluster/membership/connectivity.ts', 'connectivityGone'],
    idle,
  ),
  off(
    'R-103',
    'nobody asks whether another network would do',
    'only-the-storage-network-is-left',
    ['cluster/membership/connectivity.ts', 'nodeUnheard'],
    idle,
  ),
  off(
    'R-101',
    'who is heard again is missed all the same',
    'short-silence',
    ['cluster/membership/routes.ts', 'exchangesHeartbeats'],
    always(false),
  ),
  off(
    'R-31',
    'whoever is left out stays in',
    'pruned-node',
    ['cluster/membership/routes.ts', 'fullyConnected'],
    () =>
      (...args) =>
        args.find((it) => Array.isArray(it)),
  ),
  off(
    'R-12',
    'an adapter that fails is told to nobody',
    'adapter-fails',
    ['cluster/membership/network-problems.ts', 'networkProblemPersists'],
    idle,
  ),
  off(
    'R-12',
    'a network that is down is told to nobody',
    'network-down',
    ['cluster/membership/network-problems.ts', 'networkProblemPersists'],
    idle,
  ),
  off(
    'R-12',
    'what is well again is told to nobody',
    'adapter-fails',
    ['cluster/membership/network-problems.ts', 'networkProblemEnds'],
    idle,
  ),
  off(
    'R-16',
    'joining takes no time',
    'join-waits-for-the-silent',
    ['kernel/timing.ts', 'timingOf'],
    (real) => (world) => ({ ...(real(world) as object), join: 0 }),
  ),
  off(
    'R-301',
    'a host that is empty stays on',
    'graceful-shutdown',
    ['hyperv/host-shutdown.ts', 'continueShutdown'],
    idle,
  ),
  off('R-301', 'a service never stops', 'nowhere-to-go', ['cluster/membership/leave.ts', 'beginLeave'], idle),

  off(
    'R-106',
    'the console knows of a death before the cluster does',
    'node-dies',
    ['cluster/membership/component.ts', 'shownState'],
    (real) => (world, id) =>
      (world as ReadWorld).nodes[id as NodeId].phase.kind === 'active' ? real(world, id) : 'Down',
  ),
];
