/** Orders and questions of components: each order with a key of its own, each question asked again only where that helps. */
import { QueryClientProvider } from '@tanstack/react-query';
import { act, renderHook, waitFor } from '@testing-library/react';
import type { ReactNode } from 'react';
import { describe, expect, it } from 'vitest';
import { problem } from '../../../mocks/http/problem.ts';
import { createDatacenterStore } from '../store/datacenter-store.ts';
import { DatacenterProvider } from '../store/hooks.tsx';
import type { CommandArgs, CommandName } from '../../api/contract/commands.ts';
import type { ApiFetch } from '../../api/client/call.ts';
import { ClientProvider, createQueryClient } from './client.tsx';
import { useCommand } from './commands.ts';
import { useReproduction } from './one-time-answers.ts';
import { PROVISIONING_COMMANDS } from './testing/provisioning-commands.ts';

const COMMANDS: { [N in CommandName]: [args: CommandArgs[N], request: string] } = {
  quickMigrate: [{ vm: 'vm:1', to: 'host:2' }, 'POST /virtual-machines/vm:1/quick-migration {"to":"host:2"}'],
  liveMigrate: [{ vm: 'vm:1', to: 'host:2' }, 'POST /virtual-machines/vm:1/live-migration {"to":"host:2"}'],
  startVm: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/start {}'],
  shutDownVm: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/shutdown {}'],
  turnOffVm: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/turn-off {}'],
  saveVm: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/save {}'],
  pauseVm: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/pause {}'],
  resumeVm: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/resume {}'],
  discardSavedState: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/discard-saved-state {}'],
  resetVm: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/reset {}'],
  deleteVm: [{ vm: 'vm:1', keepLuns: true }, 'POST /virtual-machines/vm:1/delete {"keepLuns":true}'],
  configureVm: [{ vm: 'vm:1', vcpus: 2 }, 'POST /virtual-machines/vm:1/properties {"vcpus":2}'],
  ejectDvd: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/eject-dvd {}'],
  reconnectVm: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/reconnect {}'],
  updateVmVersion: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/update-version {}'],
  makeHighlyAvailable: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/make-highly-available {}'],
  removeHighAvailability: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/remove-high-availability {}'],
  createCheckpoint: [
    { vm: 'vm:1', checkpoint: 'Before SP1', description: '' },
    'POST /virtual-machines/vm:1/create-checkpoint {"checkpoint":"Before SP1","description":""}',
  ],
  restoreCheckpoint: [
    { vm: 'vm:1', checkpoint: 'Before SP1' },
    'POST /virtual-machines/vm:1/restore-checkpoint {"checkpoint":"Before SP1"}',
  ],
  deleteCheckpoint: [
    { vm: 'vm:1', checkpoint: 'Before SP1' },
    'POST /virtual-machines/vm:1/delete-checkpoint {"checkpoint":"Before SP1"}',
  ],
  addDisk: [
    { vm: 'vm:1', disk: 'Data', type: 'fixed', sizeMB: 1_024, place: 'SCSI 0:1', lun: null },
    'POST /virtual-machines/vm:1/add-disk {"disk":"Data","type":"fixed","sizeMB":1024,"place":"SCSI 0:1","lun":null}',
  ],
  removeDisk: [{ vm: 'vm:1', disk: 'Data' }, 'POST /virtual-machines/vm:1/remove-disk {"disk":"Data"}'],
  ...PROVISIONING_COMMANDS,
  convertDisk: [
    { vm: 'vm:1', disk: 'VM01', type: 'dynamic' },
    'POST /virtual-machines/vm:1/convert-disk {"disk":"VM01","type":"dynamic"}',
  ],
  expandDisk: [
    { vm: 'vm:1', disk: 'VM01', sizeMB: 50_000 },
    'POST /virtual-machines/vm:1/expand-disk {"disk":"VM01","sizeMB":50000}',
  ],
  configureMemory: [
    { vm: 'vm:1', ramMB: 1_024, dynamicMemory: null },
    'POST /virtual-machines/vm:1/memory-settings {"ramMB":1024,"dynamicMemory":null}',
  ],
  pauseNode: [{ host: 'host:1' }, 'POST /hosts/host:1/pause-node {}'],
  resumeNode: [{ host: 'host:1' }, 'POST /hosts/host:1/resume-node {}'],
  stopClusterService: [{ host: 'host:1' }, 'POST /hosts/host:1/stop-cluster-service {}'],
  startClusterService: [{ host: 'host:1' }, 'POST /hosts/host:1/start-cluster-service {}'],
  addNode: [{ cluster: 'cluster:1', host: 'host:3' }, 'POST /clusters/cluster:1/nodes {"host":"host:3"}'],
  evictNode: [{ host: 'host:1' }, 'POST /hosts/host:1/evict {}'],
  clearNode: [{ host: 'host:1' }, 'POST /hosts/host:1/clear-node {}'],
  startMaintenanceMode: [
    { host: 'host:1', machines: 'save' },
    'POST /hosts/host:1/start-maintenance-mode {"machines":"save"}',
  ],
  stopMaintenanceMode: [{ host: 'host:1' }, 'POST /hosts/host:1/stop-maintenance-mode {}'],
  evacuateNode: [{ host: 'host:1' }, 'POST /hosts/host:1/evacuate {}'],
  implementTip: [
    { tip: 'vmCpu', vm: 'vm:1', host: null, array: null },
    'POST /pro-tips/implement {"tip":"vmCpu","vm":"vm:1","host":null,"array":null}',
  ],
  dismissTip: [
    { tip: null, vm: null, host: 'host:1', array: null },
    'POST /pro-tips/dismiss {"tip":null,"vm":null,"host":"host:1","array":null}',
  ],
  configurePro: [
    { cluster: 'cluster:1', automatic: 'all' },
    'POST /clusters/cluster:1/pro {"automatic":"all"}',
  ],
  updateCluster: [
    { cluster: 'cluster:1', updates: 'all', afterward: 'stay' },
    'POST /clusters/cluster:1/update {"updates":"all","afterward":"stay"}',
  ],
  upgradeHost: [{ host: 'host:1', installMinutes: 45 }, 'POST /hosts/host:1/upgrade {"installMinutes":45}'],
  upgradeCluster: [
    { cluster: 'cluster:1', installMinutes: 45 },
    'POST /clusters/cluster:1/upgrade {"installMinutes":45}',
  ],
  updateFunctionalLevel: [{ cluster: 'cluster:1' }, 'POST /clusters/cluster:1/update-functional-level {}'],
  updateStoragePool: [{ cluster: 'cluster:1' }, 'POST /clusters/cluster:1/update-storage-pool {}'],
  shutDownHost: [{ host: 'host:1' }, 'POST /hosts/host:1/shutdown {}'],
  restartHost: [{ host: 'host:1' }, 'POST /hosts/host:1/restart {}'],
  startHost: [{ host: 'host:1' }, 'POST /hosts/host:1/start {}'],
  moveGroup: [{ group: 'group:2', to: null }, 'POST /groups/group:2/move {"to":null}'],
  offlineGroup: [{ group: 'group:2' }, 'POST /groups/group:2/offline {}'],
  onlineGroup: [{ group: 'group:2' }, 'POST /groups/group:2/online {}'],
  configureGroup: [
    { group: 'group:2', autoStart: false },
    'POST /groups/group:2/configure {"autoStart":false}',
  ],
  configureResource: [
    { resource: 'resource:4', possibleOwners: null },
    'POST /resources/resource:4/configure {"possibleOwners":null}',
  ],
  changeQuorum: [
    { cluster: 'cluster:1', model: 'NM', lun: null, share: null },
    'POST /clusters/cluster:1/quorum {"model":"NM","lun":null,"share":null}',
  ],
  bringWitnessOnline: [{ cluster: 'cluster:1' }, 'POST /clusters/cluster:1/witness-online {}'],
  forceQuorum: [{ host: 'host:1' }, 'POST /hosts/host:1/force-quorum {}'],
  failOverApplication: [
    { guestCluster: 'guestCluster:1', to: null },
    'POST /guest-clusters/guestCluster:1/fail-over {"to":null}',
  ],
  configureHeartbeat: [
    { cluster: 'cluster:1', threshold: 10 },
    'POST /clusters/cluster:1/heartbeat {"threshold":10}',
  ],
  createCluster: [
    { name: 'NEW', nodes: ['host:1'], model: 'NM', lun: null, share: null, ignoreFailedTests: false },
    'POST /clusters {"name":"NEW","nodes":["host:1"],"model":"NM","lun":null,"share":null,"ignoreFailedTests":false}',
  ],
  addHost: [
    { name: 'NEW', ramMB: 4_096 } as CommandArgs['addHost'],
    'POST /hosts {"name":"NEW","ramMB":4096}',
  ],
  removeHost: [{ host: 'host:1' }, 'POST /hosts/host:1/remove {}'],
  addVirtualCenter: [
    { name: 'VC', version: '3.5', hosts: 2, vms: 4 },
    'POST /virtual-centers {"name":"VC","version":"3.5","hosts":2,"vms":4}',
  ],
  enterCredentials: [{ host: 'host:1' }, 'POST /hosts/host:1/credentials {}'],
  vmotion: [{ vm: 'vm:1', to: 'host:2' }, 'POST /virtual-machines/vm:1/vmotion {"to":"host:2"}'],
  convertVm: [
    { vm: 'vm:1', to: null, lun: null, start: true },
    'POST /virtual-machines/vm:1/convert {"to":null,"lun":null,"start":true}',
  ],
  createHostGroup: [{ name: 'Lab', parent: null }, 'POST /host-groups {"name":"Lab","parent":null}'],
  renameHostGroup: [
    { hostGroup: 'hostGroup:1', name: 'Lab' },
    'POST /host-groups/hostGroup:1/rename {"name":"Lab"}',
  ],
  deleteHostGroup: [{ hostGroup: 'hostGroup:1' }, 'POST /host-groups/hostGroup:1/delete {}'],
  moveHost: [{ host: 'host:1', to: null }, 'POST /hosts/host:1/move {"to":null}'],
  moveCluster: [{ cluster: 'cluster:1', to: null }, 'POST /clusters/cluster:1/move {"to":null}'],
  failOverSite: [
    { site: 'site:1', to: null, forced: true, updateDns: true },
    'POST /sites/site:1/failover {"to":null,"forced":true,"updateDns":true}',
  ],
  addSite: [
    {
      cluster: 'cluster:1',
      name: 'B',
      firstSite: 'A',
      hosts: 2,
      replication: 'synchronous',
      mbits: 100,
      km: 5,
    },
    'POST /clusters/cluster:1/sites {"name":"B","firstSite":"A","hosts":2,"replication":"synchronous","mbits":100,"km":5}',
  ],
  updateSiteAddresses: [{ site: 'site:2' }, 'POST /sites/site:2/update-addresses {}'],
  createGuestCluster: [
    { name: 'SQL', kind: 'sql-server-fci', members: ['vm:1', 'vm:2'], lun: null, keepApart: true },
    'POST /guest-clusters {"name":"SQL","kind":"sql-server-fci","members":["vm:1","vm:2"],"lun":null,"keepApart":true}',
  ],
  installFeatures: [
    { host: 'host:1', clustering: true, multipath: false },
    'POST /hosts/host:1/features {"clustering":true,"multipath":false}',
  ],
  createVirtualSwitch: [{ host: 'host:1', name: null }, 'POST /hosts/host:1/virtual-switch {"name":null}'],
  startIscsiService: [{ host: 'host:1' }, 'POST /hosts/host:1/start-iscsi-service {}'],
  claimIscsiDisks: [{ host: 'host:1' }, 'POST /hosts/host:1/claim-iscsi-disks {}'],
  connectIscsi: [
    { host: 'host:1', network: null, multipath: true, persistent: true },
    'POST /hosts/host:1/iscsi-sessions {"network":null,"multipath":true,"persistent":true}',
  ],
  prepareDisk: [
    { lun: 'lun:1', stage: 'online', letter: null },
    'POST /storage/luns/lun:1/prepare {"stage":"online","letter":null}',
  ],
  setComputerPermission: [
    { account: 'clusters', allowed: false },
    'POST /directory/permission {"account":"clusters","allowed":false}',
  ],
  prestageComputer: [{ name: 'SQL' }, 'POST /directory/computers {"name":"SQL"}'],
  addHostAdapter: [{ host: 'host:1', network: null }, 'POST /hosts/host:1/adapters {"network":null}'],
  changeNetworkRole: [{ network: 'network:2', role: 1 }, 'POST /networks/network:2/role {"role":1}'],
  configurePlacement: [{ cpuWeight: 9 }, 'POST /placement/settings {"cpuWeight":9}'],
  configureHostReserves: [{ host: 'host:1', memoryMB: 512 }, 'POST /hosts/host:1/reserves {"memoryMB":512}'],
  configureRoles: [
    { cluster: 'cluster:1', transport: 'smb' },
    'POST /clusters/cluster:1/role-settings {"transport":"smb"}',
  ],
  configureClusterReserve: [
    { cluster: 'cluster:1', nodes: 2 },
    'POST /clusters/cluster:1/reserve {"nodes":2}',
  ],
  changePowerPlan: [
    { host: 'host:1', plan: 'balanced' },
    'POST /hosts/host:1/power-plan {"plan":"balanced"}',
  ],
  addService: [{ name: 'Payroll', vms: ['vm:1'] }, 'POST /services {"name":"Payroll","vms":["vm:1"]}'],
  changeService: [{ service: 'DNS', users: 7 }, 'POST /services/change {"service":"DNS","users":7}'],
  removeService: [{ service: 'DNS' }, 'POST /services/remove {"service":"DNS"}'],
  changeCustomers: [{ count: 50 }, 'POST /customers {"count":50}'],
  configureMoney: [{ employees: 50 }, 'POST /cost/figures {"employees":50}'],
  setTargets: [{ siteMinutes: null }, 'POST /cost/targets {"siteMinutes":null}'],
  setProposal: [{ author: 'IT' }, 'POST /cost/proposal {"author":"IT"}'],
  setRunbook: [{ steps: [], contacts: [] }, 'POST /continuity/runbook {"steps":[],"contacts":[]}'],
  changeDriveLetter: [{ lun: 'lun:2', letter: 'R' }, 'POST /storage/luns/lun:2/drive-letter {"letter":"R"}'],
  addDrive: [{ host: 'host:1' }, 'POST /hosts/host:1/add-drive {}'],
  startStorageMaintenance: [{ host: 'host:1' }, 'POST /hosts/host:1/start-storage-maintenance {}'],
  stopStorageMaintenance: [{ host: 'host:1' }, 'POST /hosts/host:1/stop-storage-maintenance {}'],
  updateFirmware: [{ array: 'array:1' }, 'POST /arrays/array:1/update-firmware {}'],
  rebalanceLuns: [{ array: 'array:1' }, 'POST /arrays/array:1/rebalance {}'],
  createLun: [
    { name: null, sizeMB: 64, array: null, cluster: null, host: null, kind: 'plain' },
    'POST /storage/luns {"name":null,"sizeMB":64,"array":null,"cluster":null,"host":null,"kind":"plain"}',
  ],
  startVolumeMaintenance: [{ lun: 'lun:2' }, 'POST /storage/luns/lun:2/start-maintenance {}'],
  stopVolumeMaintenance: [{ lun: 'lun:2' }, 'POST /storage/luns/lun:2/stop-maintenance {}'],
  extendLun: [{ lun: 'lun:2', sizeMB: 128 }, 'POST /storage/luns/lun:2/extend {"sizeMB":128}'],
  presentLun: [
    { lun: 'lun:2', cluster: null, host: 'host:1', kind: 'plain' },
    'POST /storage/luns/lun:2/presentation {"cluster":null,"host":"host:1","kind":"plain"}',
  ],
  startInitialReplication: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/start-initial {}'],
  suspendVmReplication: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/suspend {}'],
  resumeVmReplication: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/resume {}'],
  resyncVmReplication: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/resynchronize {}'],
  expandReplica: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/expand-disks {}'],
  deleteOtherCopy: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/delete-copy {}'],
  importInitialReplica: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/import-initial {}'],
  resetReplicaStatistics: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/reset-statistics {}'],
  removeVmReplication: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/remove {}'],
  startTestFailover: [
    { vm: 'vm:1', point: 0 },
    'POST /virtual-machines/vm:1/replica/test-failover {"point":0}',
  ],
  stopTestFailover: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/stop-test-failover {}'],
  prepareFailover: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/prepare-failover {}'],
  plannedFailover: [
    { vm: 'vm:1', shutDown: false, reverse: true, start: true },
    'POST /virtual-machines/vm:1/replica/planned-failover {"shutDown":false,"reverse":true,"start":true}',
  ],
  failOverVm: [
    { vm: 'vm:1', point: 0, start: true },
    'POST /virtual-machines/vm:1/replica/failover {"point":0,"start":true}',
  ],
  cancelFailover: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/cancel-failover {}'],
  completeFailover: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/complete-failover {}'],
  startReplica: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/start {}'],
  turnOffReplica: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/turn-off {}'],
  markAsReplica: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/replica/mark {}'],
  reverseVmReplication: [
    { vm: 'vm:1', start: true },
    'POST /virtual-machines/vm:1/replica/reverse {"start":true}',
  ],
  enableReplication: [
    { vm: 'vm:1', to: null, lun: null, excludedDisks: [], start: true },
    'POST /virtual-machines/vm:1/replica/enable {"to":null,"lun":null,"excludedDisks":[],"start":true}',
  ],
  configureVmReplication: [
    { vm: 'vm:1', recoveryPoints: 4 },
    'POST /virtual-machines/vm:1/replica-settings {"recoveryPoints":4}',
  ],
  addReplicaBroker: [
    { cluster: 'cluster:1', name: 'B' },
    'POST /clusters/cluster:1/replica-broker {"name":"B"}',
  ],
  configureReplicaServer: [
    { host: 'host:1', enabled: true, lun: null },
    'POST /hosts/host:1/replica-server {"enabled":true,"lun":null}',
  ],
  configureReplication: [
    { array: 'array:1', linkMbits: 45 },
    'POST /arrays/array:1/replication-settings {"linkMbits":45}',
  ],
  resyncReplication: [{ array: 'array:1' }, 'POST /arrays/array:1/resynchronize {}'],
  writeNote: [{ vm: 'vm:1', note: 'Order 41' }, 'POST /virtual-machines/vm:1/note {"note":"Order 41"}'],
  saveNote: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/save-note {}'],
  backUpVm: [{ vm: 'vm:1' }, 'POST /virtual-machines/vm:1/back-up {}'],
  restoreVm: [
    { vm: 'vm:1', lun: null, newLunMB: null },
    'POST /virtual-machines/vm:1/restore-backup {"lun":null,"newLunMB":null}',
  ],
  addBackupStore: [{ name: 'NAS', keep: 7 }, 'POST /backup-stores {"name":"NAS","keep":7}'],
  changeBackupStore: [{ store: 'store:1', keep: 7 }, 'POST /backup-stores/store:1/settings {"keep":7}'],
  removeBackupStore: [{ store: 'store:1' }, 'POST /backup-stores/store:1/remove {}'],
  replaceHardware: [{}, 'POST /recovery/replace-hardware {}'],
  containAttack: [{}, 'POST /recovery/contain-attack {}'],
  recoverDirectory: [{}, 'POST /recovery/recover-directory {}'],
  restoreMachines: [{ vms: ['vm:1'] }, 'POST /recovery/restore-machines {"vms":["vm:1"]}'],
  installAnew: [{ vms: ['vm:1'] }, 'POST /recovery/reinstall {"vms":["vm:1"]}'],
  deleteLun: [{ lun: 'lun:2' }, 'POST /storage/luns/lun:2/delete {}'],
  moveVm: [
    { vm: 'vm:1', to: 'host:2', transfer: null, lun: null, newLunMB: null },
    'POST /virtual-machines/vm:1/move {"to":"host:2","transfer":null,"lun":null,"newLunMB":null}',
  ],
  injectFault: [
    { fault: { kind: 'nodePowerLoss', host: 'host:1' } },
    'POST /faults {"kind":"nodePowerLoss","host":"host:1"}',
  ],
  healFault: [{ fault: 'fault:1' }, 'DELETE /faults/fault:1 '],
  healEverything: [{}, 'DELETE /faults '],
  cancelJob: [{ job: 'job:1' }, 'POST /jobs/job:1/cancel {}'],
};

const ANYTHING = { job: 'job:1', fault: 'fault:1', at: 0, healed: 1 };

const wrapperFor = (apiFetch: ApiFetch) => {
  const [queries, store] = [createQueryClient(), createDatacenterStore()];
  queries.setDefaultOptions({ queries: { ...queries.getDefaultOptions().queries, retryDelay: 0 } });
  return ({ children }: { children: ReactNode }) => (
    <QueryClientProvider client={queries}>
      <ClientProvider client={{ apiFetch, view: { branch: 'main', asOf: 'live' }, run: 1 }}>
        <DatacenterProvider store={store}>{children}</DatacenterProvider>
      </ClientProvider>
    </QueryClientProvider>
  );
};

describe('actions', () => {
  it.each(Object.entries(COMMANDS) as [CommandName, [never, string]][])(
    'given %s, when it is run twice, then each is a request of its own, with its own key',
    async (name, [args, request]) => {
      const sent: string[] = [];
      const keys = new Set<string | null>();
      const apiFetch: ApiFetch = async (path, init) => {
        sent.push(`${init?.method} ${path} ${(init?.body as string | undefined) ?? ''}`);
        keys.add(new Headers(init?.headers).get('Idempotency-Key'));
        return new Response(JSON.stringify(ANYTHING));
      };
      const { result } = renderHook(() => useCommand(), { wrapper: wrapperFor(apiFetch) });
      for (let n = 0; n < 2; n += 1) await act(() => result.current.mutateAsync({ name, args }));
      expect(sent).toEqual([request, request]);
      expect(keys.size).toBe(2);
      for (const key of keys) expect(key).toMatch(/^[0-9a-f]{24}$/);
    },
  );

  it('given a question that takes long to answer, then an action is done without waiting for it', async () => {
    const apiFetch: ApiFetch = async (_, init) =>
      init?.method === 'GET' ? new Promise<never>(() => {}) : new Response(JSON.stringify(ANYTHING));
    const { result } = renderHook(() => [useCommand(), useReproduction()] as const, {
      wrapper: wrapperFor(apiFetch),
    });
    act(() => result.current[0].mutate({ name: 'startVm', args: { vm: 'vm:1' } }));
    await waitFor(() => expect(result.current[0].isSuccess).toBe(true));
  });
});

describe('questions', () => {
  const askUntilError = async (answer: () => Promise<Response>) => {
    let asked = 0;
    const apiFetch: ApiFetch = () => {
      asked += 1;
      return answer();
    };
    const { result } = renderHook(() => useReproduction(), { wrapper: wrapperFor(apiFetch) });
    await waitFor(() => expect(result.current.isError).toBe(true));
    return { asked, error: result.current.error };
  };

  it('given an API that says no, when it is asked, then it is asked once', async () => {
    const { problem: document } = problem('crashed', { detail: 'It stopped.' });
    const no = async () => new Response(JSON.stringify(document), { status: document.status });
    expect(await askUntilError(no)).toMatchObject({ asked: 1, error: { detail: 'It stopped.' } });
  });

  it('given no answer, when it is asked, then it is asked three times before that is reported', async () => {
    const none = () => Promise.reject(new TypeError('Failed to fetch'));
    expect(await askUntilError(none)).toMatchObject({ asked: 3, error: { title: 'No response' } });
  });
});
