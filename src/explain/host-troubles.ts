/** Hosts that are off, starting or in maintenance, and nodes without a cluster service. */
import type { AnyId } from '../domain/ids.ts';
import type { Node } from '../domain/records/failover-cluster.ts';
import type { Host } from '../domain/records/hardware.ts';
import { shownState } from '../store/node-state.ts';
import { updateStageOf } from '../store/updating.ts';
import { formatDuration } from '../format/format.ts';
import type { Around, Trouble } from './trouble.ts';

type Told = Pick<Trouble, 'severity' | 'text' | 'since'> & { remedy?: Trouble['remedy'] };

/** `isCauseHidden`: a host that is off may have lost its power. */
const ofPower = ({ id, power, esx }: Host, isCauseHidden: boolean): Told | null => {
  const { since } = power;
  if (power.kind === 'off')
    return {
      severity: isCauseHidden ? 'warning' : 'note',
      since,
      text: isCauseHidden ? 'is off' : 'is shut down',
      remedy: { name: 'startHost', args: { host: id } },
    };
  if (power.kind !== 'booting') return null;
  const text =
    power.after === 'stopError' ? `is restarting after a ${esx ? 'crash' : 'stop error'}` : 'is starting';
  return { severity: 'warning', since, text };
};

const ofNode = (node: Node, { tables, now }: Around): Told | null => {
  const { phase, hungUntil, host } = node;
  const { since } = phase;
  const state = shownState(node, tables);
  const isUp = Boolean(tables.clusters.get(node.cluster)?.component);
  if (hungUntil !== null)
    return {
      severity: 'serious',
      since,
      text: `has a hung cluster service and will restart in ${formatDuration(hungUntil - now)}`,
    };
  if (node.quarantine)
    return {
      severity: 'serious',
      since: null,
      text: `is Quarantined: the node was lost too often within an hour, and may join again in ${formatDuration(node.quarantine.until - now)}`,
      remedy: phase.kind === 'stopped' ? { name: 'startClusterService', args: { host } } : null,
    };
  if (node.isolation)
    return {
      severity: 'serious',
      since: null,
      text: `is Isolated: its virtual machines are Unmonitored for another ${formatDuration(node.isolation.until - now)} at most`,
    };
  if (state === 'Joining')
    return {
      severity: 'warning',
      since,
      text: isUp ? 'is joining its cluster' : 'is waiting for enough nodes to start the cluster',
    };
  if (state === 'Paused')
    return {
      severity: 'note',
      since: node.pausedSince,
      text: 'is paused: no virtual machine can move to it',
      remedy: { name: 'resumeNode', args: { host } },
    };
  // Its cluster shows a node whose service has ended as Up until it is missed.
  if (phase.kind !== 'stopped') return null;
  // Started again automatically, it would be in the way of whoever does it by hand.
  if (phase.restartAt !== null)
    return {
      severity: 'serious',
      since,
      text: `has no running cluster service: the service restarts in ${formatDuration(phase.restartAt - now)}`,
    };
  return {
    severity: 'serious',
    since,
    text: 'is Down: its cluster service is stopped',
    remedy: { name: 'startClusterService', args: { host } },
  };
};

const ofMaintenance = ({ maintenance }: Host): Told | null =>
  maintenance && {
    severity: 'note',
    since: maintenance.since,
    text: maintenance.starting ? 'is being evacuated for maintenance mode' : 'is in maintenance mode',
  };

export const hostTroubles = (around: Around, explained: ReadonlySet<AnyId>, veiled = false): Trouble[] =>
  [...around.tables.hosts.values()].flatMap((host): Trouble[] => {
    const { id, name, power } = host;
    const node = host.node === null ? undefined : around.tables.nodes.get(host.node);
    const updating = updateStageOf(host, around.tables);
    if (updating)
      return [
        { id: `${id} 0`, on: id, name, text: updating.text, severity: 'note', since: null, remedy: null },
      ];
    const down = explained.has(id)
      ? null
      : power.kind !== 'on'
        ? ofPower(host, veiled)
        : node && ofNode(node, around);
    return [down, ofMaintenance(host)].flatMap((told, i) =>
      told ? [{ remedy: null, ...told, id: `${id} ${i}`, on: id, name }] : [],
    );
  });
