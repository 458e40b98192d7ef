/** A report tells what a stored datacenter recorded, also where today's rules replay its history differently. */
import { IDBFactory } from 'fake-indexeddb';
import { expect, it } from 'vitest';
import { openLab } from '../../../mocks/testing/api-lab.ts';
import { startWhatIf } from '../../simulation/what-if/client.ts';
import { NOT_REPEATED } from '../../simulation/what-if/prove.ts';
import { fetchHistory } from '../../console/api-hooks/history.ts';
import { isFreeze } from '../../simulation/domain/outages/freezes.ts';
import { LONGEST_PAUSE_MS } from '../../simulation/domain/outages/outage-chart.ts';
import type { ListedOutage } from '../../simulation/domain/records/outages.ts';
import { shownChecksum } from '../../simulation/engine/kernel/shown-checksum.ts';
import { storedForm } from '../../simulation/engine/stored/form.ts';
import { fault, playedTo } from '../../console/features/report/incident/testing/pages.ts';
import { savedFile } from '../../simulation/replay/files/to-saved-file.ts';
import { createJournal } from '../../simulation/worker/persistence/idb-journal.ts';
import { restoreDatabase } from '../../simulation/worker/testing/stored-database.ts';
import { readReleased, samplesIn } from '../released.ts';

const opened = async (file: string) => {
  const [{ database }, browser] = [readReleased(file), new IDBFactory()];
  await restoreDatabase(browser, database);
  const lab = await openLab({
    journal: createJournal({ factory: () => browser, name: database.name, id: 'new', now: () => 0 }),
  });
  const history = await fetchHistory(
    (path, init) => lab.send(`GET ${path}`, { headers: init?.headers as never }),
    'main',
  );
  const { items } = await lab.json<{ items: ListedOutage[] }>('GET /outages?limit=1000');
  return {
    lab,
    history,
    outages: items.filter(({ planned, ms, to }) => !planned || ms > LONGEST_PAUSE_MS || to === null),
  };
};

it.each(samplesIn('world-*'))(
  'given %s, then the report has the downtime that the API lists',
  async (file) => {
    const { history, outages } = await opened(file);
    const whatIf = startWhatIf();
    const { machines, isFaithful, untested } = await whatIf
      .ask('report', { history, names: {} })
      .finally(whatIf.close);
    const listed: Record<string, number> = {};
    for (const { name, ms } of outages) listed[name] = (listed[name] ?? 0) + ms;
    expect(Object.fromEntries(machines.map(({ name, downtimeMs }) => [name, downtimeMs]))).toEqual(listed);
    expect(untested.includes('what was recorded')).toBe(!isFaithful);
  },
);

it('given a file whose record lacks a freeze that a replay has, then the API tests no other causes', async () => {
  const actions = [
    fault(10_000, { kind: 'storagePathLoss', host: 'host:3', path: 'active' }),
    fault(60_000, { kind: 'nodePowerLoss', host: 'host:2' }),
  ];
  const {
    scenario,
    engine: { world },
  } = playedTo('reference', actions, 400_000);
  const state = structuredClone(storedForm(world));
  state.outages.past = state.outages.past.filter((outage) => !isFreeze(outage));
  const past = {
    version: state.version,
    build: 'another',
    exact: true,
    at: world.now,
    actions,
    shown: shownChecksum(world),
    state,
  };
  const lab = await openLab();
  await lab.json('PUT /datacenter', { body: { scenario: savedFile(scenario, past) } });
  expect(await lab.json('GET /virtual-machines/vm:4/why')).toMatchObject({
    untested: expect.stringContaining(NOT_REPEATED),
  });
});
