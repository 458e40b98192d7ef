/** The effects of active faults on storage, for the list of problems. */
import { spaceLeftText } from '../../../simulation/domain/diagnosis/reserve-text.ts';
import type { CloudFaults } from '../../../simulation/domain/faults/cloud-faults.ts';
import type { StorageFaults } from '../../../simulation/domain/faults/storage-faults.ts';
import type { ArrayId, ClusterId, HostId, VmId } from '../../../simulation/domain/ids.ts';
import { checkpointGrowthText } from '../../../simulation/domain/machines/checkpoint-growth.ts';
import type { Lun } from '../../../simulation/domain/records/hardware.ts';
import { witnessName } from '../../../simulation/domain/clusters/quorum.ts';
import { storagePaths } from '../../store/selectors/storage/storage-paths.ts';
import { formatDuration, formatQuantity, formatMB } from '../../../lib/format/format.ts';
import type { ProblemContext, FaultEffect, FaultEffects } from './problem.ts';
import type { PoolFaults } from '../../../simulation/domain/faults/pool-faults.ts';
import { withDetail } from '../../../simulation/domain/diagnosis/predicate.ts';
import { WITNESS_FAULTS } from '../../../simulation/domain/clusters/witness-faults.ts';
import { machinesText, verbsFor, sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { waitingLogsOn } from '../../../simulation/domain/replica/replica.ts';

const pathsText = ({ tables }: ProblemContext, host: HostId): FaultEffect => {
  // A host that is not running has no paths to count.
  if (tables.hosts.get(host)?.power.kind !== 'on')
    return { severity: 'warning', text: 'has a failed storage path' };
  const { up, of } = storagePaths(tables.hosts.get(host));
  return up === 0
    ? { severity: 'serious', text: 'has no working storage path' }
    : { severity: 'warning', text: `has lost ${of - up} of ${formatQuantity(of, 'storage path')}` };
};

/**
 * Describes a LUN that is short of space. Machines stay paused after space is freed, so only the diagnosis knows
 * whether the LUN still blocks them.
 */
export const spaceEffect = (
  lun: Lun,
  { diagnosis, tables }: Pick<ProblemContext, 'diagnosis' | 'tables'>,
): FaultEffect => {
  const text = spaceLeftText(lun);
  const paused = diagnosis.machines.flatMap((it) =>
    it.blocker.kind === 'lunFull' && it.blocker.lun === lun.id ? it.vms : [],
  );
  const logs = waitingLogsOn(lun, (vm) => tables.vms.get(vm)?.replica);
  const named = (some: VmId[]) => machinesText(some, { nameOf: nameOfIn(tables) });
  const reason = sentences(
    logs.megabytes > 0 &&
      `Unsent replication logs of ${named(logs.vms)} take ${formatMB(logs.megabytes)} of the volume.`,
    checkpointGrowthText(lun, (vm) => tables.vms.get(vm)),
  );
  return {
    ...(paused.length > 0
      ? {
          severity: 'serious',
          ...withDetail(text, `${named(paused)} ${verbsFor(paused.length, {}).is} paused`),
        }
      : { severity: 'warning', text }),
    ...(reason !== '' && { reason }),
  };
};

/** A witness fault outlasts a change to another kind of witness, but then has no effect. */
const ofWitness =
  (text: string) =>
  ({ kind, cluster }: { kind: string; cluster: ClusterId }, { tables }: ProblemContext): FaultEffect | null =>
    WITNESS_FAULTS[tables.clusters.get(cluster)?.quorumModel ?? 'NM'] === kind
      ? { severity: 'warning', text }
      : null;

const hasOnlyBackups = ({ arrays, luns, vms }: ProblemContext['tables'], id: ArrayId): boolean =>
  (arrays.get(id)!.replication?.suspended !== false || arrays.get(id)!.replication!.backlog.resyncMB > 0) &&
  arrays.get(id)!.luns.some((lun) => luns.get(lun)?.vms.some((vm) => vms.get(vm)?.lastBackup));

export const storageEffects: FaultEffects<StorageFaults & CloudFaults & PoolFaults> = {
  storagePathLoss: ({ host }, context) => pathsText(context, host),
  lunPathLoss: ({ lun }, { nameOf }) => ({ severity: 'warning', text: `cannot reach ${nameOf(lun)}` }),
  controllerFailover: ({ array, controller }, { tables }) =>
    tables.arrays.get(array)?.controllersOut.length === tables.arrays.get(array)?.controllers
      ? { severity: 'serious', ...withDetail('has no working controller', 'no host can reach its LUNs') }
      : {
          severity: 'warning',
          ...(tables.arrays.get(array)?.down
            ? { text: `has lost controller ${controller}` }
            : withDetail(`has lost controller ${controller}`, 'its LUNs depend on the remaining controller')),
        },
  diskFailure: ({ array }, { tables }) =>
    tables.arrays.get(array)?.dataLost
      ? null
      : {
          severity: 'warning',
          text: tables.arrays.get(array)?.down
            ? 'has a failed disk'
            : 'is slower than usual while it rebuilds a failed disk',
        },
  secondDiskFailure: ({ array }, { tables }) =>
    tables.arrays.get(array)?.dataLost
      ? {
          severity: 'serious',
          ...withDetail('has lost its LUNs', 'two disks failed'),
          ...(hasOnlyBackups(tables, array) && {
            reason: 'Restoring them loses the work since the last backups.',
          }),
        }
      : { severity: 'warning', text: 'has lost a second disk, but no data' },
  driveFailure: ({ host }, { tables }) => {
    const { length } = [...tables.faults.values()].filter(
      ({ fault }) => fault.kind === 'driveFailure' && fault.host === host,
    );
    return { severity: 'warning', text: length > 1 ? `has ${length} failed drives` : 'has a failed drive' };
  },
  cloudKeyChanged: ofWitness('has an outdated key for its cloud witness'),
  witnessShareDown: ofWitness('cannot reach its file share witness'),
  witnessSlow: ({ cluster, answerMs }, { tables }) => {
    const model = tables.clusters.get(cluster)?.quorumModel ?? 'NM';
    if (model === 'NM') return null;
    return {
      severity: 'warning',
      text: `has a ${witnessName(model)} that takes ${formatDuration(answerMs)} to respond`,
    };
  },
  lunFill: ({ lun: id, freeMB }, { tables, diagnosis }) => {
    const lun = tables.luns.get(id);
    if (!lun) return null;
    // The free space of an inaccessible disk cannot be read.
    if (lun.broken || lun.lost || tables.arrays.get(lun.array)?.down) return null;
    // The LUN has been extended, or other files were deleted.
    if (lun.space === 'enough' && lun.sizeMB - lun.usedMB > freeMB) return null;
    // A name such as Witness or Spare does not show that it is a LUN.
    return {
      ...spaceEffect(lun, { diagnosis, tables }),
      ...(!/lun|volume|csv/i.test(lun.name) && { name: `The LUN ${lun.name}` }),
    };
  },
  witnessDiskFail: ({ cluster }, { tables }) => {
    const lun = [...tables.luns.values()].find((it) => it.broken && it.cluster === cluster);
    const witness = tables.clusters.get(cluster)?.witness;
    const disk = witness && tables.resources.get(witness)?.lun;
    const isWitness = disk && tables.luns.get(disk)?.broken;
    return {
      severity: 'warning',
      text: isWitness || !lun ? 'has a failed witness disk' : `has a failed disk, ${lun.name}`,
    };
  },
};
