/** The contents of one panel, before layout. */
import { pastStopsOf, stopOf } from '../../../simulation/domain/outages/freezes.ts';
import type { UsedService } from '../../../simulation/domain/services/work.ts';
import {
  moverOf,
  groupMovesOf,
  whereIs,
  type OwnerMove,
  type MovableId,
} from '../../../console/view-models/picture/moves.ts';
import { picturePartsOf, type PictureParts } from '../../../console/view-models/picture/parts.ts';
import type { ArrayPart } from '../../../console/view-models/picture/storage-parts.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { Camera } from '../../../simulation/domain/replay/story.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import {
  clusterHealthIn,
  type ClusterHealth,
} from '../../../console/store/selectors/clusters/cluster-health.ts';
import type { DatacenterState } from '../../../console/store/datacenter-store.ts';
import type { FloorPlan } from './floor-plan.ts';
import type { StageFrame } from './framing.ts';
import { stageMachineOf, type StageMachine } from './machines.ts';
import { hostAreasOf, type HostArea } from './host-areas.ts';

/** One of the designs that a story compares, with the services of its own people. */
export type DesignServices = { hosts: readonly HostId[]; services: readonly UsedService[] };

/**
 * Outages that ended after `newsSince` are still shown as good news. `isLive` marks the open datacenter, where anything
 * can be broken.
 */
export type StageView = {
  camera: Camera;
  selected: string | null;
  newsSince: SimMs;
  isLive: boolean;
  /** With services, the picture is about people and their work. */
  services?: readonly UsedService[] | undefined;
  /** Takes the place of `services` in a story that compares designs. */
  designs?: readonly DesignServices[] | undefined;
};

export const hasPeople = ({ services = [] }: StageView): boolean => services.length > 0;

/**
 * Whether the picture shows only people, servers and work, without texts or wires that only an administrator
 * understands.
 */
export const isBare = (view: StageView): boolean => view.camera.isPlain === true && hasPeople(view);

export type StagePanel = Omit<StageFrame, 'rooms'> & {
  state: DatacenterState;
  view: StageView;
  parts: PictureParts;
  rooms: HostArea[];
  /** The arrays and pools that are drawn. */
  arrays: ArrayPart[];
  machines: StageMachine[];
  /** Machines of other panels whose files are being copied here. */
  incoming: StageMachine[];
  moves: Map<MovableId, OwnerMove[]>;
  /** Machines that arrived with their files, and so did not start on any of these hosts. */
  newcomers: Set<string | undefined>;
  /** Set while the votes explain what is happening. */
  votes: ClusterHealth | null;
};

/** `awaited` has the machines at which work waits. */
export type PlacedPanel = StagePanel & { plan: FloorPlan; awaited: readonly string[] };

export const isAboutHeartbeats = ({ camera: { detail } }: StageView): boolean =>
  detail === 'heartbeats' || detail === 'writes';

export const panelOf = (frame: StageFrame, state: DatacenterState, view: StageView): StagePanel => {
  const { tables } = state;
  const { sides, detail, isPlain } = view.camera;
  const names = sides.flatMap(({ of }) => of);
  const isNamed = ({ name, guestCluster }: Vm) =>
    names.includes(name) ||
    (guestCluster !== null && names.includes(tables.guestClusters.get(guestCluster)!.name));
  const vms = [...tables.vms.values()].filter((vm) => frame.hosts.includes(whereIs(vm, tables)));
  const focus = vms.filter((vm) => vm.id === view.selected || isNamed(vm));
  const all = picturePartsOf(state, frame);
  const health = clusterHealthIn(state).find(({ id }) => id === frame.cluster);
  const isVoting =
    health &&
    (detail === 'votes' ||
      isAboutHeartbeats(view) ||
      (!isPlain && (!health.up || (view.isLive && health.deciding) || all.sides.length > 0)));
  const hasWitness = isVoting || view.isLive || (!isPlain && all.witness?.isForward);
  const parts = hasWitness ? all : { ...all, witness: null };
  return {
    ...frame,
    state,
    view,
    parts,
    rooms: hostAreasOf(frame.hosts, frame.rooms, parts, tables),
    // A single server's disks count as part of the server.
    arrays: isBare(view) && frame.hosts.length === 1 ? [] : parts.arrays,
    machines: vms.map((vm) => stageMachineOf(vm, state, view, focus)),
    incoming: [...tables.vms.values()]
      .filter((vm) => vm.move && frame.hosts.includes(vm.move.to) && !vms.includes(vm))
      .map((vm) => stageMachineOf(vm, state, view, [])),
    moves: groupMovesOf(state, frame.hosts),
    newcomers: new Set(
      state.events
        .filter(({ kind }) => kind === 'vmConverted' || kind === 'vmMoved')
        .map(({ ids }) => ids.vm),
    ),
    votes: isVoting ? health : null,
  };
};

export const movesOfMachine = ({ moves }: StagePanel, { vm }: StageMachine): OwnerMove[] =>
  moves.get(moverOf(vm) ?? vm.id) ?? [];

/** In a split, the majority may take a machine over before the other side has stopped it. */
const TAKEOVER_LEAD_MS = 10_000;

/**
 * Returns a machine's move during its last outage, while that is ongoing or recent. Hosts that only tried to start it
 * are skipped.
 */
export const lastMoveOf = (panel: StagePanel, machine: StageMachine): OwnerMove | undefined => {
  const last = stopOf(machine.vm) ?? pastStopsOf(machine.vm).at(0);
  if (last === undefined || (last.to ?? Infinity) < panel.view.newsSince) return undefined;
  const lead = last.planned ? 0 : TAKEOVER_LEAD_MS;
  const moves = movesOfMachine(panel, machine).filter(({ done }) => done && done.at >= last.from - lead);
  const [first, move] = [moves.at(0), moves.at(-1)];
  return move?.to === machine.host && first?.from !== move.to ? { ...move, from: first!.from } : undefined;
};

/** Whether the machine went down on its current host, so that only its group has been elsewhere. */
export const diedInPlace = ({ state }: StagePanel, { vm, host }: StageMachine): boolean => {
  const death = state.events.findLast(({ kind, ids }) => kind === 'vmDied' && ids.vm === vm.id);
  return death?.ids.host === host && death.at >= ((stopOf(vm) ?? pastStopsOf(vm).at(0))?.from ?? Infinity);
};

export const hostLaneOf = ({ plan, rooms }: PlacedPanel, host: HostId) =>
  plan.lanes[rooms.findIndex(({ hosts }) => hosts.includes(host))];

export const cellOf = ({ plan }: PlacedPanel, id: string | null) => plan.cells.find((cell) => cell.id === id);
