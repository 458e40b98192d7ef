/** The diagnosis of the last frame, by virtual machine and by cluster. */
import type { BlockedVms, ClusterDiagnosis, Diagnosis } from '../../../simulation/domain/diagnosis.ts';
import type { ClusterId, VmId } from '../../../simulation/domain/ids.ts';

type Diagnosed = { diagnosis: Diagnosis };

const byVm = new WeakMap<Diagnosis, Map<VmId, BlockedVms>>();

/** Returns undefined for a virtual machine that is available, or merely starting, stopping or moving. */
export const blockedIn = ({ diagnosis }: Diagnosed, vm: VmId): BlockedVms | undefined => {
  if (diagnosis.machines.length === 0) return undefined;
  if (!byVm.has(diagnosis))
    byVm.set(
      diagnosis,
      new Map(
        diagnosis.machines.flatMap((blocked) =>
          blocked.blocker.kind === 'underWay' ? [] : blocked.vms.map((id) => [id, blocked] as const),
        ),
      ),
    );
  return byVm.get(diagnosis)!.get(vm);
};

/** Returns undefined for a cluster that has all of its votes. */
export const clusterDiagnosisIn = ({ diagnosis }: Diagnosed, id: ClusterId): ClusterDiagnosis | undefined =>
  diagnosis.clusters.find(({ cluster }) => cluster === id);

const frozenOf = new WeakMap<Diagnosis, Set<VmId>>();

/** Whether a virtual machine runs with its I/O paused. */
export const isFrozenIn = ({ diagnosis }: Diagnosed, vm: VmId): boolean => {
  if (diagnosis.stalled.length === 0) return false;
  if (!frozenOf.has(diagnosis)) frozenOf.set(diagnosis, new Set(diagnosis.stalled.flatMap(({ vms }) => vms)));
  return frozenOf.get(diagnosis)!.has(vm);
};
