import { MODEL_NAMES } from '../../domain/clusters/quorum.ts';
import type { ClusterId, LunId } from '../../domain/ids.ts';
import type { Refusal } from '../../domain/refusals.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { witnessLun } from '../cluster/quorum/witness-reach.ts';
import { lunChanged } from '../hardware/storage-changes.ts';
import { updateShareState } from '../hardware/witness-share.ts';
import { refuseFault, type FaultRule } from './fault-rule.ts';

const none = (world: ReadWorld, id: ClusterId, what: string): Refusal =>
  refuseFault('no-witness', 'cluster', {
    cluster: world.clusters[id].name,
    model: MODEL_NAMES[world.clusters[id].quorumModel],
    what,
  });

/** F-14: the file server of the witness share is unavailable to every node. */
export const witnessShareDown: FaultRule<'witnessShareDown'> = {
  check: (world, { cluster }) =>
    world.clusters[cluster].share === null || world.clusters[cluster].quorumModel === 'NCM'
      ? none(world, cluster, 'file share')
      : null,
  inject: (ctx, { cluster }, cause) => updateShareState(ctx, cluster, cause),
  heal: (ctx, { cluster }, cause) => updateShareState(ctx, cluster, cause),
};

const setKey = (ctx: Ctx, cluster: ClusterId, isCurrent: boolean, cause: number): void => {
  if (ctx.world.clusters[cluster].quorumModel !== 'NCM') return;
  ctx.edit('clusters', cluster).share!.up = isCurrent;
  ctx.emit(isCurrent ? 'cloudKeyUpdated' : 'cloudKeyChanged', { cluster }, { cause });
};

/** R-1327: Azure refuses every node. */
export const cloudKeyChanged: FaultRule<'cloudKeyChanged'> = {
  check: (world, { cluster }) =>
    world.clusters[cluster].quorumModel === 'NCM' ? null : none(world, cluster, 'cloud witness'),
  inject: (ctx, { cluster }, cause) => setKey(ctx, cluster, false, cause),
  heal: (ctx, { cluster }, cause) => setKey(ctx, cluster, true, cause),
};

/** F-13: fails the current witness disk. Another disk may be the witness by the time the fault is healed. */
export const witnessDiskFail: FaultRule<'witnessDiskFail'> = {
  check: (world, { cluster }) => (witnessLun(world, cluster) === null ? none(world, cluster, 'disk') : null),
  inject: (ctx, { cluster }, cause) => setBroken(ctx, witnessLun(ctx.world, cluster)!.id, true, cause),
  heal: (ctx, { cluster }, cause) => {
    for (const { id, broken, cluster: of } of Object.values(ctx.world.luns))
      if (broken && of === cluster) setBroken(ctx, id, false, cause);
  },
};

const setBroken = (ctx: Ctx, lun: LunId, broken: boolean, cause: number): void => {
  ctx.edit('luns', lun).broken = broken;
  lunChanged(ctx, lun, cause);
};

/** F-15: delays only nodes that arbitrate for the witness. */
export const witnessSlow: FaultRule<'witnessSlow'> = {
  check: (world, { cluster }) =>
    world.clusters[cluster].witness === null ? none(world, cluster, 'witness') : null,
  inject: (ctx, { cluster, answerMs }) => {
    ctx.edit('clusters', cluster).witnessAnswerMs = answerMs;
  },
  heal: (ctx, { cluster }) => {
    ctx.edit('clusters', cluster).witnessAnswerMs = 0;
  },
};
