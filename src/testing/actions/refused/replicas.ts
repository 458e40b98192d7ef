/** Refused actions of Hyper-V Replica. */
import { REPLICA_ACTIONS } from '../../../simulation/domain/replica/action-rows.ts';
import type { Change } from '../../../simulation/scenario/testing/small-file.ts';
import { fault, refused, type FileAction, type RefusedActionCase } from './row.ts';

const OF_A_REPLICA = Object.entries(REPLICA_ACTIONS).flatMap(([name, { on }]) =>
  on === 'vm' && name !== 'enableReplication' ? [name] : [],
);

const BROKER: Change[] = [
  ['clusters[0].os', '2022'],
  ['clusters[0].replicaBroker', 'BROKER'],
  ['hosts[3].os', '2022'],
  ['vms[0].diskMB', 1_024],
];
const SERVER: Change[] = [...BROKER, ['hosts[3].replicaServer', { lun: 'Spare' }]];
const REPLICA: Change[] = [...SERVER, ['vms[0].replica', { to: 'ALONE' }]];

const on = (action: string, more: object = {}): FileAction => ({ do: action, vm: 'SQL01', ...more });
const enable = (more: object = {}) => on('enableReplication', more);
const after = (...before: FileAction[]) => ({ changes: REPLICA, before });
const later = (order: FileAction, at: string): FileAction => ({ ...order, at });
const aloneIsOff = fault('nodePowerLoss', { host: 'ALONE' });

export const REFUSED_OF_REPLICAS: RefusedActionCase[] = [
  ...OF_A_REPLICA.map((action) => refused('a machine without a replica', on(action), 'vm-not-replicated vm')),
  refused('a broker', { do: 'addReplicaBroker', cluster: 'CLUSTER1', name: 'B2' }, 'broker-exists cluster', {
    changes: BROKER,
  }),
  refused(
    'a host that accepts none',
    { do: 'configureReplicaServer', host: 'ALONE', enabled: false },
    'nothing-to-change enabled',
    { changes: BROKER },
  ),
  refused('no replica server', enable(), 'no-replica-server to', { changes: BROKER }),
  refused('a host that accepts no replicas', enable({ to: 'ALONE' }), 'not-a-replica-server to', {
    changes: BROKER,
  }),
  refused('its own cluster', enable({ to: 'NODE2' }), 'replica-at-primary to', { changes: SERVER }),
  refused('a node of a guest cluster', enable({ vm: 'FS01' }), 'replica-unfit vm', { changes: SERVER }),
  refused('a LUN of the cluster', enable({ lun: 'LUN2' }), 'replica-lun-unfit lun', { changes: SERVER }),
  refused('a LUN that is too small', enable({ lun: 'Tiny' }), 'replica-lacks-space lun', {
    changes: [...BROKER, ['hosts[3].replicaServer', { lun: 'Tiny' }]],
  }),
  refused('a replica', enable(), 'vm-is-replicated vm', after()),
  refused(
    'a replica server that is off',
    on('startTestFailover'),
    'replica-not-reached vm',
    after(aloneIsOff),
  ),
  refused('a server that is off', on('startInitialReplication'), 'replica-cannot-send vm', {
    changes: SERVER,
    before: [enable({ start: false }), aloneIsOff],
  }),
  refused(
    'a primary without its LUN',
    on('removeVmReplication'),
    'last-copy vm',
    after(fault('lunLost', { lun: 'LUN1' })),
  ),
  refused('disks of equal size', on('expandReplica'), 'replica-disks-fit vm', after()),
  refused('no hourly point', on('startTestFailover', { point: 1 }), 'no-such-recovery-point point', after()),
  refused(
    'a test machine',
    on('backUpVm', { vm: 'SQL01 - Test' }),
    'vm-is-test vm',
    after(on('startTestFailover')),
  ),
  refused('a primary that runs', on('failOverVm'), 'primary-is-running vm', after()),
  refused(
    'a former primary that runs',
    on('markAsReplica'),
    'former-primary-runs vm',
    after(on('turnOffVm'), later(on('failOverVm'), '10s'), later(on('startReplica'), '30s')),
  ),
  refused('a replica on a disk of its cluster', on('startTestFailover'), 'replica-test-needs-volume vm', {
    changes: [...REPLICA, ['clusters[0].replicaServer', {}]],
    before: [on('turnOffVm'), later(on('plannedFailover'), '10s')],
  }),
  refused('a host with a replica', { do: 'removeHost', host: 'ALONE' }, 'host-has-replicas host', after()),
];
