import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createGridModel, type GridArrangement } from './grid-model.ts';
import type { GridColumn, GridEntry } from './grid-types.ts';

type Vm = { id: string; ram: number; host: string | null };
type Field = 'ram' | 'host';

const columns: GridColumn<Vm>[] = [
  { id: 'ram', title: 'Memory', value: (vm) => vm.ram },
  { id: 'host', title: 'Host', value: (vm) => vm.host },
];
const PLAIN: GridArrangement<Vm> = {
  columns,
  getRowId: ({ id }) => id,
  passes: () => true,
  sort: null,
  groupBy: null,
  collapsed: new Set(),
  heldOrder: null,
};

const shell = new Intl.Collator('en', { numeric: true, sensitivity: 'base' });

const sortedBy = (rows: Vm[], field: Field, descending: boolean): Vm[] => [
  ...rows
    .filter((row) => row[field] !== null)
    .toSorted((a, b) => shell.compare(`${a[field]}`, `${b[field]}`) * (descending ? -1 : 1)),
  ...rows.filter((row) => row[field] === null),
];

/** The same lines, made one step after the other from all rows. */
const fromScratch = (rows: Vm[], { passes, sort, groupBy, collapsed, heldOrder }: GridArrangement<Vm>) => {
  const held = <T extends { id: string }>(all: T[]) =>
    all.toSorted((a, b) => (heldOrder?.get(a.id) ?? 1e9) - (heldOrder?.get(b.id) ?? 1e9));
  const found = rows.filter(passes);
  const sorted = sort ? sortedBy(found, sort.column as Field, sort.descending) : found;
  if (groupBy === null) return held(sorted);
  const inGroups = sortedBy(sorted, groupBy as Field, sort?.column === groupBy && sort.descending);
  const groups = Map.groupBy(inGroups, (row) => `group ${groupBy}:${row[groupBy as Field] ?? undefined}`);
  return held([...groups].map(([id, members]) => ({ id, members }))).flatMap(({ id, members }) => [
    `${id} (${members.length})`,
    ...(collapsed.has(id) ? [] : held(members)),
  ]);
};

const shown = (entry: GridEntry<Vm>) => (entry.kind === 'row' ? entry.row : `${entry.id} (${entry.count})`);

const fields = fc.constantFrom<Field>('ram', 'host');
const values = fc.record({
  ram: fc.constantFrom(512, 1_024, 2_048),
  host: fc.constantFrom('NODE1', 'node2', 'NODE10', 'Élan', null),
});
const IDS = [...Array.from({ length: 20 }, (_, i) => `vm:${i}`), 'group host:NODE10', 'group ram:512'];
const arrangements = fc.record({
  passes: fc.constantFrom<GridArrangement<Vm>['passes']>(PLAIN.passes, ({ ram }) => ram > 512),
  sort: fc.option(fc.record({ column: fields, descending: fc.boolean() }), { freq: 3 }),
  groupBy: fc.option(fields, { freq: 2 }),
  collapsed: fc.subarray(IDS.slice(-2)).map((ids) => new Set(ids)),
  heldOrder: fc.option(
    fc.shuffledSubarray(IDS).map((ids) => new Map(ids.map((id, place) => [id, place]))),
    { freq: 2 },
  ),
});
const edits = fc.record({ kind: fc.constantFrom('change', 'add', 'add', 'remove'), at: fc.nat(), values });

describe('the lines of a grid', () => {
  it('given rows that change, come and go, then the lines are those that are made from scratch', async () => {
    const frames = fc.array(fc.array(edits, { maxLength: 5 }), { minLength: 10, maxLength: 20 });
    await fc.assert(
      fc.property(arrangements, frames, (chosen, all) => {
        const arrangement = { ...PLAIN, ...chosen };
        const entriesOf = createGridModel(arrangement);
        let [rows, made]: [Vm[], number] = [[], 0];
        for (const frame of all) {
          for (const { kind, at, values: next } of frame) {
            const place = at % (rows.length + 1);
            if (kind === 'add') rows = rows.toSpliced(place, 0, { id: `vm:${made++}`, ...next });
            else if (kind === 'remove') rows = rows.toSpliced(place, 1);
            else rows = rows.map((row, i) => (i === place ? { ...row, ...next } : row));
          }
          expect(entriesOf(rows).map(shown)).toEqual(fromScratch(rows, arrangement));
        }
      }),
      { numRuns: 300 },
    );
  });

  it('given 5,000 rows that are filtered, sorted and held, when one changes, then no other one is read', () => {
    const read = new Set<string>();
    const watched = (vm: Vm) => new Proxy(vm, { get: (its, key: keyof Vm) => (read.add(its.id), its[key]) });
    const rows = Array.from({ length: 5_000 }, (_, i) =>
      watched({ id: `vm:${i}`, ram: i % 7, host: `N${i}` }),
    );
    const entriesOf = createGridModel({
      ...PLAIN,
      passes: ({ ram }) => ram > 0,
      sort: { column: 'host', descending: true },
      heldOrder: new Map([['vm:1', 0]]),
    });
    entriesOf(rows);
    read.clear();
    const entries = entriesOf(rows.with(70, watched({ id: 'vm:70', ram: 1, host: 'Z' })));
    expect([...read]).toEqual(['vm:70']);
    expect(entries.slice(0, 3).map(({ id }) => id)).toEqual(['vm:1', 'vm:70', 'vm:4999']);
  });
});
