/** Refused actions of a rolling upgrade. */
import type { Change } from '../../../simulation/scenario/testing/small-file.ts';
import { fault, refused, type FileAction, type RefusedActionCase } from './row.ts';

const on = (os: string, ...more: Change[]): Change[] => [['clusters[0].os', os], ...more];
const cluster = (name: string, at = '1m'): FileAction => ({ at, do: name, cluster: 'CLUSTER1' });
const host = (name: string, at = '1m'): FileAction => ({ at, do: 'upgradeHost', host: name });
const job = { ...cluster('upgradeCluster', '1s'), installMinutes: 1 };
const changes = on('2019');
const upgraded = { changes, before: [job] };

export const REFUSED_UPGRADES: RefusedActionCase[] = [
  refused('a cluster of 2008', cluster('upgradeCluster'), 'no-rolling-upgrade cluster'),
  refused('a host of 2008', host('ALONE'), 'no-rolling-upgrade host'),
  refused('the newest version', cluster('upgradeCluster'), 'version-is-newest cluster', {
    changes: on('2025'),
  }),
  refused('an upgrade in progress', cluster('upgradeCluster'), 'update-in-progress cluster', upgraded),
  refused(
    'nodes that are all upgraded',
    cluster('upgradeCluster', '2h'),
    'level-is-behind cluster',
    upgraded,
  ),
  refused('a node that is upgraded', host('NODE1', '2h'), 'level-is-behind host', upgraded),
  refused('a node without power', cluster('upgradeCluster'), 'upgrade-blocked cluster', {
    changes,
    before: [fault('nodePowerLoss', { host: 'NODE3' })],
  }),
  refused(
    'a virtual machine with one possible owner',
    cluster('upgradeCluster', '2s'),
    'node-cannot-be-drained cluster',
    {
      changes: on('2019', ['vms[4].on', 'NODE3'], ['vms[1].possibleOwners', ['NODE2']]),
    },
  ),
  refused('a virtual machine of version 5.0', cluster('upgradeCluster'), 'upgrade-strands-vm cluster', {
    changes: on('2019', ['vms[0].configurationVersion', '5.0']),
  }),
  refused('a backup in progress', cluster('upgradeCluster'), 'upgrade-during-backup cluster', {
    changes,
    before: [{ at: '50s', do: 'backUpVm', vm: 'SQL01' }],
  }),
  refused('a single vote', cluster('upgradeCluster'), 'upgrade-lacks-vote cluster', {
    changes,
    before: [
      { at: '1s', do: 'evictNode', host: 'NODE3' },
      { at: '20s', do: 'changeQuorum', cluster: 'CLUSTER1', model: 'NM', nodesWithoutVote: ['NODE2'] },
    ],
  }),
  refused('a host in Setup', { at: '20m', do: 'restartHost', host: 'NODE3' }, 'host-in-setup host', {
    changes,
    before: [{ do: 'evacuateNode', host: 'NODE3' }, host('NODE3', '10m')],
  }),
  refused('a node that is not paused', host('NODE3'), 'node-not-drained host', { changes }),
  refused('a paused node with roles', host('NODE1'), 'node-not-drained host', {
    changes,
    before: [{ do: 'pauseNode', host: 'NODE1' }],
  }),
  refused('a host with a running virtual machine', host('ALONE'), 'host-runs-vms host', {
    changes: [['hosts[3].os', '2019']],
  }),
  refused('one version', cluster('updateFunctionalLevel'), 'level-is-current cluster', { changes }),
  refused('a node without power', cluster('updateFunctionalLevel', '2h'), 'level-not-ready cluster', {
    changes,
    before: [job, fault('nodePowerLoss', { host: 'NODE3' }, '110m')],
  }),
  refused(
    'mixed mode',
    { at: '2h', do: 'updateVmVersion', vm: 'SQL01' },
    'cluster-in-mixed-mode vm',
    upgraded,
  ),
  refused(
    'a version that no node runs',
    { at: '30m', do: 'updateVmVersion', vm: 'SQL01' },
    'vm-version-not-run vm',
    {
      changes: on(
        '2019',
        ['vms[0].configurationVersion', '5.0'],
        ['hosts[1].os', '2022'],
        ['hosts[2].os', '2022'],
      ),
      before: [
        { do: 'shutDownVm', vm: 'SQL01' },
        { at: '5m', do: 'evictNode', host: 'NODE1' },
        cluster('updateFunctionalLevel', '20m'),
      ],
    },
  ),
  refused('a cluster without a pool', cluster('updateStoragePool'), 'pool-is-current cluster', { changes }),
];
