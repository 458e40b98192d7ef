/** One sentence on what holds most of the virtual machines that are down at the end of a report. */
import { isTrouble } from '../../domain/diagnosis.ts';
import { explainMachines } from '../../domain/diagnosis/machine-text.ts';
import { machinesText, namesOf, absentText, sentences } from '../../domain/diagnosis/wording.ts';
import type { FaultKind } from '../../domain/faults.ts';
import type { VmId } from '../../domain/ids.ts';
import { same } from '../../domain/same.ts';
import { SITE_POWER, type Finding, reasonOf, faultsBehind, isUndetected, OFFLINE } from './findings.ts';
import { wordsIn } from '../../engine/answers/diagnosis/words.ts';
import { obstacleKey } from '../../domain/diagnosis/alike-obstacles.ts';
import type { World } from '../../engine/kernel/world.ts';
import { networksPhrase } from '../../domain/clusters/network-phrase.ts';
import { noTargetText } from '../../domain/diagnosis/site-text.ts';
import { formatCount } from '../../format/format.ts';

/** Memory can be short only because other nodes take no machines. */
const shortageText = (world: World, vms: VmId[], { clusters }: Finding['diagnosis']): string => {
  const [words, { cluster, site }] = [wordsIn(world), world.hosts[world.vms[vms[0]].lastHost]];
  const nodes = Object.values(world.nodes).filter((it) => it.cluster === cluster);
  const absent = clusters.find((it) => it.cluster === cluster)?.absent ?? [];
  const out = nodes.flatMap(({ host, paused }) =>
    world.hosts[host].site === site
      ? (absent.find((it) => it.host === host) ?? (paused ? { host, why: 'paused' as const } : []))
      : [],
  );
  const disks = world.arrays[world.luns[world.vms[vms[0]].luns[0]]?.array];
  const where =
    site &&
    disks?.site === site &&
    disks.replication &&
    nodes.some(({ host }) => world.hosts[host].site !== site)
      ? ` in ${words.nameOf(site)}, where the disks are,`
      : '';
  return `No available node${where} has enough free memory for ${vms.length > 2 ? `${formatCount(vms.length)} machines` : machinesText(vms, words)}${out.length > 0 ? ` while ${absentText(out, words)}` : ''}.`;
};

export const holdingText = (
  findings: ReadonlyMap<VmId, Finding>,
  vms: readonly VmId[],
  { told, needsSteps, world }: { needsSteps: boolean; told: readonly FaultKind[]; world: World },
): string => {
  const words = wordsIn(world);
  if (
    vms.length > 0 &&
    vms.every((vm) => findings.get(vm)?.blocked.blocker.kind === 'stopped' && !world.vms[vm].outage!.planned)
  )
    return `An administrator has stopped ${machinesText(vms, words)}, so ${vms.length > 1 ? 'they stay' : 'it stays'} down.`;
  const first = findings.get(vms[0])?.blocked.blocker;
  if (first?.kind === 'siteFailover' && first.lacksHosts) return noTargetText(words.nameOf(first.to));
  const groups = [...Map.groupBy(vms, (vm) => findings.get(vm))].filter(
    ([it]) => it && isTrouble(it.blocked),
  );
  const [finding] =
    groups
      .sort(
        ([x, a], [y, b]) =>
          b.length - a.length || Number(y!.kind === 'memory') - Number(x!.kind === 'memory'),
      )
      .at(0) ?? [];
  if (!finding || faultsBehind(finding)?.some((kind) => told.includes(kind))) return '';
  // The wait for a boot would read as if the outage ended with it.
  if (finding.kind === 'time' && needsSteps) return '';
  if (finding.kind === SITE_POWER) return 'The datacenter has no power.';

  const { blocker } = finding.blocked;
  if (blocker.kind === 'deciding') return '';
  // Votes explain nothing if the whole cluster was in the site that is lost.
  const nodes = blocker.kind === 'clusterStopped' ? world.clusters[blocker.cluster].nodes : [];
  if (
    nodes.length > 0 &&
    told.includes('siteLoss') &&
    nodes.every((id) => world.hosts[world.nodes[id].host].power.kind === 'off')
  )
    return '';
  if (
    blocker.kind === 'noOwner' &&
    blocker.owners.length > 0 &&
    groups.every(([it]) => it!.blocked.blocker.kind === 'noOwner') &&
    groups.flatMap(([, own]) => own).length === vms.length
  )
    return `The ${vms.length > 1 ? 'machines have' : 'machine has'} no available host${blocker.site ? ` in ${words.nameOf(blocker.site)}, where the disks are` : ''}: ${absentText(blocker.owners, words)}.`;
  if (isUndetected(blocker)) return 'The cluster has not yet detected the failure.';
  const { cluster } = reasonOf(finding);
  const networks =
    cluster?.stop?.cuts.flatMap((it) => (it.kind === 'networkDown' ? words.nameOf(it.network) : [])) ?? [];
  if (finding.kind === 'network' && cluster && cluster.sides.length > 1)
    return `${words.nameOf(cluster.cluster)} has no quorum: ${networks.length > 1 ? `${networksPhrase(networks)} are down, so its nodes have lost contact` : `its nodes are split${cluster.stop?.witness ? ', the vote of the witness is missing' : ''}, and no side has enough votes`}.`;
  if (
    finding.kind === 'votes' &&
    cluster?.stop?.witness &&
    cluster.absent.length > 0 &&
    cluster.sides.length > 0
  )
    return `${words.nameOf(cluster.cluster)} has no quorum: ${absentText(cluster.absent, words)}. The vote of the witness is missing too.`;
  if (
    finding.kind === 'votes' &&
    cluster?.total === 1 &&
    cluster.stop?.voters?.length === 1 &&
    cluster.sides.length > 0
  )
    return `${words.nameOf(cluster.cluster)} has no quorum: ${namesOf(cluster.stop.voters, words)} had the last vote, and ${absentText(cluster.absent, words)}.`;
  if (
    finding.kind === 'votes' &&
    cluster?.stop?.voters &&
    cluster.absent.length > 0 &&
    cluster.sides.length > 0
  )
    return `${words.nameOf(cluster.cluster)} has no quorum: ${absentText(cluster.absent, words)}.`;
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
  const offline = new Set(
    groups.flatMap(([it]) => {
      const other = it!.blocked.blocker;
      return it!.kind.startsWith(OFFLINE) && other.kind === 'obstacle' && 'lun' in other.obstacle
        ? other.obstacle.lun
        : [];
    }),
  );
  if (finding.kind.startsWith(OFFLINE) && offline.size > 1)
    return `${namesOf([...offline], words)} have not come back online.`;
  const cramped = groups.filter(
    ([it]) =>
      it!.kind === 'memory' || (it!.blocked.blocker.kind === 'wrongOwner' && it!.blocked.blocker.lacksMemory),
  );
  if (cramped.length > 0 && groups.length > 1 && ['idle', 'wrongOwner'].includes(blocker.kind))
    return 'The machines that are still down found too little memory when they failed over.';
  if (blocker.kind === 'site' && blocker.why === 'cutOff')
    return `The disks are in ${words.nameOf(blocker.site)}, but the cluster now runs only in the other site.`;
  if (blocker.kind === 'idle' && blocker.why === 'hostStopped') {
    const stopped = vms.filter(
      (vm) =>
        same(findings.get(vm)?.blocked.blocker, blocker) ||
        findings.get(vm)?.blocked.blocker.kind === 'stopped',
    );
    return `${machinesText(stopped, words)} ${stopped.length > 1 ? 'were' : 'was'} stopped by planned work, and will not start automatically.`;
  }

  if (
    blocker.kind === 'idle' &&
    blocker.why !== 'paused' &&
    told.includes('networkDown') &&
    Object.values(world.faults).some(
      ({ fault }) => fault.kind === 'networkDown' && world.networks[fault.network].purpose === 'guest',
    )
  )
    return 'Besides lacking their network, machines have stopped and must be started.';
  const idle = groups.filter(([it]) => it!.blocked.blocker.kind === 'idle');
  if (
    blocker.kind === 'idle' &&
    !finding.blocked.isCrowded &&
    blocker.why === 'failed' &&
    vms.length > 2 &&
    idle[0][1].length === vms.length
  )
    return 'The machines could run now, but the cluster has left them in the Failed state.';
  if (blocker.kind === 'idle' && idle.length > 1 && !finding.blocked.isCrowded)
    return `${machinesText(
      idle.flatMap(([, own]) => own),
      words,
    )} could run now, but have not been started.`;
  const full = groups.filter(
    ([it]) =>
      it!.blocked.blocker.kind === 'obstacle' &&
      blocker.kind === 'obstacle' &&
      obstacleKey(it!.blocked.blocker.obstacle) === obstacleKey(blocker.obstacle),
  );
  if (blocker.kind === 'obstacle' && blocker.obstacle.kind === 'space' && full.length > 1)
    return `${words.nameOf(blocker.obstacle.lun)} has too little free space to start ${machinesText(
      full.flatMap(([, own]) => own),
      words,
    )}.`;
  const short = groups.filter(([it]) => it!.kind === 'memory');
  if (finding.kind === 'memory' && short.length > 1)
    return shortageText(
      world,
      short.flatMap(([, own]) => own),
      finding.diagnosis,
    );
  // The wait does not explain the machines of other hosts.
  if (blocker.kind === 'unmonitored' && groups.some(([it]) => it!.blocked.blocker.kind === 'obstacle'))
    return '';
  if (blocker.kind === 'unmonitored') {
    const hosts = groups.flatMap(([it]) =>
      it!.blocked.blocker.kind === 'unmonitored' ? it!.blocked.blocker.host : [],
    );
    return `The cluster is waiting for ${namesOf([...new Set(hosts)], words)} to come back, instead of failing over at once.`;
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
  const paused = alike.filter((vm) => findings.get(vm)!.kind === finding.kind);
  const absent = finding.diagnosis.clusters.flatMap((it) =>
    it.cluster === world.hosts[world.vms[alike[0]].lastHost].cluster && told.length === 0 ? it.absent : [],
  );
  const arrays = Object.values(world.faults).flatMap(({ fault }) =>
    fault.kind === 'arrayDown' && cluster?.stop?.array === null ? fault.array : [],
  );
  return sentences(
    explainMachines({ ...finding.blocked, vms: alike, paused }, finding.diagnosis, words).reason,
    finding.kind === 'memory' && absent.length > 0 && `${absentText(absent, words)}.`,
    arrays.length === 1 && !told.includes('arrayDown') && `${words.nameOf(arrays[0])} is down too.`,
  );
};
