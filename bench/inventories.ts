/** Times the reading of inventories with 25,000 machines, without a browser: node bench/inventories.ts */
import { readInventory } from '../src/plan/import/inventory/forms/read-inventory.ts';
import { totalsOf } from '../src/plan/import/inventory/inventory.ts';
import type { Cell } from '../src/lib/tables/sheet.ts';
import { workbookOf } from '../src/lib/tables/testing/written.ts';

const MACHINES = 25_000;
const numbers = Array.from({ length: MACHINES }, (_, i) => i);

/** RVTools writes about 90 columns. */
const vInfo = (columns: number): Cell[][] => {
  const others = Array.from({ length: columns - 8 }, (_, i) => i);
  return [
    [
      'VM',
      'Powerstate',
      'Template',
      'CPUs',
      'Memory',
      'Path',
      'Cluster',
      'Host',
      ...others.map((i) => `Other ${i}`),
    ],
    ...numbers.map((i) => [
      `vm-${i}`,
      'poweredOn',
      'False',
      2,
      4_096,
      `[ds${i % 50}] a/a.vmx`,
      `C${i % 10}`,
      `esx${i % 600}`,
      ...others,
    ]),
  ];
};

const getVm = (i: number) => ({
  Name: `vm-${i}`,
  State: 2,
  MemoryAssigned: 2 ** 32,
  ComputerName: `hv${i % 64}`,
  IsClustered: true,
});
const group = (i: number) => ({ Name: `vm-${i}`, State: 0, OwnerNode: `HV${i % 64}`, GroupType: 111 });

const FILES: Record<string, () => BlobPart> = {
  'vInfo as CSV, 90 columns': () => vInfo(90).join('\n'),
  'vInfo as a workbook, 20 columns': () => workbookOf({ vInfo: vInfo(20) }),
  'vInfo as a workbook, 90 columns': () => workbookOf({ vInfo: vInfo(90) }),
  'Get-VM and Get-ClusterGroup as JSON': () =>
    JSON.stringify({ machines: numbers.map(getVm), groups: numbers.map(group) }, null, 2),
  'Get-VM as a table': () =>
    [
      'Name     State   MemoryAssigned(M)',
      '----     -----   -----------------',
      ...numbers.map((i) => `${`vm-${i}`.padEnd(8)} Running 4096`),
    ].join('\n'),
};

for (const [name, write] of Object.entries(FILES)) {
  const content = new Blob([write()]);
  const start = process.cpuUsage();
  const inventory = await readInventory([{ name, content }]);
  // Processor time, with that of the garbage collector, does not depend on what else the computer is doing.
  const { user, system } = process.cpuUsage(start);
  const seconds = ((user + system) / 1e6).toFixed(1);
  console.log(
    `${name}: ${seconds} s, ${inventory.files[0].problem?.reason ?? `${totalsOf(inventory).machines} machines`}`,
  );
}
