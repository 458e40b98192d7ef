/** The actions on a cluster's quorum configuration and witness. */
import type { ClusterId, HostId, LunId, NodeId } from '../../../domain/ids.ts';
import { MODEL_NAMES, witnessKind } from '../../../domain/clusters/quorum.ts';
import { sharePath } from '../../../domain/clusters/witness-share.ts';
import { storageGroup } from '../../cluster/storage/available-storage.ts';
import { applyQuorum, quorumOf, type QuorumChoice } from '../../cluster/quorum/change-quorum.ts';
import { livingMembers } from '../../cluster/membership/component.ts';
import { checkAlike } from './add-node.ts';
import { forceStart } from '../../cluster/quorum/force.ts';
import { isActiveNode } from '../../cluster/resources/resource.ts';
import { hasConnectivity, reaches as canTalk } from '../../cluster/membership/routes.ts';
import { tryWitnessAgain } from '../../cluster/quorum/witness-failure.ts';
import { reachesLun } from '../../hardware/lun-access.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { advanceJob } from '../../vmm/job.ts';
import { checkClusterIsUp, checkSettled, checkOwnerAnswers } from '../../checks/cluster-checks.ts';
import { checkStaysOn, checkIsNode, checkPoweredOn, checkServiceIsStopped } from '../hosts/nodes.ts';
import {
  accept,
  checkInOrder,
  checkKnownHost,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { checkVersionHas } from '../../checks/version-has.ts';
import { checkVoteSettings, checkKeepsVotes, voteChangeOf } from './vote-settings.ts';
import { checkFormatted, userOfLun } from '../../checks/lun-checks.ts';

export const WITNESS_MIN_MB = 512;

/** Checks that the Cluster Group is settled on a responding node that is not leaving, and that no regroup is running. */
export const checkCoreIsFree = (world: ReadWorld, id: ClusterId): CheckResult => {
  if (!Object.hasOwn(world.clusters, id)) return refuse('unknown-cluster', 'cluster', { id });
  const { coreGroup: core, component, name } = world.clusters[id];
  return checkInOrder(
    () => checkClusterIsUp(world, id, 'cluster'),
    () => {
      const { kind } = world.components[component!].phase;
      const state = kind === 'arbitrating' ? 'arbitrating for the witness' : 'regrouping';
      return kind === 'stable' ? null : refuse('quorum-undecided', 'cluster', { cluster: name, state });
    },
    () => checkSettled(world, core, 'cluster'),
    () => checkOwnerAnswers(world, core, 'cluster'),
    () => {
      const state = 'about to move to another node';
      return world.nodes[world.groups[core].owner!].leaving === null
        ? null
        : refuse('operation-pending', 'cluster', { group: world.groups[core].name, state });
    },
  );
};

export const checkStorageIsFree = (world: ReadWorld, id: ClusterId): CheckResult => {
  const storage = storageGroup(world, id);
  return storage === null ? null : checkSettled(world, storage, 'cluster');
};

/** Checks that the choice names exactly the witness that its quorum model needs. */
export const checkFits = ({ model, lun, share }: QuorumChoice): CheckResult => {
  const kind = witnessKind(model);
  const details = (what: string) => ({ model: MODEL_NAMES[model], what });
  if (kind === 'disk' && lun === null) return refuse('witness-missing', 'lun', details('witness disk'));
  if (kind === 'share' && share === null)
    return refuse('witness-missing', 'share', details('file share witness'));
  if (kind !== 'disk' && lun !== null) return refuse('witness-not-needed', 'lun', details('witness disk'));
  return kind !== 'share' && share !== null
    ? refuse('witness-not-needed', 'share', details('file share witness'))
    : null;
};

/** Names the user of a LUN, ignoring this cluster's witness and Available Storage. */
export const userOf = (world: ReadWorld, id: ClusterId | null, lunId: LunId): string | null => {
  const { cluster, witness, reservedBy } = world.luns[lunId];
  // No mount point may lead from or to a witness, so a witness has no other user.
  const user = witness ? null : userOfLun(world, lunId);
  if (user !== null) return user;
  if (cluster !== null) return cluster === id ? null : world.clusters[cluster].name;
  return reservedBy === null ? null : world.hosts[reservedBy].name;
};

const checkLun = (world: ReadWorld, id: ClusterId, lunId: LunId): CheckResult => {
  if (!Object.hasOwn(world.luns, lunId)) return refuse('unknown-lun', 'lun', { id: lunId });
  const { name: lun, sizeMB, kind } = world.luns[lunId];
  const owner = userOf(world, id, lunId);
  if (owner !== null) return refuse('lun-in-use', 'lun', { lun, owner });
  if (kind === 'csv') return refuse('witness-is-shared-volume', 'lun', { lun });
  if (sizeMB < WITNESS_MIN_MB) return refuse('lun-too-small', 'lun', { lun, sizeMB, least: WITNESS_MIN_MB });
  const blind = world.clusters[id].nodes
    .filter((node) => isActiveNode(world, node))
    .map((node) => world.hosts[world.nodes[node].host])
    .find((host) => !reachesLun(world, host.id, world.luns[lunId]));
  return blind === undefined
    ? checkFormatted(world, lunId)
    : refuse('lun-not-reached', 'lun', { lun, host: blind.name });
};

const checkNew = (world: ReadWorld, id: ClusterId, choice: QuorumChoice): CheckResult => {
  const { model, lun, share } = quorumOf(world, id);
  const same = model === choice.model && lun === choice.lun && share === choice.share;
  return same
    ? refuse('same-quorum', 'model', { cluster: world.clusters[id].name, model: MODEL_NAMES[model] })
    : null;
};

export const changeQuorum: CommandRule<'changeQuorum'> = (ctx, { cluster: id, ...input }) => {
  const { world } = ctx;
  const choice = { model: input.model, lun: input.lun, share: input.share && sharePath(input.share) };
  const votes = () => voteChangeOf(world, id, input);
  const refusal = checkInOrder(
    () => checkCoreIsFree(world, id),
    () => checkStorageIsFree(world, id),
    () => checkFits(choice),
    () =>
      choice.model === 'NCM'
        ? checkVersionHas(world.clusters[id], 'cloudWitness', 'model', 'cloud witness')
        : null,
    () => checkVoteSettings(world, id, input),
    () =>
      votes().what.length > 0 ? checkKeepsVotes(world, id, choice, votes()) : checkNew(world, id, choice),
    () => (choice.lun === null ? null : checkLun(world, id, choice.lun)),
  );
  if (refusal) return refusal;
  const { coreGroup, name } = world.clusters[id];
  const { cause, job } = accept(ctx, 'changeQuorum', { group: coreGroup }, name);
  applyQuorum(ctx, id, choice, votes(), cause);
  advanceJob(ctx, job, 'quorumChanged', cause);
  return { ok: true, value: { job } };
};

/** Checks that the node has no cluster to join: neither a running one within reach, nor one already forced. */
const checkStandsAlone = (world: ReadWorld, host: HostId): CheckResult => {
  const { node, name } = world.hosts[host];
  const { name: cluster, component, forced } = world.clusters[world.nodes[node!].cluster];
  const active = component === null ? [] : livingMembers(world, component);
  const other = active.find((member) => canTalk(world, node!, member));
  if (other !== undefined)
    return refuse('quorum-reachable', 'host', { host: name, cluster, other: world.nodes[other].name });
  const already =
    forced === null
      ? world.clusters[world.nodes[node!].cluster].nodes.find((it) => isForced(world, it))
      : world.components[forced].members[0];
  return already === undefined
    ? null
    : refuse('quorum-forced', 'host', { cluster, other: world.nodes[already].name });
};

const isForced = (world: ReadWorld, node: NodeId): boolean => {
  const { phase } = world.nodes[node];
  return phase.kind === 'forming' && phase.forced === true;
};

export const checkForce = (world: ReadWorld, host: HostId): CheckResult =>
  checkInOrder(
    () => checkKnownHost(world, host, 'host'),
    () => checkIsNode(world, host),
    () => checkPoweredOn(world, host),
    () => checkStaysOn(world, host),
    () =>
      world.nodes[world.hosts[host].node!].phase.kind === 'joining'
        ? null
        : checkServiceIsStopped(world, host),
    () =>
      hasConnectivity(world, world.hosts[host].node!)
        ? null
        : refuse('no-cluster-network', 'host', { host: world.hosts[host].name }),
    () => checkAlike(world, world.hosts[host].cluster!, host),
    () => checkStandsAlone(world, host),
  );

export const forceQuorum: CommandRule<'forceQuorum'> = (ctx, { host }) => {
  const { world } = ctx;
  const refusal = checkForce(world, host);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'forceQuorum', { host });
  forceStart(ctx, world.hosts[host].node!, cause);
  return { ok: true, value: { job } };
};

export const bringWitnessOnline: CommandRule<'bringWitnessOnline'> = (ctx, { cluster: id }) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => checkCoreIsFree(world, id),
    () => {
      const { witness, name: cluster, quorumModel } = world.clusters[id];
      if (witness === null)
        return refuse('no-witness', 'cluster', { cluster, model: MODEL_NAMES[quorumModel], what: 'witness' });
      return world.resources[witness].state === 'Failed'
        ? null
        : refuse('witness-is-online', 'cluster', { cluster });
    },
  );
  if (refusal) return refusal;
  const { coreGroup, name } = world.clusters[id];
  const { cause, job } = accept(ctx, 'bringWitnessOnline', { group: coreGroup }, name);
  tryWitnessAgain(ctx, id, cause);
  return { ok: true, value: { job } };
};
