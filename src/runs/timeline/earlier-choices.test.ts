import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { openLab } from '../../../mocks/testing/api-lab.ts';
import { MINUTE, SECOND } from '../../domain/units.ts';
import { createMemoryDisk } from '../../worker/testing/memory-journal.ts';

type Lab = Awaited<ReturnType<typeof openLab>>;

const REFERENCE = JSON.parse(
  readFileSync(new URL('../../../public/datacenters/reference.json', import.meta.url), 'utf8'),
) as { clusters: object[] };

const linkOf = (version: number, os: string, action: object) => ({
  format: 'failover-lab/saved-1',
  datacenter: { ...REFERENCE, clusters: [{ ...REFERENCE.clusters[0], os }] },
  version,
  build: 'earlier',
  exact: true,
  shown: '',
  state: null,
  at: 30 * MINUTE,
  actions: [{ at: 10 * SECOND, ...action }],
});

/** The numbers of the hosts to which the virtual machines went, in the order of their migrations. */
const targetsIn = async (lab: Lab) => {
  const { items } = await lab.json<{ items: { to: string }[] }>('GET /migrations');
  return items.map(({ to }) => Number(to.slice('host:'.length)));
};

const opened = async (scenario: unknown) => {
  const lab = await openLab();
  await lab.send('PUT /datacenter', { body: { scenario } });
  return lab;
};

const EVACUATE = { name: 'evacuateNode', args: { host: 'host:2' } };
const MAINTAIN = { name: 'startMaintenanceMode', args: { host: 'host:2', machines: 'migrate' } };

/** What release 39d1654d chose for both. */
const TARGETS = [3, 4, 3, 1];

it.each([
  ['2008', EVACUATE],
  ['2008R2', MAINTAIN],
])(
  'given a link to a cluster of %s from before the ratings, then it plays the targets of its time, also when it is shared again',
  async (os, action) => {
    const lab = await opened(linkOf(15, os, action));
    expect(await targetsIn(lab)).toEqual(TARGETS);
    const again = await opened(await lab.json('GET /datacenter/saved?state=without'));
    expect(await targetsIn(again)).toEqual(TARGETS);
    expect(await targetsIn(await opened(linkOf(18, os, action)))).not.toEqual(TARGETS);
  },
);

it('given the storage of a browser from before the ratings, then its actions play the targets of their time', async () => {
  const [disk, { link }] = [createMemoryDisk(), await opened(linkOf(18, '2008', EVACUATE))];
  const saved = await link.ask('saved', { withState: false });
  if (!saved.ok) throw new Error(saved.message);
  const { scenario, past } = saved.value;
  const journal = disk.journal();
  await journal.claim(true);
  await journal.replace({
    record: { version: 13, build: 'earlier', run: 1, scenario, exact: true },
    entries: [{ run: 1, index: 0, entry: past.actions[0], key: null, reply: null }],
    checkpoint: null,
    mark: { run: 1, at: past.at, mode: 'paused', speed: 1 },
  });
  expect(await targetsIn(await openLab({ disk }))).toEqual(TARGETS);
});
