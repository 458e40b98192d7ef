/**
 * Finds the ways that machines take to another host, where the Map draws none: a restart, a conversion, a restore, and
 * any move that is over, for as long as its arrival is news.
 */
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { stopOf, pastStopsOf } from '../../../simulation/domain/outages/freezes.ts';
import type { Audience } from './audience.ts';
import { lookUpId } from '../../../console/view-models/picture/topology.ts';
import { isRestore } from '../../../simulation/domain/backup/backup.ts';
import {
  type OwnerMove,
  standsOn,
  groupMovesOf,
  moverOf,
} from '../../../console/view-models/picture/moves.ts';
import { tileAppearance } from '../../../console/view-models/picture/tile-appearance.ts';
import { transferOf } from '../../../console/view-models/picture/transfers.ts';

const TEXTS = {
  'quick done': ['Moved through the disk', 'Moved'],
  'live across': ['Live migration over the network', 'Live migration', 'Live copy'],
  'live done': ['Moved live, over the network', 'Moved live'],
  'restart across': ['Restarting elsewhere', 'Restarting'],
  'restart done': ['Restarted elsewhere', 'Restarted'],
  'convert across': ['Converting from ESX', 'Converting'],
  'convert done': ['Converted from ESX', 'Converted'],
  'backup across': ['From the backup', 'Backup'],
  'backup done': ['From the backup', 'Backup'],
};

const SAME_DISKS = ['Same disks, other servers', 'Same disks'];

/** `from` is null for a backup. */
type Way = { way: keyof typeof TEXTS; from: HostId | null; to: HostId };

export type Journey = Way & { isDone: boolean; texts: string[] };

const lastStopOf = (vm: Vm) => stopOf(vm) ?? pastStopsOf(vm).at(0);

/** A converted machine does not record its old host, so that is read from its events. */
export const conversionOf = (
  vm: Vm,
  { state: { events, tables }, view }: Omit<Audience, 'chosen'>,
): Way | null => {
  if (vm.move?.converts) return { way: 'convert across', from: vm.move.from, to: vm.move.to };
  const last = lastStopOf(vm);
  if (vm.esx || !last || (last.to ?? Infinity) < view.newsSince) return null;
  const to = events.findLast(
    ({ kind, ids, at }) => kind === 'vmConverted' && ids.vm === vm.id && at >= last.from,
  )?.ids.host;
  const from =
    to &&
    events.findLast(({ ids }) => ids.vm === vm.id && lookUpId(tables.hosts, ids.host ?? '')?.esx)?.ids.host;
  return from ? { way: stopOf(vm) ? 'convert across' : 'convert done', from, to } : null;
};

/** After a disaster, the Map draws each restore from its store. */
const restoreOf = ({ backupWork, lastRestore, lastHost }: Vm, { state, view }: Audience): Way | null => {
  if (state.tables.disasters.size > 0) return null;
  if (backupWork && isRestore(backupWork)) return { way: 'backup across', from: null, to: lastHost };
  const isNews = lastRestore && lastRestore.point !== null && lastRestore.at >= view.newsSince;
  return isNews ? { way: 'backup done', from: null, to: lastHost } : null;
};

/** In a split, the majority may take a machine over before the other side has stopped it. */
const TAKEOVER_LEAD_MS = 10_000;

/** Returns a machine's move during its last outage. Hosts that only tried to start it are skipped. */
const lastMoveOf = (
  vm: Vm,
  all: readonly OwnerMove[],
  { state: { tables, events } }: Audience,
): OwnerMove | undefined => {
  const [last, host] = [lastStopOf(vm)!, standsOn(vm, tables)];
  const moves = all.filter(
    ({ done }) => done && done.at >= last.from - (last.planned ? 0 : TAKEOVER_LEAD_MS),
  );
  const [first, move] = [moves.at(0), moves.at(-1)];
  // If it went down on its present host, only its group has been elsewhere.
  const death = events.findLast(({ kind, ids }) => kind === 'vmDied' && ids.vm === vm.id);
  const diedInPlace = death?.ids.host === host && death.at >= last.from;
  return move?.to === host && first!.from !== host && !diedInPlace
    ? { ...move, from: first!.from }
    : undefined;
};

const moveOf = (vm: Vm, moves: readonly OwnerMove[], audience: Audience): Way | null => {
  const [{ state, view }, outage, last] = [audience, stopOf(vm), lastStopOf(vm)];
  if (!last || (last.to ?? Infinity) < view.newsSince || vm.migration !== null) return null;
  const move = (outage && moves.find(({ done }) => done === null)) ?? lastMoveOf(vm, moves, audience);
  if (!move) return null;
  const begun = state.events.findLast(({ id }) => id === move.begun)?.kind;
  const isLive = begun === 'liveMigrationStarted' || begun === 'vmotionStarted';
  const kind = isLive ? 'live' : last.planned && !last.memory ? 'quick' : 'restart';
  const { from, to } = move;
  if (!outage) return { way: `${kind} done`, from, to };
  return kind === 'restart' && tileAppearance(vm, state).state === 'moving'
    ? { way: 'restart across', from, to }
    : null;
};

/** Returns one journey for each pair of hosts. All share one line, so only the newest kind is drawn. Moving memory goes first. */
export const journeysOf = (hosts: readonly HostId[], isOneArray: boolean, audience: Audience): Journey[] => {
  const { state } = audience;
  const vms = [...state.tables.vms.values()].filter((vm) => hosts.includes(standsOn(vm, state.tables)));
  const transfers = vms.flatMap((vm) => transferOf(vm, state) ?? []);
  if (transfers.length > 0)
    return transfers
      .filter(({ way, from, to }) => way === 'live' && hosts.includes(from) && hosts.includes(to))
      .map(({ from, to }) => ({ way: 'live across', from, to, isDone: false, texts: TEXTS['live across'] }));
  const moves = groupMovesOf(state, hosts);
  const all = vms
    .flatMap((vm) => {
      const way =
        conversionOf(vm, audience) ??
        restoreOf(vm, audience) ??
        moveOf(vm, moves.get(moverOf(vm) ?? vm.id) ?? [], audience);
      if (!way) return [];
      const [kind, step] = way.way.split(' ');
      return { ...way, kind, isDone: step === 'done', since: lastStopOf(vm)?.from ?? 0 };
    })
    .filter(({ from, to }) => hosts.includes(from ?? to) && hosts.includes(to))
    .sort((a, b) => Number(a.isDone) - Number(b.isDone) || b.since - a.since);
  const pairs = Map.groupBy(
    all.filter(({ kind }) => kind === all[0].kind),
    ({ from, to }) => `${from} ${to}`,
  );
  return Array.from(pairs.values(), ([{ way, from, to, isDone }]) => ({
    way,
    from,
    to,
    isDone,
    texts: way === 'restart across' && isOneArray ? SAME_DISKS : TEXTS[way],
  }));
};
