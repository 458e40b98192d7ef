/** Why virtual machines stay down, from the diagnosis of the engine. */
import { timeText } from '../../../domain/text/clock-text.ts';
import type { Blocker, Diagnosis } from '../../../domain/diagnosis.ts';
import { blockerLabel } from '../../../domain/diagnosis/labels.ts';
import { explainMachines } from '../../../domain/diagnosis/machine-text.ts';
import { sentences, type TextContext } from '../../../domain/diagnosis/wording.ts';
import type { VmId } from '../../../domain/ids.ts';
import type { Vm } from '../../../domain/records/virtual-machines.ts';
import { hasHa } from '../../../domain/vmware/esx.ts';
import { clustersWithProblems } from '../../../engine/answers/diagnosis/clusters.ts';
import { diagnoseAmong } from '../../../engine/answers/diagnosis/diagnose.ts';
import { lunElsewhere } from '../../../engine/cluster/storage/site-storage.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { nameIn } from '../../../engine/checks/names.ts';
import type { DownReason } from '../../../domain/failures/outcome.ts';
import type { Host } from '../../../domain/records/hardware.ts';
import { offersWhatItUses } from '../../../engine/hyperv/processors.ts';

/** In a failover cluster, or protected by VMware HA. */
export const isHighlyAvailable = ({ hosts }: World, vm: Vm): boolean =>
  vm.group !== null || hasHa(vm, hosts[vm.lastHost]);

const LOSS_KINDS: Partial<Record<string, string>> = { none: 'noCopy', install: 'reinstall' };

const kindOf = (blocker: Blocker, { clusters }: Diagnosis): string => {
  if (blocker.kind === 'obstacle') return blocker.obstacle.kind;
  // Those that lose their work must not be summed up with those that only wait.
  if (blocker.kind === 'filesLost') return LOSS_KINDS[blocker.way] ?? blocker.kind;
  if (blocker.kind === 'parked' && blocker.why !== 'preempted') return 'apart';
  if (blocker.kind !== 'clusterStopped') return blocker.kind;
  return clusters.find(({ cluster }) => cluster === blocker.cluster)!.stop!.lacks;
};

/** Nodes of another site look idle in the picture, so the reason says why they do not help. */
const ofOtherSite = (world: World, { blocker, vms }: Diagnosis['machines'][number]): string | false => {
  const { group } = world.vms[vms[0]];
  if (blocker.kind !== 'noOwner' || group === null) return false;
  const hosts = world.clusters[world.groups[group].cluster].nodes.map((node) => world.nodes[node].host);
  return (
    hosts.some((host) => lunElsewhere(world, group, host) !== null) &&
    'The nodes of another site cannot reach the disks until an administrator fails the site over to a copy.'
  );
};

export const downReasonsOf = (world: World, down: readonly VmId[]): DownReason[] => {
  const clock: TextContext['clock'] = (at) => timeText(world.datacenter.startsAt, at);
  const words: TextContext = { nameOf: nameIn(world), now: world.now, clock };
  return [true, false].flatMap((isProtected) => {
    const vms = down.filter((id) => isHighlyAvailable(world, world.vms[id]) === isProtected);
    if (vms.length === 0) return [];
    const diagnosis = diagnoseAmong(world, { clusters: clustersWithProblems(world), vms, luns: [] });
    const noCopyFirst = ({ blocker }: Diagnosis['machines'][number]) =>
      +(kindOf(blocker, diagnosis) !== 'noCopy');
    return diagnosis.machines
      .toSorted((a, b) => noCopyFirst(a) - noCopyFirst(b))
      .map((blocked) => ({
        kind: kindOf(blocked.blocker, diagnosis),
        label: blockerLabel(blocked.blocker, diagnosis) ?? 'Down',
        text: sentences(explainMachines(blocked, diagnosis, words).reason, ofOtherSite(world, blocked)),
        vms: blocked.vms.map((id) => world.vms[id].name),
        isHighlyAvailable: isProtected,
      }));
  });
};

const UNMOVED = {
  notClustered: 'They are in no cluster.',
  otherProcessors: 'Another node lacks processor features that they use.',
  noOwner: 'No other node can take them.',
};

/**
 * Returns why machines cannot leave the host. Lack of memory and lack of a possible owner are not distinguished,
 * because the host failure shows which it is.
 */
export const unmovedReasonsOf = (world: World, host: Host, staying: readonly Vm[]): DownReason[] => {
  const others = Object.values(world.hosts).filter((it) => it.cluster === host.cluster && it.id !== host.id);
  const kindOf = (vm: Vm): keyof typeof UNMOVED => {
    if (!isHighlyAvailable(world, vm)) return 'notClustered';
    return others.every((it) => offersWhatItUses(it, vm)) ? 'noOwner' : 'otherProcessors';
  };
  return Array.from(Map.groupBy(staying, kindOf), ([kind, vms]) => ({
    kind,
    label: 'Cannot move',
    text: UNMOVED[kind],
    vms: vms.map(({ name }) => name),
    isHighlyAvailable: kind !== 'notClustered',
  }));
};
