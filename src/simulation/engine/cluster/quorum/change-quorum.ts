/** Changes the quorum configuration of a running cluster. The new votes apply immediately (rule R-203). */
import type { CauseId, ClusterId, LunId, ResourceId } from '../../../domain/ids.ts';
import { CLOUD_ACCOUNT, MODEL_NAMES, witnessKind } from '../../../domain/clusters/quorum.ts';
import type { QuorumModel } from '../../../domain/records/failover-cluster.ts';
import { countAmong, type ClusterVotes } from '../../../domain/clusters/votes.ts';
import { sharePath } from '../../../domain/clusters/witness-share.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { isOnDarkHost } from '../../hardware/witness-share.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { newResource } from '../../records/groups.ts';
import { adviseShare } from './advice.ts';
import { regroup, takeDown, toAvailableStorage } from '../storage/available-storage.ts';
import { writeDatabase } from './database.ts';
import { attemptWitnessOnline } from './witness-failure.ts';
import { endFailure } from './witness.ts';
import { dueWeights, witnessState } from './weights.ts';
import { clusterDiskName } from '../../../domain/clusters/resource-names.ts';

/** The model, and the witness that it needs: a LUN, a share, or none. */
export type QuorumChoice = { model: QuorumModel; lun: LunId | null; share: string | null };

/** Returns a cluster's current quorum configuration. */
export const quorumOf = (world: ReadWorld, id: ClusterId): QuorumChoice => {
  const { quorumModel: model, witness, share } = world.clusters[id];
  const onShare = witnessKind(model) === 'share';
  return {
    model,
    lun: witness === null ? null : world.resources[witness].lun,
    share: onShare && share !== null ? sharePath(share.name) : null,
  };
};

const witnessText = (world: ReadWorld, { model, lun, share }: QuorumChoice): string => {
  if (model === 'NCM') return `witness: a storage account in ${CLOUD_ACCOUNT}`;
  return lun === null && share === null ? 'no witness' : `witness: ${share ?? world.luns[lun!].name}`;
};

const isSameWitness = (a: QuorumChoice, b: QuorumChoice): boolean =>
  a.lun === b.lun && a.share === b.share && (a.model === 'NCM') === (b.model === 'NCM');

/** The vote settings that change with the configuration, and their descriptions. */
export type VoteChange = { settings: Partial<ClusterVotes>; what: string[] };

/** Returns a copy of the cluster with the quorum model and the votes that it would have right after a change. */
export const afterChange = (
  world: ReadWorld,
  id: ClusterId,
  choice: QuorumChoice,
  { settings }: VoteChange,
) => {
  const before = world.clusters[id];
  if (before.votes === undefined) return { ...before, quorumModel: choice.model };
  const after = { ...before, quorumModel: choice.model, votes: { ...before.votes, ...settings } };
  const stays = isSameWitness(quorumOf(world, id), choice) && witnessState(world, before) === 'online';
  const witness = choice.model === 'NM' ? 'failed' : stays ? 'online' : 'claiming';
  return { ...after, votes: { ...after.votes, ...dueWeights(world, after, witness) } };
};

/** Applies a quorum configuration. An unchanged witness that is Online is kept; otherwise the witness is brought online. */
export const applyQuorum = (
  ctx: Ctx,
  id: ClusterId,
  choice: QuorumChoice,
  change: VoteChange,
  cause: CauseId,
): void => {
  const { coreGroup, witness } = ctx.world.clusters[id];
  const after = afterChange(ctx.world, id, choice, change);
  const { total, need } = countAmong(after, [], false);
  const same = isSameWitness(quorumOf(ctx.world, id), choice);
  const eventId = ctx.emit(
    'quorumChanged',
    { cluster: id, group: coreGroup },
    {
      data: {
        model: MODEL_NAMES[choice.model],
        witness: [witnessText(ctx.world, choice), ...change.what].join('; '),
        total,
        need,
      },
      cause,
    },
  );
  if (witness !== null && !same) retire(ctx, id, witness, eventId);
  const cluster = ctx.edit('clusters', id);
  cluster.quorumModel = choice.model;
  if (cluster.votes) Object.assign(cluster.votes, after.votes);
  cluster.epoch += 1;
  if (!same) cluster.witness = appoint(ctx, id, choice, eventId);
  if (cluster.witness !== null && ctx.world.resources[cluster.witness].state !== 'Online') {
    // A new witness gets its database copy or version tag immediately, but votes only once it is Online.
    cluster.witnessEpoch = cluster.dbEpoch + 1;
    endFailure(ctx, id);
    attemptWitnessOnline(ctx, id, ctx.world.groups[coreGroup].owner!, eventId);
  }
  adviseShare(ctx, id, eventId);
  writeDatabase(ctx, id, eventId);
  ctx.after(0, 'cluster.countAgain', { cluster: id }, { class: PRIORITY.quorum, cause: eventId });
};

const retire = (ctx: Ctx, id: ClusterId, witness: ResourceId, cause: CauseId): void => {
  endFailure(ctx, id);
  const cluster = ctx.edit('clusters', id);
  cluster.witness = null;
  const { lun } = ctx.world.resources[witness];
  if (lun !== null) {
    ctx.edit('luns', lun).witness = false;
    return toAvailableStorage(ctx, witness, cause);
  }
  cluster.share!.lockedBy = null;
  if (cluster.quorumModel === 'NCM') cluster.share = null;
  const core = ctx.edit('groups', cluster.coreGroup);
  core.resources = core.resources.filter((other) => other !== witness);
  ctx.remove('resources', witness);
};

/** Returns the resource for a new witness, Offline in the Cluster Group, or null for Node Majority. */
const appoint = (
  ctx: Ctx,
  id: ClusterId,
  { model, lun, share }: QuorumChoice,
  cause: CauseId,
): ResourceId | null => {
  if (model === 'NCM') {
    const up = !allOf(ctx.world.faults).some(
      ({ fault }) => fault.kind === 'cloudKeyChanged' && fault.cluster === id,
    );
    ctx.edit('clusters', id).share = { name: CLOUD_ACCOUNT, up, lockedBy: null };
    return newWitness(ctx, id, 'Cloud Witness', 'Cloud Witness');
  }
  if (lun !== null) return appointDisk(ctx, id, lun, cause);
  if (share === null) return null;
  const cluster = ctx.edit('clusters', id);
  const up =
    cluster.share !== null && sharePath(cluster.share.name) === share
      ? cluster.share.up
      : !isOnDarkHost(ctx.world, share);
  cluster.share = { name: share, up, lockedBy: null };
  return newWitness(ctx, id, 'File Share Witness', share);
};

/** The size of the cluster's files on the witness disk, in MiB. */
const WITNESS_FILES_MB = 8;

const appointDisk = (ctx: Ctx, id: ClusterId, lunId: LunId, cause: CauseId): ResourceId => {
  const lun = ctx.edit('luns', lunId);
  lun.witness = true;
  lun.usedMB = Math.max(lun.usedMB, WITNESS_FILES_MB);
  const clustered = lun.cluster === id ? diskOf(ctx.world, id, lunId) : undefined;
  lun.cluster = id;
  if (clustered === undefined) {
    const witness = newWitness(ctx, id, 'Physical Disk', clusterDiskName(lun));
    ctx.edit('resources', witness).lun = lunId;
    return witness;
  }
  regroup(ctx, clustered, ctx.world.clusters[id].coreGroup);
  takeDown(ctx, clustered, cause);
  return clustered;
};

const diskOf = (world: ReadWorld, id: ClusterId, lun: LunId): ResourceId | undefined =>
  world.clusters[id].groups
    .flatMap((group) => world.groups[group].resources)
    .find((resource) => world.resources[resource].lun === lun);

const newWitness = (
  ctx: Ctx,
  id: ClusterId,
  type: 'Physical Disk' | 'File Share Witness' | 'Cloud Witness',
  name: string,
): ResourceId => {
  const { coreGroup } = ctx.world.clusters[id];
  const witness: ResourceId = `resource:${ctx.newNumber('resource')}`;
  ctx.add('resources', newResource({ id: witness, group: coreGroup, type, name, since: ctx.world.now }));
  const core = ctx.edit('groups', coreGroup);
  core.resources = [...core.resources, witness];
  return witness;
};
