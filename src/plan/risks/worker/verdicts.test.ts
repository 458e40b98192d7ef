import { describe, expect, it } from 'vitest';
import type { AssumptionTopic } from '../../../simulation/domain/import/assumptions.ts';
import { importedCostsText } from '../../../simulation/domain/import/imported-costs.ts';
import { playedOf, type Analysis } from '../model/analysis.ts';
import { risksHeadlineOf } from '../model/headline.ts';
import { questionsOf } from '../model/in-risks.ts';
import { fixScriptOf } from '../model/script.ts';
import { caseCellText, downReasonsText } from '../model/text.ts';
import { verdictsOf } from '../model/verdicts.ts';
import { remedyText, groupedRisks } from '../model/risk-text.ts';
import { buildWorld } from '../../../simulation/engine/build.ts';
import { validate } from '../../../simulation/engine/manage/validation/report.ts';
import { read, recorded } from '../../import/inventory/forms/testing/read.ts';
import { totalsOf } from '../../import/inventory/inventory.ts';
import { renamedDesign } from '../../../simulation/replay/files/neutral/renamed-design.ts';
import { savedAtStart } from './job.ts';
import { analyze, cellOf, singlesOf } from './testing/analyze.ts';
import {
  collected,
  csv,
  designOf,
  importOf,
  rvtools,
  withApplied,
  type VmwareSite,
} from './testing/inventories.ts';

const MAIL = { name: 'mail', host: 'oak', size: 12 };
const SHOP = { name: 'shop', host: 'elm', size: 6 };
const PAIR = { hosts: ['oak', 'elm'], hostSize: 96, guests: [MAIL, SHOP] };
const SURVIVES = 'Survives the loss of any one host.';

const sheets = (site: Partial<VmwareSite> = {}, replaced: object = {}) =>
  Object.values({ ...rvtools({ ...PAIR, ...site }), ...replaced });
const texts = (analysis: Analysis) => verdictsOf(analysis).map(({ text }) => text);
const known = (analysis: Analysis) => groupedRisks(analysis).known;

const ofArrays = ({ cases }: Analysis) =>
  cases.filter(({ kind }) => ['array', 'controller', 'path'].includes(kind));

const answered = (
  { scenario, analysis }: ReturnType<typeof withApplied>,
  topic: AssumptionTopic,
  isYes: boolean,
) => {
  const { assumption } = questionsOf(analysis).find((it) => it.assumption.topic === topic)!;
  return withApplied(scenario, {
    repairs: false,
    changes: [],
    fixes: [{ kind: 'answer', assumption, isYes }],
  });
};

describe('no assurance against the evidence', () => {
  it('given an unknown state of a node behind more unreadable cells than are listed, then the files count as incomplete', async () => {
    const machines = Array.from({ length: 101 }, (_, i) => [`vm${i}`, 'Dozing', 'oak', true, 2 ** 28]);
    const withNode = async (state: string) => {
      const { analysis } = await importOf([
        csv(
          ['Name', 'State', 'ComputerName', 'IsClustered', 'MemoryAssigned'],
          ['mail', 'Running', 'elm', true, 2 ** 33],
          ...machines,
        ),
        csv(['Name', 'State', 'NodeWeight'], ['oak', 'Up', 1], ['elm', state, 1]),
      ]);
      return analysis.imported!.evidence.some(({ topic }) => topic === 'incomplete');
    };
    expect([await withNode('Up'), await withNode('Dozing')]).toEqual([false, true]);
  });

  it('given a pasted list with a failed witness and two nodes, then losing the node with the vote stops the cluster', async () => {
    const { analysis } = await importOf([
      'PS> Get-ClusterNode\n\nName State\n---- -----\noak  Up\nelm  Up\n',
      csv(
        ['Name', 'State', 'OwnerGroup', 'ResourceType'],
        ['Quorum', 'Failed', 'Cluster Group', 'Physical Disk'],
      ),
      csv(['Name', 'MemoryCapacity'], ['oak', 2 ** 36], ['elm', 2 ** 36]),
      csv(
        ['Name', 'State', 'ComputerName', 'IsClustered', 'MemoryAssigned'],
        ['mail', 'Running', 'oak', true, 2 ** 33],
        ['shop', 'Running', 'elm', true, 2 ** 33],
      ),
    ]);
    expect(risksHeadlineOf(analysis)).toBe(
      'Does not survive the loss of a host. The witness has failed, so losing the node with the vote stops the cluster.',
    );
    expect(known(analysis)).toMatchObject([
      { cases: { length: 1 }, machines: ['mail', 'shop'], origin: 'files' },
    ]);
  });

  it('given VMware HA off, or admission control, then the cluster as it is and on Hyper-V get an answer each', async () => {
    expect(risksHeadlineOf((await importOf(sheets({ isHaOn: false }))).analysis)).toBe(
      `Main as it is, on VMware: Does not survive the loss of a host. VMware HA is off, so nothing is restarted. Main on Hyper-V: ${SURVIVES}`,
    );
    expect(texts((await importOf(sheets({ hasAdmission: false }))).analysis)).toEqual([
      expect.stringContaining('Admission control is off'),
      SURVIVES,
    ]);
  });

  it('given a host that vHost lacks, then it is added at the size of the others and named, but a renamed one is not added', async () => {
    const hosts = ['oak', 'elm', 'ash'];
    const site = {
      hosts,
      guests: hosts.map((host) => ({ name: `on-${host}`, host, size: 40 })),
      unlisted: ['ash'],
    };
    const added = await importOf(sheets(site));
    expect(added.scenario.hosts.map(({ ramMB }) => ramMB / 1_024)).toEqual([96, 96, 96]);
    expect(verdictsOf(added.analysis)[1]).toMatchObject({
      survives: null,
      text: expect.stringContaining('run on ash'),
      ifAssumed: SURVIVES,
    });
    expect(texts(answered(added, 'unlisted-hosts', true).analysis)).toEqual([SURVIVES, SURVIVES]);
    const renamed = await designOf(
      sheets(site, { vHost: rvtools({ ...PAIR, hosts: ['oak', 'elm', 'fir'] }).vHost }),
    );
    expect(renamed.scenario.hosts).toHaveLength(3);
  });

  it('given a second disk on a local datastore, then its machine stays down with its host', async () => {
    const { analysis } = await importOf(
      sheets({ guests: [{ ...MAIL, on: ['gold', 'own'] }, SHOP], stores: { own: ['oak'] } }),
    );
    expect(new Set(texts(analysis))).toEqual(
      new Set(['Does not survive the loss of oak. mail has a file on own, which only oak reaches.']),
    );
    expect(known(analysis)).toMatchObject([{ machines: ['mail'] }]);
  });

  it('given a clustered machine with a disk on a drive letter, then the files or an answer decide whether it fails over', async () => {
    const site = { ...PAIR, guests: [{ ...MAIL, on: ['F:'] }, SHOP] };
    const asked = await importOf([collected(site)]);
    expect(risksHeadlineOf(asked.analysis)).toMatch(
      /^Cannot tell .* F:, which holds a file of mail, may be a local drive/,
    );
    const lost = 'Does not survive the loss of oak. mail has a file on F:, which only oak reaches.';
    expect([true, false].map((is) => risksHeadlineOf(answered(asked, 'drives', is).analysis))).toEqual([
      SURVIVES,
      lost,
    ]);
    const withDisks = async (ClusterDrives: string) =>
      risksHeadlineOf((await importOf([collected({ ...site, settings: { ClusterDrives } })])).analysis);
    expect([await withDisks('E:, F:'), await withDisks('no letters')]).toEqual([SURVIVES, lost]);
  });

  it('given a dead path, then its host has one left, in the verdict and beside the loss of that path', async () => {
    const { analysis } = await importOf(sheets({ deadPathOn: 'elm' }));
    expect(texts(analysis)[0]).toBe(`${SURVIVES} elm has a dead storage path, and one path left.`);
    expect(caseCellText(cellOf(analysis, 'a storage path of elm'))).toContain('one path left');
    expect(caseCellText(cellOf(analysis, 'a storage path of oak'))).toBe('mail is frozen for 1 s.');
  });

  it('given one adapter with a link and a local ISO file, then both are named, and the loss of that adapter is a risk', async () => {
    const { analysis } = await importOf(
      sheets(
        { stores: { own: ['oak'] } },
        {
          vNetwork: csv(
            ['VM', 'Network', 'Switch', 'Connected', 'Host'],
            ['shop', 'Web', 'vSwitch1', true, 'elm'],
          ),
          vNIC: csv(
            ['Host', 'Network Device', 'Speed', 'Switch'],
            ['elm', 'vmnic0', 10_000, 'vSwitch1'],
            ['elm', 'vmnic1', 0, 'vSwitch1'],
            ['oak', 'vmnic0', 1_000, 'vSwitch1'],
            ['oak', 'vmnic1', 1_000, 'vSwitch1'],
          ),
          vCD: csv(
            ['VM', 'Connected', 'Device Type', 'Host'],
            ['mail', true, 'ISO [own] setup.iso', 'oak'],
            ['shop', false, 'ISO [own] setup.iso', 'elm'],
          ),
        },
      ),
    );
    expect(texts(analysis)[0]).toBe(
      `${SURVIVES} elm has only one working adapter on the virtual switch vSwitch1, which shop uses. mail has an ISO file mounted that only one host reaches, which hinders vMotion.`,
    );
  });

  it('given hosts that count more machines, or use more memory than would be left, then nothing is assured', async () => {
    const withHosts = async (count: number, used: number) =>
      texts(
        (
          await importOf(
            sheets(
              {},
              {
                vHost: csv(
                  ['Host', 'Cluster', '# Memory', 'Memory usage %', '# VMs'],
                  ...PAIR.hosts.map((it) => [it, 'Main', 98_304, used, count]),
                ),
              },
            ),
          )
        ).analysis,
      );
    expect(await withHosts(3, 10)).toEqual([
      expect.stringMatching(/^Cannot tell .* 4 machines more/),
      expect.stringMatching(/^Cannot tell/),
    ]);
    expect((await withHosts(1, 75))[0]).toMatch(
      /^Is short of memory .* 144 GB are in use, and 96 GB would be left/,
    );
  });

  it('given the collector on a weak cluster, then its ISO file, switch, adapter and witness are in the verdict, and no site is lost', async () => {
    const { analysis, scenario } = await importOf([recorded('collector-weak')]);
    for (const cause of [
      'ISO file',
      'which HV2 lacks',
      'HV3 has only one working adapter',
      'The witness has failed',
    ])
      expect(risksHeadlineOf(analysis)).toContain(cause);
    expect(analysis.cases.filter(({ kind }) => kind === 'site' || kind === 'array')).toEqual([]);
    const neutral = renamedDesign(scenario).scenario;
    expect(JSON.stringify(neutral)).not.toMatch(/HV\d|Guests|SQL 01|CL1/);
    expect(singlesOf(neutral).imported!.evidence).toHaveLength(analysis.imported!.evidence.length);
  });
});

describe('Storage Spaces Direct', () => {
  const DIRECT = { ...PAIR, settings: { S2DEnabled: 1 } };
  const drivesIn = (hosts: string[]) =>
    hosts.flatMap((StorageNode) =>
      Array.from({ length: 4 }, () => ({
        StorageNode,
        MediaType: 'SSD',
        HealthStatus: 'Healthy',
        Size: 1.92e12,
      })),
    );
  const gold = (ResiliencySettingName: string, PhysicalDiskRedundancy: number, Size = 2 ** 40) => [
    {
      Name: 'Cluster Virtual Disk (Gold)',
      State: 'Online',
      FriendlyVolumeName: String.raw`C:\ClusterStorage\Gold`,
      Size,
      ResiliencySettingName,
      PhysicalDiskRedundancy,
    },
  ];
  const WHOLE = { ...DIRECT, drives: drivesIn(PAIR.hosts), volumes: gold('Mirror', 1) };

  it('given drives and resiliency, then the verdict follows from a pool, and nothing speaks of an array', async () => {
    const { scenario, analysis, review } = await importOf([collected(WHOLE)], { array: 'iscsi' });
    expect(scenario.arrays).toMatchObject([
      {
        pool: { media: 'flash', drives: 4, driveGB: 1_920 },
        luns: [{ inPool: { resiliency: 'twoWayMirror' } }],
      },
    ]);
    expect(risksHeadlineOf(analysis)).toBe(SURVIVES);
    expect(cellOf(analysis, 'a drive of oak').machines).toEqual([]);
    expect(JSON.stringify([analysis, questionsOf(analysis), review])).not.toMatch(/array/i);
  });

  it.each([
    [1, true],
    [2, false],
  ])(
    'given five nodes and a mirror that tolerates %i, then two lost nodes keep machines down: %s',
    async (tolerates, isDown) => {
      const hosts = [...PAIR.hosts, 'ash', 'fir', 'yew'];
      const site = { ...DIRECT, hosts, drives: drivesIn(hosts), volumes: gold('Mirror', tolerates) };
      const { scenario } = await designOf([collected(site)]);
      const pairs = playedOf(
        analyze({ saved: savedAtStart(scenario), singlesOnly: false }),
        ({ kind }) => kind === 'pair',
      );
      expect([...new Set(pairs.map(({ cell }) => cell.verdict === 'down'))]).toEqual([isDown]);
    },
  );

  it('given a volume without copies, then it does not survive, not even as simulated', async () => {
    const { analysis } = await importOf([collected({ ...WHOLE, volumes: gold('Simple', 0) })]);
    expect(verdictsOf(analysis)).toMatchObject([
      {
        survives: false,
        text: expect.stringMatching(/Gold, which tolerates no failure of a node or drive\.$/),
        ifAssumed: '',
      },
    ]);
  });

  it('given neither drives nor resiliency, then both are assumed, and it survives only once both are confirmed', async () => {
    const imported = await importOf([collected(DIRECT)]);
    expect(imported.scenario.arrays).toMatchObject([{ pool: { drives: 4 } }]);
    expect(texts(imported.analysis)[0]).toMatch(
      /^Cannot tell .* drives of the pool .* resiliency of volumes/,
    );
    const half = answered(imported, 'resiliency', true);
    expect(texts(half.analysis)[0]).toMatch(/^Cannot tell/);
    expect(risksHeadlineOf(answered(half, 'pool-drives', true).analysis)).toBe(SURVIVES);
  });

  it.each([
    [
      'a drive that is not healthy',
      { drives: WHOLE.drives.with(0, { ...WHOLE.drives[0], HealthStatus: 'Warning' }) },
    ],
    ['nodes with different drives', { drives: [...WHOLE.drives, WHOLE.drives[0]] }],

    ['more copies than nodes', { volumes: gold('Mirror', 2) }],
    ['volumes that are larger than the drives', { volumes: gold('Mirror', 1, 2 ** 44) }],
  ])('given %s, then there is no pool, and the files cannot tell', async (_, changed) => {
    const { analysis } = await importOf([collected({ ...WHOLE, ...changed })]);
    expect(texts(analysis)[0]).toMatch(/^Cannot tell .* Storage Spaces Direct is not simulated/);
    expect(ofArrays(analysis)).toEqual([]);
  });
});

describe('parts that the import made up', () => {
  it('given one cluster network, then array, site and switches are questions, and only an answer that says more makes a risk', async () => {
    const imported = await importOf([collected(PAIR)]);
    expect([risksHeadlineOf(imported.analysis), known(imported.analysis)]).toEqual([SURVIVES, []]);
    const after = (topic: AssumptionTopic, isYes: boolean) =>
      risksHeadlineOf(answered(imported, topic, isYes).analysis);
    expect(after('array', true)).toBe(SURVIVES);
    expect(after('site', false)).toBe(SURVIVES);
    expect(after('switches', false)).toContain('the Office switch');
    expect(after('paths', false)).toContain('oak and elm have only one storage path');
  });

  it('given vSAN, then its policies are asked for, and no loss of an array is played', async () => {
    const vDatastore = csv(['Name', 'Type', 'Capacity MiB'], ['gold', 'vsan', 8_388_608]);
    const { analysis } = await importOf(sheets({}, { vDatastore }));
    expect(texts(analysis)[0]).toMatch(/^Cannot tell.*storage policies of vSAN/);
    expect(ofArrays(analysis)).toEqual([]);
  });

  it('given two clusters, then they share an array if they share a datastore or the beginning of an address', async () => {
    const arraysWith = async (store: string, address: string) => {
      const vDatastore = csv(
        ['Name', 'Type', 'Capacity MiB', 'Address'],
        ['gold', 'VMFS', 1e6, address && 'naa.600a09803830aaaa01'],
        ['iron', 'VMFS', 1e6, address],
      );
      const site = { cluster: (host: string) => `of-${host}`, guests: [MAIL, { ...SHOP, on: [store] }] };
      return (await designOf(sheets(site, { vDatastore }))).scenario.arrays.length;
    };
    const counts = [
      ['gold', ''],
      ['iron', ''],
      ['iron', 'naa.600a09803830aaaa02'],
      ['iron', 'naa.624a93701111bbbb01'],
    ].map(([store, address]) => arraysWith(store, address));
    expect(await Promise.all(counts)).toEqual([1, 2, 1, 2]);
  });

  it('given the file of an earlier import, which kept no evidence, then it assures nothing', async () => {
    const { evidence: _, ...earlier } = (await designOf(sheets({ isHaOn: false }))).scenario;
    expect(risksHeadlineOf(singlesOf(earlier))).toMatch(/^Cannot tell .* Import the files again\.$/);
  });

  it('given Options or years, then they say that the hardware is assumed, and that no machine without a service counts', async () => {
    const { scenario } = await designOf(sheets());
    expect(importedCostsText(scenario)).toMatch(/our assumptions.* count none of the imported/);
    expect(importedCostsText({ ...scenario, services: [] })).not.toContain('count none');
    expect(importedCostsText({ vms: [] })).toBe('');
  });

  it('given a list without hosts, then the proposal is what it needs, not what it survives', async () => {
    const { analysis } = await importOf([csv(['Server', 'RAM (GB)'], ['a', 50], ['b', 20])]);
    expect(verdictsOf(analysis)).toMatchObject([
      { survives: null, ifAssumed: '2 hosts of 128 GB would do.' },
    ]);
    expect(risksHeadlineOf(analysis)).not.toContain('Survives');
  });
});

describe('remedies', () => {
  it('given more running memory than the hosts have, then the verdict leads with that, and the remedy runs all machines', async () => {
    const hosts = ['oak', 'elm', 'ash'];
    const guests = hosts.flatMap((host) => [1, 2, 3].map((n) => ({ name: `${host}${n}`, host, size: 40 })));
    const { analysis, scenario } = await importOf(sheets({ hosts, guests }));
    expect(texts(analysis)).toEqual([
      expect.stringMatching(/^Cannot tell .* overcommits/),
      expect.stringMatching(/^Does not fit on Hyper-V.* 360 GB, and the hosts 288 GB/),
    ]);
    // Two nodes must hold nine machines, so one holds five: more than the even share of 184 GB.
    const remedy = known(analysis)[0].remedy!;
    expect(remedyText(remedy)).toMatch(/with 2[01]\d GB of memory in each node .* a 4 min wait for the host/);
    expect(withApplied(scenario, remedy.found!).analysis.machines).toBe(9);
  });

  it('given a datastore that one host of the cluster lacks, then reason, remedy, script and validation speak of it', async () => {
    const hosts = ['oak', 'elm', 'lab'];
    const site = {
      hosts,
      cluster: (host: string) => (host === 'lab' ? 'Lab' : 'Main'),
      guests: [{ ...MAIL, on: ['iron'] }, SHOP],
      stores: { iron: ['oak', 'lab'] },
    };
    const { analysis, scenario } = await importOf(sheets(site));
    const [{ reasons, remedy }] = known(analysis);
    expect(downReasonsText(reasons)).toBe('mail is on iron, which elm does not reach.');
    expect(remedyText(remedy!)).toMatch(/^Tested: with iron presented to elm/);
    expect(fixScriptOf(remedy!.found!, analysis, 'Main')).toMatch(
      /Not tested on a real cluster[^]*-eq 'mail' \}\n.*exactly one virtual machine mail[^]*Move-VM -VM \$VM/,
    );
    for (const namesInFiles of [undefined, { ...scenario.namesInFiles!, vms: [] }]) {
      const withoutName = { ...analysis, imported: { ...analysis.imported!, namesInFiles } };
      expect(fixScriptOf(remedy!.found!, withoutName, 'Main')).toBe('');
    }
    const reported = validate(buildWorld(scenario, '1'), 'cluster:1')!.tests.filter(
      ({ result }) => result !== 'Not applicable',
    );
    expect(reported.map(({ name, says, findings }) => [name, says ?? findings[0].text])).toEqual([
      ['List Memory Information', 'All nodes: 96 GB.'],

      ['Number of nodes', 'Main has 2 nodes.'],
      ['Room for the loss of a node', 'If oak is lost, no other node is a possible owner of mail.'],
    ]);
  });
});

describe('lists that describe hosts too', () => {
  const HOSTS = csv(
    ['Host Name', 'Cluster', 'CPU Cores', 'Memory (KiB)'],
    ['oak', 'Main', 20, 2 ** 27],
    ['elm', 'Main', 20, 2 ** 27],
  );
  const guests = (host: string) =>
    csv(
      ['VM Name', 'Power State', 'Virtual CPU', 'Provisioned Memory (MiB)', host],
      ...['oak', 'oak', 'elm'].map((on, i) => [`g${i}`, 'poweredOn', 6, 20_480, on]),
    );

  it.each([
    ['two files', [HOSTS, guests('Host')]],
    ['one file', [`${HOSTS}\r\n\r\n${guests('HVHost')}`]],
    [
      'the headings of Nutanix Collector',
      [
        guests('Host Name'),
        csv(
          ['Host Name', 'Cluster Name', 'CPU Cores', 'Memory Size'],
          ['oak', 'Main', 20, 128],
          ['elm', 'Main', 20, 128],
        ),
      ],
    ],
  ])(
    'given a table of the hosts in %s, then its rows are hosts, and the machines have their processors',
    async (_, files) => {
      const { inventory, analysis } = await importOf(files);
      expect(totalsOf(inventory)).toMatchObject({
        hosts: 2,
        hostMemoryMB: 262_144,
        machines: 3,
        memoryMB: 61_440,
      });
      expect([inventory.machines[0].processors, risksHeadlineOf(analysis)]).toEqual([
        6,
        expect.stringMatching(new RegExp(`Main on Hyper-V: ${SURVIVES}$`)),
      ]);
    },
  );

  it('given Proxmox, then its JSON gives nodes and the sizes of guests, and its table is refused by name', async () => {
    const row = (type: string, id: string, maxmem: number, more = {}) => ({
      id: `${type}/${id}`,
      type,
      node: 'oak',
      maxmem: maxmem * 2 ** 30,
      mem: 2 ** 30,
      maxcpu: 8,
      ...more,
    });
    const guest = { name: 'mail', status: 'running' };
    const rows = [
      row('node', 'oak', 64),
      row('qemu', '7', 12, guest),
      row('lxc', '8', 2, { name: 'dns', status: 'stopped' }),
      row('qemu', '9', 4, { ...guest, template: 1 }),
      { id: 'storage/oak/local', type: 'storage', node: 'oak' },
    ];
    expect(totalsOf(await read(JSON.stringify(rows)))).toEqual({
      hosts: 1,
      hostMemoryMB: 65_536,
      machines: 2,
      memoryMB: 14_336,
      poweredOn: 1,
      poweredOnMemoryMB: 12_288,
    });
    expect((await read('│ id │ type │ cpu │\n│ qemu/7 │ qemu │ 0.5% │')).files[0].problem?.reason).toContain(
      'Proxmox',
    );
  });

  it('given a list without names, then its machines are numbered, and columns that were not read are listed', async () => {
    const { machines, findings } = await read(
      csv(
        ['VM Power', 'VM MEM (GB)', 'VM CPU', 'Runs at'],
        ['PoweredOn', 10, 4, 'oak'],
        ['PoweredOff', 3, 1, 'elm'],
      ),
    );
    expect(machines).toMatchObject([
      { name: 'VM 1', power: 'on', memoryMB: 10_240, processors: 4 },
      { name: 'VM 2', power: 'off', memoryMB: 3_072, processors: 1 },
    ]);
    expect(findings.find(({ code }) => code === 'unread-column')?.details).toContain(
      'Host: perhaps D (Runs at)',
    );
  });
});
