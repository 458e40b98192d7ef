import { cleanup, fireEvent, screen, within } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { actionForms } from '../../api-hooks/action-forms.ts';
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import { inject, kill } from '../../../simulation/engine/testing/run.ts';
import { poolScenario } from '../../../testing/datacenters/pool-files.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { ActionFormBody } from './action-form.tsx';

afterEach(cleanup);

/** The form of an action in a cluster of four nodes and a witness disk. */
const opened = (
  action: string,
  chosen: Record<string, string>,
  killed: readonly string[] = [],
  os: ClusterOs = '2008',
) => {
  const console = openConsole({ nodes: 4, vmsPerNode: 2, os });
  const lose = (name: string) => {
    kill(console.engine, name);
    console.runUntil(console.engine.world.now + 600_000);
  };
  killed.forEach(lose);
  const form = actionForms().find(({ id }) => id === action)!;
  console.render(
    <ActionFormBody id="it" form={form} chosen={new Map(Object.entries(chosen))} onDone={() => {}} />,
  );
  return { lose, forecast: within(screen.getByRole('region', { name: 'Forecast' })) };
};

const choose = async (name: string, value: string) =>
  fireEvent.change(await screen.findByRole('combobox', { name }), { target: { value } });

it('given the form to restart a host, when nodes fail meanwhile, then the forecast turns into a warning', async () => {
  const { forecast, lose } = opened('restartHost', { host: 'host:4' });
  await forecast.findByText('CLUSTER1 keeps quorum: 3 nodes left, 4 of 5 votes, 3 needed.');
  expect(forecast.getByText('2 virtual machines move to other nodes.')).toBeTruthy();
  expect(forecast.getByText('VM04 and VM08')).toBeTruthy();
  expect(forecast.getByText(/will be unavailable the longest/).textContent).toMatch(
    /for about 1\smin\s\d+\ss\.$/,
  );

  lose('NODE2');
  await forecast.findByText(/3 of 5 votes, 3 needed\. The cluster stops if one more node fails\.$/);

  lose('NODE3');
  await forecast.findByText(
    /^CLUSTER1 loses quorum and stops: it needs 3 of 5 votes\. The cluster starts again after \d+ min/,
  );
  expect(forecast.getByRole('img', { name: 'The cluster stops' })).toBeTruthy();
  expect(forecast.getByText(/^2 virtual machines lose all data in memory and restart\./)).toBeTruthy();
  expect(
    forecast.getByText(/^6 virtual machines move to other nodes\. Their longest downtime: about \d+ min/),
  ).toBeTruthy();
});

it('given the form for quorum, when another model is chosen, then the forecast is for that model', async () => {
  const { forecast } = opened('changeQuorum', { cluster: 'cluster:1' }, ['NODE2', 'NODE3']);
  await choose('Model', 'NM');
  await forecast.findByText(
    /loses quorum and stops: it needs 3 of 4 votes, and cannot get that many\. The cluster stays down/,
  );
  expect(forecast.getByText('8 virtual machines lose all data in memory and stay down.')).toBeTruthy();
  await choose('Model', 'DO');
  await forecast.findByText('No virtual machine is affected.');
});

it('given a later cluster with a node down, when dynamic quorum is turned off, then the forecast counts all five votes', async () => {
  const { forecast } = opened('changeQuorum', { cluster: 'cluster:1' }, ['NODE2'], '2022');
  fireEvent.click(await screen.findByRole('checkbox', { name: 'Dynamic quorum' }));
  expect((await forecast.findByText(/keeps quorum/)).textContent).toContain('4 of 5 votes, 3 needed');
});

it('given an action that would be refused, then the forecast gives the reason instead', async () => {
  const { forecast } = opened('forceQuorum', { host: 'host:1' });
  expect((await forecast.findByText(/^This is not possible now\./)).textContent).toContain('NODE1');
});

/** The form of a fault or an action for NODE2 of a pool with two servers. */
const openedOnPool = (name: string) => {
  const console = openConsole(poolScenario({ servers: 2 }));
  const form = actionForms().find(({ fault, operation }) => (fault ?? operation) === name)!;
  const chosen = new Map(Object.entries({ host: 'host:2', array: 'array:1' }));
  console.render(<ActionFormBody id="it" form={form} chosen={chosen} onDone={() => {}} />);
  return { ...console, forecast: within(screen.getByRole('region', { name: 'Forecast' })) };
};

it('given the form to fail a drive, when the other server loses one meanwhile, then the forecast mentions lost data', async () => {
  const { forecast, engine, runUntil } = openedOnPool('driveFailure');
  await forecast.findByText(
    /^Pool1 finishes its repairs after about 8 min 20 s\. At first, it can lose no further server\./,
  );
  expect(forecast.getByText('No virtual machine is affected.')).toBeTruthy();
  inject(engine, { kind: 'driveFailure', host: 'host:1' });
  runUntil(1_000);
  await forecast.findByText('Volume1 lost all data: too many drives failed.');
});

it('given the form to restart one of two servers, then it warns first of the last copy, and says for how long', async () => {
  const warnings = await openedOnPool('restartHost').forecast.findByRole('group', {
    name: 'Expected warnings',
  });
  expect(within(warnings).getAllByRole('listitem')[0].textContent).toMatch(
    /, for \d+ min.*: Volume1 is down to the last copy/,
  );
});

it.each([
  ['poolFill', 'Pool1 has nothing to repair. It can lose 1 server. No space will be free.'],
  [
    'addDrive',
    /^Pool1 has nothing to repair\. It can lose 1 server\. 12\.7\d* TB of the pool will be free\.$/,
  ],
])('given the form of %s, then the forecast shows the space that is left', async (name, text) => {
  expect(await openedOnPool(name).forecast.findByText(text)).toBeTruthy();
});

it('given an action without a forecast that the engine would refuse, then its form says so before the click', async () => {
  const console = openConsole({ nodes: 4, vmsPerNode: 2 });
  const form = actionForms().find(({ id }) => id === 'startVm')!;
  console.render(<ActionFormBody id="it" form={form} chosen={new Map([['vm', 'vm:1']])} onDone={() => {}} />);
  expect((await screen.findByText(/^This is not possible now/)).textContent).toContain('VM01 is Running');
});
