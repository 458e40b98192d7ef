import { expect, it } from 'vitest';
import { DEFAULT_UPDATE } from '../../simulation/domain/hosts/updates.ts';
import { clusterShell } from './testing/cluster-shell.ts';

it('given an updating run, then Get-CauRun shows it from its start to its end', async () => {
  const { say, connection } = clusterShell('2019');
  expect(await say('Get-CauRun CLUSTER1')).toBe('RunNotInProgress');
  await connection.act('updateCluster', { cluster: 'cluster:1', ...DEFAULT_UPDATE });
  expect(await say('Start-Sleep 60; ((Get-Date) - (Get-CauRun).RunStartTime).TotalSeconds')).toBe('60');
  expect(await say('Start-Sleep 36000; Get-CauRun')).toBe('RunNotInProgress');
});

it.each(['Disable', 'Enable'])('given no schedule, then %s-CauClusterRole only warns', async (verb) => {
  const { say, jobs } = clusterShell('2019');
  expect(await say(`${verb}-CauClusterRole -ClusterName CLUSTER1 -Force`)).toMatch(/^WARNING: .* no effect/);
  expect(await say(`${verb}-CauClusterRole NONE -Force`)).toMatch(/CauClusterRole : .*NONE/);
  expect(jobs()).toEqual([]);
});

it.each(['Get-CauRun', 'Disable-CauClusterRole'])('given 2008 R2, then %s is refused', async (name) => {
  expect(await clusterShell('2008R2').result(name)).toMatchObject({ outcome: 'refused' });
});
