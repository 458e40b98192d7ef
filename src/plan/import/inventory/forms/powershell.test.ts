import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { countsOf, read, recorded, summaryOf } from './testing/read.ts';

/** As in scripts/inventories/stand-ins.ps1. */
const MACHINES = [
  'SQL 01 on 32768 HV1',
  'Büro off 4096 HV1',
  'Web server with a very long name on 1536 HV2',
  'DC on 2048 HV2',
  'Mail on 16384 HV3',
];

describe('the collector', () => {
  it('was recorded as it is now (node scripts/record-inventories.ts), and only reads', () => {
    const script = readFileSync(
      join(import.meta.dirname, '../../../../../public/Get-FailoverLabInventory.ps1'),
    );
    expect(createHash('sha256').update(script).digest('hex')).toBe(recorded('collector-sha256'));
    // Without a byte-order mark, Windows PowerShell 5.1 reads a script in the code page of the system.
    expect(script.every((byte) => byte < 128)).toBe(true);
    const others = recorded('collector-commands')
      .trim()
      .split('\n')
      .filter((name) => !/^(Hyper-V\\|FailoverClusters\\)?(Get|Read|Test)-|-Object$/.test(name));
    expect(others).toEqual(['ConvertTo-Json', 'Set-Content', 'Split-Path', 'Start-Sleep', 'Write-Warning']);
  });

  it('given a whole cluster, then its file has settings, owners and volumes', async () => {
    const { machines, volumes, clusters } = await read(recorded('collector-whole'));
    expect(machines[0]).toMatchObject({
      volumes: ['Volume1', 'Volume2'],
      preferredOwners: ['HV1'],
      possibleOwners: ['HV1', 'HV2'],
      antiAffinity: ['databases'],
      failoverThreshold: null,
    });
    expect(volumes.map(({ name, kind, sizeMB }) => `${name} ${kind} ${sizeMB}`)).toEqual([
      'Volume1 csv 2097152',
      'Volume2 csv 2097152',
      'D: local null',
    ]);
    expect(clusters).toMatchObject([
      { sameSubnetThreshold: 20, dynamicQuorum: true, storageSpacesDirect: false },
    ]);
  });

  it('given a pool, sites, teams and rules, then each is read, and nothing is left unrecognized', async () => {
    const { clusters, hosts, machines, volumes, findings } = await read(recorded('collector-weak'));
    expect(findings.map(({ code }) => code)).toEqual(['other-role']);
    expect(clusters).toMatchObject([
      {
        witnessWorks: false,
        witnessServer: 'DC.corp.example',
        enforcesAntiAffinity: true,
        storageSpacesDirect: true,
        driveLetters: ['Q:'],
      },
    ]);
    expect(hosts.map(({ site, switches: [{ name, uplinks }] }) => `${site} ${name} ${uplinks}`)).toEqual([
      'North Guests 2',
      'North Guest 2',
      'South Guests 1',
    ]);
    expect(hosts[2].drives).toEqual([
      { media: 'SSD', sizeMB: 819_200, isCache: true, isHealthy: true },
      { media: 'HDD', sizeMB: 4_194_304, isCache: false, isHealthy: true },
    ]);
    expect(volumes[1].resiliency).toEqual({ name: 'Mirror', tolerates: 2 });
    expect(machines.at(-1)).toMatchObject({
      name: 'Mail',
      hasLocalIso: true,
      switches: ['Guests'],
      antiAffinity: ['Apart'],
    });
  });

  it('given one node with one machine, then lists of one element are read', async () => {
    const inventory = await read(recorded('collector-one-node'));
    expect([summaryOf(inventory), inventory.findings]).toEqual([MACHINES.slice(0, 1), []]);
    expect(inventory.clusters).toMatchObject([{ name: 'CL1', witness: 'none' }]);
  });

  it('given a node that does not answer, then it is named, its role is kept, and no note or account is written', async () => {
    const inventory = await read(recorded('collector-silent-node'));
    expect(summaryOf(inventory)).toEqual([...MACHINES.slice(0, 4), 'Mail on null HV3']);
    expect(inventory.findings[0].details).toContain('Get-VM for HV3: ResourceUnavailable');
    expect(recorded('collector-silent-node')).not.toContain('secret');
  });

  it('given the files of two clusters, then each keeps its hosts, witness and volumes', async () => {
    const other = recorded('collector-one-node').replaceAll('CL1', 'CL2').replaceAll('HV1', 'HV9');
    const { clusters, machines } = await read(recorded('collector-whole'), other);
    expect(clusters.map(({ name, witness }) => `${name} ${witness}`)).toEqual(['CL1 share', 'CL2 none']);
    expect(machines.at(-1)).toMatchObject({
      name: 'SQL 01',
      host: 'HV9',
      cluster: 'CL2',
      preferredOwners: ['HV9'],
      volumes: ['Volume1 (CL2)', 'Volume2 (CL2)'],
    });
  });
});

it.each(['collector-whole', 'json', 'csv', 'lists'])(
  'given a cluster as %s, then it reads the same',
  async (name) => {
    const inventory = await read(recorded(name));
    expect(summaryOf(inventory)).toEqual(MACHINES);
    expect(inventory.machines.map(({ clustered }) => clustered)).toEqual([true, true, true, false, true]);
    expect(inventory.machines.map(({ priority }) => priority)).toEqual([
      'high',
      'medium',
      'medium',
      null,
      'medium',
    ]);
    expect(inventory.machines[2].dynamicMemory).toEqual({
      startupMB: 1_536,
      maximumMB: 1_048_576,
      demandMB: 1_024,
    });
    expect(inventory.clusters).toMatchObject([{ name: 'CL1', os: '2022', witness: 'share' }]);
    expect(inventory.hosts).toMatchObject(
      ['HV1', 'HV2', 'HV3'].map((host) => ({ name: host, cluster: 'CL1', memoryMB: 131_071, state: 'up' })),
    );
    expect(inventory.networks).toMatchObject([{ role: 'cluster-and-client', up: true }]);
    expect(countsOf(inventory)).toEqual({ 'other-role': 1 });
  },
);

it.each<[string, (text: string) => string]>([
  ['as printed', (text) => text],
  ['from a web page', (text) => `\`\`\`powershell\n${text.replaceAll(' ', '\u00A0')}\`\`\``],
  ['with an empty line after each', (text) => text.replaceAll('\n', '\r\n\r\n')],
  ['in color', (text) => text.replaceAll(/^(Name .*|-.*)$/gm, '\x1B[32;1m$1\x1B[0m')],
  ['without prompts', (text) => text.replaceAll(/^PS.*$/gm, '').replace(/Name\n----\nCL1/, '')],
])('given tables of several commands %s, then each machine is found with its host', async (_, change) => {
  const inventory = await read(change(recorded('tables')));
  expect(inventory.machines.map(({ name, memoryMB }) => `${name} ${memoryMB}`)).toEqual([
    'SQL 01 32768',
    'Büro null',
    'Web server with a very long name 1536',
    'DC 2048',
    'Mail 16384',
  ]);
  expect(inventory.machines.filter(({ clustered }) => clustered).map(({ host }) => host)).toEqual([
    'HV1',
    'HV1',
    'HV2',
    'HV3',
  ]);
  expect(inventory.clusters).toMatchObject([{ name: 'CL1', witness: 'share' }]);
  expect(countsOf(inventory)).toEqual({ 'group-unmatched': 1, 'no-memory': 1 });
});

it.each(['wrapped', 'cut'])(
  'given a narrow table with %s values, then the names are whole again',
  async (name) => {
    expect(summaryOf(await read(recorded(name)))).toEqual(MACHINES);
  },
);

it('given Get-VM of one node, an error and wide characters, then the other machines are roles and the error is listed', async () => {
  const inventory = await read(`[hv1.example.test]: PS C:\\> Get-VM
Name    State   CPUUsage(%) MemoryAssigned(M) Uptime   Status                  Version
----    -----   ----------- ----------------- ------   ------                  -------
会计 01 Running 3           5908              00:02:25 Normaler Betrieb        9.0
Get-VM : The operation failed.
old     Saved   0           0                 00:00:00 Fonctionnement norma... 9.0
PS C:\\> Get-ClusterGroup
Name          OwnerNode State
----          --------- -----
Cluster Group HV2       Online
会计 01       HV1       Online
app           HV2       Online
PS C:\\> Get-ClusterOwnerNode -Group app
ClusterObject OwnerNodes
------------- ----------
app           {hv2, hv1}
PS C:\\>`);
  expect(summaryOf(inventory)).toEqual([
    '会计 01 on 5908 hv1.example.test',
    'old saved null hv1.example.test',
    'app on null HV2',
  ]);
  expect(inventory.machines).toMatchObject([
    { clustered: true },
    { clustered: false },
    { preferredOwners: ['HV2', 'hv1.example.test'] },
  ]);
  expect(countsOf(inventory)).toEqual({ 'stray-line': 1, 'only-role': 1, 'no-memory': 1 });
});

it('given the table of Get-VM with its spaces collapsed, as a mail leaves it, then its rows are still read', async () => {
  const inventory = await read(`Name State CPUUsage(%) MemoryAssigned(M) Uptime Status Version
---- ----- ----------- ----------------- ------ ------ -------
File server 2 Running 3 5908 00:02:25 Operating normally 9.0
b Off 0 0 00:00:00 Operating normally 9.0`);
  expect(summaryOf(inventory)).toEqual(['File server 2 on 5908 null', 'b off null null']);
});

it('given JSON of Windows PowerShell 5.1, from remoting and broken by the console, then it is read', async () => {
  const inventory = await read(
    '{"value":[{"Name":"a","State":{"value":2,"Value":"Running"},"MemoryAssig\nned":1073741824,"PSComputerName":"hv1"}],"Count":1}',
    '{"Name":"b","State":3,"MemoryAssigned":0,"MemoryStartup":536870912,"ComputerName":"HV1.test","CreationTime":"\\/Date(1)\\/"}',
    '[{"Name":"HV1","State":0,"NodeWeight":1,"Cluster":{"Name":"C"}},{"Name":"HV2","State":2,"NodeWeight":0,"Cluster":"C"},]',
  );
  expect(summaryOf(inventory)).toEqual(['a on 1024 HV1', 'b off 512 HV1']);
  expect(inventory.hosts[1]).toMatchObject({ cluster: 'C', state: 'paused', hasVote: false });
  expect(countsOf(inventory)).toEqual({ 'one-host-only': 1 });
});

it.each(['.', ','])(
  'given the table of PowerCLI with "%s" before three decimals, then 16 GB are not 16,000',
  async (mark) => {
    const table = `Name PowerState Num CPUs MemoryGB\n---- ---------- -------- --------\na    PoweredOn  2        16${mark}000`;
    expect(summaryOf(await read(table))).toEqual(['a on 16384 null']);
  },
);

it('given bytes that a spreadsheet has rounded, then a finding says so', async () => {
  expect(countsOf(await read('Name;State;MemoryStartup\na;Off;4,29E+09'))).toEqual({ rounded: 1 });
});

it('given the CSV of two cmdlets in one file, without #TYPE lines, then each is read by its own headings', async () => {
  const inventory = await read(`"Name","State","MemoryStartup"
"a","Running","1073741824"
"Name","MemoryCapacity","LogicalProcessorCount"
"HV1","137438953472","many"`);
  expect([summaryOf(inventory), inventory.hosts[0].memoryMB]).toEqual([['a on 1024 null'], 131_072]);
  expect(inventory.findings[0].details).toEqual([expect.stringMatching(/^row 4, /)]);
});
