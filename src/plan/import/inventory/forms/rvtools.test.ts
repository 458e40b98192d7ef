import { expect, it } from 'vitest';
import type { Cell } from '../../../../lib/tables/sheet.ts';
import { workbookOf } from '../../../../lib/tables/testing/written.ts';
import { totalsOf } from '../inventory.ts';
import { countsOf, read, summaryOf } from './testing/read.ts';

const SHEETS = {
  vCluster: `Name|NumHosts|HA enabled|Failover Level|AdmissionControlEnabled
Prod|3|True|1|True`,
  vDatastore: `Name|Type|Capacity MB|Accessible|# Hosts|Hosts
shared|VMFS|2048000|True|2|10.0.0.1, 10.0.0.2
own|VMFS|1000|True|1|10.0.0.2
gone|NFS|1000|False|2|10.0.0.1, 10.0.0.2`,
  vHost: `Host|Datacenter|Cluster|in Maintenance Mode|HT Active|# CPU|# Cores|# Memory|# VMs total|# VMs
10.0.0.1|DC|Prod|False|True|2|16|262143|30|5
10.0.0.2|DC|Prod|True|False|2|16|131071|30|1`,
  vCPU: `VM|Powerstate|Template|CPUs|Sockets
db|poweredOn|False|8|1`,
  vInfo: `VM|Powerstate|Template|SRM Placeholder|CPUs|Memory|Provisioned MB|Path|HA Restart Priority|Cluster rule(s)|Cluster rule name(s)|Cluster|Datacenter|Cluster|Host
db|poweredOn|False|False|8|32,768|1,048,576|[shared] db/db.vmx|highest|Anti Affinity, Affinity|apart, together|a tag|DC|Prod|10.0.0.1
web|poweredOn|False|False|2|4096|100|[gone] web/web.vmx|medium||||DC|Prod|10.0.0.2
WEB|suspended|False|False|2|2048|100|[other] web/web.vmx|disabled||||DC|Prod|10.0.0.2

gold|poweredOff|True|False|2|4096|100||||||DC|Prod|10.0.0.1
standby|poweredOff|False|True|2|4096|100||||||DC|Prod|10.0.0.1
lost|poweredOff|False|False|two|1024|100||||||DC|Prod|10.0.0.9
empty|poweredOn|False||||||||||||`,
};

const rowsOf = (text: string): Cell[][] => text.split('\n').map((line) => line.split('|'));
const workbook = (prefix: string) =>
  workbookOf(Object.fromEntries(Object.entries(SHEETS).map(([name, text]) => [prefix + name, rowsOf(text)])));

it.each<[string, BlobPart[]]>([
  ['a workbook', [workbook('')]],
  ['an old workbook', [workbook('tab')]],
  ['a workbook with renamed sheets', [workbook('Copy of ')]],
  ['a file for each sheet', Object.values(SHEETS).map((text) => text.replaceAll('|', ';'))],
])('given an edited export as %s, then every row is counted or named in a finding', async (_, files) => {
  const inventory = await read(...files);
  expect(inventory.files.filter(({ problem }) => problem)).toEqual([]);
  expect(totalsOf(inventory)).toEqual({
    hosts: 2,
    hostMemoryMB: 393_214,
    machines: 5,
    memoryMB: 39_936,
    poweredOn: 3,
    poweredOnMemoryMB: 36_864,
  });
  expect(summaryOf(inventory)).toEqual([
    'db on 32768 10.0.0.1',
    'web on 4096 10.0.0.2',
    'WEB saved 2048 10.0.0.2',
    'lost off 1024 null',
    'empty on null null',
  ]);
  expect(inventory.machines[0]).toMatchObject({
    cluster: 'Prod',
    diskMB: 1_048_576,
    volumes: ['shared'],
    priority: 'high',
    antiAffinity: ['apart'],
    affinity: ['together'],
  });
  expect(inventory.clusters).toMatchObject([{ name: 'Prod', haEnabled: true }]);
  expect(inventory.hosts).toMatchObject([
    { logicalProcessors: 32, state: 'up' },
    { logicalProcessors: 16, state: 'paused' },
  ]);
  expect(inventory.volumes.map(({ name, kind }) => `${name} ${kind}`)).toEqual([
    'shared vmfs',
    'own local',
    'gone nfs',
    'other null',
  ]);
  expect(countsOf(inventory)).toEqual({
    // Of the four that the first host misses, one can be the running machine without a host.
    'missing-machines': 3,
    'missing-hosts': 1,
    'unknown-host': 1,
    'duplicate-name': 1,
    'unknown-volume': 1,
    'volume-inaccessible': 1,
    template: 1,
    placeholder: 1,
    'not-needed': 1,
    'cell-unreadable': 1,
    'no-memory': 1,
  });
});

it('given vInfo alone, then its machines name the hosts, and clusters of one name in two datacenters stay apart', async () => {
  const { hosts, clusters } = await read(`VM,Powerstate,Template,Memory,Datacenter,Cluster,Host
a,poweredOn,False,1024,North,C,esx1.north.test
b,poweredOn,False,1024,South,C,esx1.south.test
c,poweredOn,False,1024,South,,ESX2
d,poweredOff,WAHR,1024,South,C,esx3`);
  expect(clusters.map(({ name }) => name)).toEqual(['C (North)', 'C (South)']);
  expect(hosts).toMatchObject([
    { name: 'esx1.north.test', cluster: 'C (North)', memoryMB: null },
    { name: 'esx1.south.test', cluster: 'C (South)' },
    { name: 'ESX2', cluster: null, standalone: true },
  ]);
});

const ofVCenter = (server: string, host: string, isHaOn = true) => [
  `VM,Powerstate,Memory,Datacenter,Cluster,Host,VM ID,VI SDK Server\ndc,poweredOn,1024,DC,C,${host},vm-1,${server}`,
  `Host,Datacenter,Cluster,# Memory,VI SDK Server\n${host},DC,C,65536,${server}`,
  `Name,NumHosts,HA enabled,VI SDK Server\nC,1,${isHaOn},${server}`,
];

it('given two vCenter servers with the same names and ids, then their clusters and machines stay apart', async () => {
  const inventory = await read(...ofVCenter('vc1', 'esx1'), ...ofVCenter('vc2', 'esx2', false));
  expect(inventory.clusters).toMatchObject([
    { name: 'C (vc1)', haEnabled: true },
    { name: 'C (vc2)', haEnabled: false },
  ]);
  expect([summaryOf(inventory), countsOf(inventory)]).toEqual([
    ['dc on 1024 esx1', 'dc on 1024 esx2'],
    { 'duplicate-name': 1 },
  ]);
});

it('given one vCenter server by its name and by its address, then nothing is counted twice', async () => {
  const [[first], [second]] = [ofVCenter('vc1', 'esx1'), ofVCenter('10.0.0.5', 'esx1')];
  expect(totalsOf(await read(first, second))).toMatchObject({ hosts: 1, machines: 1 });
});

it('given stand-alone hosts that were each exported, then machines with the same name and id stay apart', async () => {
  const files = ['esx1', 'esx2'].map(
    (host) => `VM,Powerstate,Memory,Cluster,Host,VM ID,VI SDK Server\ndc,poweredOn,1024,,${host},1,${host}`,
  );
  expect(summaryOf(await read(...files))).toEqual(['dc on 1024 esx1', 'dc on 1024 esx2']);
});

it('given vHost with internal headings, then it is read like the standard one', async () => {
  const { hosts } = await read(
    'vHostName,vHostCluster,vHostNumCpu,vHostNumCpuCores,vHostMemorySize\nesx1,C,2,24,196608',
  );
  expect(hosts).toMatchObject([{ name: 'esx1', cluster: 'C', logicalProcessors: 24, memoryMB: 196_608 }]);
});

it('given notes that look like a console, then they stay inside their cell', async () => {
  const notes = '"Run this:\nPS C:\\> Get-VM\nName State\n---- -----\n{""a"": 1}"';
  const inventory = await read(
    `VM,Powerstate,CPUs,Memory,Annotation\na,poweredOn,1,1024,${notes}\nb,poweredOn,1,2048,`,
  );
  expect([summaryOf(inventory), inventory.findings]).toEqual([['a on 1024 null', 'b on 2048 null'], []]);
});

it('given a sheet that is not needed and beyond the limits, then the workbook is still read', async () => {
  const vPartition = '<row><c r="A1048576"><v>1</v></c></row>';
  expect((await read(workbookOf({ vPartition, vInfo: rowsOf(SHEETS.vInfo) }))).machines).toHaveLength(5);
});

it('given the same export again, then nothing is counted twice', async () => {
  const inventory = await read(workbook(''), workbook(''), SHEETS.vInfo.replace('32,768', '16384'));
  expect(totalsOf(inventory)).toMatchObject({ hosts: 2, machines: 5, memoryMB: 39_936 });
  expect(countsOf(inventory)).toMatchObject({ 'same-file': 1, 'listed-twice': 5, 'values-differ': 1 });
});

it('given a damaged sheet of devices, then the workbook is refused, and the sheet is not called too large', async () => {
  const { files } = await read(workbookOf({ vInfo: rowsOf(SHEETS.vInfo), vCPU: '<row><c>' }));
  expect(files[0].problem?.reason).toContain('The file is damaged');
});
