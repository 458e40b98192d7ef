/** A host on the stage: its state in a few words, its vote, and its machines. */
import { hostRowOf, type HostRow } from '../../../console/view-models/picture/host-rows.ts';
import { TONES, type PartState } from '../../../console/view-models/picture/part-state.ts';
import { copiesByHost, isReplicaLost, replicaNotes } from '../../../console/view-models/picture/replicas.ts';
import { shortName } from '../../../console/view-models/picture/short-names.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import { hasLostFiles } from '../../../console/store/selectors/storage/shown-stores.ts';
import { storagePaths } from '../../../console/store/selectors/storage/storage-paths.ts';
import type { Voter } from '../../../console/store/selectors/clusters/voters.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import type { Status } from '../../../console/ui/controls/status-badge.tsx';
import type { HostCell } from './floor-plan.ts';
import type { Box } from '../../../console/view-models/layout/geometry.ts';
import { causeIn, type DrawnCause } from './causes.ts';
import { BAY_WIDTH, textWidth } from './geometry.ts';
import { looseSidesOf } from './host-areas.ts';
import type { StageMachine } from './machines.ts';
import type { PlacedPanel } from './panel.ts';
import { replicaTilesOf, type ReplicaTile } from './replica-tiles.ts';
import { isCrowd, stageTilesOf, type Tile } from './tiles.ts';

/** `words` has the status texts, from longest to shortest. */
type ServerStatus = { state: PartState; tone: Status; words: string[] };

export type StageServer = HostCell &
  ServerStatus & {
    name: string;
    row: HostRow;
    cause: DrawnCause | undefined;
    machines: StageMachine[];
    /** The work that waits for the host's machines lies beside its name, because it is dead or draws them as memory. */
    hasBay: boolean;
    tiles: Tile[];
    keptMB: number;
    /** Texts about the Hyper-V replicas that the host stores, the longest first. */
    replicas: string[];
    /** The same replicas as tiles, if they fit. */
    replicaTiles: ReplicaTile[];
    /** The amount of free memory; empty where none is shown. */
    free: string;
    isOff: boolean;
    /** The tank represents memory, and the machines fill it from the bottom. */
    hasMemory: boolean;
    /** Null while votes are not shown. */
    hasVote: boolean | null;
  };

/** How long a restart stays highlighted. In a story, that is long enough for every host of a cluster to have its turn. */
const RESTART_IS_NEWS_MS = { story: 2 * HOUR, live: 10 * MINUTE };

/**
 * Whether a host was recently restarted. False after a later fault, because the restart would look like its result, and
 * while machines have no files.
 */
const wasRestarted = ({ id, power }: Host, { state, state: { events, at }, view }: PlacedPanel): boolean =>
  !hasLostFiles(state) &&
  power.kind === 'on' &&
  power.since > 0 &&
  at - power.since < RESTART_IS_NEWS_MS[view.isLive ? 'live' : 'story'] &&
  !events.some((it) => it.kind === 'faultInjected' && it.at > power.since) &&
  events.findLast(({ kind, ids }) => ids.host === id && (kind === 'hostStarted' || kind === 'hostBooted'))
    ?.kind === 'hostStarted';

/** Returns a short warning about a host's connections, for a box that is too narrow for the names of networks. */
const briefWarning = (host: Host): string[] => {
  const { up, of } = storagePaths(host);
  if (up < of) return [up === 0 ? 'No disk path' : `${formatQuantity(of - up, 'path')} lost`];
  return host.nics.some(({ network, link }) => network !== null && link !== 'up') ? ['Link down'] : [];
};

/**
 * Returns the worst note on a host's replicas and, as a shorter text, their number. The arrow between the sites shows
 * their health.
 */
const replicaTexts = (vms: readonly Vm[]): string[] => {
  const [one, several] = vms.every(({ replica }) => replica!.mode === 'Primary')
    ? ['Replica', 'Replicas']
    : ['Copy', 'Copies'];
  const running = vms.filter(({ replica }) => replica!.trouble === 'twoCopies').length;
  const brief = running > 0 ? `Duplicates: ${running}` : `${vms.length === 1 ? one : several}: ${vms.length}`;
  return replicaNotes(vms)
    .slice(0, 1)
    .flatMap(({ short }) => [short, brief]);
};

const statusOf = (host: Host, { look, links, heartbeats }: HostRow, panel: PlacedPanel): ServerStatus => {
  const { state, tone, text } = look;
  const word = look.word ?? text;
  const isApart = [...panel.rooms.map(({ side }) => side), ...looseSidesOf(panel)].some((side) =>
    side?.hosts.includes(host.id),
  );
  const isServing = panel.machines.some((one) => one.host === host.id && one.users === 'working');
  // The cluster gives up on a node that it cannot reach, while the audience still sees its machines running.
  if (isApart && isServing && panel.votes?.up && host.cuts.length > 0)
    return { state: 'fine', tone: 'ok', words: [] };
  if (heartbeats && !isApart) {
    const count = `${heartbeats.missed} of ${heartbeats.threshold}`;
    const missed = [`${count} heartbeats missed`, `${count} missed`];
    return state === 'fine'
      ? { state: 'atRisk', tone: 'warning', words: missed }
      : { state, tone, words: [...missed.map((one) => `${word}: ${one}`), word] };
  }
  if (state === 'halted')
    return { state, tone, words: [text, `On, ${word.toLowerCase()}`, word, 'Not in cluster', 'Outside'] };
  const [warning] = links.warnings;
  if (state === 'fine' && warning && !isApart)
    return { state: 'atRisk', tone: TONES.atRisk, words: [warning, ...briefWarning(host), 'At risk'] };
  // Not shown during work in progress, where an earlier restart would look like one of its steps.
  if ((state === 'fine' || (state === 'planned' && tone !== 'busy')) && wasRestarted(host, panel))
    return {
      state,
      tone: 'good',
      words: [...(state === 'fine' ? [] : [`Restarted, ${word.toLowerCase()}`]), 'Restarted'],
    };
  if (state === 'planned') return { state, tone, words: [word] };
  const { length } = panel.machines.filter((one) => one.host === host.id && one.tone === 'good');
  if (state === 'fine' && length > 0 && isCrowd(panel))
    return { state, tone, words: [`${length} recovered`, `+${length}`] };
  return { state, tone, words: state === 'fine' ? [] : [word, word.replace(/(?<!^No) .*/, '')] };
};

export const bayOf = ({ box }: HostCell): Box => ({ x: box.x + 0.8, y: box.y + 1, w: BAY_WIDTH, h: 5.2 });

/** The part of the tank that its machines leave free. */
export const freeSpaceOf = (
  server: HostCell & Pick<StageServer, 'tiles' | 'keptMB' | 'hasMemory'>,
): HostCell['tank'] => {
  const { tank, tiles, keptMB, ramMB } = server;
  if (server.hasMemory)
    return {
      ...tank,
      h: Math.min(tank.h * (1 - keptMB / ramMB), ...tiles.map(({ rect }) => rect.y - tank.y)),
    };
  const y = Math.max(tank.y, ...tiles.map(({ rect }) => rect.y + rect.h));
  return { ...tank, y, h: Math.max(0, tank.y + tank.h - y) };
};

export const stageServersOf = (panel: PlacedPanel, voters: readonly Voter[]): StageServer[] => {
  const { state, plan, parts, votes } = panel;
  const { tables } = state;
  const names = panel.hosts.map((id) => tables.hosts.get(id)!.name);
  const isNarrow = plan.cells.some(({ id, tank }) => textWidth(tables.hosts.get(id)!.name) > tank.w - 0.4);
  const copies = copiesByHost(tables);
  const hasMemory = panel.view.camera.hasMemory === true;
  const tellsMemory = hasMemory || panel.machines.some(({ mismatch }) => mismatch);
  return plan.cells.map((cell) => {
    const host = tables.hosts.get(cell.id)!;
    const row = hostRowOf(host, state);
    const voter = votes && voters.find(({ id }) => id === host.node);
    const status = statusOf(host, row, panel);
    const cause = causeIn(host, row, state);
    const isDead = status.state === 'failed' && host.power.kind !== 'on';
    const machines = panel.machines.filter((one) => one.host === host.id);
    const hasBay = (isDead || hasMemory) && machines.some(({ vm }) => panel.awaited.includes(vm.id));
    const isCrowded = hasBay && textWidth(host.name) > cell.tank.w - BAY_WIDTH - 1;
    const filled = { ...cell, ...status, ...stageTilesOf(panel, cell, isDead), hasMemory };
    const replicas = (copies.get(host.id) ?? []).filter((vm) => !isReplicaLost(vm, tables));
    const isUp = filled.state === 'fine' || filled.state === 'atRisk';
    return {
      ...filled,
      replicaTiles: isUp ? replicaTilesOf(replicas, freeSpaceOf(filled), panel) : [],
      name: isNarrow || isCrowded ? shortName(host.name, names) : host.name,
      row,
      cause,
      ...(cause === 'site' && { words: ['Lost'] }),
      machines,
      hasBay,
      isOff: host.power.kind !== 'on',
      replicas: replicas.length === 0 && copies.has(host.id) ? ['Replicas lost'] : replicaTexts(replicas),
      free: host.power.kind === 'on' && tellsMemory ? row.free : '',
      hasVote: voter
        ? voter.votes || (voter.current && parts.sides.some(({ hosts }) => hosts.includes(host.id)))
        : null,
    };
  });
};
