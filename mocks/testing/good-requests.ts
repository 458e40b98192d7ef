/** A request that succeeds for each operation of the API, and the datacenter in which it does. */
import { readFileSync } from 'node:fs';
import { poolFile } from '../../src/testing/datacenters/pool-files.ts';
import { COLLECTIONS, type CollectionKind } from '../../src/api/contract/collections.ts';
import { OPERATIONS, type OperationName } from '../../src/api/contract/operations.ts';
import { ofR2, ofToday } from './files.ts';
import { VMWARE_REQUESTS } from './vmware-requests.ts';
import { PROVISIONING_REQUESTS } from './provisioning-requests.ts';
import { INFRASTRUCTURE_REQUESTS } from './infrastructure-requests.ts';
import { FAILED_OVER, SITE_REQUESTS } from './site-requests.ts';
import { twoNodes } from '../../src/simulation/worker/testing/two-nodes.ts';
import { openLab, type ApiLab, type Sent } from './api-lab.ts';
import { DATA_PROTECTION_REQUESTS } from './data-protection-requests.ts';
import { PLACEMENT_REQUESTS } from './placement-requests.ts';

/** A request. `before` lists the requests to send first, each with the time to wait after it. */
type Asked = Sent & { path: string; before?: [request: string, body: object, waitMs: number][] };
type Listed = `${'list' | 'get'}:${CollectionKind}`;

const smallFile = new URL('../../public/datacenters/two-node.json', import.meta.url);
/** The small file with the arrays' automatic failback turned off. */
const withoutFailback = (() => {
  const file = JSON.parse(readFileSync(smallFile, 'utf8')) as { arrays: object[] };
  return { ...file, arrays: file.arrays.map((array) => ({ ...array, autoFailback: false })) };
})();
/** The small file with an unused first LUN. */
const withSpareLun = (() => {
  const file = JSON.parse(readFileSync(smallFile, 'utf8')) as { arrays: { luns: object[] }[] };
  file.arrays[0].luns.unshift({ name: 'Spare', sizeMB: 1_024 });
  return file;
})();
const volumeFile = new URL('../../scenarios/file-sharing-is-off/case.json', import.meta.url);
const openVolume: NonNullable<Asked['before']>[number] = [
  'PUT /datacenter',
  { scenario: { ...(JSON.parse(readFileSync(volumeFile, 'utf8')) as object), orders: [] }, seed: 'volume' },
  0,
];
const openPool: typeof openVolume = [
  'PUT /datacenter',
  { scenario: poolFile({ servers: 3 }), seed: 'pool' },
  0,
];
const openOlderPool: typeof openVolume = [
  'PUT /datacenter',
  { scenario: poolFile({ servers: 3, cluster: { os: '2019' } }), seed: 'upgrade' },
  0,
];
const upgradeNodes: typeof openVolume = [
  'POST /clusters/cluster:1/upgrade',
  { installMinutes: 1 },
  3_600_000,
];
const oldVersionFile = new URL(
  '../../scenarios/version-5-lacks-the-features-of-2016/case.json',
  import.meta.url,
);
const openOldVersion: typeof openVolume = [
  'PUT /datacenter',
  { scenario: { ...(JSON.parse(readFileSync(oldVersionFile, 'utf8')) as object), orders: [] }, seed: 'old' },
  0,
];
const empty = { body: {} };

const place = { step: 1, since: 0, guess: null, answers: [] };

/** A valid request for each operation; omitting one is a compile error. Requests for collections are generated instead. */
const GOOD: { [N in Exclude<OperationName, Listed>]: Asked } = {
  quickMigrate: { path: '/virtual-machines/vm:2/quick-migration', body: { to: 'host:3' } },
  liveMigrate: {
    path: '/virtual-machines/vm:1/live-migration',
    body: { to: 'host:2' },
    before: [['PUT /datacenter', { scenario: ofR2, seed: 'r2' }, 0]],
  },
  startVm: { path: '/virtual-machines/vm:6/start', ...empty },
  shutDownVm: { path: '/virtual-machines/vm:2/shutdown', ...empty },
  turnOffVm: { path: '/virtual-machines/vm:2/turn-off', ...empty },
  saveVm: { path: '/virtual-machines/vm:2/save', ...empty },
  pauseVm: { path: '/virtual-machines/vm:2/pause', ...empty },
  resumeVm: { path: '/virtual-machines/vm:3/resume', ...empty },
  discardSavedState: { path: '/virtual-machines/vm:7/discard-saved-state', ...empty },
  createCheckpoint: {
    path: '/virtual-machines/vm:3/create-checkpoint',
    body: { checkpoint: 'Before SP1', description: '' },
  },
  restoreCheckpoint: {
    path: '/virtual-machines/vm:3/restore-checkpoint',
    body: { checkpoint: 'Before SP1' },
    before: [['POST /virtual-machines/vm:3/create-checkpoint', { checkpoint: 'Before SP1' }, 60_000]],
  },
  deleteCheckpoint: {
    path: '/virtual-machines/vm:3/delete-checkpoint',
    body: { checkpoint: 'Before SP1' },
    before: [['POST /virtual-machines/vm:3/create-checkpoint', { checkpoint: 'Before SP1' }, 60_000]],
  },
  addDisk: { path: '/virtual-machines/vm:6/add-disk', body: { disk: 'Data', sizeMB: 64 } },
  removeDisk: {
    path: '/virtual-machines/vm:6/remove-disk',
    body: { disk: 'Data' },
    before: [['POST /virtual-machines/vm:6/add-disk', { disk: 'Data', sizeMB: 64 }, 60_000]],
  },
  convertDisk: { path: '/virtual-machines/vm:6/convert-disk', body: { disk: 'PINNED', type: 'dynamic' } },
  ...PROVISIONING_REQUESTS,
  expandDisk: { path: '/virtual-machines/vm:6/expand-disk', body: { disk: 'PINNED', sizeMB: 50_000 } },
  configureMemory: { path: '/virtual-machines/vm:6/memory-settings', body: { ramMB: 1_536 } },
  memorySettings: { path: '/virtual-machines/vm:6/memory-settings' },
  memory: { path: '/virtual-machines/vm:1/memory' },
  resetVm: { path: '/virtual-machines/vm:1/reset', ...empty },
  deleteVm: { path: '/virtual-machines/vm:6/delete', ...empty },
  deletion: { path: '/deletion-forecast?vms=vm:6,vm:2' },
  vmProperties: { path: '/virtual-machines/vm:6/properties' },
  vmOptions: { path: '/virtual-machines/vm:2/property-options' },
  configureVm: { path: '/virtual-machines/vm:6/properties', body: { name: 'RENAMED' } },
  ejectDvd: {
    path: '/virtual-machines/vm:2/eject-dvd',
    ...empty,
    before: [['POST /virtual-machines/vm:2/properties', { dvd: { iso: 'vmguest.iso' } }, 0]],
  },
  reconnectVm: {
    path: '/virtual-machines/vm:2/reconnect',
    ...empty,
    before: [['POST /virtual-machines/vm:2/properties', { adapters: [{ connected: false }] }, 0]],
  },
  updateVmVersion: {
    path: '/virtual-machines/vm:1/update-version',
    ...empty,
    before: [openOldVersion, ['POST /virtual-machines/vm:1/turn-off', {}, 10_000]],
  },
  removeHighAvailability: { path: '/virtual-machines/vm:6/remove-high-availability', ...empty },
  makeHighlyAvailable: {
    path: '/virtual-machines/vm:6/make-highly-available',
    ...empty,
    before: [
      ['POST /hosts/host:2/resume-node', {}, 0],
      ['POST /virtual-machines/vm:6/remove-high-availability', {}, 0],
    ],
  },
  pauseNode: { path: '/hosts/host:3/pause-node', ...empty },
  resumeNode: { path: '/hosts/host:2/resume-node', ...empty },
  stopClusterService: { path: '/hosts/host:3/stop-cluster-service', ...empty },
  startClusterService: {
    path: '/hosts/host:3/start-cluster-service',
    ...empty,
    before: [['POST /faults', { kind: 'clusterServiceKill', host: 'host:3' }, 0]],
  },
  addNode: {
    path: '/clusters/cluster:1/nodes',
    body: { host: 'host:3' },
    before: [['POST /hosts/host:3/evict', {}, 120_000]],
  },
  evictNode: { path: '/hosts/host:2/evict', ...empty },
  clearNode: {
    path: '/hosts/host:3/clear-node',
    ...empty,
    before: [['POST /hosts/host:3/evict', {}, 120_000]],
  },
  ...INFRASTRUCTURE_REQUESTS,
  ...VMWARE_REQUESTS,
  ...SITE_REQUESTS,
  startMaintenanceMode: { path: '/hosts/host:2/start-maintenance-mode', body: { machines: 'save' } },
  evacuateNode: { path: '/hosts/host:2/evacuate', ...empty },
  updateCluster: {
    path: '/clusters/cluster:1/update',
    ...empty,
    before: [['PUT /datacenter', { scenario: withoutFailback, seed: 'update' }, 0]],
  },
  upgradeHost: {
    path: '/hosts/host:1/upgrade',
    ...empty,
    before: [openOlderPool, ['POST /hosts/host:1/evacuate', {}, 120_000]],
  },
  upgradeCluster: { path: '/clusters/cluster:1/upgrade', ...empty, before: [openOlderPool] },
  upgradeForecast: {
    path: '/clusters/cluster:1/upgrade-forecast?to=2025&installMinutes=5',
    before: [openOlderPool],
  },
  updateFunctionalLevel: {
    path: '/clusters/cluster:1/update-functional-level',
    ...empty,
    before: [openOlderPool, upgradeNodes],
  },
  updateStoragePool: {
    path: '/clusters/cluster:1/update-storage-pool',
    ...empty,
    before: [openOlderPool, upgradeNodes, ['POST /clusters/cluster:1/update-functional-level', {}, 0]],
  },
  upgradePreparations: { path: '/clusters/cluster:1/upgrade-preparations?host=host:1' },
  clusterUpdates: { path: '/clusters/cluster:1/updates' },
  proTips: { path: '/pro-tips', before: [['POST /faults', { kind: 'cpuSurge', vm: 'vm:2' }, 1_020_000]] },
  implementTip: {
    path: '/pro-tips/implement',
    ...empty,
    before: [
      ['POST /hosts/host:2/resume-node', {}, 0],
      ['POST /faults', { kind: 'cpuSurge', vm: 'vm:2' }, 1_020_000],
    ],
  },
  dismissTip: {
    path: '/pro-tips/dismiss',
    body: { tip: 'vmCpu', vm: 'vm:2' },
    before: [['POST /faults', { kind: 'cpuSurge', vm: 'vm:2' }, 1_020_000]],
  },
  configurePro: { path: '/clusters/cluster:1/pro', body: { automatic: 'all' } },
  proSettings: { path: '/clusters/cluster:1/pro' },
  updateForecast: {
    path: '/clusters/cluster:1/update-forecast?updates=all',
    before: [['PUT /datacenter', { scenario: withoutFailback, seed: 'update' }, 0]],
  },
  stopMaintenanceMode: {
    path: '/hosts/host:2/stop-maintenance-mode',
    ...empty,
    before: [['POST /hosts/host:2/start-maintenance-mode', { machines: 'save' }, 300_000]],
  },
  shutDownHost: { path: '/hosts/host:4/shutdown', ...empty },
  restartHost: { path: '/hosts/host:3/restart', ...empty },
  startHost: { path: '/hosts/host:5/start', ...empty },
  changePowerPlan: {
    path: '/hosts/host:1/power-plan',
    body: { plan: 'highPerformance' },
    before: [['PUT /datacenter', { scenario: ofR2, seed: 'r2' }, 0]],
  },
  configureRoles: {
    path: '/clusters/cluster:1/role-settings',
    body: { liveMigrations: 4 },
    before: [['PUT /datacenter', { scenario: ofToday, seed: 'today' }, 0]],
  },
  moveGroup: { path: '/groups/group:3/move', body: { to: null } },
  offlineGroup: { path: '/groups/group:4/offline', ...empty },
  onlineGroup: { path: '/groups/group:7/online', ...empty },
  configureGroup: { path: '/groups/group:3/configure', body: { autoFailback: true } },
  configureResource: { path: '/resources/resource:8/configure', body: { restartAction: 1 } },
  changeQuorum: { path: '/clusters/cluster:1/quorum', body: { model: 'NM' } },
  bringWitnessOnline: {
    path: '/clusters/cluster:1/witness-online',
    ...empty,
    before: [
      ['DELETE /faults/fault:1', {}, 400_000],
      ['POST /faults', { kind: 'lunLost', lun: 'lun:1' }, 120_000],
    ],
  },
  failOverApplication: { path: '/guest-clusters/guestCluster:1/fail-over', body: { to: null } },
  addService: { path: '/services', body: { name: 'Payroll', vms: ['vm:1'] } },
  changeService: { path: '/services/change', body: { service: 'DNS', users: 7 } },
  removeService: { path: '/services/remove', body: { service: 'DNS' } },
  services: { path: '/services' },
  work: { path: '/services/work' },
  businessImpact: { path: '/services/impact' },
  serviceTroubles: { path: '/services/troubles' },
  serviceOutages: { path: '/services/outages?from=0' },
  configureMoney: { path: '/cost/figures', body: { employees: 50 } },
  money: { path: '/cost/figures' },
  enteredMoney: { path: '/cost/entered-figures' },
  setTargets: { path: '/cost/targets', body: { hostMinutes: 15 } },
  setProposal: { path: '/cost/proposal', body: { author: 'IT department' } },
  setRunbook: { path: '/continuity/runbook', body: { contacts: [{ name: 'Insurer', phone: '555-0170' }] } },
  targets: { path: '/cost/targets' },
  cost: { path: '/cost?from=0' },
  costForecast: { path: '/virtual-machines/vm:1/downtime-cost?ms=50000' },
  costPlan: { path: '/cost/plan' },
  changeCustomers: { path: '/customers', body: { count: 50 } },
  growth: { path: '/customers?count=80', before: [['POST /customers', { count: 50 }, 0]] },
  changeDriveLetter: { path: '/storage/luns/lun:1/drive-letter', body: { letter: 'R' } },
  createLun: { path: '/storage/luns', body: { name: 'Data', cluster: 'cluster:1' } },
  startVolumeMaintenance: { path: '/storage/luns/lun:2/start-maintenance', ...empty, before: [openVolume] },
  stopVolumeMaintenance: {
    path: '/storage/luns/lun:2/stop-maintenance',
    ...empty,
    before: [openVolume, ['POST /storage/luns/lun:2/start-maintenance', {}, 60_000]],
  },
  extendLun: { path: '/storage/luns/lun:1/extend', body: { sizeMB: 4_096 } },
  presentLun: {
    path: '/storage/luns/lun:1/presentation',
    body: { cluster: 'cluster:1' },
    before: [['PUT /datacenter', { scenario: withSpareLun, seed: 'spare' }, 0]],
  },
  deleteLun: {
    path: '/storage/luns/lun:1/delete',
    ...empty,
    before: [['PUT /datacenter', { scenario: withSpareLun, seed: 'spare' }, 0]],
  },
  moveVm: {
    path: '/virtual-machines/vm:1/move',
    body: { newLunMB: 204_800 },
    before: [['PUT /datacenter', { scenario: withSpareLun, seed: 'spare' }, 0]],
  },
  moveForecast: { path: '/virtual-machines/vm:2/move-forecast?newLunMB=204800' },
  ...DATA_PROTECTION_REQUESTS,
  addDrive: { path: '/hosts/host:1/add-drive', ...empty, before: [openPool] },
  startStorageMaintenance: { path: '/hosts/host:1/start-storage-maintenance', ...empty, before: [openPool] },
  stopStorageMaintenance: {
    path: '/hosts/host:1/stop-storage-maintenance',
    ...empty,
    before: [openPool, ['POST /hosts/host:1/start-storage-maintenance', {}, 0]],
  },
  updateFirmware: { path: '/arrays/array:1/update-firmware', ...empty },
  rebalanceLuns: {
    path: '/arrays/array:1/rebalance',
    ...empty,
    before: [
      ['PUT /datacenter', { scenario: withoutFailback, seed: 'sas' }, 0],
      ['POST /faults', { kind: 'controllerFailover', array: 'array:1' }, 40_000],
      ['DELETE /faults/fault:1', {}, 1_000],
    ],
  },
  groupSettings: { path: '/groups/group:3/configure' },
  resourceSettings: { path: '/resources/resource:8/configure' },
  quorum: { path: '/clusters/cluster:1/quorum' },
  powerPlan: { path: '/hosts/host:1/power-plan' },
  power: { path: '/power' },
  ...PLACEMENT_REQUESTS,
  driveLetter: { path: '/storage/luns/lun:1/drive-letter' },
  forceQuorum: {
    path: '/hosts/host:3/force-quorum',
    ...empty,
    before: [['POST /faults', { kind: 'nodePowerLoss', host: 'host:2' }, 30_000]],
  },
  injectFault: { path: '/faults', body: { kind: 'nodePowerLoss', host: 'host:4' } },
  healFault: { path: '/faults/fault:1' },
  healEverything: { path: '/faults' },
  cancelJob: {
    path: '/jobs/job:1/cancel',
    ...empty,
    before: [
      ['PUT /datacenter', { scenario: withoutFailback, seed: 'canceled' }, 0],
      ['POST /hosts/host:2/evacuate', {}, 1_000],
    ],
  },
  events: { path: '/events?level=warning&limit=10' },
  incidents: { path: '/incidents' },
  currentIncident: { path: '/incidents/current' },
  chronicle: { path: '/chronicle' },
  recentDowntime: { path: '/recent/downtime?of=services' },
  recentFailures: { path: '/recent/failures?of=host:1' },
  outages: { path: '/outages?vm=vm:1&sort=-ms' },
  why: { path: '/virtual-machines/vm:1/why' },
  migrationTargets: { path: '/virtual-machines/vm:2/migration-targets' },
  clusterMembers: { path: '/clusters/cluster:1/members' },
  validation: { path: '/clusters/cluster:1/validation' },
  migrationForecast: { path: '/migration-forecast?move=vm:2>host:3' },
  actionForecast: { path: '/action-forecast?action=restartHost&host=host:2' },
  verdicts: { path: '/verdicts?offer=startVm+vm:1-3&offer=quickMigrate+vm:1+host:1-2' },
  tolerance: { path: '/clusters/cluster:1/tolerance' },
  jobForecast: { path: '/jobs/job:1/forecast' },
  restartForecast: { path: '/hosts/host:2/restart-forecast' },
  departures: { path: '/hosts/host:2/departures?machines=save' },
  performance: { path: '/performance?key=memory|host:2&key=vms|running&from=0' },
  datacenter: { path: '/datacenter' },
  reproduction: { path: '/datacenter/reproduction' },
  savedDatacenter: { path: '/datacenter/saved' },
  setup: { path: '/datacenter/setup' },
  transport: { path: '/transport' },
  openapi: { path: '/openapi.json' },
  orderTransport: { path: '/transport', body: { kind: 'speed', speed: 20 } },
  openDatacenter: {
    path: '/datacenter',
    body: { scenario: JSON.parse(readFileSync(smallFile, 'utf8')) as unknown, seed: 'other' },
  },
  packedList: { path: '/packed/vms' },
  time: { path: '/time' },
  jobAction: { path: '/jobs/job:1/action' },
  outline: { path: '/timeline?from=0' },
  look: { path: '/view', body: { asOf: 95_000 } },
  replay: { path: '/view/transport', body: { kind: 'step' }, before: [['PUT /view', { asOf: 5 }, 0]] },
  branches: { path: '/branches' },
  createBranch: { path: '/branches', body: { name: 'Other', asOf: 90_000, actions: 2 } },
  switchBranch: { path: '/branches/main/switch', ...empty, before: [['POST /branches', { name: 'B' }, 0]] },
  renameBranch: { path: '/branches/main', body: { name: 'First' } },
  deleteBranch: { path: '/branches/main', before: [['POST /branches', { name: 'B' }, 0]] },
  diagnosis: { path: '/diagnosis' },
  film: { path: '/film' },
  recoveryPlan: { path: '/recovery-plan' },
  wayBack: { path: '/way-back' },
  carryOutPlan: {
    path: '/recovery-plan/carry-out',
    ...empty,
    before: [['POST /faults', { kind: 'arrayDown', array: 'array:1' }, 120_000]],
  },
  stopPlan: { path: '/recovery-plan/stop', ...empty },
  exercise: { path: '/exercise' },
  orderExercise: { path: '/exercise', body: { kind: 'place', place } },
  markGesture: { path: '/gestures/first', body: { isRunning: false } },
  waitInGesture: {
    path: '/gestures/first/wait',
    body: { turn: 1, until: 0, endsWith: null },
    before: [['PUT /gestures/first', { isRunning: true, holdsClock: true }, 0]],
  },
  undo: { path: '/timeline/undo', ...empty },
  startAgain: { path: '/datacenter/start-again', ...empty },
};

const openLesson = async (): Promise<ApiLab> => {
  const lab = await openLab();
  await lab.link.open(twoNodes, null, null, { exercise: { kind: 'lesson', id: 'first', place } });
  return lab;
};

/** Opens a datacenter that has one of everything: a job, a migration, a fault and an outage. */
const openBusyLab = async (): Promise<ApiLab> => {
  const lab = await openLab();
  await lab.send('POST /virtual-machines/vm:1/quick-migration', { body: { to: 'host:2' } });
  await lab.advance(90_000);
  await lab.send('POST /virtual-machines/vm:3/pause');
  await lab.send('POST /virtual-machines/vm:7/save');
  await lab.send('POST /virtual-machines/vm:6/turn-off');
  await lab.send('POST /faults', { body: { kind: 'nodePowerLoss', host: 'host:1' } });
  await lab.advance(60_000);
  await lab.send('POST /hosts/host:2/pause-node');
  await lab.advance(1_000);
  return lab;
};

const askedOf = async (lab: ApiLab, name: OperationName): Promise<Asked> => {
  const [how, kind] = name.split(':') as [string, CollectionKind | undefined];
  if (kind === undefined) return GOOD[name as keyof typeof GOOD];
  const { path } = COLLECTIONS[kind];
  if (kind === 'sites' || kind === 'siteLinks')
    return { path: how === 'list' ? path : `${path}/${COLLECTIONS[kind].one}:1`, before: FAILED_OVER };
  if (kind === 'stores' || kind === 'disasters')
    return {
      path: how === 'list' ? path : `${path}/${COLLECTIONS[kind].one}:1`,
      before: DATA_PROTECTION_REQUESTS.replaceHardware.before,
    };
  if (how === 'list') return { path };
  const { items } = await lab.json<{ items: { id: string }[] }>(`GET ${path}?limit=1`);
  return { path: `${path}/${items[0]!.id}` };
};

let labForReading: Promise<ApiLab> | undefined;

/** Requests that only read, and need no preparation, share one datacenter. */
const labFor = (name: OperationName): Promise<ApiLab> => {
  if (name === 'orderExercise') return openLesson();
  const isPrepared =
    name in GOOD ? GOOD[name as keyof typeof GOOD].before : /:(sites|siteLinks|stores|disasters)$/.test(name);
  return OPERATIONS[name].method === 'GET' && !isPrepared ? (labForReading ??= openBusyLab()) : openBusyLab();
};

/** Prepares a datacenter for an operation, and sends its valid request. */
export const sendGoodRequest = async (name: OperationName) => {
  const lab = await labFor(name);
  const { path, before = [], ...sent } = await askedOf(lab, name);
  for (const [request, body, waitMs] of before) {
    await lab.send(request, request.startsWith('DELETE') ? {} : { body });
    if (waitMs > 0) await lab.advance(waitMs);
  }
  return { lab, response: await lab.send(`${OPERATIONS[name].method} ${path}`, sent) };
};
