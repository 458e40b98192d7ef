/** A valid request for each operation of replication, backup and restore. */
import { readFileSync } from 'node:fs';

const withoutOrders = (scenario: string): object => {
  const text = readFileSync(new URL(`../../scenarios/${scenario}/case.json`, import.meta.url), 'utf8');
  return { ...(JSON.parse(text) as object), orders: [], expect: [] };
};

export const replicatedFile = withoutOrders('a-first-copy-crosses-the-link');

type Before = [request: string, body: object, waitMs: number][];
const opened = (scenario: object): Before => [['PUT /datacenter', { scenario, seed: 'protected' }, 0]];
const before = opened(replicatedFile);
const lost: Before = [
  ...opened(withoutOrders('a-lost-lun-is-restored')),
  ['POST /faults', { kind: 'lunLost', lun: 'lun:1' }, 600_000],
];

export const replicaFile = withoutOrders('a-replica-is-tested');
const withReplica = opened(replicaFile);
const VM = '/virtual-machines/vm:1';
const did = (path: string, body = {}): Before => [[`POST ${VM}/${path}`, body, 120_000]];
const ofReplica = (path: string, ...steps: Before[]) => ({
  path: `${VM}/replica/${path}`,
  body: {},
  before: [...withReplica, ...steps.flat()],
});
const [off, removed] = [did('turn-off'), did('replica/remove')];
const failedOver = [...off, ...did('replica/failover')];

const HOUR_MS = 3_600_000;
const wholesaler = new URL('../../public/datacenters/wholesaler.json', import.meta.url);
const withStore = opened(JSON.parse(readFileSync(wholesaler, 'utf8')) as object);
const destroyed: Before = [...withStore, ['POST /faults', { kind: 'arrayDestroyed', array: 'array:1' }, 0]];
const attacked: Before = [...withStore, ['POST /faults', { kind: 'ransomwareAttack' }, 4 * HOUR_MS]];
const contained: Before = [...attacked, ['POST /recovery/contain-attack', {}, 72 * HOUR_MS]];

export const DATA_PROTECTION_REQUESTS = {
  replica: { path: `${VM}/replica`, before: withReplica },
  replicaSettings: { path: `${VM}/replica-settings`, before: withReplica },
  replicaSetup: { path: `${VM}/replica-setup?to=host:1`, before: withReplica },
  replicaForecast: { path: `${VM}/replica-forecast?kind=test`, before: withReplica },
  configureVmReplication: {
    path: `${VM}/replica-settings`,
    body: { recoveryPoints: 2 },
    before: withReplica,
  },
  addReplicaBroker: {
    path: '/clusters/cluster:1/replica-broker',
    body: { name: 'BROKER-A' },
    before: opened(withoutOrders('a-replica-is-refused')),
  },
  configureReplicaServer: {
    path: '/hosts/host:1/replica-server',
    body: { enabled: false },
    before: withReplica,
  },
  enableReplication: ofReplica('enable', removed),
  startInitialReplication: ofReplica('start-initial', removed, did('replica/enable', { start: false })),
  importInitialReplica: ofReplica('import-initial', removed, did('replica/enable', { start: false }), [
    [`POST ${VM}/replica/start-initial`, { onMedia: true }, 1_200_000],
  ]),
  suspendVmReplication: ofReplica('suspend'),
  resumeVmReplication: ofReplica('resume', did('replica/suspend')),
  resyncVmReplication: ofReplica('resynchronize', [
    ['POST /faults', { kind: 'nodePowerLoss', host: 'host:1' }, 600_000],
  ]),
  expandReplica: ofReplica('expand-disks', off, did('expand-disk', { disk: 'SQL01', sizeMB: 101_000 })),
  removeVmReplication: ofReplica('remove'),
  startTestFailover: ofReplica('test-failover'),
  stopTestFailover: ofReplica('stop-test-failover', did('replica/test-failover')),
  prepareFailover: ofReplica('prepare-failover', off),
  plannedFailover: ofReplica('planned-failover', off),
  failOverVm: ofReplica('failover', off),
  cancelFailover: ofReplica('cancel-failover', failedOver),
  completeFailover: ofReplica('complete-failover', failedOver),
  startReplica: ofReplica('start', failedOver),
  turnOffReplica: ofReplica('turn-off', failedOver, did('replica/start')),
  deleteOtherCopy: ofReplica('delete-copy'),
  resetReplicaStatistics: ofReplica('reset-statistics'),
  markAsReplica: ofReplica('mark', failedOver),
  reverseVmReplication: ofReplica('reverse', failedOver, did('replica/mark')),
  replication: { path: '/arrays/array:2/replication', before },
  replicationSettings: { path: '/arrays/array:1/replication-settings', before },
  configureReplication: { path: '/arrays/array:1/replication-settings', body: { kind: 'scheduled' }, before },
  resyncReplication: { path: '/arrays/array:1/resynchronize', body: {}, before },
  backUpVm: { path: '/virtual-machines/vm:1/back-up', body: {}, before },
  guest: { path: `${VM}/guest` },
  writeNote: { path: `${VM}/note`, body: { note: 'Order 41' }, before },
  saveNote: { path: `${VM}/save-note`, body: {}, before },
  backupOutlook: { path: '/virtual-machines/vm:2/backup-outlook' },
  copies: { path: '/virtual-machines/vm:2/copies' },
  copyThreats: { path: `/copy-threats?action=backUpVm&fields=${encodeURIComponent('{"vm":"vm:2"}')}` },
  restoreVm: { path: '/virtual-machines/vm:1/restore-backup', body: {}, before: lost },
  addBackupStore: {
    path: '/backup-stores',
    body: { name: 'Cloud', protection: 'immutable' },
    before: withStore,
  },
  changeBackupStore: { path: '/backup-stores/store:1/settings', body: { keep: 30 }, before: withStore },
  removeBackupStore: { path: '/backup-stores/store:1/remove', body: {}, before: withStore },
  replaceHardware: { path: '/recovery/replace-hardware', body: {}, before: destroyed },
  restoreMachines: { path: '/recovery/restore-machines', body: { vms: ['vm:2'] }, before: destroyed },
  installAnew: { path: '/recovery/reinstall', body: { vms: ['vm:2'] }, before: destroyed },
  containAttack: { path: '/recovery/contain-attack', body: {}, before: attacked },
  recoverDirectory: { path: '/recovery/recover-directory', body: {}, before: contained },
};
