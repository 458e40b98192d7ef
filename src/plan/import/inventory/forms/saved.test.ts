import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Cell } from '../../../../lib/tables/sheet.ts';
import { ENCODINGS, textOf, workbookOf } from '../../../../lib/tables/testing/written.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { read } from './testing/read.ts';

const MB = 1_024 * 1_024;
const HOSTS = ['10.0.0.1', '10.0.0.2', 'hv3.example.test'];

const machine = fc.record({
  name: fc.constantFrom('Büro 2', 'a,b', 'x;y', '#old', 'NA', 'Total', 'web', 'web', '19" rack'),
  isOn: fc.boolean(),
  memoryMB: fc.constantFrom(1_536, 2_048, 4_096, 16_384, 393_216),
  processors: fc.integer({ min: 1, max: 64 }),
  host: fc.constantFrom(...HOSTS),
});
type Machine = typeof machine extends fc.Arbitrary<infer T> ? T : never;

const vInfo = (it: Machine): Cell[] => [
  it.name,
  it.isOn ? 'poweredOn' : 'poweredOff',
  'False',
  it.processors,
  it.memoryMB,
  it.host,
];

/** `says`: whether the form has the power state and the host. */
const FORMS: Record<string, { headings: string; row: (it: Machine) => Cell[]; says: boolean }> = {
  'RVTools vInfo': { headings: 'VM|Powerstate|Template|CPUs|Memory|Host', row: vInfo, says: true },
  'RVTools vInfo, internal': {
    headings: 'vInfoVMName|vInfoPowerstate|vInfoTemplate|vInfoCPUs|vInfoMemory|vInfoHost',
    row: vInfo,
    says: true,
  },
  'Get-VM': {
    headings: 'Name|State|MemoryAssigned|MemoryStartup|ProcessorCount|ComputerName',
    row: (it) => [
      it.name,
      it.isOn ? 'Running' : 'Off',
      it.isOn ? it.memoryMB * MB : 0,
      it.memoryMB * MB,
      it.processors,
      it.host,
    ],
    says: true,
  },
  'Get-SCVirtualMachine': {
    headings: 'Name|Status|Memory|CPUCount|VMHost|ComputerName',
    row: (it) => [it.name, it.isOn ? 'Running' : 'PowerOff', it.memoryMB, it.processors, it.host, 'guest'],
    says: true,
  },
  'PowerCLI Get-VM': {
    headings: 'Name|PowerState|NumCpu|MemoryGB|VMHost',
    row: (it) => [it.name, it.isOn ? 'PoweredOn' : 'PoweredOff', it.processors, it.memoryMB / 1_024, it.host],
    says: true,
  },
  'Azure Migrate': {
    headings: '*Server name|IP addresses|*Cores|*Memory (In MB)|*OS name',
    row: (it) => [it.name, '10.1.1.1;10.1.1.2', it.processors, it.memoryMB, 'Linux'],
    says: false,
  },
  'Plain list': {
    headings: 'Server|vCPUs|RAM (GB)|Power state|Host',
    row: (it) => [it.name, it.processors, it.memoryMB / 1_024, it.isOn ? 'on' : 'off', it.host],
    says: true,
  },
};

const saving = fc.record({
  separator: fc.constantFrom(',', ';', '\t'),
  lineEnd: fc.constantFrom('\n', '\r\n', '\r'),
  quotesAll: fc.boolean(),
  marks: fc.constantFrom(['.', ''], ['.', ','], [',', ''], [',', '.'], [',', '\u00A0']),
  as: fc.constantFrom(
    ...(Object.keys(ENCODINGS) as (keyof typeof ENCODINGS)[]),
    'workbook' as const,
    'JSON' as const,
  ),
  letters: fc.constantFrom('toUpperCase', 'toLowerCase', 'trim'),
  turn: fc.nat(5),
  above: fc.subarray<Cell[]>([['Inventory, 2025; draft'], [], ['#TYPE Selected.VirtualMachine']]),
  gap: fc.nat(),
  hasTotals: fc.boolean(),
  isTwice: fc.boolean(),
});
type Saving = typeof saving extends fc.Arbitrary<infer T> ? T : never;

const saved = (table: Cell[][], how: Saving): BlobPart => {
  const turned = table.map((cells) => [...cells.slice(how.turn), 'a note', ...cells.slice(0, how.turn)]);
  const [headings, ...body] = turned.with(
    0,
    turned[0].map((cell) => String(cell)[how.letters]()),
  );
  if (how.as === 'JSON')
    return JSON.stringify(
      body.map((cells) => Object.fromEntries(cells.map((cell, i) => [headings[i], cell]))),
    );
  const totals = headings.map((_, i) => (i === 0 ? 'Total' : ''));
  const rows = [
    ...how.above,
    headings,
    ...body.toSpliced(how.gap % body.length, 0, []),
    ...(how.hasTotals ? [totals] : []),
  ];
  if (how.as === 'workbook') return workbookOf({ Notes: [['nothing here']], Sheet2: rows });
  return ENCODINGS[how.as](textOf(rows, { ...how, decimalMark: how.marks[0], thousands: how.marks[1] }));
};

it('given machines in any form, saved as people save it, then they read as in the clean file', async () => {
  const property = fc.property(
    fc.array(machine, { minLength: 1, maxLength: 6 }),
    fc.constantFrom(...Object.keys(FORMS)),
    saving,
    async (machines, title, how) => {
      const { headings, row, says } = FORMS[title];
      const table = [headings.split('|'), ...machines.map(row)];
      const again = how.isTwice ? [saved(table, { ...how, as: 'UTF-8', turn: how.turn + 1 })] : [];
      const inventory = await read(saved(table, how), ...again);

      expect(inventory.files[0]).toMatchObject({
        problem: null,
        forms: [{ title: title.split(',')[0], rows: machines.length }],
      });
      expect(inventory.machines).toMatchObject(
        machines.map(({ name, memoryMB, processors, isOn, host }) => ({
          name,
          memoryMB,
          processors,
          power: says ? (isOn ? 'on' : 'off') : null,
          host: says ? host : null,
        })),
      );
    },
  );
  await fc.assert(property, { seed: 2025, numRuns: sampleSize(120, 5_000) });
});
