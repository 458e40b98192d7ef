/**
 * What every view, tab and dialog says in a few fixed histories, kept in `transcripts/` like the traces of the engine. They
 * show that a figure has changed, not that it is right: accept a difference with `-u` only after reading it.
 */
import { expect, it } from 'vitest';
import { USUAL_UPDATE } from '../../domain/hosts/updates.ts';
import { HOUR, MINUTE, SECOND } from '../../domain/units.ts';
import type { CommandName } from '../../protocol/commands.ts';
import { productDatacenter } from '../product-datacenters.ts';
import { crawl, follow, openDialog, otherChoices, waysOn } from './clicks.ts';
import { beginHistory } from './history.ts';
import { readTranscript } from './reading.ts';
import { openWindow, setUpPage } from './window.tsx';

setUpPage();

/** An action, or a wait. */
type Step = [CommandName, object] | number;

/** `hasDialogs`: the dialogs are opened, too, and not only the tabs. `whileOpen` follows when a view is already open. */
type Situation = {
  sample: string;
  steps: Step[];
  views: string[];
  hasDialogs?: true;
  hasTabs?: false;
  whileOpen?: Step[];
};

const kill = (host: string): Step => ['injectFault', { fault: { kind: 'nodePowerLoss', host } }];

const vm = (number: number) => `virtual-machines?selected=vm:${number}`;
const host = (number: number) => `hosts?selected=host:${number}`;
const [CLUSTER, ARRAY, LUN] = [
  'hosts?selected=cluster:1',
  'storage?selected=array:1',
  'storage?selected=lun:2',
];
const HISTORY = ['overview?tab=events', 'services', 'jobs', 'outages'];

const SITUATIONS: Record<string, Situation> = {
  'without-quorum': {
    sample: 'two-node',
    steps: [HOUR, kill('host:1'), 5 * MINUTE, kill('host:2'), 7 * MINUTE],
    views: ['overview', 'outages', 'events'],
  },
  'after-a-failover': {
    sample: 'reference',
    steps: [
      2 * HOUR,
      kill('host:1'),
      6 * MINUTE,
      ['healEverything', {}],
      10 * MINUTE,
      ['quickMigrate', { vm: 'vm:1', to: 'host:1' }],
      3 * MINUTE,
      ['createCheckpoint', { vm: 'vm:1', checkpoint: 'Before the update', description: '' }],
      ['turnOffVm', { vm: 'vm:16' }],
      20 * MINUTE,
    ],
    views: [...HISTORY, host(2), CLUSTER, 'hosts?selected=hostGroup:1', vm(1), vm(16), LUN, ARRAY, 'library'],
    hasDialogs: true,
  },
  'during-a-failover-and-an-evacuation': {
    sample: 'reference',
    steps: [
      HOUR,
      kill('host:1'),
      40 * SECOND,
      ['startMaintenanceMode', { host: 'host:3', machines: 'move' }],
      8 * SECOND,
    ],
    views: [...HISTORY, host(1), host(3), CLUSTER, vm(1), vm(9), LUN],
  },
  'during-an-update': {
    sample: 'three-nodes',
    steps: [HOUR, ['updateCluster', { cluster: 'cluster:1', ...USUAL_UPDATE }], 25 * MINUTE],
    views: ['overview', 'jobs', host(3), CLUSTER, vm(1), vm(2), LUN],
  },
  'a-pool-without-a-server': {
    sample: 'hyperconverged',
    steps: [HOUR, kill('host:2'), 12 * MINUTE],
    views: ['overview', LUN, ARRAY],
    hasDialogs: true,
  },
  'a-pool-that-repairs': {
    sample: 'hyperconverged',
    steps: [HOUR, kill('host:2'), HOUR, ['healEverything', {}], 7 * MINUTE],
    whileOpen: [20 * SECOND],
    views: ['overview', LUN, ARRAY],
  },
  'the-plan-of-two-nodes': { sample: 'two-node', steps: [], views: ['cost', 'weak-points'] },
  'replicas-without-their-link': {
    sample: 'replica',
    steps: [
      3 * HOUR,
      ['injectFault', { fault: { kind: 'siteLinkLoss', siteLink: 'siteLink:1' } }],
      40 * MINUTE,
    ],
    views: ['overview', 'sites', vm(2)],
    hasDialogs: true,
  },
  'after-a-site-failover': {
    sample: 'two-sites',
    steps: [HOUR, ['failOverSite', { site: 'site:1', to: null, forced: false, updateDns: true }], HOUR],
    views: ['overview', 'sites', ARRAY],
    hasDialogs: true,
  },
  'after-the-loss-of-a-site': {
    sample: 'two-sites',
    steps: [
      ['configureReplication', { array: 'array:1', kind: 'scheduled', intervalMinutes: 15 }],
      70 * MINUTE,
      ['injectFault', { fault: { kind: 'siteLoss', site: 'site:1' } }],
      25 * MINUTE,
      ['failOverSite', { site: 'site:1', to: null, forced: true, updateDns: true }],
      HOUR,
    ],
    views: ['overview', 'sites', 'outages', 'outages > Outages of services', 'services', 'jobs', ARRAY],
  },
  'two-failures-in-a-row': {
    sample: 'reference',
    steps: [
      HOUR,
      kill('host:1'),
      40 * SECOND,
      kill('host:2'),
      10 * MINUTE,
      ['healEverything', {}],
      10 * MINUTE,
      kill('host:3'),
      10 * MINUTE,
    ],
    views: ['overview', 'outages', 'outages > Outages of services', 'services?selected=Web shop'],
  },
  'dynamic-memory-and-a-backup': {
    sample: 'r2-shared-volumes',
    steps: [HOUR, ['backUpVm', { vm: 'vm:6' }], 2 * HOUR, ['backUpVm', { vm: 'vm:1' }], MINUTE],
    views: ['overview', vm(6), vm(1), host(1), LUN],
  },
  'lost-paths-and-a-live-migration': {
    sample: 'r2-shared-volumes',
    steps: [
      MINUTE,
      ['injectFault', { fault: { kind: 'hostStorageLoss', host: 'host:2' } }],
      ['injectFault', { fault: { kind: 'controllerFailover', array: 'array:1', controller: 'A' } }],
      ['injectFault', { fault: { kind: 'appCrash', vm: 'vm:3' } }],
      2 * MINUTE,
      ['liveMigrate', { vm: 'vm:1', to: 'host:3' }],
    ],
    views: [host(2), vm(1), vm(3), LUN],
  },
  'a-live-evacuation-and-two-checkpoints': {
    sample: 'r2-shared-volumes',
    steps: [
      ['turnOffVm', { vm: 'vm:1' }],
      MINUTE,
      ...['First', 'Second'].flatMap((checkpoint): Step[] => [
        ['createCheckpoint', { vm: 'vm:1', checkpoint, description: '' }],
        MINUTE,
      ]),
      ['evacuateNode', { host: 'host:3' }],
      MINUTE,
    ],
    hasTabs: false,
    views: [host(3), `${vm(1)} > More actions > Delete…`],
  },
  'narrowed-lists': {
    sample: 'reference',
    steps: [MINUTE, kill('host:2'), 5 * MINUTE, ['pauseVm', { vm: 'vm:1' }]],
    whileOpen: [kill('host:3'), 40 * SECOND],
    hasTabs: false,
    views: [
      ...['hosts', 'virtual-machines', 'storage', 'events', 'outages'].flatMap((view) => [
        `${view}?in=host:4`,
        `${view}?q=02`,
      ]),
      'virtual-machines > Not running',
      'jobs?q=pause',
      'services?q=web',
      host(2),
      host(3),
      vm(4),
      'storage?selected=lun:5',
    ],
  },
  'services-of-a-company': {
    sample: 'software-company',
    steps: [2 * HOUR, kill('host:1'), MINUTE],
    views: [
      'overview',
      ...productDatacenter('software-company').services!.map(({ name }) => `services?selected=${name}`),
    ],
  },
  'vmware-after-a-failure': {
    sample: 'vmware-beside-hyper-v',
    steps: [HOUR, kill('host:3'), 10 * MINUTE, ['healEverything', {}], 10 * MINUTE],
    views: ['overview', vm(5), host(4)],
  },
};

it.each(Object.entries(SITUATIONS))(
  'given the history %s, then its screens read as before',
  async (name, situation) => {
    const seen = new Set<string>();
    // Each line is kept where it first appears, so that a list is not repeated for each of its tabs.
    const lines = new Set<string>();
    for (const view of situation.views)
      await crawl(view, seen, async (clicks) => {
        const { worker, give, wait } = await beginHistory(productDatacenter(situation.sample), name);
        const play = async (steps: Step[]) => {
          for (const step of steps) await (typeof step === 'number' ? wait(step) : give(...step));
        };
        await play(situation.steps);
        localStorage.clear();
        const [address, ...first] = view.split(' > ');
        const window = await openWindow(worker, `#/${address}`);
        await follow(window, [...first, ...clicks]);
        const ways = situation.hasDialogs
          ? [...waysOn(), ...(clicks.at(-1)?.endsWith('…') ? otherChoices() : [])]
          : waysOn('tabs');
        // An answer for an earlier choice must show here, before a change renews it.
        if (!openDialog()) await play(situation.whileOpen ?? [3 * SECOND]);
        await window.settle();
        for (const line of [`\n# ${[view, ...clicks].join(' > ')}`, ...readTranscript()]) lines.add(line);
        window.close();
        return situation.hasTabs === false ? [] : ways;
      });
    await expect(`${[...lines].join('\n').trim()}\n`).toMatchFileSnapshot(`transcripts/${name}.txt`);
  },
  15 * MINUTE,
);
