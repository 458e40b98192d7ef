/** Planted bugs in storage, time and the cluster database. */
import type { QueueEntry } from '../../../simulation/engine/kernel/world.ts';
import type { Ctx } from '../../../simulation/engine/kernel/context.ts';
import { always, idle } from '../switches/off.ts';
import { aMinute, after, breach, type Breach, first, inject, lose, runAction } from './breach.ts';
import { poolScenario } from '../../datacenters/pool-files.ts';
import { productDatacenter } from '../../datacenters/product-datacenters.ts';

const apart = () => (vms: unknown) => new Map((vms as { name: string }[]).map(({ name }) => [name, name]));

export const STORAGE_BREACHES: readonly Breach[] = [
  breach(
    'I-02',
    'a reservation is taken only from nobody',
    ['hardware/lun.ts', 'reserve'],
    (real) => (ctx, id, host) => {
      if ((ctx as Ctx).world.luns[id as string]!.reservedBy === null) real(ctx, id, host);
    },
    first(lose(1), aMinute),
    { quorumModel: 'NM' },
  ),
  breach(
    'I-03',
    'a machine of a host alone runs on without its disk',
    ['hyperv/power.ts', 'loseLocalLun'],
    idle,
    first(inject({ kind: 'hostStorageLoss', host: 'host:1' }), aMinute, aMinute),
    { vm: () => ({ highlyAvailable: false }) },
  ),
  breach(
    'I-40',
    'a lost site keeps its power',
    ['faults/site-power-loss.ts', 'cutPower'],
    idle,
    inject({ kind: 'siteLoss', site: 'site:1' }),
    {
      but: (scenario) => {
        scenario.sites = [{ name: 'A', fileServers: [] }];
        for (const thing of [...scenario.hosts, ...scenario.arrays]) thing.site = 'A';
      },
    },
  ),
  breach(
    'I-25',
    'something is put down twice',
    ['kernel/queue.ts', 'push'],
    (real) => (heap, due, place) => {
      real(heap, due, place);
      if ((due as QueueEntry).rule === 'cluster.heartbeatLost') real(heap, due, place);
    },
    first(after(500), lose(1), aMinute),
  ),
  breach(
    'I-27',
    'a machine starts without room for its memory',
    ['hardware/lun-space.ts', 'freeSpaceMB'],
    always(1_000_000),
    first(
      inject({ kind: 'lunFill', lun: 'lun:2', freeMB: 1_000 }),
      runAction('startVm', { vm: 'vm:1' }),
      aMinute,
    ),
    { vm: () => ({ state: 'off' }) },
  ),
  breach(
    'I-27',
    'a disk is added without room for it',
    ['manage/machines/disks.ts', 'checkSpaceOnLun'],
    always(null),
    first(
      runAction('addDisk', {
        vm: 'vm:1',
        disk: 'Data',
        type: 'fixed',
        sizeMB: 100_000,
        place: null,
        lun: null,
      }),
    ),
    { vm: () => ({ state: 'off' }) },
  ),
  breach(
    'I-27',
    'a place is given twice',
    ['../domain/machines/disk-slots.ts', 'slotOccupant'],
    always(undefined),
    first(
      ...['Data', 'Logs'].flatMap((disk) => [
        runAction('addDisk', { vm: 'vm:1', disk, type: 'dynamic', sizeMB: 64, place: 'SCSI 0:0', lun: null }),
        aMinute,
      ]),
    ),
    { vm: () => ({ state: 'off' }) },
  ),
  breach(
    'I-28',
    'every machine has a group of its own',
    ['../domain/storage/lun-sharing.ts', 'groupLeaders'],
    apart,
    aMinute,
    { vm: () => ({ luns: ['LUN01'], on: 'NODE1', diskMB: 10_240 }) },
  ),
  breach(
    'I-29',
    'every machine has a group of its own',
    ['../domain/storage/lun-sharing.ts', 'groupLeaders'],
    apart,
    aMinute,
    {
      vm: () => ({ on: 'NODE1' }),
      but: ({ arrays }) => {
        arrays[0]!.luns.at(-1)!.mountedUnder = 'LUN01';
      },
    },
  ),
  breach(
    'I-33',
    'draws depend on what was drawn before in this process',
    ['kernel/random.ts', 'keyedRandom'],
    (real) => {
      let drawn = 0;
      return (seed, concern, id) => real(seed, concern, id, drawn++);
    },
    first(lose(1), (run, { goesOneWay }) => void run.note(...goesOneWay(run.engine))),
    { randomizeOwners: true, vmsPerNode: 3 },
  ),
  breach(
    'I-37',
    'a memory file keeps waiting when there is space again',
    ['hyperv/memory-file.ts', 'extendWaitingFiles'],
    idle,
    first(
      inject({ kind: 'lunFill', lun: 'lun:2', freeMB: 3_000 }),
      runAction('startVm', { vm: 'vm:1' }),
      after(600_000),
      runAction('healEverything', {}),
    ),
    {
      os: '2008R2',
      vm: () => ({
        state: 'off',
        ramMB: 1_024,
        dynamicMemory: { maximumMB: 8_192, bufferPercent: 20, weight: 5_000, demandMB: 4_000 },
      }),
    },
  ),
  breach(
    'I-36',
    'nobody asks the witness share for the newest database',
    ['cluster/quorum/database.ts', 'isDatabaseStale'],
    always(false),
    first(
      runAction('shutDownHost', { host: 'host:2' }),
      aMinute,
      runAction('pauseNode', { host: 'host:1' }),
      runAction('shutDownHost', { host: 'host:1' }),
      aMinute,
      runAction('startHost', { host: 'host:2' }),
      aMinute,
      aMinute,
      aMinute,
      aMinute,
    ),
    { nodes: 2, vmsPerNode: 0, quorumModel: 'NFSM' },
  ),
  breach(
    'I-41',
    'a pool does not notice that a server has gone',
    ['manage/pools/servers.ts', 'updateServers'],
    () => () => undefined,
    lose(2),
    { but: (scenario) => void Object.assign(scenario, poolScenario({ servers: 3 })) },
  ),
  breach(
    'I-42',
    'a replica that is paused keeps its share of the link',
    ['manage/replica/sharing.ts', 'sendRatesOf'],
    always({ get: () => 1 }),
    first(runAction('suspendVmReplication', { vm: 'vm:1' }), aMinute),
    { but: (scenario) => void Object.assign(scenario, productDatacenter('replica')) },
  ),
  breach(
    'I-43',
    'the indexes are not told of a migration',
    ['kernel/indexes.ts', 'noteForIndexes'],
    (real) => (indexes, kind, id) => (kind === 'migrations' ? undefined : real(indexes, kind, id)),
    runAction('evacuateNode', { host: 'host:1' }),
    { but: (scenario) => void Object.assign(scenario, productDatacenter('replica')) },
  ),
];
