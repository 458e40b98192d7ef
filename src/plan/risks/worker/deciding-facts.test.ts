import { describe, expect, it } from 'vitest';
import { clusterSummaries } from '../model/summary.ts';
import { DECIDING_FACTS, type DecidingFact } from '../../import/inventory/convert/deciding-facts.ts';
import type { Platform } from '../../import/inventory/inventory.ts';
import { hostsLostIn } from './testing/analyze.ts';
import { designOf, wholeExport, type exportRows } from './testing/inventories.ts';
import { recorded } from '../../import/inventory/forms/testing/read.ts';

/** The verdict on the cluster as it is, and the facts of all topics that it calls checked. */
const verdictOn = async (platform: Platform, files: string[]) => {
  const { scenario } = await designOf(files);
  const checked: readonly string[] = scenario.evidence!.find(({ topic }) => topic === 'checked')!.checked!;
  const facts = Object.entries<Record<string, DecidingFact>>(DECIDING_FACTS)
    .flatMap(([topic, all]) => (checked.includes(topic) ? Object.entries(all) : []))
    .flatMap(([name, { on = [platform] }]) => (on.includes(platform) ? name : []));
  return { text: clusterSummaries(hostsLostIn(scenario))[0].lines[0].text, facts };
};

const SURVIVES = 'Survives the loss of any one host.';

describe('an export of RVTools', () => {
  type Rows = ReturnType<typeof exportRows>;
  const SITE = {
    hosts: ['oak', 'elm'],
    hostSize: 128,
    guests: [
      { name: 'mail', host: 'oak', size: 32 },
      { name: 'shop', host: 'elm', size: 32 },
    ],
    stores: { own: ['oak'] },
  };
  const set =
    (sheet: keyof Rows, values: object, places = [0]) =>
    (rows: Rows) =>
      places.map((place) => Object.assign(rows[sheet][place], values));

  const PLANTED: Record<string, [says: RegExp, ...edits: ((rows: Rows) => unknown)[]]> = {
    hostMemory: [/short of memory/, set('vHost', { '# Memory': 36_864 })],
    machineMemory: [/relies on overcommitment/, set('vInfo', { Memory: 110_000 })],
    hostState: [/^Does not.*oak is in maintenance/, set('vHost', { 'in Maintenance Mode': true })],
    machineCount: [/^Cannot.*4 machines more/, set('vHost', { '# VMs': 5 })],
    memoryUse: [/short of memory/, set('vHost', { 'Memory usage %': 90 })],
    hostProcessors: [/^Does not.*shop has 2 processors/, set('vHost', { '# Cores': 1, 'HT Active': false })],
    machineProcessors: [
      /^Does not.*mail has 64 processors/,
      set('vInfo', { CPUs: 64 }),
      set('vHost', { '# Cores': 32 }),
    ],
    processorUse: [/cannot carry the load/, set('vHost', { 'CPU usage %': 95 })],
    haEnabled: [/^Does not.*HA is off/, set('vCluster', { 'HA enabled': false })],
    monitoring: [/^Does not.*monitoring is off/, set('vCluster', { 'Host monitoring': 'disabled' })],
    protection: [/^Cannot.*mail as protected/, set('vInfo', { 'DAS protection': false })],
    priority: [/^Does not.*Disabled for mail/, set('vInfo', { 'HA Restart Priority': 'disabled' })],
    configurationPlace: [/^Does not.*mail has a file on own/, set('vInfo', { Path: '[own] mail/mail.vmx' })],
    diskPlace: [/^Does not.*mail has a file on own/, set('vDisk', { Path: '[own] mail/0.vmdk' })],
    volumeState: [/^Does not.*not accessible/, set('vDatastore', { Accessible: false })],
    volumeHosts: [/^Does not.*elm does not reach/, set('vDatastore', { Hosts: 'oak, other' })],
    pathState: [/oak has a dead storage path/, set('vMultiPath', { 'Path 2 state': 'dead' })],
    pathAdapters: [
      /all dead, and one adapter left/,
      set('vMultiPath', {
        'Path 2': 'vmhba2',
        'Path 3': 'vmhba3',
        'Path 3 state': 'dead',
        'Path 4': 'vmhba3',
        'Path 4 state': 'dead',
      }),
    ],
    switchName: [
      /^Does not.*DSwitch, which elm lacks/,
      set('vNetwork', { Network: 'DMZ', Switch: 'DSwitch' }),
      set('vNIC', { Switch: 'DSwitch' }),
    ],
    uplinks: [/^Does not.*no working adapter on oak/, set('vNIC', { Speed: 0 }, [0, 1])],
    portGroups: [/^Does not.*port group LAN/, set('vPort', { 'Port Group': 'Office' })],
    rule: [
      /^Cannot.*keep mail and shop apart/,
      set('vInfo', { 'Cluster rule(s)': 'Anti Affinity', 'Cluster rule name(s)': 'Apart' }, [0, 1]),
    ],
  };

  it('given no bad value, then it survives, and each fact of a checked topic has one to plant', async () => {
    expect(await verdictOn('vmware', wholeExport(SITE))).toEqual({
      text: SURVIVES,
      facts: Object.keys(PLANTED),
    });
  });

  it.each(Object.entries(PLANTED))(
    'given a bad %s, then the verdict names it',
    async (_, [says, ...edits]) => {
      const files = wholeExport(SITE, (rows) => edits.map((edit) => edit(rows)));
      expect((await verdictOn('vmware', files)).text).toMatch(says);
    },
  );
});

describe('the collector, on the stand-ins with the values of scripts/inventories/plants.ps1', () => {
  const fileOf = (plant: string) => [
    new RegExp(`^${plant} (.*)`, 'm').exec(recorded('collector-planted'))![1],
  ];

  const SAYS = {
    hostMemory: /^Does not.*SQL 01 has 32 GB/,
    machineMemory: /^Does not.*too little memory/,
    hostState: /^Does not.*HV2 is in maintenance/,
    hostProcessors: /^Does not.*HV2 has 4/,
    machineProcessors: /^Does not.*SQL 01 has 48 processors/,
    processorUse: /cannot carry the load/,
    priority: /^Does not.*not to start automatically/,
    witness: /^Does not.*too few votes/,
    witnessState: /^Does not.*witness has failed/,
    witnessPlace: /^Does not.*witness is on HV1/,
    votes: /^Does not.*too few votes/,
    clustered: /SQL 01 is not highly available and stays down/,
    machineOwners: /^Does not.*no other node may own SQL 01/,
    resourceOwners: /^Does not.*no other node may own SQL 01/,
    configurationPlace: /^Does not.*a file on D:/,
    diskPlace: /^Does not.*a file on D:/,
    isoPlace: /^Does not.*ISO file/,
    volumeState: /^Does not.*Volume1, which is not accessible/,
    resiliency: /^Does not.*Volume1, which tolerates no failure/,
    volumeHealth: /^Cannot.*Volume1 is not healthy/,
    driveHealth: /^Cannot.*a drive that is not healthy/,
    networkState: /^Cannot.*is not up/,
    switchName: /^Does not.*Guests, which HV2 lacks/,
    switchType: /^Does not.*no working adapter on HV2/,
    uplinks: /^Does not.*no working adapter on HV2/,
    rule: /^Does not.*anti-affinity/,
    enforcement: /^Does not.*anti-affinity/,
  };

  it('given no bad value, then it survives, and each fact of a checked topic has one to plant', async () => {
    expect(await verdictOn('hyper-v', fileOf('nothing'))).toEqual({
      text: SURVIVES,
      facts: Object.keys(SAYS),
    });
  });

  it.each(Object.entries(SAYS))('given a bad %s, then the verdict names it', async (plant, says) => {
    expect((await verdictOn('hyper-v', fileOf(plant))).text).toMatch(says);
  });

  it('given the file of an earlier collector, then it opens, and what it lacks is not called checked', async () => {
    const { scenario } = await designOf([recorded('collector-earlier')]);
    const { checked, notInFiles } = scenario.evidence!.find(({ topic }) => topic === 'checked')!;
    expect(checked).not.toContain('storage');
    expect(notInFiles).toEqual(expect.arrayContaining(['processor-use', 'owners', 'volume-health']));
  });
});
