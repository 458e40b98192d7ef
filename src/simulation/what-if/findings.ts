/** What a diagnosis says about each virtual machine that is down, sorted into kinds that can be counted. */
import { isProblem, type BlockedVms, type Blocker, type Diagnosis } from '../domain/diagnosis.ts';
import { explainMachines } from '../domain/diagnosis/machine-text.ts';
import type { TextContext } from '../domain/diagnosis/wording.ts';
import type { VmId } from '../domain/ids.ts';
import type { DowntimeReason } from '../domain/outages/report.ts';
import { clustersWithProblems } from '../engine/answers/diagnosis/clusters.ts';
import { diagnoseAmong } from '../engine/answers/diagnosis/diagnose.ts';
import { warningsIn } from '../engine/answers/diagnosis/warnings/warnings.ts';
import type { World } from '../engine/kernel/world.ts';

/** In a power cut, it makes no difference whether a virtual machine is highly available. */
export const SITE_POWER = 'sitePower';
const OFFLINE = 'offlineVolume';
const PAUSED = ' paused';

/** What one sample says about one virtual machine. Findings of the same `kind` differ only in their details. */
export type DowntimeFinding = { kind: string; blocked: BlockedVms; diagnosis: Diagnosis };
export const findingReasonOf = ({
  blocked: { blocker },
  diagnosis,
}: Pick<DowntimeFinding, 'blocked' | 'diagnosis'>): DowntimeReason => ({
  blocker,
  cluster: diagnosis.clusters.find(
    ({ cluster }) => blocker.kind === 'clusterStopped' && cluster === blocker.cluster,
  ),
});

const kindOf = (blocker: Blocker): string => {
  if (blocker.kind === 'idle') return `idle ${blocker.why}`;
  if (blocker.kind === 'obstacle' && blocker.obstacle.kind === 'lun' && blocker.obstacle.why === 'offline')
    return OFFLINE;
  return blocker.kind === 'obstacle' ? blocker.obstacle.kind : blocker.kind;
};

export const findingsIn = (world: World, vms: ReadonlySet<VmId>): Map<VmId, DowntimeFinding> => {
  const findings = new Map<VmId, DowntimeFinding>();
  if (vms.size === 0) return findings;
  const diagnosis = diagnoseAmong(world, { clusters: clustersWithProblems(world), vms, luns: [] });
  // Only a warning distinguishes a quarantined node from an isolated one.
  if (diagnosis.clusters.some(({ absent }) => absent.some(({ why }) => why === 'quarantined')))
    diagnosis.warnings = warningsIn(world);
  const isDark = Object.values(world.faults).some(({ fault }) => fault.kind === 'sitePowerLoss');
  for (const blocked of diagnosis.machines) {
    const { blocker, cluster } = findingReasonOf({ blocked, diagnosis });
    const kind = cluster?.stop?.lacks ?? kindOf(blocker);
    // Paused-Critical ends after its timeout, even if the obstacle stays.
    const stage =
      blocker.kind === 'obstacle' && (blocker.isPaused ?? blocker.offAt !== undefined) ? PAUSED : '';
    const finding = { kind: isDark && isProblem(blocked) ? SITE_POWER : kind + stage, blocked, diagnosis };
    for (const vm of blocked.vms) findings.set(vm, finding);
  }
  return findings;
};

export const isDoing = (finding: DowntimeFinding | undefined, doing: 'starting' | 'moving'): boolean =>
  finding?.blocked.blocker.kind === 'underWay' && finding.blocked.blocker.doing === doing;

/** The console shows what the nodes see, but the machine is down because they are waiting. */
const isUndetected = (it: Blocker): boolean =>
  it.kind === 'deciding' && it.step === 'heartbeats' && it.host !== null;

export const textOf = (
  { kind, blocked, diagnosis }: DowntimeFinding,
  vms: VmId[],
  textContext: TextContext,
): string => {
  if (kind === SITE_POWER) return 'The datacenter had no power.';

  if (isUndetected(blocked.blocker)) return 'The cluster had not yet detected the failure.';
  return explainMachines({ ...blocked, vms }, diagnosis, textContext).reason;
};
