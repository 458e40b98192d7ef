import { describe, expect, it } from 'vitest';
import { importedCostsText } from '../../../simulation/domain/import/imported-costs.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { Analysis } from '../model/analysis.ts';
import { risksHeadlineOf } from '../model/headline.ts';
import { originText } from '../model/origins.ts';
import { fixScriptOf } from '../model/script.ts';
import { verdictsSummary } from '../model/summary.ts';
import { verdictsOf } from '../model/verdicts.ts';
import { otherWeaknesses, remedyText, groupedRisks } from '../model/risk-text.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { validate } from '../../../simulation/engine/manage/validation/report.ts';
import { runTimedAction } from '../../../simulation/engine/wiring/by-name.ts';
import type { JournalEntry } from '../../../simulation/protocol/commands.ts';
import { savedOf } from './job.ts';
import { analyze, cellOf } from './testing/analyze.ts';
import {
  collected,
  csv,
  designOf,
  importOf,
  rvtools,
  sharedVolume,
  withApplied,
  type VmwareSite,
} from './testing/inventories.ts';

const MAIL = { name: 'mail', host: 'oak', size: 12 };
const SHOP = { name: 'shop', host: 'elm', size: 6 };
const PAIR = { hosts: ['oak', 'elm'], hostSize: 96, guests: [MAIL, SHOP] };
const TRIO = { ...PAIR, hosts: ['oak', 'elm', 'ash'] };
const SURVIVES = 'Survives the loss of any one host.';

const sheets = (site: VmwareSite, replaced: object = {}) => Object.values({ ...rvtools(site), ...replaced });
const texts = (analysis: Analysis) => verdictsOf(analysis).map(({ text }) => text);
const textsOf = async (files: string[]) => texts((await importOf(files)).analysis);
const known = (analysis: Analysis) => groupedRisks(analysis).known;

const vHost = ({ hosts }: VmwareSite, usedPercent: number, inMaintenance = '') =>
  csv(
    ['Host', 'Cluster', '# Memory', 'Memory usage %', 'in Maintenance Mode'],
    ...hosts.map((it) => [it, 'Main', 98_304, usedPercent, it === inMaintenance]),
  );
const nodes = (...states: string[]) =>
  states.map((State, i) => ({ Name: TRIO.hosts[i], State, NodeWeight: 1, BuildNumber: 17_763 }));
const network = (Name: string, State: string, Role: string) => ({ Name, State, Role, Metric: 1 });
const OFFICE = network('Office', 'Up', 'ClusterAndClient');

describe('a part that the files show as broken', () => {
  it('given an empty host without a path or an uplink, then it takes no machine, and only a third host helps', async () => {
    const { analysis } = await importOf(sheets({ ...PAIR, guests: [MAIL], noPathOn: 'elm' }));
    const lost = 'Does not survive the loss of oak. mail is on gold, to which elm has no working path.';
    expect([texts(analysis), cellOf(analysis, 'oak').verdict]).toEqual([[lost, lost], 'down']);
    const unlinked = 'mail needs the virtual switch Guests, which has no working adapter on elm.';
    const withHosts = (site: typeof PAIR) =>
      textsOf([collected({ ...site, guests: [MAIL], noUplinkOn: 'elm' })]);
    expect([await withHosts(PAIR), await withHosts(TRIO)]).toEqual([
      [`Does not survive the loss of oak. ${unlinked}`],
      [`${SURVIVES} ${unlinked}`],
    ]);
  });

  it('given two causes that each bar one host, then both are named on VMware too, and memory is not', async () => {
    const [asItIs] = await textsOf(
      sheets({ ...TRIO, guests: [MAIL], noPathOn: 'elm', stores: { gold: ['oak', 'elm'] } }),
    );
    expect(asItIs).toMatch(
      /^Does not survive the loss of oak(?!.*memory).* ash does not reach.* elm has no working path/,
    );
  });

  it('given a failed volume and a network that is down beside another, then nothing recovers, and both are reported', async () => {
    const networks = [OFFICE, network('Beat', 'Down', 'Cluster')];
    const { analysis } = await importOf([
      collected({ ...PAIR, volumes: [sharedVolume('Failed')], parts: { networks } }),
    ]);
    expect(risksHeadlineOf(analysis)).toBe(
      'Does not survive the loss of a host. mail and shop are on Gold, which is not accessible. The cluster network Beat is not up.',
    );
    expect(PAIR.hosts.map((it) => cellOf(analysis, it).verdict)).toEqual(['down', 'down']);
    expect(otherWeaknesses(analysis)).toMatchObject([{ topic: 'network-down' }]);
  });

  it('given one node beside one that is down or in maintenance, then that is the cause, whatever else is missing', async () => {
    const parts = {
      nodes: nodes('Up', 'Down'),
      hosts: [{ Name: 'oak', MemoryCapacity: 2 ** 36, LogicalProcessorCount: 48 }],
      failures: [{ FailedCommand: 'Get-VMHost', Target: 'elm', Category: 'NotSpecified' }],
    };
    const site = { ...PAIR, guests: [MAIL] };
    const lost = 'Does not survive the loss of oak, the only node that can take machines. elm is';
    const { analysis } = await importOf([collected({ ...site, parts })]);
    expect([texts(analysis), known(analysis)[0].kind]).toEqual([[`${lost} down.`], 'host']);
    expect((await textsOf(sheets(site, { vHost: vHost(site, 20, 'elm') })))[0]).toBe(
      `${lost} in maintenance.`,
    );
  });

  const dynamic = (MemoryStartup: number) => ({
    machines: PAIR.guests.map(({ name, host }) => ({
      Name: name,
      ComputerName: host,
      State: 'Running',
      IsClustered: true,
      MemoryAssigned: 2 ** 33,
      MemoryStartup,
      DynamicMemoryEnabled: true,
    })),
  });

  it.each([
    [
      'a storage network that is down',
      { parts: { networks: [OFFICE, network('iSCSI', 'Down', 'None')] } },
      'iSCSI is not up',
    ],
    [
      'a volume that the list lacks',
      { volumes: [{ ...sharedVolume('Online'), FriendlyVolumeName: String.raw`C:\ClusterStorage\Iron` }] },
      'list of volumes lacks',
    ],
    ['a node in an unknown state', { parts: { nodes: nodes('Up', 'Kaputt') } }, 'could not be read'],
    ['nodes that are all down', { parts: { nodes: nodes('Down', 'Down') } }, 'oak and elm as down'],
    [
      'a rule that is not simulated',
      { parts: { rules: [{ Name: 'r', RuleType: 'SameFaultDomain', Groups: 'mail', Enabled: 1 }] } },
      'rule',
    ],
    ['a machine of 1 MB', { guests: [{ ...MAIL, size: 1 / 1_024 }, SHOP] }, 'mail is too small'],
    ['startup memory that does not fit', { parts: dynamic(2 ** 36) }, 'would restart with more memory'],
    [
      'a drive that is not healthy',
      {
        settings: { S2DEnabled: 1 },
        drives: [{ StorageNode: 'elm', MediaType: 'SSD', HealthStatus: 'Unhealthy', Size: 2e12 }],
      },
      'elm has a drive that is not healthy',
    ],
  ])('given %s, then the files cannot tell, and the verdict says why', async (_, changed, cause) => {
    expect((await textsOf([collected({ ...PAIR, ...changed })]))[0]).toMatch(
      new RegExp(`^Cannot tell .*${cause}`),
    );
  });

  it('given startup memory that fits on one host, then it survives', async () => {
    expect(await textsOf([collected({ ...PAIR, parts: dynamic(2 ** 34) })])).toEqual([SURVIVES]);
  });

  it('given a failed disk that has the only vote, then nothing is assured', async () => {
    const quorum = {
      QuorumType: 'DiskOnly',
      QuorumResource: 'Q',
      ResourceType: 'Physical Disk',
      WitnessState: 'Failed',
    };
    expect((await textsOf([collected({ ...TRIO, parts: { quorum } })]))[0]).toMatch(
      /^Does not survive .* no node has a vote/,
    );
  });

  it.each([
    ['Failed', /witness of Main has failed/, [collected({ ...PAIR, witness: 'Failed' })]],
    ['Failed', /elm has no working path/, sheets({ ...PAIR, guests: [MAIL], noPathOn: 'elm' })],
    [
      'Warning',
      /elm has a dead storage path|1 of the 2 storage paths of elm/,
      sheets({ ...PAIR, deadPathOn: 'elm' }),
    ],
    ['Failed', /elm has a virtual switch without/, [collected({ ...PAIR, noUplinkOn: 'elm' })]],
    [
      'Failed',
      /volume of Main is not accessible/,
      [collected({ ...PAIR, volumes: [sharedVolume('Failed')] })],
    ],
  ])(
    'given validation, then it ends with %s and says %s once, before and after the clock runs',
    async (level, words, files) => {
      const { scenario } = await designOf(files);
      const engine = createEngine(scenario);
      const look = () => {
        const { result, tests } = validate(engine.world, 'cluster:1')!;
        return [
          result,
          tests.flatMap(({ findings }) => findings).filter(({ text }) => words.test(text)).length,
        ];
      };
      expect(look()).toEqual([level, 1]);
      for (const order of scenario.orders) runTimedAction(engine, order);
      for (const at of [1, 10 * MINUTE]) {
        engine.runUntil(at);
        expect(look()).toEqual([level, 1]);
      }
    },
  );
});

type Action = Omit<JournalEntry, 'at'>;

const after = (scenario: Scenario, ...actions: Action[]): Analysis => {
  const engine = createEngine(scenario);
  const journal = actions.map((it) => ({ ...it, at: 0 }) as JournalEntry);
  for (const { name, args } of journal) expect(engine.order(name, args).ok).toBe(true);
  engine.runUntil(10 * MINUTE);
  return analyze({ saved: savedOf(scenario, engine.world, journal), singlesOnly: true });
};
const rename = (place: number, name: string): Action => ({
  name: 'configureVm',
  args: { vm: `vm:${place}`, name },
});

describe('what was done since the import', () => {
  const textsOf = (analysis: Analysis) =>
    [
      risksHeadlineOf(analysis),
      ...known(analysis).flatMap((it) => [originText(analysis, it), remedyText(it.remedy!)]),
    ].join(' ');
  const script = (analysis: Analysis) => fixScriptOf(known(analysis)[0].remedy!.found!, analysis, 'Main');

  it.each([
    [
      'a local datastore',
      sheets({ ...PAIR, guests: [{ ...MAIL, on: ['gold', 'own'] }, SHOP], stores: { own: ['oak'] } }),
    ],
    [
      'a local drive',
      [collected({ ...PAIR, guests: [{ ...MAIL, on: ['F:'] }, SHOP], settings: { ClusterDrives: 'Q:' } })],
    ],
    ['no high availability', [collected(PAIR).replace('"IsClustered":true', '"IsClustered":false')]],
  ])(
    'given a machine with %s, when it is renamed and another takes its name, then only the script keeps the old one',
    async (_, files) => {
      const { scenario, analysis } = await importOf(files);
      const renamed = after(scenario, rename(1, 'post'), rename(2, 'mail'));
      expect(textsOf(renamed)).toBe(textsOf(analysis).replaceAll('mail', 'post'));
      expect(script(renamed)).toContain("'mail'");
      expect(script(renamed)).toBe(script(analysis));
    },
  );

  const BUSY = {
    ...TRIO,
    guests: TRIO.hosts.flatMap((host) => [1, 2].map((n) => ({ name: `${host}${n}`, host, size: 20 }))),
  };

  it('given too little memory on VMware, when memory or a node is added, then the answer follows', async () => {
    const { scenario, analysis } = await importOf(sheets(BUSY, { vHost: vHost(BUSY, 75) }));
    expect(texts(analysis)[0]).toContain('216 GB are in use, and 192 GB would be left');
    for (const kind of ['quarterMoreMemory', 'oneMoreNode'] as const)
      expect(
        texts(withApplied(scenario, { repairs: false, changes: [{ kind, name: 'Main' }] }).analysis)[0],
      ).toBe(SURVIVES);
  });

  it('given a sound cluster, when a host is turned off, then the result is not blamed on the files', async () => {
    const { scenario, analysis } = await importOf(sheets(BUSY, { vHost: vHost(BUSY, 42) }));
    expect(texts(analysis)).toEqual([SURVIVES, SURVIVES]);
    const changed = after(scenario, { name: 'shutDownHost', args: { host: 'host:1' } });
    expect(verdictsSummary(changed, verdictsOf(changed))).toMatch(
      /^Main is short of memory .* in the simulation since the import/,
    );
    expect(verdictsOf(changed)[0]).toMatchObject({
      title: 'Main on VMware',
      text: expect.stringMatching(/96 GB would be left\. oak is down\.$/),
    });
    expect(originText(changed, known(changed)[0])).toMatch(/^After your changes in the simulation/);
  });
});

it('given Cost of an import, then it names arrays only if there are any', async () => {
  const withPool = async (S2DEnabled: number) =>
    importedCostsText((await designOf([collected({ ...PAIR, settings: { S2DEnabled } })])).scenario).includes(
      'arrays',
    );
  expect([await withPool(0), await withPool(1)]).toEqual([true, false]);
});

it('given no list of datastores, then one that only the machines of one host use may be local', async () => {
  const without = (site: VmwareSite) => textsOf(Object.values({ ...rvtools(site), vDatastore: [] }).flat());
  const guests = [MAIL, SHOP, { name: 'wiki', host: 'elm', size: 2, on: ['tin'] }];
  for (const text of await without({ ...TRIO, guests }))
    expect(text).toMatch(/^Cannot tell.*tin may be local/);
  expect(await without(TRIO)).toEqual([SURVIVES, SURVIVES]);
});

it('given two drives in each node, then they make a pool, unless they have a cache', async () => {
  const drivesOf = async (usages: string[]) => {
    const drives = PAIR.hosts.flatMap((StorageNode) =>
      usages.map((Usage) => ({ StorageNode, Usage, MediaType: 'SSD', HealthStatus: 'Healthy', Size: 8e12 })),
    );
    const { scenario } = await designOf([collected({ ...PAIR, settings: { S2DEnabled: 1 }, drives })]);
    return scenario.arrays.flatMap(({ pool }) => pool?.drives ?? []);
  };
  const two = ['Auto-Select', 'Auto-Select'];
  expect([await drivesOf(two), await drivesOf([...two, 'Journal', 'Journal'])]).toEqual([[2], []]);
});
