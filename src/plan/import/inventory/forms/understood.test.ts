/** Whatever people do to the columns of an export, the inventory is the same, or the review asks. */
import { expect, it } from 'vitest';
import { keyedRandomSequence } from '../../../../simulation/engine/kernel/random.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { workbookOf } from '../../../../lib/tables/testing/written.ts';
import { convert } from '../convert/convert.ts';
import type { Inventory, InventorySource } from '../inventory.ts';
import { SUGGESTED } from '../review.ts';
import { readInventory } from './read-inventory.ts';
import { countsOf, read, summaryOf } from './testing/read.ts';

/** `headings`: the spellings that people use. `asks`: how the question about the missing fact begins. */
type Column = { key: string; headings: string[]; values: (string | number)[]; asks?: string };

const MACHINES: Column[] = [
  { key: 'name', headings: ['VM', 'VM Name', 'virtual_machine'], values: ['mail', 'shop', 'wiki', 'test'] },
  {
    key: 'memory',
    headings: ['Memory MB', 'RAM (MB)', 'assigned_mem_mb', 'MB Memory Size'],
    values: [8_192, 4_096, 6_144, 2_048],
    asks: 'memory',
  },
  {
    key: 'processors',
    headings: ['CPUs', '# vCPU', 'num_cpus', 'CPU count'],
    values: [4, 2, 2, 1],
    asks: 'processors',
  },
  {
    key: 'power',
    headings: ['Powerstate', 'powered_on', 'VM State'],
    values: ['on', 'on', 'on', 'off'],
    asks: 'power',
  },
  {
    key: 'host',
    headings: ['Host', 'ESXi Host', 'runs_on'],
    values: ['oak', 'elm', 'oak', 'elm'],
    asks: 'placement',
  },
  {
    key: 'system',
    headings: ['OS', 'Guest OS', 'operating_system_name'],
    values: Array.from({ length: 4 }, () => 'Ubuntu Linux'),
    asks: 'guest',
  },
  {
    key: 'disk',
    headings: ['Provisioned MB', 'Total Disk (MB)', 'storage_size_mb'],
    values: [51_200, 20_480, 30_720, 10_240],
    asks: 'disk-size',
  },
];

const HOSTS: Column[] = [
  { key: 'name', headings: ['Host', 'Host Name', 'node'], values: ['oak', 'elm'] },
  {
    key: 'memory',
    headings: ['# Memory (MB)', 'Installed RAM MB', 'mem_total_mb'],
    values: [131_072, 196_608],
    asks: 'host-size',
  },
  {
    key: 'cores',
    headings: ['# Cores', 'Total Cores', 'cpu_core_count'],
    values: [20, 20],
    asks: 'host-cores',
  },
  {
    key: 'cpuUsed',
    headings: ['CPU usage %', 'CPU Usage (%)', 'avg_cpu_pct', '% Processor load'],
    values: [35, 55],
    asks: 'load',
  },
];

const factsOf = ({ machines, hosts }: Inventory) => [
  machines.map((it) => [it.name, it.memoryMB, it.processors, it.power, it.host, it.system, it.diskMB]),
  hosts.map((it) => [it.name, it.memoryMB, it.cores, it.cpuUsedPercent]),
];

type Written = Column & { heading: string };

const sourceOf = (columns: readonly Written[]): InventorySource => {
  const rows = [
    columns.map(({ heading }) => heading),
    ...columns[0].values.map((_, i) => columns.map(({ values }) => values[i])),
  ];
  return { name: 'export', content: new Blob([rows.map((row) => row.join(';')).join('\n')]) };
};

const plain = readInventory(
  [MACHINES, HOSTS].map((all) => sourceOf(all.map((it) => ({ ...it, heading: it.headings[0] })))),
);

it.each(Array.from({ length: sampleSize(40, 2_000) }, (_, i) => `columns-${i}`))(
  'given the renamed, reordered and missing columns of %s, then each fact is read, or offered and asked for',
  async (seed) => {
    const draw = keyedRandomSequence(seed, 'columns', 'test');
    const fates = [MACHINES, HOSTS].map((all) =>
      all
        .map((column, i) => {
          const fate = column.asks && draw() < 0.15 ? (draw() < 0.5 ? 'unknown' : 'missing') : 'known';
          const heading =
            fate === 'known'
              ? column.headings[Math.floor(draw() * column.headings.length)]
              : `Field ${'ABCDEFG'[i]}`;
          // The names of operating systems are recognized under any heading.
          const isTelling = column.key === 'system' && fate === 'unknown';
          return { ...column, fate: isTelling ? 'known' : fate, heading, rank: draw() };
        })
        .sort((a, b) => a.rank - b.rank),
    );
    const written = fates.map((all) => all.filter(({ fate }) => fate !== 'missing'));
    const sources = written.map(sourceOf);
    const guessed = await readInventory(sources);
    const kinds = ['machines', 'hosts'] as const;
    // A table that is not understood stops the import, or is named in a finding.
    const isSpotted = guessed.files.some(({ problem }) => problem) || 'machine-table' in countsOf(guessed);
    expect(isSpotted || guessed.files.every(({ tables }, i) => tables[0].rows === kinds[i])).toBe(true);

    const inventory = await readInventory(
      sources.map((it, i) => ({ ...it, choices: { 0: { rows: kinds[i] } } })),
    );
    const { review, file } = convert(inventory, SUGGESTED);
    // Without the memory of the machines nothing is imported, so nothing else is needed yet.
    const isStopped = inventory.files[0].problem !== null;
    const unknown = written.map((all) =>
      all.flatMap((it, place) => (it.fate === 'unknown' ? { ...it, place } : [])),
    );
    const unoffered = unknown.flatMap((all, i) =>
      all.filter(
        ({ key, place }) =>
          !(isStopped && i > 0) && !inventory.files[i].tables[0].fields[key].offered.includes(place),
      ),
    );
    const unasked = fates
      .flat()
      .filter(
        ({ fate, asks }) =>
          fate !== 'known' && !isStopped && !review.questions.some(({ key }) => key.startsWith(asks!)),
      );
    expect([unoffered, unasked]).toEqual([[], []]);

    const claims = [
      ...review.questions
        .filter(({ key }) => unknown.flat().some(({ asks }) => key.startsWith(asks!)))
        .map(({ because }) => because),
      unknown[1].some(({ key }) => key === 'cpuUsed') && !isStopped ? JSON.stringify(file) : '',
    ];
    expect(claims.join()).not.toMatch(
      /Not (in|given)|files (lack|do not)|"notInFiles":\[[^\]]*processor-use/,
    );

    const chosen = sources.map((it, i) => {
      const columns = Object.fromEntries(unknown[i].map(({ key, place }) => [key, place]));
      return { ...it, choices: { 0: { rows: kinds[i], columns } } };
    });
    const isWhole = fates.flat().every(({ fate }) => fate !== 'missing');
    expect(isWhole && factsOf(await readInventory(chosen))).toEqual(isWhole && factsOf(await plain));
  },
);

it('given a power state that only vMemory has, then that sheet is read, and not called needless', async () => {
  const inventory = await read(
    workbookOf({
      vInfo: [
        ['VM', 'Template', 'CPUs', 'Memory'],
        ['mail', 'False', 2, 4_096],
      ],
      vMemory: [
        ['VM', 'Powerstate', 'Size MiB'],
        ['mail', 'poweredOff', 4_096],
      ],
    }),
  );
  expect([summaryOf(inventory), countsOf(inventory)]).toEqual([['mail off 4096 null'], {}]);
});

it('given two lists that could both be machines or hosts, then the user is asked to check them', async () => {
  const inventory = await read('Name,Cores,RAM GB\noak,32,512', 'Server,CPUs,Memory GB\nmail,2,8');
  expect(countsOf(inventory)).toEqual({ 'machine-table': 2 });
  expect(convert(inventory, SUGGESTED).review.questions.map(({ key }) => key)).toContain('reading');
});

it('given hosts under the heading that machines have for their host, then they are read as hosts', async () => {
  const { hosts, machines } = await read(
    'ESXi Host,Sockets,Cores,Threads,RAM GB,Maintenance Mode\noak,2,10,40,256,No\nelm,2,20,40,256,Yes',
    'VM,CPUs,Memory GB\nmail,2,8',
  );
  expect([machines.length, ...hosts.map(({ name, cores, state }) => `${name} ${cores} ${state}`)]).toEqual([
    1,
    'oak 20 up',
    'elm 20 paused',
  ]);
});

it('given a list of machines with a row of the type Host, then the user is asked to check it', async () => {
  const inventory = await read('Name,Type,CPUs,RAM GB\noak,Host,32,512\nmail,VM,2,8');
  expect(countsOf(inventory)).toEqual({ 'host-as-machine': 1 });
  expect(convert(inventory, SUGGESTED).review.questions.map(({ key }) => key)).toContain('reading');
});

const SPELLINGS: [fact: string, headings: string[]][] = [
  ['Processors', ['cpu_count', 'cpu_core_count', 'Sockets', 'CPUs', 'Cores']],
  ['Processors', ['vCPU', 'Logical processors']],
  ['Memory', ['RAM GB', 'Assigned memory GB', 'Memory size (GB)']],
  ['Disk', ['Disk GB', 'Provisioned GB']],
  ['Data disk', ['D: drive (GB)', 'E: drive (GB)']],
  ['Processor use', ['CPU usage %', 'Avg CPU load %']],
];

it.each(
  SPELLINGS.flatMap(([fact, all]) =>
    all.flatMap((one) => all.flatMap((other) => (one === other ? [] : [[fact, one, other]]))),
  ),
)(
  'given %s under both %s and %s, then the user is asked only if the values differ',
  async (fact, one, other) => {
    const isAsked = async (value: number) => {
      const memory = fact === 'Memory' ? 'vCPU' : 'RAM GB';
      const inventory = await read(`VM,${memory},${one},${other}\nmail,8,4,${value}`);
      return convert(inventory, SUGGESTED).review.questions.some(({ key }) => key === 'reading');
    };
    expect([await isAsked(2), await isAsked(4)]).toEqual([true, false]);
  },
);

it('given two counts of processors, when the user chooses one as the cores of each, then they multiply', async () => {
  const content = new Blob(['VM,RAM GB,cpu_count,cpu_core_count\nmail,8,2,6']);
  const guessed = await readInventory([{ name: 'list', content }]);
  expect(guessed.files[0].tables[0].fields).toHaveProperty('coresEach');
  const chosen = await readInventory([
    { name: 'list', content, choices: { 0: { columns: { coresEach: 2 } } } },
  ]);
  expect([chosen.machines[0].processors, countsOf(chosen)]).toEqual([12, {}]);
});

it.each([
  ['C: drive (GB),Data drive (GB)', '80,720', 800],
  ['Disk 1 GB,Disk 2 GB', '80,', 80],
  ['OS disk GB,Data disks GB,Total disk GB', '80,720,900', 900],
])('given the disks %s, then each counts once', async (headings, values, gigabytes) => {
  const { machines } = await read(`VM,RAM GB,${headings}\nmail,8,${values}`);
  expect(machines[0].diskMB).toBe(1_024 * gigabytes);
});

/** Returns whether the third column of a list is offered for a fact, read when it is chosen, and refused. */
const fateOf = async (rows: 'machines' | 'hosts', key: string, heading: string, value: string) => {
  const tableWith = async (columns: Record<string, number>) => {
    const content = new Blob([`Name;RAM GB;${heading}\noak;64;${value}`]);
    const { files } = await readInventory([
      { name: 'list', content, choices: { 0: { rows, columns } } },
      { name: 'machines', content: new Blob(['VM;CPUs;Memory GB\nmail;2;8']) },
    ]);
    return files[0].tables[0];
  };
  const [guessed, chosen] = [await tableWith({}), await tableWith({ [key]: 2 })];
  return {
    isProposed: guessed.fields[key].offered.includes(2) || guessed.reading!.columns[key] === 2,
    isRead: chosen.reading!.columns[key] === 2,
    isRefused: chosen.fields[key].refusal !== undefined,
  };
};

it.each([
  [
    'machines',
    'power',
    'No',
    ['Powered off', 'IsStopped', 'not_running', 'SHUTDOWN'],
    ['On/Off', 'Office on'],
  ],
  ['machines', 'disk', '40', ['Free space GB', 'Disk %'], ['VHD (GiB)', 'VhdGBytes']],
  ['hosts', 'cpuUsed', '20', ['CPU idle %', 'CPUIdlePct', 'cpu_free'], ['Peak %', 'Busy % of 80 GHz']],
  ['hosts', 'cpuUsed', '66', ['CPU demand GHz', 'CpuUsageMhz', 'CPUMHz'], ['CPU demand']],
  ['hosts', 'memoryUsed', '30', ['Available memory %', 'Memory taken (GB)'], ['Memory taken %']],
  ['hosts', 'cores', '80', ['CPU capacity GHz'], ['Brains']],
] as const)(
  'given %s, then %s is neither offered nor read from a column whose heading contradicts it',
  async (rows, key, value, wrong, right) => {
    for (const heading of [...wrong, ...right]) {
      const fits = right.some((one) => one === heading);
      expect({ heading, ...(await fateOf(rows, key, heading, value)) }).toEqual({
        heading,
        isProposed: fits,
        isRead: fits,
        isRefused: !fits,
      });
    }
  },
);

it.each([
  ['Virtual sockets,Cores per socket', '2,8', 16],
  ['Sockets,Cores per virtual socket', '2,8', 16],
  ['CPUs,Cores per CPU', '2,8', 16],
  ['vCPUs,Cores per socket', '16,8', 16],
  ['CPUs,Sockets,Cores per socket', '16,2,8', 16],
  ['Virtual sockets', '2', 2],
  ['Virtual sockets,Cores in each', '2,8', null],
])('given the columns %s with %s, then the processors of a machine are %s', async (headings, cells, all) => {
  const { machines } = await read(`Machine,Memory GB,${headings}\nmail,8,${cells}`);
  expect(machines.map(({ processors }) => processors)).toEqual([all]);
});
