/** Places the machines of a host: on seats, or in its memory. Positions are derived from the events, so they are the same in every window. */
import { parentMB, guaranteedMB } from '../../../simulation/domain/hosts/memory.ts';
import { memoryOn } from '../../../console/store/selectors/hosts/host-memory.ts';
import type { HostCell } from './floor-plan.ts';
import { fromPixels, toPixels } from './geometry.ts';
import type { Box } from '../../../console/view-models/layout/geometry.ts';
import { seatsOf, type Occupant, type Seating } from '../../../console/view-models/layout/seats.ts';
import type { StageMachine } from './machines.ts';
import { placesIn, type TankChange } from './memory-places.ts';
import { withNames } from './named-tiles.ts';
import { lastMoveOf, movesOfMachine, isBare, type PlacedPanel } from './panel.ts';

export type Tile = {
  machine: StageMachine;
  rect: Box;
  megabytes: number;
  /** `arriving` is the space reserved for the machine. */
  role: 'here' | 'arriving';
  /** During a transfer, the fraction of the machine's memory that is here. */
  level: number | null;
  /** The tile shows the glyph of its application instead of a name. Undefined for a tile that is sized by its memory. */
  isIcon?: boolean;
  /** The machines whose waiting work lies in this tile. */
  awaited?: string[];
};

/** The minimum height of a row of machines: enough for a name or, where hosts are small, for an icon. */
const ROW = { named: 3.3, plain: 2.2 };

/** In pixels of the layout: the height of a named row, at least and at most, and the sides that an icon can have. */
const SEAT = { row: 19, pitch: 27, sides: [44, 34, 27, 22, 18, 14, 10], gap: 3 };

const levelOf = ({ transfer, vm, fraction, host: own }: StageMachine, host: string): number | null => {
  if (vm.move?.to === host && host !== own) return fraction ?? 0;
  if (transfer === null) return null;
  const isTarget = transfer.from === transfer.to ? transfer.step === 'up' : host === transfer.to;
  return isTarget ? transfer.inTarget : transfer.inSource;
};

/**
 * Returns the changes to replay for a host: its initial machines, their moves, and the corrections needed to end with
 * `present`.
 */
const changesOf = (
  panel: PlacedPanel,
  host: string,
  present: StageMachine[],
  sizeOf: (one: StageMachine) => number,
): TankChange[] => {
  const arrives = (one: StageMachine): TankChange => ({ arrives: { id: one.vm.id, megabytes: sizeOf(one) } });
  const leaves = ({ vm }: StageMachine): TankChange => ({ leaves: vm.id });
  // Machines that left earlier are omitted, so the others settle into their space.
  const drawn = panel.machines.filter(
    (one) => present.includes(one) || lastMoveOf(panel, one)?.from === host,
  );
  const first = drawn.filter(
    (one) => !panel.newcomers.has(one.vm.id) && (movesOfMachine(panel, one).at(0)?.from ?? one.host) === host,
  );
  const moves = drawn
    .flatMap((one) => movesOfMachine(panel, one).map((move) => ({ ...move, one })))
    .filter(({ from, to, done }) => done !== null && (from === host || to === host))
    .toSorted((a, b) => a.done!.fact - b.done!.fact);
  const gone = [...first, ...moves.map(({ one }) => one)].filter((one) => !present.includes(one));
  return [
    ...first.map(arrives),
    ...moves.map(({ one, to }) => (to === host ? arrives(one) : leaves(one))),
    ...gone.map(leaves),
    ...present.map(arrives),
  ];
};

/** With more machines, a picture names only a few that are down, and each host counts those that have recovered. */
const CROWD = { machines: 100, named: 3 };

export const isCrowd = ({ machines }: PlacedPanel): boolean => machines.length > CROWD.machines;

const hasNewsIn = (panel: PlacedPanel): ((machine: StageMachine) => boolean) => {
  if (isBare(panel.view)) return () => false;
  if (!isCrowd(panel)) return ({ isForward, word, tone }) => isForward || (word !== '' && tone !== 'stopped');
  const down = panel.machines.filter(({ tone }) => tone === 'error');
  return (machine) => machine.isForward || (down.length <= CROWD.named && down.includes(machine));
};

type Seated = Occupant & { tile: Omit<Tile, 'rect'> };

/**
 * Healthy machines keep their names if these would still fit after the loss of a host. Icons are as large as the rows
 * allow: those of all news if there is room for them, and otherwise those that are awaited.
 */
const seatingOf = (panel: PlacedPanel, body: Box, all: readonly Seated[]): Seating => {
  const { view, machines, hosts } = panel;
  const { row, pitch, sides } = SEAT;
  // In a crowd, all hosts have the icons of the fullest, with room for the rows of the named machines.
  const fullest = isCrowd(panel)
    ? Math.max(...Array.from(Map.groupBy(machines, ({ host }) => host).values(), ({ length }) => length))
    : all.length;
  const sideBeside = (rows: number) =>
    sides
      .slice(isBare(view) ? 0 : 1)
      .find((side) => Math.ceil((fullest - rows) / Math.floor(body.w / side)) * side + rows * row <= body.h);
  const [news, awaited] = [
    all.filter((one) => one.hasNews || one.isAwaited),
    all.filter((one) => one.isAwaited),
  ];
  const maxPerHost = Math.ceil(machines.length / Math.max(1, hosts.length - 1));
  const rows = isCrowd(panel) ? Math.max(awaited.length, CROWD.named) : news.length;
  const square = sideBeside(rows) ?? sideBeside(awaited.length) ?? sides.at(-1)!;
  return {
    plainRows: !isBare(view) && maxPerHost * row <= body.h ? [pitch, row] : [],
    row,
    tallRows: [pitch, row],
    square,
    minSquare: square,
  };
};

/** Work that waits for the machines of a dead host lies at the host, so they need no rows for it. */
const seatedIn = (
  panel: PlacedPanel,
  { id, tank }: HostCell,
  tiles: Omit<Tile, 'rect'>[],
  isDead: boolean,
): Tile[] => {
  const hasNews = hasNewsIn(panel);
  const occupants = tiles.map((tile) => {
    const { vm } = tile.machine;
    const isAwaited = !isDead && tile.machine.host === id && panel.awaited.includes(vm.id);
    return {
      tile,
      isAwaited,
      hasNews: hasNews(tile.machine),
    };
  });
  const body = toPixels(tank);
  const seats = seatsOf(occupants, body, seatingOf(panel, body, occupants));
  return seats.map(({ occupant, isSquare, sharers, ...box }) => {
    const gap = isSquare ? Math.min(SEAT.gap, box.h / 6) : 0;
    const awaited = isSquare || !occupant.isAwaited ? [] : [occupant, ...sharers];
    return {
      ...occupant.tile,
      rect: fromPixels({ ...box, w: box.w - gap, h: box.h - gap }),
      isIcon: isSquare,
      awaited: awaited.map(({ tile }) => tile.machine.vm.id),
    };
  });
};

export const stageTilesOf = (
  panel: PlacedPanel,
  cell: HostCell,
  isDead: boolean,
): { tiles: Tile[]; keptMB: number } => {
  const { id, tank, ramMB } = cell;
  const { tables, at } = panel.state;
  const host = tables.hosts.get(id)!;
  const assigned = memoryOn(host, tables, at);
  const sizeOf = ({ vm }: StageMachine) => assigned[vm.id]?.assignedMB ?? guaranteedMB(vm);
  const reservedMB = parentMB(host) + host.pressureMB;
  const all = [...panel.machines, ...panel.incoming].filter((one) =>
    [one.host, one.transfer?.to, one.vm.move?.to].includes(id),
  );
  const tileOf = (machine: StageMachine): Omit<Tile, 'rect'> => ({
    machine,
    megabytes: sizeOf(machine),
    role: machine.host === id ? 'here' : 'arriving',
    level: levelOf(machine, id),
  });
  if (!panel.view.camera.hasMemory)
    return { tiles: seatedIn(panel, cell, all.map(tileOf), isDead), keptMB: 0 };
  // Stopped machines use no memory, so they are drawn only if all machines fit.
  const isCrowded = all.reduce((used, one) => used + sizeOf(one), reservedMB) > ramMB;
  const present = all.filter(({ state }) => !isCrowded || state !== 'planned');
  const places = placesIn(
    {
      rect: tank,
      ramMB,
      keptMB: reservedMB,
      minRow: panel.plan.rows > 1 && tank.h < 16 ? ROW.plain : ROW.named,
    },
    changesOf(panel, id, present, sizeOf),
  );
  const tiles = present.map((machine) => ({ ...tileOf(machine), rect: places.get(machine.vm.id)! }));
  return { tiles: panel.plan.rows === 1 ? withNames(tiles, tank) : tiles, keptMB: reservedMB };
};
