/** Compares the warnings about a pool with the faults that `Get-HealthFault` lists for it, in both directions. */
import type { Warning } from '../../../simulation/domain/diagnosis/warnings.ts';
import { warningsIn } from '../../../simulation/engine/answers/diagnosis/warnings/warnings.ts';
import { nameIn } from '../../../simulation/engine/checks/names.ts';
import type { Engine } from '../../../simulation/engine/engine.ts';
import { faultsOf } from '../../../powershell/storage/health-faults.ts';
import type { Volume } from '../../../powershell/storage/objects.ts';

/**
 * Returns the health faults that match a warning, as type and objects. `?` marks a fault that the warning explains but
 * does not require.
 */
const standsFor = (it: Warning): [type: string, ids: readonly string[]][] => {
  if (it.kind === 'volumesLost') return [['VirtualDisks.NoRedundancy', it.luns]];
  if (it.kind === 'poolFull') return [['StoragePool.InsufficientReserveCapacity', [it.array]]];
  if (it.kind === 'drivesOut') return [['PhysicalDisk?', [it.host]]];
  if (it.kind === 'evicted') return [['Server.Down', [it.host]]];
  if (it.kind !== 'pool') return 'host' in it ? [['Server.Down?', [it.host]]] : [];
  if (it.why === 'lastCopy') return [['VirtualDisks.LastCopy', it.volumes]];
  const isOffline = it.why === 'detached' || it.why === 'noQuorum';
  return [
    [isOffline ? 'VirtualDisks.Detached' : 'VirtualDisks.NeedsRepair?', it.volumes],
    [it.why === 'stale' ? 'Server.Storage.Degraded' : 'Server.Storage.Degraded?', it.hosts],
  ];
};

export const unreportedHealthFaults = ({ world }: Engine): string[] => {
  const array = Object.values(world.arrays).find(({ pool }) => pool);
  if (!array?.pool) return [];
  // Until the cluster has quorum, there is no Health Service to query.
  const { component } = world.clusters[array.pool.cluster];
  if (component === null || world.components[component].phase.kind === 'arbitrating') return [];
  const { name, pool, luns } = array;
  const nameOf = nameIn(world) as (id: string) => string;
  // The volumes are only read, so the cast merely drops `readonly`.
  const volumes = luns.map((id) => world.luns[id] as unknown as Volume);
  const faults = faultsOf({ name, pool, volumes, nameOf })
    // A pool built without its reserve is reported by validation instead.
    .filter(({ type }) => !type.startsWith('StoragePool') || pool.fillMB > 0)
    .map(
      ({ type, object, location }) =>
        `${type.startsWith('PhysicalDisk') ? 'PhysicalDisk' : type} ${location ?? object}`,
    );
  const reported = warningsIn(world)
    .flatMap(standsFor)
    .flatMap(([type, ids]) => ids.map((id) => `${type} ${nameOf(id)}`));
  return [
    ...faults
      .filter((fault) => !reported.some((it) => it.replace('?', '') === fault))
      .map((fault) => `a health fault is not in the diagnosis: ${fault}`),
    ...reported
      .filter((it) => !it.includes('?') && !faults.includes(it))
      .map((it) => `a warning has no health fault: ${it}`),
  ];
};
