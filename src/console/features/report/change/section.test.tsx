import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { collected, designOf } from '../../../../plan/risks/worker/testing/inventories.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { answer } from '../../../../simulation/engine/answers/queries.ts';
import { accepted, kill } from '../../../../simulation/engine/testing/run.ts';
import { formatDuration } from '../../../../lib/format/format.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { openConsole } from '../../faults/testing/console.tsx';
import { ChangePlanSection } from './section.tsx';

afterEach(cleanup);

const cluster = 'cluster:1';
const UPDATE = { cluster, updates: 'next', afterward: 'spread' } as const;

const opened = (scenario: Scenario) => {
  const console = openConsole(scenario);
  const onReady = vi.fn<(isReady: boolean) => void>();
  console.render(<ChangePlanSection initial={undefined} onReady={onReady} />);
  return { ...console, isReady: () => onReady.mock.lastCall![0] };
};

const plain = (text: string) => text.replaceAll('\u00a0', ' ');
const textOf = async (name: string) =>
  plain((await screen.findByRole('article', { name }, { timeout: 20_000 })).textContent);
const minutes = (ms: number) => plain(formatDuration(Math.round(ms / 60_000) * 60_000));
const rowsOf = (name: string) =>
  within(screen.getByRole('table', { name }))
    .getAllByRole('rowheader')
    .map(({ textContent }) => textContent.trim());

it('given a pool on 2016, then the plan says how long it takes, what is at risk when, and until when one can go back', async () => {
  const { engine, isReady } = opened(productDatacenter('windows-server-2016'));
  const { ms, rounds } = answer(engine, 'upgradeForecast', { cluster, to: '2025', installMinutes: 60 });
  const degradedMs = rounds.reduce((sum, round) => sum + round.degradedMs, 0);
  const first = await textOf('Change plan');
  expect(first).toContain(`to Windows Server 2025 takes about ${minutes(ms!)}.`);
  expect(first).toContain(`Volumes degraded for ${minutes(degradedMs)} in all, while each node`);
  expect(first).toContain(
    `go back to 2016 until the functional level is first updated, ${minutes(rounds[0].ms)}`,
  );
  expect(first).toMatch(/All times are simulated, and the script .* never run on Windows/);
  expect(rowsOf('Points of no return')).toEqual([
    '1 Update the functional level to 10 (2019), then the pool',
    '2 Update the functional level to 11 (2022), then the pool',
    '3 Update the functional level to 12 (2025), then the pool',
  ]);
  expect(await textOf('Change plan, steps')).toMatch(
    /All backups have finished: met.*current updates: not yet/,
  );
  expect(rowsOf('Turns')).toEqual(rounds[0].nodes.map((host) => engine.world.hosts[host].name));
  expect(isReady()).toBe(true);
  fireEvent.change(screen.getByLabelText('Change'), { target: { value: 'update' } });
  await screen.findByText(/^Updating HVCLUSTER01 takes/, {}, { timeout: 20_000 });
  expect(screen.queryByRole('table', { name: 'Points of no return' })).toBeNull();
});

it('given two nodes of 2008, then the plan of an update has its downtime, and the steps of the real job', async () => {
  const { engine } = opened(productDatacenter('two-node'));
  const first = await textOf('Change plan');
  expect(first).toMatch(/4 virtual machines have downtime.*No spare vote for .* while each node restarts\./);
  expect(first).toMatch(/8 outages of up to .* People wait about .*, which costs about \$\d+\./);
  const shown = rowsOf('Steps of each node’s turn').map((text) => text.split('.')[1].trim());
  accepted(engine, 'updateCluster', UPDATE);
  const steps = Object.values(engine.world.jobs)[0].steps.slice(1, 5);
  expect(shown).toEqual(steps.map(({ name }) => name.replace('NODE1', 'the node')));
});

it('given a dead node, then there is nothing to print, and the reason names the node', async () => {
  const { engine, runUntil, isReady } = opened(productDatacenter('windows-server-2016'));
  kill(engine, 'HVNODE04');
  runUntil(600_000);
  await screen.findByText(/^There is no plan yet\..*HVNODE04/, {}, { timeout: 20_000 });
  await waitFor(() => expect(isReady()).toBe(false));
});

it('given an import, then its plan has a turn for each of its hosts', async () => {
  const hosts = ['oak', 'elm', 'ash'];
  const guests = Array.from({ length: 6 }, (_, i) => ({ name: `app${i}`, host: hosts[i % 3], size: 4 }));
  opened((await designOf([collected({ hosts, hostSize: 128, guests })])).scenario);
  expect(await textOf('Change plan')).toMatch(/to Windows Server 2025 takes .* in 2 rounds/);
  expect(rowsOf('Turns').toSorted()).toEqual(hosts.toSorted());
});
