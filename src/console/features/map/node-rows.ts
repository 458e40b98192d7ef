/** Derives what each node of a frame shows at the store's current time: its header, its notes and its tiles. */
import type { VmId, HostId } from '../../../simulation/domain/ids.ts';
import { pastStopsOf, stopOf } from '../../../simulation/domain/outages/freezes.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { ESX_NAMES } from '../../../simulation/domain/vmware/esx.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { roleText } from '../../store/selectors/vms/guest-role.ts';
import { formatMB } from '../../../lib/format/format.ts';
import { hostRowOf, type HostRow } from '../../view-models/picture/host-rows.ts';
import { timeLeftText } from '../../../simulation/domain/diagnosis/wording.ts';
import { blockedIn } from '../../store/selectors/blocked.ts';
import { elapsedFraction } from '../../view-models/picture/elapsed-fraction.ts';
import { whereIs, type OwnerMove } from '../../view-models/picture/moves.ts';
import { transferOf, type MemoryTransfer } from '../../view-models/picture/transfers.ts';
import type { FramePlacement } from './places.ts';
import type { Slot } from './slots.ts';
import { NEWS_MS, tileAppearance, type TileAppearance } from '../../view-models/picture/tile-appearance.ts';
import {
  copiesByHost,
  isReplicaLost,
  replicaNotes,
  type ReplicaNote,
} from '../../view-models/picture/replicas.ts';
import { mixedVersionOf } from '../../store/selectors/hosts/mixed-version.ts';
import { OS_YEARS } from '../../../simulation/domain/versions/cluster-os.ts';

export type TileRow = {
  kind: 'tile';
  id: VmId;
  name: string;
  /** For a narrow row. Without it, the name loses the prefix that all names share. */
  briefName?: string;
  app: Vm['app'];
  look: TileAppearance;
  label: string;
  transfer: MemoryTransfer | null;
  /** The virtual machine's role in a guest cluster. */
  role: string;
};
/**
 * A virtual machine that has left, is about to arrive, or has its replica here. `host` names its current host. `level` is
 * the fraction of its memory that has arrived.
 */
export type OutlineRow = {
  kind: 'left' | 'coming' | 'replica' | 'former' | 'lost';
  id: VmId;
  name: string;
  app: Vm['app'];
  host: string;
  level: number;
  briefName?: string;
  /** Says more than the word of its kind, if it fits. */
  word?: string;
};

/** The cluster's wait for an isolated node, after which its virtual machines fail over. */
type Countdown = { fraction: number; left: string };

export type NodeRow = Omit<HostRow, 'bar'> & {
  bar: HostRow['bar'] | null;
  tiles: (TileRow | OutlineRow)[];
  removedAt: SimMs | null;
  countdown: Countdown | null;
  /** A plain fact, such as the version of an ESX host or of a node in mixed mode. */
  note: string | null;
  replicas: ReplicaNote[];
};

const platformOf = (host: Host, { tables }: DatacenterState): string | null => {
  const { esx, power } = host;
  if (esx)
    return `${ESX_NAMES[esx.version]}${esx.credentials || power.kind !== 'on' ? '' : ', no credentials'}`;
  const os = mixedVersionOf(host, tables);
  return os && `Server ${OS_YEARS[os]}`;
};

const movedInOutage = (vm: Vm, move: OwnerMove | null): boolean =>
  (stopOf(vm)?.from ?? Infinity) <= (move?.done?.at ?? -1);

/** Whether the virtual machine is still recovering from the outage in which it made this move. */
export const isRecovering = (vm: Vm, move: OwnerMove | null, state: DatacenterState): boolean =>
  movedInOutage(vm, move) && tileAppearance(vm, state).tone === 'busy';

/** Returns the time at which a host's node stopped, or Infinity if it is not stopped. */
const outSince = (host: Host, tables: Tables): SimMs => {
  const phase = host.node && tables.nodes.get(host.node)?.phase;
  return phase?.kind === 'stopped' ? phase.since : Infinity;
};

/**
 * Whether a moved virtual machine leaves an outline on its old host: while that node is down, or else until `NEWS_MS`
 * after recovery.
 */
const leavesOutline = (vm: Vm, move: OwnerMove | null, host: Host, state: DatacenterState): boolean => {
  if (!move?.done) return false;
  const { at } = move.done;
  const end = pastStopsOf(vm).find(({ from, to }) => from <= at && at <= (to ?? at))?.to ?? at;
  return outSince(host, state.tables) <= at || state.at - end < NEWS_MS || isRecovering(vm, move, state);
};

const outlineOf = (kind: OutlineRow['kind'], vm: Vm, tables: Tables, level = 0): OutlineRow => {
  const { id, name, app } = vm;
  return { kind, id, name, app, level, host: tables.hosts.get(whereIs(vm, tables))?.name ?? '' };
};

const copyKindOf = (vm: Vm, tables: Tables): OutlineRow['kind'] =>
  isReplicaLost(vm, tables) ? 'lost' : vm.replica!.mode === 'Primary' ? 'replica' : 'former';

const tileOf = (
  { id, state: kind, move }: Slot<VmId>,
  host: Host,
  state: DatacenterState,
): TileRow | OutlineRow | [] => {
  const { tables } = state;
  const vm = tables.vms.get(id);
  if (!vm || (kind === 'left' && !leavesOutline(vm, move, host, state))) return [];
  // A failover changes the owner within a second, so its outline would only blink.
  if (kind === 'coming' && vm.phase.kind === 'off') return [];
  const { name } = vm;
  const transfer = transferOf(vm, state);
  if (kind !== 'here') return outlineOf(kind, vm, tables, kind === 'coming' ? transfer?.inTarget : 0);
  const look = tileAppearance(vm, state);
  return {
    kind: 'tile',
    id,
    name,
    app: vm.app,
    look,
    transfer,
    role: vm.guestCluster === null ? '' : roleText(tables.guestClusters.get(vm.guestCluster), id),
    label: `${name}${vm.fromStore?.host === null ? '' : ` on ${host.name}`}, ${look.text}, ${formatMB(vm.ramMB)}`,
  };
};

/** Returns when the cluster stops waiting for the host of a machine, if the diagnosis says that it then fails over. */
const failsOverAt = ({ id, group }: Vm, host: Host, state: DatacenterState): SimMs | null => {
  const blocker = blockedIn(state, id)?.blocker;
  if (blocker?.kind === 'site' && blocker.isAutomatic) {
    const wait = group && state.tables.groups.get(group)?.unmonitored;
    return wait?.node === host.node ? wait.until : null;
  }
  const isSure = blocker?.kind === 'unmonitored' && !blocker.rejoins && !blocker.isUnsure;
  return isSure && blocker.host === host.id ? blocker.until : null;
};

const countdownOf = (host: Host, tiles: NodeRow['tiles'], state: DatacenterState): Countdown | null => {
  for (const { id } of tiles) {
    const vm = state.tables.vms.get(id)!;
    const until = failsOverAt(vm, host, state);
    if (until === null) continue;
    return {
      fraction: elapsedFraction(stopOf(vm)?.from ?? state.at, until, state.at),
      left: timeLeftText(until - state.at),
    };
  }
  return null;
};

export const nodeRowsOf = (state: DatacenterState, places: FramePlacement): NodeRow[] => {
  const { tables } = state;
  const copiesOn = copiesByHost(tables);
  return places.hosts.flatMap((id, i): NodeRow[] => {
    const host = tables.hosts.get(id);
    if (!host) return [];
    const tiles = places.vms[i].flatMap((slot) => tileOf(slot, host, state));
    // A former primary that burned with its host has nothing more to tell.
    const copies = (copiesOn.get(id) ?? []).filter(
      (vm) => host.damage !== 'destroyed' || vm.replica!.mode === 'Primary' || !isReplicaLost(vm, tables),
    );
    const removedAt = places.removedAt[i];
    const [row, replicas] = [
      hostRowOf(host, state),
      replicaNotes(copies.filter((vm) => !vm.loss && !isReplicaLost(vm, tables))),
    ];
    return [
      {
        ...row,
        replicas,
        label: [row.label, ...replicas.map(({ text }) => text)].join(', '),
        tiles: [...tiles, ...copies.map((vm) => outlineOf(copyKindOf(vm, tables), vm, tables))],
        removedAt:
          host.power.kind !== 'booting' && removedAt !== null && removedAt >= outSince(host, tables)
            ? removedAt
            : null,
        countdown: countdownOf(host, tiles, state),
        note: platformOf(host, state),
      },
    ];
  });
};

/** Returns each machine that is down on a dead host, with that host. */
export const onDeadHosts = (rows: readonly NodeRow[]): [VmId, HostId][] =>
  rows.flatMap(({ id, look, tiles }) =>
    look.state === 'failed' && !look.isRuin
      ? tiles.flatMap((it): [VmId, HostId][] =>
          it.kind === 'tile' && it.look.tone === 'error' ? [[it.id, id]] : [],
        )
      : [],
  );
