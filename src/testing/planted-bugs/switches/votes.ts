/** Switches that disable the rules of dynamic quorum, the cloud witness and site awareness. */
import { always, idle, off, type SwitchedOff } from './off.ts';

const VOTES = '../domain/clusters/votes.ts';
const DYNAMIC = 'cluster/quorum/dynamic-quorum.ts';

export const VOTE_SWITCHES: readonly SwitchedOff[] = [
  off(
    'R-1320',
    'every node has a vote',
    'the-node-with-the-only-vote-fails',
    ['build/votes.ts', 'addVotes'],
    idle,
  ),
  off(
    'R-1321',
    'votes stay as they are',
    'four-nodes-fail-one-by-one',
    ['cluster/quorum/weights.ts', 'reweighSoon'],
    idle,
  ),
  off(
    'R-1322',
    'votes change while a member is silent',
    'the-witness-fails-while-a-node-is-silent',
    ['cluster/membership/component.ts', 'componentsOf'],
    always([]),
  ),
  off(
    'R-1323',
    'a node takes its vote with it',
    'the-last-node-must-start-first',
    [DYNAMIC, 'reweigh'],
    idle,
  ),
  off(
    'R-1324',
    'NodeWeight is ignored',
    'a-site-without-votes-never-takes-over',
    [VOTES, 'hasAssignedVote'],
    always(true),
  ),
  off(
    'R-1325',
    'the settings of a tie are ignored',
    'the-preferred-site-wins-a-tie',
    ['build/votes.ts', 'addVotes'],
    (real) => (world, id) => real(world, id, {}),
  ),
  off(
    'R-1326',
    'nodes without a vote wait silently',
    'the-last-node-must-start-first',
    ['cluster/quorum/outvoted.ts', 'emitOutvoted'],
    idle,
  ),
  off(
    'R-1327',
    'the key is never checked',
    'the-key-of-the-cloud-witness-is-changed',
    ['cluster/quorum/witness-reach.ts', 'reachesWitness'],
    always(true),
  ),
  off(
    'R-1680',
    'a witness is reached without a network',
    'the-witness-needs-a-network',
    ['hardware/witness-share.ts', 'hasWayToShare'],
    always(true),
  ),
  off(
    'R-1328',
    'a failed witness is not tried again',
    'the-witness-share-loses-its-vote',
    ['cluster/quorum/witness-failure.ts', 'retryWitness'],
    idle,
  ),
  off(
    'R-1329',
    'the two parts never meet',
    'the-forced-site-stays-up',
    ['cluster/membership/meeting.ts', 'watchForced'],
    idle,
  ),
  off(
    'R-1330',
    'the cluster never takes the copies',
    'the-second-site-takes-over',
    ['manage/sites/scope.ts', 'rulesIn'],
    always(false),
  ),
  off(
    'R-1331',
    'every copy is in sync',
    'a-stale-copy-is-not-brought-online',
    ['manage/array-replication/copy.ts', 'copyStateOf'],
    (real) =>
      (...args) => ({ ...(real(...args) as object), workLostMs: 0 }),
  ),
  off(
    'R-1332',
    'no site is preferred',
    'groups-stay-in-the-preferred-site',
    ['cluster/storage/site-storage.ts', 'inPreferredSite'],
    () => (_, __, nodes) => nodes,
  ),
  off(
    'R-1333',
    'only the lost link counts',
    'one-public-link-fails-the-address-on-both-nodes',
    ['cluster/membership/paired-interfaces.ts', 'failsInPair'],
    always(false),
  ),
];
