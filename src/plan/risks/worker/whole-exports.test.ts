import { describe, expect, it } from 'vitest';
import type { Analysis } from '../model/analysis.ts';
import { checksOf } from '../model/checks.ts';
import { supportOf } from '../model/support.ts';
import { verdictsOf } from '../model/verdicts.ts';
import { fixFor, otherWeaknesses, groupedRisks } from '../model/risk-text.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import {
  headingsIn,
  LIVE_OPTICS_SHEETS,
  RVTOOLS_SHEETS,
  unreadIn,
  type KnownSheet,
} from '../../import/inventory/forms/columns.ts';
import { ATTRIBUTES, type Values } from '../../import/inventory/forms/testing/whole-sheets.ts';
import type { Cell } from '../../../lib/tables/sheet.ts';
import { workbookOf } from '../../../lib/tables/testing/written.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { cellOf } from './testing/analyze.ts';
import {
  collected,
  csv,
  designOf,
  exportRows,
  importOf,
  sheetsOf,
  wholeExport,
  withApplied,
  type VmwareSite,
} from './testing/inventories.ts';

const GUESTS = ['mail', 'shop', 'wiki', 'crm'].map((name, i) => ({
  name,
  host: i % 2 ? 'elm' : 'oak',
  size: 6,
}));
const [MAIL, ...OTHERS] = GUESTS;
const PAIR: VmwareSite = { hosts: ['oak', 'elm'], hostSize: 96, guests: GUESTS };
const TRIO: VmwareSite = { ...PAIR, hosts: ['oak', 'elm', 'ash'] };
const SURVIVES = 'Survives the loss of any one host.';

type Edit = Parameters<typeof wholeExport>[1];

const texts = (analysis: Analysis) => verdictsOf(analysis).map(({ text }) => text);
const textsOf = async (files: BlobPart[]) => texts((await importOf(files)).analysis);
const asItIs = async (edit: Edit, site = PAIR) => (await textsOf(wholeExport(site, edit)))[0];
const set = (rows: Values[], values: Values) => rows.map((row) => Object.assign(row, values));

const without = (sheet: Cell[][], isRemoved: (heading: string) => boolean): Cell[][] => {
  const kept = sheet[0].map((heading) => !isRemoved(String(heading)));
  return sheet.map((cells) => cells.filter((_, place) => kept[place]));
};

const liveOptics = (counted: number) => ({
  'ESX Hosts': PAIR.hosts.map((it) => ({
    'Host Name': it,
    Cluster: 'Main',
    'Memory (KiB)': 96 * 2 ** 20,
    'Guest VM Count': counted,
  })),
  'ESX Performance': PAIR.hosts.map((Host) => ({ Host, 'Average Memory %': 25 })),
  VMs: [...GUESTS, { ...MAIL, name: 'spare' }, { name: 'image', host: 'elm', size: 6 }].map(
    ({ name, host }) => ({
      'VM Name': name,
      'MOB ID': `vm-${name}`,
      'Power State': GUESTS.some((it) => it.name === name) ? 'poweredOn' : 'poweredOff',
      Template: name === 'image',
      'Provisioned Memory (MiB)': 6_144,
      Datastore: 'gold',
      Host: host,
      Cluster: 'Main',
    }),
  ),
});

describe('columns that say nothing about a failover', () => {
  const KNOWN: Partial<Record<string, KnownSheet>> = { ...RVTOOLS_SHEETS, ...LIVE_OPTICS_SHEETS };
  const SITE = {
    ...TRIO,
    guests: [{ ...MAIL, on: ['gold', 'own'] }, ...OTHERS],
    stores: { own: ['oak'] },
    deadPathOn: 'elm',
  };
  const design = async (sheets: Record<string, Cell[][]>, isWorkbook: boolean) =>
    (await designOf(isWorkbook ? [workbookOf(sheets)] : Object.values(sheets).map((it) => csv(...it))))
      .scenario;

  // A verdict is calculated from the datacenter alone.
  it.each(Array.from({ length: sampleSize(4, 200) }, (_, i) => i))(
    'given some of them removed, or custom attributes added, by columns-%i, then the datacenter is the same',
    async (i) => {
      const { roll } = diceOf(`columns-${i}`);
      const [rows, isOld] = [i % 4 === 3 ? liveOptics(3) : exportRows(SITE), i % 4 === 2];
      // The first of each kind loses all of them, or gets every attribute.
      const [lost, added] = i < 4 ? [1, 0] : i < 8 ? [0, 1] : [roll() / 4, roll()];
      const sheets = sheetsOf(rows, { isOld, attributes: ATTRIBUTES.filter(() => roll() < added) });
      for (const [name, sheet] of Object.entries(sheets)) {
        const unread = KNOWN[name]
          ? i % 2
            ? unreadIn(KNOWN[name])
            : headingsIn(KNOWN[name].irrelevant)
          : [];
        sheets[name] = without(sheet, (heading) => unread.includes(heading) && roll() < lost);
      }
      expect(await design(sheets, roll() < 0.5)).toEqual(await design(sheetsOf(rows, { isOld }), true));
    },
  );

  it('given drive letters of guests in Disk Path, then the cluster survives, and a local datastore in Path is still found', async () => {
    expect(await textsOf(wholeExport(PAIR))).toEqual([SURVIVES, SURVIVES]);
    expect(await asItIs(({ vDisk }) => set(vDisk, { 'Disk Path': '' }), { ...SITE, deadPathOn: '' })).toBe(
      'Does not survive the loss of oak. mail has a file on own, which only oak reaches.',
    );
  });

  it('given vDisk without Path, or a path of Windows from PowerCLI, then no ESX host gets a drive letter', async () => {
    const sheets = sheetsOf(exportRows(PAIR));
    const cut = await designOf([
      workbookOf({ ...sheets, vDisk: without(sheets.vDisk, (it) => it === 'Path') }),
    ]);
    expect(cut.inventory.volumes.map(({ name }) => name)).toEqual(['gold']);
    expect(cut.scenario.assumptions).toContainEqual({ topic: 'disks' });
    const listed = await designOf([csv(['Name', 'NumCpu', 'MemoryGB', 'Path'], ['mail', 2, 4, 'C:\\'])]);
    expect(listed.inventory.volumes).toEqual([]);
  });
});

describe('settings that keep a machine down', () => {
  it.each<[string, Edit, RegExp]>([
    [
      'host monitoring that is off',
      ({ vCluster }) => set(vCluster, { 'Host monitoring': 'disabled' }),
      /^Does not survive the loss of a host\. Host monitoring is off/,
    ],
    [
      'machines that inherit the priority Disabled',
      ({ vInfo, vCluster }) => [
        set(vInfo.slice(0, 1), { 'HA Restart Priority': 'clusterRestartPriority' }),
        set(vCluster, { 'Restart Priority': 'disabled' }),
      ],
      /^Does not survive the loss of oak: the restart priority is Disabled for mail/,
    ],
    [
      'a machine with more processors than the other host',
      ({ vInfo, vHost }) => [set(vInfo.slice(0, 1), { CPUs: 40 }), set(vHost.slice(1), { '# Cores': 8 })],
      /^Does not survive the loss of oak\. mail has 40 processors, and elm has 16\.$/,
    ],
    [
      'a datastore of one host, whose name the sheet lacks',
      ({ vInfo, vDatastore }) => [
        set(vInfo.slice(0, 1), { Path: '[nas] mail.vmx' }),
        vDatastore.push({ Name: 'nas', Type: 'NFS', '# Hosts': 1 }),
      ],
      /^Does not survive the loss of oak\. mail has a file on nas/,
    ],
    [
      'a machine that HA does not protect',
      ({ vInfo }) => set(vInfo.slice(1, 2), { 'DAS protection': 'False' }),
      /^Cannot tell .* does not report shop as protected/,
    ],
    [
      'a host that vCenter does not reach',
      ({ vInfo, vCluster }) => [
        set(vInfo.slice(1, 2), { 'Connection state': 'disconnected' }),
        set(vCluster, { numEffectiveHosts: 1 }),
      ],
      /^Cannot tell .* 1 host as not available.* does not reach shop/,
    ],
    [
      'a rule that keeps two machines apart on two hosts',
      ({ vInfo }) =>
        set(vInfo.slice(0, 2), { 'Cluster rule(s)': 'Anti Affinity', 'Cluster rule name(s)': 'r' }),
      /^Cannot tell .* keep mail and shop apart/,
    ],
  ])('given %s on VMware, then the verdict names it', async (_, edit, words) => {
    expect(await asItIs(edit)).toMatch(words);
  });

  it('given 11 of 12 machines with the priority Disabled, then the verdict counts them', async () => {
    const guests = Array.from({ length: 12 }, (_, i) => ({ ...GUESTS[i % 2], name: `vm${i}` }));
    const edit: Edit = ({ vInfo }) => set(vInfo.slice(1), { 'HA Restart Priority': 'disabled' });
    expect(await asItIs(edit, { ...PAIR, guests })).toContain('Disabled for 11 of 12 machines');
  });

  it('given hosts whose threads are not known, then a machine that may need them is not said to stay down', async () => {
    const { analysis } = await importOf(
      wholeExport(PAIR, ({ vInfo, vHost }) => [
        set(vInfo.slice(0, 1), { CPUs: 24 }),
        set(vHost.slice(1), { '# Cores': 16, 'HT Active': '' }),
      ]),
    );
    expect(texts(analysis)[0]).toBe(SURVIVES);
    expect(checksOf(analysis, 'Main')!.notInFiles).toContain('processor counts');
  });

  const roles = (more: object = {}) =>
    GUESTS.map(({ name, host }, i) => ({
      Name: name,
      OwnerNode: host,
      State: 'Online',
      GroupType: 'VirtualMachine',
      ...(i < 2 && more),
    }));
  const byClass = (isEnforced: number) => ({
    settings: { ClusterEnforcedAntiAffinity: isEnforced },
    parts: { groups: roles({ AntiAffinityClassNames: ['web'] }) },
  });
  const byRule = (SoftAntiAffinity: number, { hosts }: VmwareSite) => ({
    parts: {
      groups: roles(),
      nodes: hosts.map((Name) => ({ Name, State: 'Up', NodeWeight: 1, BuildNumber: 20_348 })),
      rules: [
        { Name: 'r', RuleType: 'DifferentNode', Enabled: 1, SoftAntiAffinity, Groups: ['mail', 'shop'] },
      ],
    },
  });

  it.each([
    ['a class', byClass],
    ['a rule', (isHard: number, site: VmwareSite) => byRule(1 - isHard, site)],
  ])(
    'given %s that keeps two machines apart, then one stays down only if that is enforced on two nodes',
    async (_, apart) => {
      const withApart = async (isHard: number, site: VmwareSite) =>
        (await textsOf([collected({ ...site, ...apart(isHard, site) })]))[0];
      expect(await withApart(1, PAIR)).toMatch(
        /^Does not survive .*: enforced anti-affinity leaves no node for mail and shop\.$/,
      );
      expect([await withApart(0, PAIR), await withApart(1, TRIO)]).toEqual([SURVIVES, SURVIVES]);
    },
  );

  it('given a disk on a share of a node, then its machine is lost with that node, wherever it runs', async () => {
    const withShare = (server: string) =>
      importOf([collected({ ...PAIR, guests: [{ ...MAIL, on: [`\\\\${server}\\vms`] }, ...OTHERS] })]);
    const { analysis } = await withShare('OAK.corp.test');
    expect(texts(analysis)[0]).toMatch(
      /^Does not survive the loss of oak\. mail has a file on .* down with oak\.$/,
    );
    expect(cellOf(analysis, 'oak').reasons.flatMap(({ vms }) => vms)).toEqual(['mail']);
    expect(texts((await withShare('elm')).analysis)[0]).toMatch(/^Does not survive the loss of elm\./);
    expect(texts((await withShare('filer')).analysis)).toEqual([SURVIVES]);
  });

  it('given a witness on a node or on one of its machines, then two nodes do not survive the loss of that node', async () => {
    const withServer = (WitnessServer: string) => {
      const quorum = {
        QuorumResource: 'W',
        ResourceType: 'File Share Witness',
        WitnessState: 'Online',
        WitnessServer,
      };
      return importOf([collected({ ...PAIR, parts: { quorum } })]);
    };
    const lost = 'Does not survive the loss of elm: too few votes are left. The file share witness is on';
    const { scenario, analysis } = await withServer('shop.corp.test');
    expect(texts(analysis)).toEqual([`${lost} shop, a virtual machine of elm.`]);
    expect(texts(withApplied(scenario, groupedRisks(analysis).known[0].remedy!.found!).analysis)).toEqual([
      SURVIVES,
    ]);
    expect(texts((await withServer('ELM')).analysis)).toEqual([`${lost} elm.`]);
    expect(texts((await withServer('filer')).analysis)).toEqual([SURVIVES]);
  });
});

describe('switches and adapters', () => {
  const onDmz =
    (hosts: string[], adapters: number, more?: Edit): Edit =>
    (rows) => {
      set(rows.vNetwork.slice(0, 1), { Network: 'DMZ', Switch: 'vSwitch1' });
      for (const Host of hosts) {
        rows.vPort.push({ Host, 'Port Group': 'DMZ', Switch: 'vSwitch1' });
        for (let n = 0; n < adapters; n += 1)
          rows.vNIC.push({ Host, 'Network Device': `vmnic${2 + n}`, Switch: 'vSwitch1' });
      }
      more?.(rows);
    };

  it('given a switch on one host, then the port groups decide, and without them the files cannot tell', async () => {
    expect(await asItIs(onDmz(['oak'], 2, ({ vPort }) => vPort.splice(0)))).toMatch(
      /^Cannot tell .* the virtual switch vSwitch1 of mail exists only on oak/,
    );
    expect(await asItIs(onDmz(['oak'], 2))).toBe(
      'Does not survive the loss of oak. mail needs the port group DMZ, which elm lacks.',
    );
    expect(
      await asItIs(onDmz(['oak'], 2, ({ vPort }) => vPort.push({ Host: 'elm', 'Port Group': 'DMZ' }))),
    ).toBe(SURVIVES);
    // Without a port group on its own host, the switch is a distributed one.
    expect(await asItIs(onDmz(['oak'], 2, ({ vPort }) => vPort.pop()))).toMatch(
      /^Does not .* vSwitch1, which elm lacks/,
    );
  });

  it('given one adapter on a switch that one machine uses, then no other machine is said to depend on it', async () => {
    const { scenario, analysis } = await importOf(wholeExport(PAIR, onDmz(PAIR.hosts, 1)), {
      switches: 'two',
    });
    expect(texts(analysis)[0]).toBe(
      `${SURVIVES} oak and elm have only one working adapter on the virtual switch vSwitch1, which mail uses.`,
    );
    expect(groupedRisks(analysis).known).toEqual([]);
    expect(texts(withApplied(scenario, fixFor(otherWeaknesses(analysis)[0])).analysis)[0]).toBe(SURVIVES);
  });

  it.each([
    ['1 1 2- 2-', ' oak has a storage adapter whose paths are all dead, and one adapter left.'],
    ['1 1 1 1 2- 2- 2- 2-', ' oak has a storage adapter whose paths are all dead, and one adapter left.'],
    ['1 1- 2 2-', ' oak has a dead storage path, and 2 paths left.'],
    ['1 1', ' oak has all paths to a volume on one storage adapter.'],
    ['64 64', ''],
    ['1 1 1 1 1 1 1 1', ''],
  ])(
    'given paths over the adapters %s, of which those with a dash are dead, then it adds "%s"',
    async (paths, added) => {
      const cells = paths.split(' ').flatMap((path, i) => [
        [`Path ${i + 1}`, `vmhba${Number.parseInt(path)}:C0:T${i}:L0`],
        [`Path ${i + 1} state`, path.endsWith('-') ? 'dead' : 'active'],
      ]);
      expect(await asItIs(({ vMultiPath }) => set(vMultiPath.slice(0, 1), Object.fromEntries(cells)))).toBe(
        SURVIVES + added,
      );
    },
  );
});

describe('what the files say about themselves', () => {
  it('given Live Optics, then hosts that count more machines than it lists leave the verdict open', async () => {
    const withCount = async (count: number) =>
      (await importOf([workbookOf(sheetsOf(liveOptics(count)))], { ha: 'yes' })).analysis;
    // Each host has two running machines, and one that is off or a template.
    const whole = await withCount(3);
    expect(texts(whole)).toEqual([SURVIVES, SURVIVES]);
    expect(whole.imported!.evidence).toContainEqual({
      topic: 'host-use',
      cluster: 'Main',
      host: 'oak',
      hasMB: 98_304,
      neededMB: 24_576,
      cpuPercent: 9,
      cores: 24,
      coreMHz: 2_900,
    });
    for (const text of texts(await withCount(40))) expect(text).toMatch(/^Cannot tell .* 74 machines more/);
  });

  it('given a plain list of hosts that counts more machines, then the same holds', async () => {
    const files = [
      csv(['Name', 'RAM (GB)', 'Cores', 'VM count'], ['oak', 96, 24, 9], ['elm', 96, 24, 2]),
      csv(['Name', 'RAM (GB)', 'State', 'Host'], ...GUESTS.map(({ name, host }) => [name, 6, 'on', host])),
    ];
    expect((await textsOf(files))[0]).toMatch(/^Cannot tell .* 7 machines more/);
  });

  it.each([
    ['vCluster', 'HA enabled', 'ha'],
    ['vCluster', 'Host monitoring', 'monitoring'],
    ['vHost', 'CPU usage %', 'processor-use'],
    ['vHost', 'Memory usage %', 'memory-use'],
    ['vHost', '# VMs', 'machine-count'],
    ['vInfo', 'Cluster rule(s)', 'rules'],
    ['vDisk', 'Path', 'disks'],
    ['vNIC', 'Switch', 'switches'],
    ['vPort', 'Port Group', 'port-groups'],
    ['vMultiPath', 'Datastore', 'paths'],
    ['vInfo', 'no column', undefined],
  ])('given %s without %s, then only %s is not in the files', async (name, heading, check) => {
    const sheets = sheetsOf(exportRows(PAIR));
    const { scenario } = await designOf([
      workbookOf({ ...sheets, [name]: without(sheets[name], (it) => it === heading) }),
    ]);
    const { checked, notInFiles } = scenario.evidence!.find(({ topic }) => topic === 'checked')!;
    expect(notInFiles).toEqual(check ? [check] : []);
    expect(checked).not.toContain(check);
  });

  it('given hosts of two versions, then each has its end of support, and a build of another product has none', async () => {
    const { analysis, review } = await importOf(
      wholeExport(PAIR, ({ vHost }) =>
        set(vHost.slice(0, 1), { 'ESX Version': 'VMware ESXi 8.0.3 build-1' }),
      ),
    );
    expect(supportOf(analysis, 'Main')).toMatchObject([
      { hosts: ['elm'], text: "End of support for ESXi 7.0: 2 October 2025 (VMware's product lifecycle)." },
      { hosts: ['oak'], endsOn: '2027-10-11' },
    ]);
    expect(review.findings).toContainEqual(expect.objectContaining({ code: 'support', count: 1 }));
    const nodes = [14_393, 20_349].map((BuildNumber, i) => ({
      Name: PAIR.hosts[i],
      State: 'Up',
      NodeWeight: 1,
      BuildNumber,
    }));
    expect(
      supportOf((await importOf([collected({ ...PAIR, parts: { nodes } })])).analysis, 'Main'),
    ).toMatchObject([{ hosts: ['oak'], product: 'Windows Server 2016', endsOn: '2027-01-12' }]);
  });
});
