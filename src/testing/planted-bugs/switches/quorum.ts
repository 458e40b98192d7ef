/** Switches that disable the rules of votes, the witness and the cluster database. */
import type { NodeId } from '../../../simulation/domain/ids.ts';
import type { ReadWorld } from '../../../simulation/engine/kernel/context.ts';
import { always, idle, off, type SwitchedOff } from './off.ts';

export const QUORUM_SWITCHES: readonly SwitchedOff[] = [
  off(
    'R-202',
    'whoever is left has the votes',
    'a-leave-too-many',
    ['cluster/quorum/quorum.ts', 'votesOf'],
    (real) =>
      (...args) => ({ ...(real(...args) as object), need: 1 }),
  ),
  off(
    'R-42',
    'a challenge takes no time',
    'witness-owner-dies',
    ['cluster/quorum/witness.ts', 'arbitrationMs'],
    always(0),
  ),
  off(
    'R-47',
    'nobody looks at the share',
    'the-witness-share-is-lost',
    ['cluster/quorum/witness-failure.ts', 'checkWitness'],
    idle,
  ),
  off(
    'F-14',
    'a failed witness is not restarted',
    'the-witness-share-is-lost',
    ['cluster/quorum/witness-failure.ts', 'restartWitness'],
    idle,
  ),
  off(
    'R-207',
    'changes are never written to the witness',
    'the-witness-share-is-lost',
    ['cluster/quorum/database.ts', 'writeDatabase'],
    idle,
  ),
  off(
    'R-303',
    'votes are not counted again',
    'a-leave-too-many',
    ['cluster/quorum/recount.ts', 'recount'],
    idle,
  ),
  off(
    'R-45',
    'a Failed witness is not tried again',
    'the-witness-share-is-lost',
    ['cluster/quorum/witness-failure.ts', 'retryWitness'],
    idle,
  ),
  off(
    'R-46',
    'a leaving node lets go of the witness',
    'graceful-shutdown',
    ['cluster/quorum/witness.ts', 'handOverWitness'],
    idle,
  ),
  off(
    'R-203',
    'a change of the model is not counted',
    'a-change-costs-the-quorum',
    ['cluster/quorum/recount.ts', 'recount'],
    idle,
  ),
  off(
    'R-204',
    'an old witness disk is left to nobody',
    'another-witness-disk',
    ['cluster/storage/available-storage.ts', 'toAvailableStorage'],
    idle,
  ),
  off(
    'R-205',
    'nobody brings the witness online',
    'the-witness-is-brought-online',
    ['cluster/quorum/witness-failure.ts', 'tryWitnessAgain'],
    idle,
  ),
  off(
    'R-60',
    'force waits for a majority, too',
    'forced-on-one-node',
    ['cluster/quorum/force.ts', 'forcedForms'],
    idle,
  ),
  off(
    'R-208',
    'a forced node has heard of everything',
    'forced-with-an-old-configuration',
    ['cluster/quorum/unsynced-changes.ts', 'rollBackChanges'],
    always(null),
  ),
  off(
    'R-62',
    'a forced node never gives way',
    'forced-beside-a-cluster-that-runs',
    ['cluster/membership/meeting.ts', 'watchForced'],
    idle,
  ),
  off(
    'R-61',
    'nobody is reached',
    'forced-beside-a-cluster-that-runs',
    ['cluster/membership/routes.ts', 'reaches'],
    always(false),
  ),
  off(
    'F-40',
    'a forced node beside a cluster is shown as Up',
    'forced-beside-a-cluster-that-runs',
    ['cluster/membership/component.ts', 'shownState'],
    (real) => (world, id) =>
      (world as ReadWorld).nodes[id as NodeId].phase.kind === 'active' ? 'Up' : real(world, id),
  ),
  off(
    'R-206',
    'nobody looks at the tag',
    'a-stale-node-and-a-share',
    ['cluster/quorum/database.ts', 'isDatabaseStale'],
    always(false),
  ),
  off('F-09', 'nothing is cut', 'three-and-two', ['hardware/network.ts', 'cut'], idle),

  off(
    'R-43',
    'both halves have the votes',
    'halves-fight-for-the-witness',
    ['../domain/clusters/quorum.ts', 'quorumVerdictOf'],
    always('kept'),
  ),
  off(
    'R-48',
    'a Paused node has no part in the quorum',
    'only-paused-nodes-are-left',
    ['cluster/quorum/witness.ts', 'whyNotWon'],
    always('it is Paused'),
  ),
  off(
    'F-14',
    'nobody looks at the share',
    'the-witness-share-is-lost',
    ['cluster/quorum/witness-failure.ts', 'checkWitness'],
    idle,
  ),
];
