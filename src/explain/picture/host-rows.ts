/** The data for a host on the map: state, vote and memory. */
import type { HostId } from '../../domain/ids.ts';
import type { Node } from '../../domain/records/failover-cluster.ts';
import { type Host } from '../../domain/records/hardware.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { usedMemory } from '../../store/host-memory.ts';
import { shownState } from '../../store/node-state.ts';
import { updateStageOf } from '../../store/updating.ts';
import { formatQuantity } from '../../format/format.ts';
import type { Status } from '../../ui/status-badge.tsx';
import { part } from './part.ts';
import { heartbeatsOf, type Heartbeats } from './heartbeats.ts';
import { linksOf, type Links } from './links.ts';

/** `word` is the short form of `text`, for the head of a node. */
export type HostLook = { tone: Status; text: string; word?: string };

export type HostRow = {
  id: HostId;
  name: string;
  look: HostLook;
  heartbeats: Heartbeats | null;
  /** The progress of a start, otherwise the share of memory in use. */
  bar: { fraction: number; tone: 'busy' | 'load' };
  memory: string;
  links: Links;
  label: string;
};

/** Progress of the start of a host, or of its node joining the cluster; null if neither is in progress. */
const hostProgress = (host: Host, node: Node | undefined, now: number): number | null => {
  if (host.power.kind === 'booting') return part(host.power.since, host.power.until, now);
  if (host.power.kind !== 'on' || !node) return null;
  const { phase } = node;
  if (phase.kind === 'forming') return part(phase.since, phase.until, now);
  // Until the node finds its cluster, the time that it needs is unknown.
  return phase.kind === 'joining' && phase.until !== null && phase.contactAt !== null
    ? part(phase.contactAt, phase.until, now)
    : null;
};

const percent = (fraction: number | null): string =>
  fraction === null ? '' : ` ${Math.floor(fraction * 100)} %`;

/** The status of maintenance mode, as VMM shows it. */
const maintenanceLook = ({ maintenance }: Host): HostLook | null =>
  maintenance &&
  (maintenance.starting
    ? { tone: 'busy', text: 'Evacuating' }
    : { tone: 'paused', text: 'In Maintenance Mode', word: 'Maintenance' });

/** The state of a host. Its node is shown as Down only after the other nodes have removed it. Without `now` it has no percentage. */
export const hostLook = (host: Host, tables: Tables, now: number | null): HostLook => {
  const node = host.node === null ? undefined : tables.nodes.get(host.node);
  const isDown = node !== undefined && shownState(node, tables) === 'Down';
  const progress = percent(now === null ? null : hostProgress(host, node, now));
  const updating = updateStageOf(host, tables);
  if (updating) return { tone: 'busy', text: `${updating.word}${progress}` };
  if (host.power.kind === 'off')
    return { tone: 'error', text: isDown ? 'Down, no power' : 'No power', word: 'No power' };
  if (host.power.kind === 'booting') return { tone: 'busy', text: `Booting${progress}` };
  if (!node) return maintenanceLook(host) ?? { tone: 'ok', text: 'On' };
  switch (node.phase.kind) {
    case 'stopped':
      return {
        tone: 'error',
        text: isDown ? 'Down, service stopped' : 'Service stopped',
        word: 'Service stopped',
      };
    case 'joining':
      return {
        tone: 'busy',
        text:
          progress === '' && !tables.clusters.get(node.cluster)?.component
            ? 'Waiting for quorum'
            : `Joining${progress}`,
      };
    case 'forming':
      return { tone: 'busy', text: `Forming the cluster${progress}` };
    case 'active':
      if (isDown) return { tone: 'error', text: 'Down' };
      if (node.hungUntil !== null) return { tone: 'warning', text: 'Service not responding' };
      return maintenanceLook(host) ?? { tone: node.paused ? 'paused' : 'ok', text: shownState(node, tables) };
  }
};

const voteOf = (node: Node | undefined, tables: Tables): 0 | 1 | null => {
  if (!node) return null;
  const cluster = tables.clusters.get(node.cluster);
  // With Disk Only no node has a vote.
  if (cluster?.quorumModel === 'DO') return null;
  const component = cluster?.component ?? null;
  return component !== null && tables.components.get(component)?.members.includes(node.id) ? 1 : 0;
};

const gigabytes = (megabytes: number): number => Math.round(megabytes / 102.4) / 10;

export const hostRowOf = (host: Host, tables: Tables, now: number): HostRow => {
  const node = host.node === null ? undefined : tables.nodes.get(host.node);
  const isOn = host.power.kind === 'on';
  const used = isOn ? usedMemory(host, tables, now) : 0;
  const look = hostLook(host, tables, now);
  const heartbeats = heartbeatsOf(host, tables, now);
  const progress = hostProgress(host, node, now);
  const links = linksOf(host, tables);
  const vote = voteOf(node, tables);
  const memory = `${gigabytes(used)} of ${gigabytes(host.ramMB)} GB`;
  const label = [
    host.name,
    look.text,
    vote !== null && (vote === 1 ? '1 vote' : 'no vote'),
    formatQuantity(host.vms.length, 'virtual machine'),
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
    links,
    label: label.filter(Boolean).join(', '),
  };
};
