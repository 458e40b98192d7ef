/** The cmdlets for Storage Spaces Direct. The local disks of a host are not simulated, so they all need a pool. */
import { jobsOf } from '../../simulation/domain/pools/states.ts';
import { clusterObjectNotFound, runningCluster, type ClusterCall } from '../cluster/items.ts';
import { Cluster as CimSession } from '../cluster/parameters.ts';
import { clusterIn } from '../cluster/scope.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, type DatacenterCommand } from '../connection/definitions.ts';
import { needs } from '../connection/versions.ts';
import { NotSimulated } from '../language/errors.ts';
import type { PsObject } from '../language/object-type.ts';
import { hasWildcard, wildcard } from '../language/wildcard.ts';
import { faultsOf, HEALTH_FAULT } from './health-faults.ts';
import {
  driveName,
  MODULE,
  PHYSICAL_DISK,
  POOL,
  SCALE_UNIT,
  STORAGE_JOB,
  VIRTUAL_DISK,
  type DriveItem,
  type PoolItem,
  type ServerItem,
  type Volume,
} from './objects.ts';

const ONLY_POOLS = 'This cmdlet is simulated only for Storage Spaces Direct';

const requires = async (_: unknown, c: Connection): Promise<void> => {
  if ((await c.list('arrays')).every(({ pool }) => !pool))
    throw new NotSimulated(`${ONLY_POOLS}, and this datacenter has no pool.`);
};

type Scope = { CimSession: string | undefined; StoragePool?: PsObject | undefined };

const poolIn = async (call: ClusterCall, { CimSession: Cluster, StoragePool }: Scope): Promise<PoolItem> => {
  const c = call.context;
  const piped = StoragePool && (StoragePool.data as PoolItem).pool.cluster;
  const name = piped ? (await c.table('clusters')).get(piped)?.name : Cluster;
  const cluster = await runningCluster(c, await clusterIn(call, { Cluster: name }));
  const array = (await c.list('arrays')).find(({ pool }) => pool?.cluster === cluster.id);
  if (!array) throw new NotSimulated(`${ONLY_POOLS}, and ${cluster.name} has no pool.`);
  const hosts = await c.table('hosts');
  return {
    name: array.name,
    pool: array.pool!,
    volumes: (await c.list('luns')).filter((lun) => lun.array === array.id) as Volume[],
    nameOf: (host) => hosts.get(host)?.name ?? host,
  };
};

const matching = <T>(
  all: readonly T[],
  nameOf: (one: T) => string,
  names: readonly string[] = ['*'],
): T[] => {
  const missing = names.find((name) => !hasWildcard(name) && !all.some((one) => wildcard(name)(nameOf(one))));
  if (missing !== undefined)
    throw clusterObjectNotFound(`No object was found with the name '${missing}'.`, missing);
  return all.filter((one) => names.some((name) => wildcard(name)(nameOf(one))));
};

const FriendlyName = { type: 'string', list: true, position: 0, help: 'May have wildcards.' } as const;
const StoragePool = { type: 'object', accepts: [POOL], pipeline: 'value' } as const;

const volumesIn = async (
  call: ClusterCall,
  args: Scope & { FriendlyName: readonly string[] | undefined },
) => {
  const of = await poolIn(call, args);
  return matching(of.volumes, ({ name }) => name, args.FriendlyName).map((volume) => ({ of, volume }));
};

const drivesOf = (of: PoolItem): DriveItem[] =>
  of.pool.servers.flatMap((server) =>
    [server.drives, of.pool.cacheDrives].flatMap((length, kind) =>
      Array.from({ length }, (_, i) => ({ of, server, drive: i + 1, isCache: kind === 1 })),
    ),
  );

const maintenance = (verb: 'Enable' | 'Disable', summary: string) =>
  cmdlet({
    name: `${verb}-StorageMaintenanceMode`,
    module: MODULE,
    summary,
    example: `Get-StorageFaultDomain -Type StorageScaleUnit | Where-Object FriendlyName -eq HVNODE02 | ${verb}-StorageMaintenanceMode`,
    parameters: {
      InputObject: { type: 'object', accepts: [SCALE_UNIT], pipeline: 'value', position: 0, mandatory: true },
      CimSession,
    },
    changes: 'labOnly',
    outputs: [],
    run: async ({ InputObject }, call) => {
      const {
        of,
        server: { host },
      } = InputObject.data as ServerItem;
      const action = verb === 'Enable' ? 'startStorageMaintenance' : 'stopStorageMaintenance';
      if (await call.shouldProcess(of.nameOf(host))) await call.context.act(action, { host });
    },
  });

export const STORAGE_COMMANDS: readonly DatacenterCommand[] = [
  cmdlet({
    name: 'Get-StoragePool',
    module: MODULE,
    summary: 'Gets the pool of Storage Spaces Direct. The primordial pool is not simulated.',
    example: 'Get-StoragePool -IsPrimordial $false',
    parameters: { FriendlyName, IsPrimordial: { type: 'boolean' }, CimSession },
    outputs: [POOL],
    run: async (args, call) => {
      if (args.IsPrimordial) throw new NotSimulated('The primordial pool is not simulated.');
      return matching([await poolIn(call, args)], ({ name }) => name, args.FriendlyName).map((it) =>
        POOL.of(it),
      );
    },
  }),
  cmdlet({
    name: 'Update-StoragePool',
    module: MODULE,
    summary:
      'Gives the pool the version of the functional level, for good. Asks first, unless -Confirm:$false is given.',
    example: 'Get-StoragePool -IsPrimordial $false | Update-StoragePool -WhatIf',
    parameters: { FriendlyName, InputObject: StoragePool, CimSession },
    changes: 'asks',
    outputs: [],
    run: async ({ InputObject, ...args }, call) => {
      const found = await poolIn(call, { ...args, StoragePool: InputObject });
      for (const { name, pool } of matching([found], (it) => it.name, args.FriendlyName))
        if (await call.shouldProcess(name))
          await call.context.run('updateStoragePool', { cluster: pool.cluster });
    },
  }),
  cmdlet({
    name: 'Get-VirtualDisk',
    module: MODULE,
    summary: 'Gets the volumes of a pool with their health.',
    example: 'Get-VirtualDisk | Where-Object HealthStatus -ne Healthy',
    parameters: { FriendlyName, StoragePool, CimSession },
    outputs: [VIRTUAL_DISK],
    run: async (args, call) => (await volumesIn(call, args)).map((it) => VIRTUAL_DISK.of(it)),
  }),
  cmdlet({
    name: 'Repair-VirtualDisk',
    module: MODULE,
    summary: 'Changes nothing, because a pool starts every possible repair automatically.',
    example: 'Repair-VirtualDisk Volume1',
    parameters: {
      FriendlyName,
      InputObject: { type: 'object', accepts: [VIRTUAL_DISK], pipeline: 'value' },
      AsJob: { type: 'switch' },
      CimSession,
    },
    outputs: [],
    run: async (args, call) => {
      if (!args.InputObject) await volumesIn(call, args);
      await call.warning(
        'Repairs start automatically here, and this command does not wait. See Get-StorageJob.',
      );
    },
  }),
  cmdlet({
    name: 'Get-PhysicalDisk',
    module: MODULE,
    summary: 'Gets the drives of a pool. Their serial numbers name their servers.',
    example: 'Get-PhysicalDisk | Where-Object OperationalStatus -ne OK',
    parameters: { FriendlyName, StoragePool, CimSession },
    outputs: [PHYSICAL_DISK],
    run: async (args, call) =>
      matching(drivesOf(await poolIn(call, args)), driveName, args.FriendlyName).map((it) =>
        PHYSICAL_DISK.of(it),
      ),
  }),
  cmdlet({
    name: 'Get-StorageJob',
    module: MODULE,
    summary: 'Gets the repairs of a pool. Do not restart a server while there is one.',
    example: 'while (Get-StorageJob) { Start-Sleep 10 }',
    parameters: { Name: FriendlyName, CimSession },
    outputs: [STORAGE_JOB],
    run: async (args, call) => {
      const [{ pool, volumes }, now] = [await poolIn(call, args), await call.context.now()];
      const jobs = jobsOf(pool, now).map((job) => ({
        ...job,
        name: `${volumes.find(({ id }) => id === job.lun)!.name}-Repair`,
        elapsedMs:
          now - Math.min(...pool.gaps.filter(({ lun }) => lun === job.lun).map(({ since }) => since)),
      }));
      return matching(jobs, ({ name }) => name, args.Name).map((job) => STORAGE_JOB.of(job));
    },
  }),
  cmdlet({
    name: 'Get-HealthFault',
    module: 'FailoverClusters',
    summary: 'Gets what the Health Service reports about a pool, its servers, drives and volumes.',
    example: 'Get-HealthFault',
    parameters: { CimSession },
    outputs: [HEALTH_FAULT],
    run: async (args, call) => {
      needs('Get-HealthFault', 'healthFaults', await clusterIn(call, { Cluster: args.CimSession }));
      return faultsOf(await poolIn(call, args)).map((fault) => HEALTH_FAULT.of(fault));
    },
  }),
  cmdlet({
    name: 'Get-StorageFaultDomain',
    module: MODULE,
    summary: 'Gets the servers of a pool, for storage maintenance mode.',
    example: 'Get-StorageFaultDomain -Type StorageScaleUnit',
    parameters: { Type: { type: 'string', values: ['StorageScaleUnit'], mandatory: true }, CimSession },
    outputs: [SCALE_UNIT],
    run: async (args, call) => {
      const of = await poolIn(call, args);
      return of.pool.servers.map((server) => SCALE_UNIT.of({ of, server }));
    },
  }),
  maintenance('Enable', 'Stops the use of the drives of a server, which then become stale.'),
  maintenance('Disable', 'Lets the drives of a server catch up. Get-StorageJob shows the progress.'),
].map((it) => ({ ...it, requires }));
