/** Builds the LUNs of a cluster from the volumes in the files, each large enough for its virtual machines. */
import type { AssumptionTopic } from '../../../../simulation/domain/import/assumptions.ts';
import type { FreeNames } from '../../../../simulation/domain/text/free-names.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { formatMB } from '../../../../lib/format/format.ts';
import type { InventoryVolume } from '../inventory.ts';
import { isLocalVolume } from './blockers.ts';
import { MAX_SIZES, type ConversionContext, type ConvertedMachine } from './machines.ts';
import { clampToInteger } from './notes.ts';
import { aboutOf, type DatacenterPart } from './parts.ts';
import type { ConvertedHost, PlacedMachine } from './placement.ts';
import { poolOf, type PoolKind } from './pool.ts';

type Kind = 'plain' | 'csv' | 'smb' | 'cluster-file-system';
type Lun = {
  name: string;
  kind: Kind;
  source: InventoryVolume | undefined;
  neededMB: number;
  inside?: ConvertedHost;
};

/** `source`: the inventory volume that the LUN represents. `inside`: the stand-alone host whose local disks hold it. */
export type ConvertedLun = {
  lun: { name: string; sizeMB: number; kind?: Kind };
  source?: InventoryVolume | undefined;
  pool?: PoolKind | null;
  inside?: ConvertedHost | undefined;
};

const MAX_PER_MACHINE = 16;
/** Volumes beyond this number share the assumed LUNs, so that an array has room for its other LUNs. */
const MAX_NAMED = 2_000;
/** Data beyond this size goes to another LUN, so that a LUN and its free space stay below 64 TB. */
const FULL_MB = MAX_SIZES.diskMB + MAX_SIZES.memoryMB;
const LARGEST_LUN_MB = 64 * 1_024 * 1_024;
/** Below this, the simulation soon warns of low space. */
const MIN_FREE_MB = 4_096;

const NOT_SIMULATED: Partial<
  Record<NonNullable<InventoryVolume['kind']>, [text: string, topic: AssumptionTopic]>
> = {
  nfs: ['NFS', 'nfs'],
  vvol: ['Virtual Volumes', 'volumes'],
  disk: ['a cluster disk', 'volumes'],
  drive: ['a cluster disk', 'volumes'],
};

/** Returns the size of a machine's memory file. With Dynamic Memory, the file grows with demand during the day. */
const memoryFileMB = ({ presentMB, dynamicMemory }: ConvertedMachine): number =>
  dynamicMemory ? clampToInteger(3 * dynamicMemory.demandMB, presentMB, dynamicMemory.maximumMB) : presentMB;

export class Storage {
  readonly #part: DatacenterPart;
  readonly #context: ConversionContext;
  readonly #names: FreeNames;
  /** The LUNs being filled, keyed by volume, or by host for machines that are not clustered. */
  readonly #open = new Map<string, Lun>();
  readonly #luns: Lun[] = [];
  #turn = 0;

  constructor(part: DatacenterPart, context: ConversionContext, names: FreeNames) {
    this.#part = part;
    this.#context = context;
    this.#names = names;
  }

  /** Spreads a machine's disks evenly over its volumes, and returns its disk fields. */
  store(placed: PlacedMachine) {
    const { machine } = placed;
    const volumes = this.#volumesOf(placed);
    const diskMB = Math.max(machine.diskMB, volumes.length);
    const isThin = machine.usedDiskMB < machine.diskMB;
    const usedMB = isThin
      ? Math.floor(machine.usedDiskMB / volumes.length)
      : Math.ceil(diskMB / volumes.length);
    const luns = volumes.map((volume, i) =>
      this.#lunFor(volume, placed, usedMB + (i === 0 ? memoryFileMB(machine) : 0)),
    );
    return { diskMB, luns, ...(isThin && { disks: luns.map(() => ({ type: 'dynamic', usedMB })) }) };
  }

  /** Returns the LUN for a replica, with room to start it: a shared volume that has the space, or the disks of a single host. */
  storeReplica(machine: ConvertedMachine, on: ConvertedHost): string {
    const { isCluster } = this.#part;
    const neededMB = machine.usedDiskMB + memoryFileMB(machine);
    const hasCapacity = (it: Lun) =>
      it.neededMB + neededMB + MIN_FREE_MB <= Math.min(FULL_MB, it.source?.sizeMB ?? Infinity);
    const key = `replicas ${on.name}`;
    let lun = isCluster ? this.#luns.find((it) => it.kind === 'csv' && hasCapacity(it)) : this.#open.get(key);
    if (lun === undefined || !hasCapacity(lun)) {
      const name = this.#names.take(isCluster ? 'Replicas' : `${on.name} replicas`);
      lun = { name, kind: isCluster ? 'csv' : 'plain', source: undefined, neededMB: 0 };
      this.#open.set(key, lun);
      this.#luns.push(lun);
    }
    lun.neededMB += neededMB;
    return lun.name;
  }

  /** Call once, after all virtual machines are stored. */
  luns(): ConvertedLun[] {
    const hasPool = this.#luns.some(({ kind, source }) => kind !== 'plain' && poolOf(this.#part, source));
    const pools = this.#luns.map(({ kind, source }) =>
      kind === 'plain' ? null : poolOf(this.#part, source),
    );
    // In a cluster with a pool, local drives join the pool, so that they do not create an array.
    const ofLocal = hasPool ? pools.find(Boolean)! : null;
    return this.#luns.map((lun, i) => ({
      lun: { name: lun.name, sizeMB: this.#sizeOf(lun), kind: lun.kind },
      source: lun.source,
      inside: lun.inside,
      pool: lun.kind === 'plain' ? ofLocal : pools[i],
    }));
  }

  /**
   * Returns a machine's volumes; a number denotes an assumed volume. A machine that is not clustered has only its
   * host's LUN.
   */
  #volumesOf({ machine }: PlacedMachine): (string | number)[] {
    const { notes, settings } = this.#context;
    if (!machine.isClustered) return [0];
    const all = [...new Set(machine.source.volumes)].filter((name) => !isLocalVolume(name, this.#context));
    const isKnown = (name: string) => this.#open.size < MAX_NAMED || this.#open.has(`named ${name}`);
    const volumes = all.filter(isKnown).slice(0, MAX_PER_MACHINE);
    if (volumes.length < all.length)
      notes.find('setting', `${machine.name}, volumes: ${volumes.length || 1} instead of ${all.length}`);
    if (volumes.length > 0) return volumes;
    notes.assume('volumes', aboutOf(this.#part), ['volumes']);
    return [this.#turn++ % settings.volumes];
  }

  #lunFor(volume: string | number, { machine, on }: PlacedMachine, neededMB: number): string {
    const isNamed = typeof volume === 'string';
    const { volumes } = machine.source;
    const isInside = !this.#part.isCluster && volumes.some((name) => isLocalVolume(name, this.#context));
    const key = !machine.isClustered
      ? `${isInside ? 'inside' : 'host'} ${on.name}`
      : isNamed
        ? `named ${volume}`
        : `assumed ${volume}`;
    let lun = this.#open.get(key);
    if (lun === undefined || lun.neededMB + neededMB > FULL_MB) {
      const title = !machine.isClustered ? `${on.name} disks` : isNamed ? volume : `Volume${volume + 1}`;
      const source = isNamed ? this.#context.volumes.get(volume) : undefined;
      const kind = machine.isClustered ? this.#sharedKind(source) : isInside ? 'plain' : this.#localKind();
      lun = { name: this.#names.take(title), kind, source, neededMB: 0, ...(isInside && { inside: on }) };
      this.#open.set(key, lun);
      this.#luns.push(lun);
    }
    lun.neededMB += neededMB;
    return lun.name;
  }

  #localKind(): Kind {
    this.#context.notes.assume('local-storage', aboutOf(this.#part));
    return 'plain';
  }

  #sharedKind(source: InventoryVolume | undefined): Kind {
    const [{ os, name }, { notes }] = [this.#part, this.#context];
    const other = source?.kind && NOT_SIMULATED[source.kind];
    if (other) {
      notes.find('volume-kind', `${source.name}: ${other[0]}`);
      notes.assume(other[1], { cluster: name });
    }
    if (source?.kind === 'smb') notes.assume('smb', { cluster: name });
    if (source?.kind === 'smb' && can(os, 'smbStorage')) return 'smb';
    if (can(os, 'sharedVolumes')) return 'csv';
    notes.find(
      'setting',
      `${source?.name ?? name}: a third-party cluster file system instead of a Cluster Shared Volume`,
    );
    return 'cluster-file-system';
  }

  #sizeOf({ name, source, neededMB }: Lun): number {
    // A vSAN's capacity is the raw size of its drives, before any copies, so it is ignored.
    const sourceMB = source?.kind === 'vsan' ? null : (source?.sizeMB ?? null);
    if (sourceMB !== null && sourceMB >= neededMB + MIN_FREE_MB) return Math.min(sourceMB, LARGEST_LUN_MB);
    const sizeMB = Math.ceil((neededMB * 1.25 + MIN_FREE_MB) / 1_024) * 1_024;
    if (sourceMB !== null)
      this.#context.notes.find(
        'volume-grown',
        `${name}: ${formatMB(sizeMB)} instead of ${formatMB(sourceMB)}`,
      );
    return sizeMB;
  }
}
