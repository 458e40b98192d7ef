/** Warnings about hosts that are off or out of service, and nodes that are not working members of their cluster. */
import { updateStageOn } from '../../../../domain/terms/console-status.ts';
import type { Warning } from '../../../../domain/diagnosis/warnings.ts';
import type { HostState, JoinObstacle } from '../../../../domain/diagnosis/warning-kinds/host-states.ts';
import { takesPower } from '../../../../domain/faults/power.ts';
import type { HostId, VmId } from '../../../../domain/ids.ts';
import type { Cluster, Node } from '../../../../domain/records/failover-cluster.ts';
import type { Host } from '../../../../domain/records/hardware.ts';
import { can } from '../../../../domain/versions/versions.ts';
import { hostAbsence, memberAbsence } from '../../../checks/absence.ts';
import { shownState } from '../../../cluster/membership/component.ts';
import { isUnfit } from '../../../cluster/membership/start-failure.ts';
import { witnessLun } from '../../../cluster/quorum/witness-reach.ts';
import type { ReadWorld } from '../../../kernel/context.ts';
import { eventOf, type History } from '../../../kernel/history.ts';
import { allOf } from '../../../kernel/small-tables.ts';
import { cutsOff, keepsFromDirectory, keepsFromLun } from './in-the-way.ts';
import { warningOf, type WarningCircumstances, type FaultTest } from './warning.ts';

type HostAsRead = ReadWorld['hosts'][string];
type NodeAsRead = ReadWorld['nodes'][string];
type Found = [HostState, WarningCircumstances];

const ofPower = (world: ReadWorld, { id: host, site, power, goingDown, esx }: HostAsRead): Found | null => {
  const why = hostAbsence(world, host);
  const { since } = power;
  if (power.kind === 'booting') {
    const after = power.after !== 'stopError' ? null : esx ? 'esxCrash' : 'stopError';
    return [{ kind: 'booting', after }, { since }];
  }
  if (why === null) return null;
  if (why === 'destroyed' || why === 'attacked') {
    const isInTheWay: FaultTest = (it) =>
      why === 'attacked' ? it.kind === 'ransomwareAttack' : takesPower(it, host, site);
    return [
      { kind: 'noPower', damage: why },
      { since, isInTheWay },
    ];
  }
  if (why === 'noPower') return [{ kind: why }, { since, isInTheWay: (it) => takesPower(it, host, site) }];
  if (why === 'shutDown')
    return [{ kind: why }, { since, isIntended: true, action: { name: 'startHost', args: { host } } }];
  const kind = why === 'shuttingDown' ? why : 'restarting';
  return [{ kind }, { since: goingDown?.since ?? since, isIntended: true }];
};

const joinObstacle = (world: ReadWorld, { id, cluster }: NodeAsRead): JoinObstacle | null => {
  if (isUnfit(world, id)) return 'otherOs';
  const why = world.clusters[cluster].component === null ? null : memberAbsence(world, id);
  return why === 'cutOff' || why === 'noDirectory' || why === 'noWitnessDisk' ? why : null;
};

const keepsOut = (world: ReadWorld, node: NodeAsRead, obstacle: JoinObstacle | null): FaultTest => {
  const { id, host, cluster } = node;
  if (obstacle === 'otherOs') return (fault) => fault.kind === 'mixedVersionJoin' && fault.host === host;
  if (obstacle === 'noDirectory') return (fault) => keepsFromDirectory(world, fault, host);
  if (obstacle !== 'noWitnessDisk') return cutsOff(world, id);
  return (fault) => keepsFromLun(world, fault, host, witnessLun(world, cluster)!.id);
};

const ofNode = (world: ReadWorld, node: NodeAsRead): Found | null => {
  const { id, host, phase, hungUntil, quarantine, isolation, leaving } = node;
  const { since } = phase;
  if (hungUntil !== null) {
    const hostStaysOn = can(world.clusters[node.cluster].os, 'hangEndsService');
    return [{ kind: 'serviceHung', until: hungUntil, hostStaysOn }, { since: null }];
  }
  const state = shownState(world, id);
  // A node whose service has ended still shows as Up until the cluster detects the loss.
  if (phase.kind === 'active' && (state === 'Up' || state === 'Paused'))
    return leaving && [{ kind: 'serviceStopping' }, { since: leaving.since, isIntended: true }];
  const action = { name: 'startClusterService', args: { host } } as const;
  const obstacle = joinObstacle(world, node);
  const isInTheWay = keepsOut(world, node, obstacle);
  if (quarantine) {
    const { until, because } = quarantine;
    return [
      { kind: 'quarantined', until },
      { since: null, isInTheWay, because, action },
    ];
  }
  if (isolation)
    return [
      { kind: 'isolated', until: isolation.until },
      { since: null, isInTheWay, because: isolation.because },
    ];
  const { forced } = world.clusters[node.cluster];
  const isForced = forced !== null && world.components[forced].members.includes(id);
  if (phase.kind === 'active')
    return [
      { kind: 'cutOff', isForced },
      { since: null, isInTheWay },
    ];
  if (phase.kind !== 'stopped') {
    const isClusterUp = world.clusters[node.cluster].component !== null;
    return [
      { kind: 'joining', isClusterUp, obstacle },
      { since, isInTheWay },
    ];
  }
  // A service that failed always restarts, so only an administrator leaves one stopped on a running host.
  if (phase.restartAt === null) return [{ kind: 'serviceStopped' }, { since, isIntended: true, action }];
  return [
    { kind: 'serviceRestarting', until: phase.restartAt, obstacle },
    { since, isInTheWay, because: phase.because },
  ];
};

/** Returns the stage of the rolling update on this host, as long as the update goes as planned. */
export const plannedStageOf = (world: ReadWorld, id: HostId): ReturnType<typeof updateStageOn> => {
  const host = world.hosts[id];
  const node = host.node === null ? null : world.nodes[host.node];
  const run = node && world.clusters[node.cluster].updateRun;
  // The records are only read, so the casts merely drop `readonly`.
  return updateStageOn(host as Host, run as Cluster['updateRun'], node as Node);
};

/** Returns the roles that remain on a paused node after its last drain job failed, and the errors that they got. */
const notDrained = (world: ReadWorld, { host, pausedSince }: NodeAsRead) => {
  const job = allOf(world.jobs).findLast((it) => it.kind === 'evacuateNode' && it.host === host);
  if (job?.state !== 'failed' || job.endedAt! < (pausedSince ?? 0)) return null;
  const vms = world.hosts[host].vms.filter((vm) => world.vms[vm].group !== null);
  const lastErrors = new Map<VmId, string>();
  for (let id = job.because; id < (job.error ?? 0); id += 1) {
    const event = eventOf(world.history as History, id);
    if (event?.kind === 'vmStaysOnHost' || event?.kind === 'liveMigrationFailed')
      lastErrors.set(event.ids.vm!, String(event.data!.reason));
  }
  return vms.length > 0 ? { vms, errors: [...new Set(vms.flatMap((vm) => lastErrors.get(vm) ?? []))] } : null;
};

const ofPause = (world: ReadWorld, node: NodeAsRead, state: HostState | undefined): Warning => {
  const { host, pausedSince: since } = node;
  const left = notDrained(world, node);
  const isAway = state && !['shuttingDown', 'restarting', 'serviceStopping'].includes(state.kind);
  const isDraining = allOf(world.jobs).some(
    (it) => it.kind === 'evacuateNode' && it.host === host && it.state === 'running',
  );
  const now = isAway ? ('away' as const) : isDraining && ('draining' as const);
  const finding = left
    ? ({ kind: 'drainFailed', host, ...left } as const)
    : ({ kind: 'paused', host, ...(now && { now }) } as const);
  return warningOf(world, finding, {
    since,
    isIntended: true,
    action: { name: 'resumeNode', args: { host } },
  });
};

const ofMaintenance = (world: ReadWorld, { id: host, maintenance }: HostAsRead): Warning | null =>
  maintenance &&
  warningOf(
    world,
    { kind: 'maintenance', host, isStarting: maintenance.starting },
    { since: maintenance.since, isIntended: true, action: { name: 'stopMaintenanceMode', args: { host } } },
  );

export const hostWarnings = (world: ReadWorld, id: HostId): Warning[] => {
  const host = world.hosts[id];
  const node = host.node === null ? undefined : world.nodes[host.node];
  const stage = plannedStageOf(world, id);
  if (stage)
    return [warningOf(world, { kind: 'updating', host: id, stage }, { since: null, isIntended: true })];
  const found = ofPower(world, host) ?? (node && ofNode(world, node));
  const pause = node?.paused ? ofPause(world, node, found?.[0]) : null;
  return [
    found && warningOf(world, { ...found[0], host: id }, found[1]),
    // Maintenance mode pauses the node itself.
    host.maintenance && pause?.kind === 'paused' ? null : pause,
    ofMaintenance(world, host),
  ].flatMap((warning) => warning || []);
};
