/**
 * Tests on a copy of the datacenter whether virtual machines can be replicated once both ends are prepared. Otherwise a
 * missing volume would show only after the brokers had been added.
 */
import type { HostId, VmId } from '../../../domain/ids.ts';
import type { Refusal } from '../../../domain/refusals.ts';
import { brokerName } from '../../../domain/replica/job-names.ts';
import type { ReplicaSetup } from '../../../domain/replica/replica.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { checkKnownHost, refuse } from '../../checks/command-rule.ts';
import type { World } from '../../kernel/world.ts';
import { replicaServerOf } from '../../manage/replica/ends.ts';
import type { Engine } from '../../wiring/core.ts';
import { playDiagnosed } from './warnings.ts';

const checkReply = (reply: { ok: true } | Refusal): Refusal | null => (reply.ok ? null : reply);

const checkByPreparing = (engine: Engine, host: HostId): Refusal | null => {
  const { world } = engine;
  const { cluster } = world.hosts[host];
  if (cluster !== null && world.clusters[cluster].replicaBroker === undefined) {
    const reply = engine.order('addReplicaBroker', { cluster, name: brokerName(world.clusters[cluster]) });
    if (!reply.ok) return reply;
  }
  return replicaServerOf(world, host)
    ? null
    : checkReply(engine.order('configureReplicaServer', { host, enabled: true, lun: null }));
};

const checkByEnabling = (engine: Engine, vm: VmId, to: HostId): Refusal | null =>
  checkByPreparing(engine, to) ??
  checkByPreparing(engine, engine.world.vms[vm].lastHost) ??
  checkReply(engine.order('enableReplication', { vm, to, lun: null, excludedDisks: [], start: true }));

export function* tryReplicaSetup(
  world: World,
  { vms, to }: { vms: readonly VmId[]; to: HostId },
): Sliced<ReplicaSetup | Refusal> {
  const unknown = vms.find((vm) => !Object.hasOwn(world.vms, vm));
  const refusal = unknown ? refuse('unknown-vm', 'vm', { id: unknown }) : checkKnownHost(world, to, 'to');
  if (refusal) return refusal;
  const played = yield* playDiagnosed(world, {
    clusters: Object.values(world.clusters).map(({ id }) => id),
    start: (engine) => [...new Set(vms)].map((vm) => ({ vm, refusal: checkByEnabling(engine, vm, to) })),
    isOver: () => true,
  });
  return { machines: played!.started, warnings: played!.warnings };
}
