/** No column of a hand-written list changes the real datacenter unnoticed: it is read, or the review shows it and asks. */
import { expect, it } from 'vitest';
import { convert } from '../convert/convert.ts';
import type { Inventory, InventoryTableChoices } from '../inventory.ts';
import { SUGGESTED } from '../review.ts';
import { readInventory } from './read-inventory.ts';

const listOf = (
  heading: string,
  cells: readonly (string | number)[],
  choices: InventoryTableChoices = {},
) => {
  const rows = cells.map((cell, i) => `srv${i},16,100,${cell}`);
  const text = [`Name,RAM (GB),Disk (GB),${heading}`, ...rows].join('\n');
  return readInventory([{ name: 'list.csv', content: new Blob([text]), choices: { 0: choices } }]);
};

const detailsOf = ({ findings }: Inventory, code: string) => findings.find((it) => it.code === code)?.details;
const asksForCheck = (inventory: Inventory): boolean =>
  convert(inventory, SUGGESTED).review.questions.some(({ key }) => key === 'reading');

it.each([
  ['machines', 'quantity', [1, 3, 2], '1; 3; 2'],
  ['machines', 'dataDisk', [500, 500, 500], '500'],
  ['machines', 'lifecycle', ['Live', 'Live', 'Retired'], 'Live (2); Retired (1)'],
  ['hosts', 'quantity', [2, 2, 4], '2; 4'],
  ['hosts', 'lifecycle', ['In use', 'Disposed', 'On order'], 'In use (1); Disposed (1); On order (1)'],
] as const)(
  'given %s with the %s under an unknown heading, then the review shows the values, offers the fact and asks',
  async (rows, key, cells, values) => {
    const inventory = await listOf('Xyz', cells, { rows });
    expect(detailsOf(inventory, 'spare-column')).toContain(`D (Xyz): ${values}`);
    expect([key in inventory.files[0].tables[0].fields, asksForCheck(inventory)]).toEqual([true, true]);
  },
);

it('given only a column of notes, then nothing needs a check', async () => {
  const inventory = await listOf('Note', 'abcdefg'.split(''));
  expect([detailsOf(inventory, 'spare-column'), asksForCheck(inventory)]).toEqual([undefined, false]);
});

it.each([
  ['No. of servers', {}],
  ['Qty', {}],
  ['Xyz', { columns: { quantity: 3 } }],
])(
  'given quantities under %s, then each server is counted, and the review asks',
  async (heading, choices) => {
    const inventory = await listOf(heading, [1, 2, 0], choices);
    expect(inventory.machines.map(({ name }) => name)).toEqual(['srv0', 'srv1-1', 'srv1-2']);
    expect(asksForCheck(inventory)).toBe(true);
  },
);

it('given a quantity beyond the limits, then its row is reported', async () => {
  const inventory = await listOf('Qty', [1, 100_000]);
  expect([inventory.machines.length, detailsOf(inventory, 'row-unreadable')?.length]).toEqual([1, 1]);
});

it.each(['Lifecycle', 'Status'])(
  'given hosts that are gone or on order under %s, then they are not owned',
  async (heading) => {
    const inventory = await listOf(heading, ['In service', 'Disposed', 'On order', 'Lent'], {
      rows: 'hosts',
    });
    expect(inventory.hosts.map(({ name }) => name)).toEqual(['srv0', 'srv3']);
    expect(detailsOf(inventory, 'not-in-service')).toEqual(['srv1: Disposed', 'srv2: On order']);
    expect(detailsOf(inventory, 'unknown-stage')).toEqual(['srv3: Lent']);
  },
);

it('given a data disk beside a plain disk, then it is added only when the user chooses it', async () => {
  const [guessed, chosen] = [
    await listOf('Data disk (GB)', [500]),
    await listOf('Data disk (GB)', [500], { columns: { dataDisk: 3 } }),
  ];
  expect([guessed, chosen].map(({ machines }) => machines[0].diskMB! / 1_024)).toEqual([100, 600]);
  expect([guessed, chosen].map(asksForCheck)).toEqual([true, false]);
});

it.each([
  ['VMName,State,ProcessorCount,MemoryStartup,DataVhdSizeBytes', 'mail,Running,2,4294967296,2199023255552'],
  ['ComputerName,LogicalProcessorCount,MemoryCapacity,Lifecycle', 'hv5,64,549755813888,Decommissioned'],
])(
  'given the output of a command with an added column, as in %s, then the review shows it',
  async (headings, cells) => {
    const inventory = await readInventory([
      { name: 'out.csv', content: new Blob([`${headings}\n${cells}`]) },
    ]);
    expect(inventory.files[0].tables[0].isKnownForm).toBe(true);
    expect(detailsOf(inventory, 'spare-column')).toEqual([expect.stringContaining(cells.split(',').at(-1)!)]);
  },
);

it('given cores without threads and the load of machines, then the review asks, and the answer counts', async () => {
  const texts = ['VM,Host,vCPU,RAM (GB),CPU usage %\nmail,oak,8,16,50', 'Host,Cores,RAM (GB)\noak,16,128'];
  const inventory = await readInventory(
    texts.map((text, i) => ({ name: `${i}.csv`, content: new Blob([text]) })),
  );
  const { key } = convert(inventory, SUGGESTED).review.questions.find((it) => it.key.startsWith('threads'))!;
  const fileWith = (answers: Record<string, string>) => convert(inventory, { ...SUGGESTED, answers }).file;
  expect(fileWith({})).toMatchObject({ hosts: [{ cpu: { threadsPerCore: 2 } }] });
  expect(fileWith({})).toHaveProperty(
    'assumptions',
    expect.arrayContaining([expect.objectContaining({ topic: 'cores' })]),
  );
  expect(fileWith({ [key]: 'one' })).toMatchObject({ hosts: [{ cpu: { threadsPerCore: 1 } }] });
});
