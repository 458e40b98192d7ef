/**
 * What some views, with their tabs and dialogs, say in a few fixed histories, kept in `transcripts/` like the traces of the engine. They
 * show that a figure has changed, not that it is right: accept a difference with `-u` only after reading it.
 */
import { expect, it } from 'vitest';
import { DEFAULT_UPDATE } from '../../simulation/domain/hosts/updates.ts';
import { HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import type { CommandName } from '../../simulation/protocol/commands.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { crawl, performClicks, openDialog, otherChoices, waysOn } from './clicks.ts';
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

const [CLUSTER, ARRAY] = ['hosts?selected=cluster:1', 'storage?selected=array:1'];

const SITUATIONS: Record<string, Situation> = {
  'during-an-update': {
    sample: 'three-nodes',
    steps: [HOUR, ['updateCluster', { cluster: 'cluster:1', ...DEFAULT_UPDATE }], 25 * MINUTE],
    views: ['jobs', CLUSTER],
  },
  'a-pool-that-repairs': {
    sample: 'hyperconverged',
    steps: [HOUR, kill('host:2'), HOUR, ['healEverything', {}], 7 * MINUTE],
    whileOpen: [20 * SECOND],
    views: [ARRAY],
  },
  'the-plan-of-two-nodes': { sample: 'two-node', steps: [], views: ['cost', 'weak-points'] },
  'after-a-site-failover': {
    sample: 'two-sites',
    steps: [HOUR, ['failOverSite', { site: 'site:1', to: null, forced: false, updateDns: true }], HOUR],
    views: ['sites'],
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
    views: ['outages', 'services', 'jobs'],
  },
  'narrowed-lists': {
    sample: 'reference',
    steps: [MINUTE, kill('host:2'), 5 * MINUTE, ['pauseVm', { vm: 'vm:1' }]],
    whileOpen: [kill('host:3'), 40 * SECOND],
    hasTabs: false,
    views: ['outages?in=host:4', 'virtual-machines?q=02'],
  },
  'services-of-a-company': {
    sample: 'software-company',
    steps: [2 * HOUR, kill('host:1'), MINUTE],
    views: ['services?selected=Directory'],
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
        const window = await openWindow(worker, `#/${view}`);
        await performClicks(window, clicks);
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
