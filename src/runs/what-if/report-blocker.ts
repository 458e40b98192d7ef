/** One sentence on what holds most of the virtual machines that are down at the end of a report. */
import { isTrouble } from '../../domain/diagnosis.ts';
import { explainMachines } from '../../domain/diagnosis/machine-text.ts';
import { machinesText, type Words, namesOf, absentText } from '../../domain/diagnosis/wording.ts';
import type { FaultKind } from '../../domain/faults.ts';
import type { VmId } from '../../domain/ids.ts';
import { same } from '../../domain/same.ts';
import { SITE_POWER, type Finding, reasonOf, faultsBehind, isUndetected } from './findings.ts';

export const holdingText = (
  findings: ReadonlyMap<VmId, Finding>,
  vms: readonly VmId[],
  { told, needsSteps, words }: { needsSteps: boolean; told: readonly FaultKind[]; words: Words },
): string => {
  const groups = [...Map.groupBy(vms, (vm) => findings.get(vm))].filter(
    ([it]) => it && isTrouble(it.blocked),
  );
  const [finding] = groups.sort(([, a], [, b]) => b.length - a.length).at(0) ?? [];
  if (!finding || faultsBehind(finding)?.some((kind) => told.includes(kind))) return '';
  // The wait for a boot would read as if the outage ended with it.
  if (finding.kind === 'time' && needsSteps) return '';
  if (finding.kind === SITE_POWER) return 'The datacenter has no power.';

  const { blocker } = finding.blocked;
  if (blocker.kind === 'deciding') return '';
  if (
    blocker.kind === 'noOwner' &&
    blocker.owners.length > 0 &&
    groups.every(([it]) => it!.blocked.blocker.kind === 'noOwner') &&
    groups.flatMap(([, own]) => own).length === vms.length
  )
    return `The ${vms.length > 1 ? 'machines have' : 'machine has'} no available host: ${absentText(blocker.owners, words)}.`;
  if (isUndetected(blocker)) return 'The cluster has not yet detected the failure.';
  const { cluster } = reasonOf(finding);
  if (finding.kind === 'network' && cluster && cluster.sides.length > 1)
    return `${words.nameOf(cluster.cluster)} has no quorum: its nodes have lost contact, and no side has enough votes.`;
  if (
    finding.kind === 'votes' &&
    cluster?.stop?.witness &&
    cluster.absent.length > 0 &&
    cluster.sides.length > 0
  )
    return `${words.nameOf(cluster.cluster)} has no quorum: ${absentText(cluster.absent, words)}, and the vote of the witness is missing.`;
  const volumes = new Set(
    groups.flatMap(([it]) => {
      const other = it!.blocked.blocker;
      return other.kind === 'obstacle' && other.obstacle.kind === 'pool' && other.obstacle.why === 'copies'
        ? other.obstacle.lun
        : [];
    }),
  );
  if (volumes.size > 1)
    return `${namesOf([...volumes], words)} are offline, because too few copies of their data are current.`;
  if (blocker.kind === 'site' && blocker.why === 'cutOff')
    return `The disks are in ${words.nameOf(blocker.site)}, but the cluster now runs only in the other site.`;
  if (blocker.kind === 'idle' && blocker.why === 'hostStopped')
    return `${machinesText(finding.blocked.vms, words)} will not start automatically, because planned work intervened.`;
  const idle = groups.filter(([it]) => it!.blocked.blocker.kind === 'idle');
  if (
    blocker.kind === 'idle' &&
    blocker.why === 'failed' &&
    vms.length > 2 &&
    idle[0][1].length === vms.length
  )
    return 'The machines could run now, but the cluster has left them in the Failed state.';
  if (blocker.kind === 'idle' && idle.length > 1)
    return `${machinesText(
      idle.flatMap(([, own]) => own),
      words,
    )} could run now, but have not been started.`;
  const short = groups.filter(([it]) => it!.kind === 'memory');
  if (finding.kind === 'memory' && short.length > 1)
    return `No available node has enough free memory for ${machinesText(
      short.flatMap(([, own]) => own),
      words,
    )}.`;
  // The wait does not explain the machines of other hosts.
  if (blocker.kind === 'unmonitored' && groups.some(([it]) => it!.blocked.blocker.kind === 'obstacle'))
    return '';
  if (blocker.kind === 'unmonitored') {
    const hosts = groups.flatMap(([it]) =>
      it!.blocked.blocker.kind === 'unmonitored' ? it!.blocked.blocker.host : [],
    );
    return `The cluster is waiting for ${namesOf([...new Set(hosts)], words)} to come back, instead of restarting the machines at once.`;
  }
  // The diagnosis has an entry for each host.
  const alike = groups.flatMap(([it, own]) => {
    const other = it!.blocked.blocker;
    return it === finding ||
      (blocker.kind === 'obstacle' &&
        other.kind === 'obstacle' &&
        ['lun', 'array', 'pool'].includes(blocker.obstacle.kind) &&
        (same(blocker.obstacle, other.obstacle) ||
          ('lun' in blocker.obstacle &&
            'lun' in other.obstacle &&
            blocker.obstacle.lun === other.obstacle.lun)))
      ? own
      : [];
  });
  return explainMachines({ ...finding.blocked, vms: alike }, finding.diagnosis, words).reason;
};
