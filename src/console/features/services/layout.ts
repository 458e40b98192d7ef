/** Places services in columns, each to the left of its dependencies, and routes the lines between them. */
import { dependenciesOf, inDependencyOrder } from '../../../simulation/domain/services/dependency-order.ts';
import type { Service } from '../../../simulation/domain/services/service.ts';

type Depending = Pick<Service, 'name' | 'needs' | 'uses'>;

/** `row` is the vertical center, measured in box heights. */
export type GraphPosition = { column: number; row: number };
export type GraphEdge = { from: string; to: string; isNeeded: boolean; spots: GraphPosition[] };
export type GraphLayout = {
  columns: number;
  rows: number;
  boxes: Map<string, GraphPosition>;
  lines: GraphEdge[];
};

/** A service, or the lane in which the lines to a service pass a column. */
type Slot = GraphPosition & { name: string; height: number; before: Slot[] };

const LANE_HEIGHT = 0.35;

const columnsOf = (services: readonly Depending[]): Map<string, number> => {
  const columns = new Map(services.map(({ name }) => [name, 0]));
  for (const service of inDependencyOrder(services).reverse())
    for (const name of dependenciesOf(service))
      columns.set(name, Math.max(columns.get(name)!, columns.get(service.name)! + 1));
  return columns;
};

const average = (slots: readonly Slot[]): number =>
  slots.reduce((sum, { row }) => sum + row, 0) / slots.length;

/** Places each slot as close to its wanted row as the slots above it allow. Returns their total height. */
const stack = (slots: readonly Slot[], wanted: (slot: Slot) => number): number => {
  let free = 0;
  for (const [slot, row] of slots.map((it) => [it, wanted(it)] as const).sort((a, b) => a[1] - b[1])) {
    slot.row = Math.max(free + slot.height / 2, row);
    free = slot.row + slot.height / 2;
  }
  return free;
};

export const graphLayoutOf = (services: readonly Depending[]): GraphLayout => {
  const columnOf = columnsOf(services);
  const slots = new Map<string, Slot>();
  const slotAt = (name: string, column: number): Slot => {
    const [key, height] = [`${column} ${name}`, column === columnOf.get(name) ? 1 : LANE_HEIGHT];
    if (!slots.has(key)) slots.set(key, { name, column, row: 0, height, before: [] });
    return slots.get(key)!;
  };
  const boxes = new Map(services.map(({ name }) => [name, slotAt(name, columnOf.get(name)!)]));
  const lines = services.flatMap((service) =>
    dependenciesOf(service).map((to) => {
      const spots = [boxes.get(service.name)!];
      for (let column = spots[0].column + 1; column <= columnOf.get(to)!; column += 1) {
        slotAt(to, column).before.push(spots.at(-1)!);
        spots.push(slotAt(to, column));
      }
      return { from: service.name, to, isNeeded: !service.uses.includes(to), spots };
    }),
  );
  const columns = [...Map.groupBy(slots.values(), ({ column }) => column)].sort(([a], [b]) => a - b);
  const placeOthers = () => columns.slice(1).map(([, own]) => stack(own, ({ before }) => average(before)));
  const first = columns[0]?.[1] ?? [];
  stack(first, () => 0);
  placeOthers();
  // Sorts services with the same dependencies next to each other, so that fewer lines cross.
  const next = (slot: Slot) => [...slots.values()].filter(({ before }) => before.includes(slot));
  const order = new Map(
    first.map((slot) => [slot, next(slot).length > 0 ? average(next(slot)) : slots.size]),
  );
  stack(
    first.toSorted((a, b) => order.get(a)! - order.get(b)!),
    () => 0,
  );
  return { columns: columns.length, rows: Math.max(first.length, ...placeOthers()), boxes, lines };
};
