/** The data for a host on the map: state, vote and memory. */
import { isUnknown } from '../../../simulation/domain/terms/console-status.ts';
import { isStopped, stopLabel } from '../../../simulation/domain/diagnosis.ts';
import { takesPower } from '../../../simulation/domain/faults/power.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { Node } from '../../../simulation/domain/records/failover-cluster.ts';
import { type Host } from '../../../simulation/domain/records/hardware.ts';
import { clusterDiagnosisIn } from '../../store/selectors/blocked.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { usedMemory } from '../../store/selectors/hosts/host-memory.ts';
import { shownState } from '../../store/selectors/clusters/node-state.ts';
import { UPDATE_STAGES } from '../../../simulation/domain/hosts/update-stages.ts';
import { updateStageOf } from '../../store/selectors/hosts/updating.ts';
import { nodeVotes } from '../../store/selectors/clusters/voters.ts';
import { formatMB, formatQuantity } from '../../../lib/format/format.ts';
import type { Status } from '../../ui/controls/status-badge.tsx';
import { TONES, type PartState } from './part-state.ts';
import { elapsedFraction } from './elapsed-fraction.ts';
import { heartbeatsOf, type Heartbeats } from './heartbeats.ts';
import { hostLinksOf, type HostLinks } from './links.ts';

/** `word` is the short form of `text`, for the header of a node. */
export type HostAppearance = { state: PartState; tone: Status; text: string; word?: string; isRuin?: true };

export type HostRow = {
  id: HostId;
  name: string;
  look: HostAppearance;
  heartbeats: Heartbeats | null;
  /** The progress of a start, otherwise the share of memory in use. */
  bar: { fraction: number; tone: 'busy' | 'load' };
  memory: string;
  free: string;
  links: HostLinks;
  label: string;
};

/** Progress of the start of a host, or of its node joining the cluster; null if neither is in progress. */
const hostProgress = (host: Host, node: Node | undefined, now: number): number | null => {
  if (host.power.kind === 'booting') return elapsedFraction(host.power.since, host.power.until, now);
  if (host.power.kind !== 'on' || !node) return null;
  const { phase } = node;
  if (phase.kind === 'forming') return elapsedFraction(phase.since, phase.until, now);
  // Until the node finds its cluster, the time that it needs is unknown.
  return phase.kind === 'joining' && phase.until !== null && phase.contactAt !== null
    ? elapsedFraction(phase.contactAt, phase.until, now)
    : null;
};

const percent = (fraction: number | null): string =>
  fraction === null ? '' : ` ${Math.floor(fraction * 100)} %`;

const appearanceOf = (state: PartState, text: string, word?: string): HostAppearance => ({
  state,
  tone: TONES[state],
  text,
  word,
});

/** Returns the appearance of maintenance mode, using VMM's status texts. */
const maintenanceAppearance = ({ maintenance }: Host): HostAppearance | null =>
  maintenance &&
  (maintenance.starting
    ? { ...appearanceOf('planned', 'Starting maintenance', 'Maintenance'), tone: 'busy' }
    : { ...appearanceOf('planned', 'In Maintenance Mode', 'Maintenance'), tone: 'paused' });

export const NO_POWER = 'No power';

export const ENCRYPTED = 'Encrypted';

export const isContaining = ({ faults }: Tables): boolean =>
  faults.values().some(({ work }) => work?.stage === 'containing');

/** An attacked host is reinstalled while the attack is contained. */
const damagedAppearance = ({ damage }: Host, { tables }: DatacenterState): HostAppearance => {
  if (damage === 'destroyed') return { ...appearanceOf('failed', 'Destroyed', 'Destroyed'), isRuin: true };
  return isContaining(tables)
    ? appearanceOf('moving', 'Being reinstalled after the attack', 'Reinstalling')
    : appearanceOf('failed', 'Encrypted by ransomware', ENCRYPTED);
};

const offAppearance = (host: Host, { tables }: DatacenterState, isDown: boolean): HostAppearance =>
  [...tables.faults.values()].some(({ fault }) => takesPower(fault, host.id, host.site))
    ? appearanceOf('failed', isDown ? 'Down, no power' : NO_POWER, NO_POWER)
    : appearanceOf('planned', 'Shut down');

/**
 * Returns the appearance of an intact node that only lacks quorum, a cluster network or a domain controller, or that
 * runs with forced quorum; otherwise null.
 */
const haltedAppearance = ({ host, cluster, phase }: Node, state: DatacenterState): HostAppearance | null => {
  const { forced, component } = state.tables.clusters.get(cluster) ?? {};
  if (phase.kind === 'active' && phase.component === forced && forced !== component)
    return appearanceOf('atRisk', 'Running by force beside the cluster', 'Forced quorum');
  const diagnosis = clusterDiagnosisIn(state, cluster);
  if (!diagnosis) return null;
  const why = diagnosis.absent.find((one) => one.host === host)?.why;
  const halted = (lack: string) =>
    appearanceOf('halted', `On, but stopped: ${lack.replace(/^N/, 'n')}`, lack);
  if (!isStopped(diagnosis)) {
    if (why === 'noDirectory') return halted('No domain controller');
    return why === 'cutOff' ? halted('No quorum') : null;
  }
  if (why !== undefined) return null;
  return diagnosis.stop.lacks === 'time'
    ? appearanceOf('moving', 'Starting the cluster', 'Starting')
    : halted(stopLabel(diagnosis));
};

const nodeAppearance = (host: Host, node: Node, state: DatacenterState, progress: string): HostAppearance => {
  const { tables } = state;
  const shown = shownState(node, tables);
  const { kind } = node.phase;
  if (shown === 'Isolated' || shown === 'Quarantined')
    return appearanceOf('atRisk', `${shown}${progress && `, joining${progress}`}`, shown);
  if (kind === 'forming') return appearanceOf('moving', `Forming the cluster${progress}`);
  if (kind === 'active' && shown !== 'Down') {
    if (node.hungUntil !== null) return appearanceOf('atRisk', 'Service not responding');
    return (
      maintenanceAppearance(host) ??
      (node.paused ? { ...appearanceOf('planned', shown), tone: 'paused' } : appearanceOf('fine', shown))
    );
  }
  const isUnderWay = hostProgress(host, node, 0) !== null;
  const halted = !isUnderWay && haltedAppearance(node, state);
  if (halted) return halted;
  if (kind === 'active') return appearanceOf('failed', 'Down');
  if (kind === 'stopped')
    return appearanceOf(
      'failed',
      shown === 'Down' ? 'Down, service stopped' : 'Service stopped',
      'Service stopped',
    );
  const waits = !isUnderWay && !tables.clusters.get(node.cluster)?.component;
  if (waits) return appearanceOf('moving', 'Waiting for quorum');
  // The other nodes count this one as a member until they notice that its previous service has stopped.
  return appearanceOf(
    'moving',
    shown === 'Up' || shown === 'Paused' ? 'Service restarting' : `Joining${progress}`,
  );
};

/** The state of a host. Its node is shown as Down only after the other nodes have removed it. Without `now` it has no percentage. */
export const hostAppearance = (host: Host, state: DatacenterState, now: number | null): HostAppearance => {
  if (host.damage) return damagedAppearance(host, state);
  const { tables } = state;
  const node = host.node === null ? undefined : tables.nodes.get(host.node);
  const progress = percent(now === null ? null : hostProgress(host, node, now));
  const updating = updateStageOf(host, tables);
  if (updating)
    return { ...appearanceOf('planned', `${UPDATE_STAGES[updating].word}${progress}`), tone: 'busy' };
  const shown = node && shownState(node, tables);
  if (isUnknown(host.power))
    return appearanceOf(
      'failed',
      shown === 'Isolated' ? 'Isolated, not responding' : 'Not responding',
      'No response',
    );
  if (host.power.kind === 'off' && shown === 'Isolated')
    return { ...offAppearance(host, state, false), text: 'Isolated, no power' };
  if (host.power.kind === 'off') return offAppearance(host, state, shown === 'Down');
  if (host.power.kind === 'booting') return appearanceOf('moving', `Booting${progress}`);
  return node
    ? nodeAppearance(host, node, state, progress)
    : (maintenanceAppearance(host) ?? appearanceOf('fine', 'On'));
};

const voteOf = (node: Node | undefined, state: DatacenterState): string | null => {
  const cluster = node && state.tables.clusters.get(node.cluster);
  // With Disk Only no node has a vote.
  if (!cluster || cluster.quorumModel === 'DO') return null;
  return nodeVotes(cluster, node.id, state) ? '1 vote' : 'no vote';
};

const gigabytes = (megabytes: number): number => Math.round(megabytes / 102.4) / 10;

/** Formats free memory. It rounds down, so that a virtual machine of the shown size fits. */
export const freeMemoryText = (megabytes: number): string => {
  const step = megabytes < 1_024 ? 1 : megabytes < 10_240 ? 102.4 : 1_024;
  return formatMB(Math.max(0, Math.floor(megabytes / step + 1e-9) * step));
};

export const hostRowOf = (host: Host, state: DatacenterState): HostRow => {
  const { tables, at: now } = state;
  const node = host.node === null ? undefined : tables.nodes.get(host.node);
  const isOn = host.power.kind === 'on';
  const used = isOn ? usedMemory(host, tables, now) : 0;
  const look = hostAppearance(host, state, now);
  const heartbeats = heartbeatsOf(host, tables, now);
  const progress = hostProgress(host, node, now);
  const links = hostLinksOf(host, tables);
  const memory = `${gigabytes(used)} of ${gigabytes(host.ramMB)} GB`;
  const label = [
    host.name,
    look.text,
    voteOf(node, state),
    // A host without power runs nothing, but its box shows the virtual machines that wait for a new one.
    isOn && formatQuantity(host.vms.length, 'virtual machine'),
    isOn && `${memory} used`,
    heartbeats && `${heartbeats.missed} of ${heartbeats.threshold} heartbeats missed`,
    ...links.warnings,
  ];
  return {
    id: host.id,
    name: host.name,
    look,
    heartbeats,
    bar:
      progress === null
        ? { fraction: used / host.ramMB, tone: 'load' }
        : { fraction: progress, tone: 'busy' },
    memory,
    free: freeMemoryText(host.ramMB - host.pressureMB - used),
    links,
    label: label.filter(Boolean).join(', '),
  };
};
