/**
 * New hosts, networks, arrays, LUNs and servers. What is looked at most stands first in them, and every field has its
 * place from the start: in a large datacenter time goes into waiting for memory, and so an entity reaches over fewer of
 * its lines.
 */
import { usualPolicy } from '../../domain/storage/fabrics.ts';
import type {
  Host,
  HostGroup,
  Lun,
  Network,
  Nic,
  Server,
  StorageArray,
} from '../../domain/records/hardware.ts';
import { NONE } from '../kernel/list.ts';
import type { Given } from '../../domain/records/given.ts';
import type { Replication } from '../../domain/replication/replication.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Pool, PoolHardware, PoolServer } from '../../domain/pools/pool.ts';
import type { HostId } from '../../domain/ids.ts';

type HostFields = 'id' | 'name' | 'model' | 'install' | 'ramMB' | 'logicalCpus' | 'cpu' | 'fabric';

export const newHost = (
  given: Given<Host, HostFields | 'power' | 'nics' | 'mountSlots' | 'shutdownGraceMs'>,
): Host => ({
  id: given.id,
  node: given.node ?? null,
  power: given.power,
  vmms: given.vmms ?? 'running',
  pathsLost: given.pathsLost ?? 0,
  pathStallUntil: given.pathStallUntil ?? null,
  fabric: given.fabric,
  site: given.site ?? null,
  nics: given.nics,
  vms: given.vms ?? [],
  mounted: given.mounted ?? [],
  restoreSlot: given.restoreSlot ?? 0,
  cluster: given.cluster ?? null,
  goingDown: given.goingDown ?? null,
  evacuation: given.evacuation ?? null,
  guestNetwork: given.guestNetwork ?? true,
  guestLink: given.guestLink ?? true,
  cpu: given.cpu,
  cpuLacks: given.cpuLacks ?? false,
  name: given.name,
  maintenance: given.maintenance ?? null,
  shells: given.shells ?? [],
  ramMB: given.ramMB,
  pressureMB: given.pressureMB ?? 0,
  logicalCpus: given.logicalCpus,
  processorUpdate: given.processorUpdate ?? false,
  jobs: given.jobs ?? [],
  timer: given.timer ?? null,
  mpio: given.mpio ?? usualPolicy(given.fabric),
  startSlot: given.startSlot ?? 0,
  mountSlots: given.mountSlots,
  cuts: given.cuts ?? [],
  jitters: given.jitters ?? [],
  model: given.model,
  hostGroup: given.hostGroup ?? null,
  newCluster: given.newCluster ?? null,
  os: given.os ?? null,
  esx: given.esx ?? null,
  install: given.install,
  edition: given.edition ?? 'Enterprise',
  logo: given.logo ?? true,
  powerPlan: given.powerPlan ?? 'balanced',
  reserves: given.reserves ?? null,
  otherOs: given.otherOs ?? false,
  otherUpdates: given.otherUpdates ?? false,
  updateLevel: given.updateLevel ?? 0,
  shutdownGraceMs: given.shutdownGraceMs,
  shutdownGraceIsSet: given.shutdownGraceIsSet ?? false,
  speedPercent: given.speedPercent ?? undefined,
  refusesLive: given.refusesLive ?? undefined,
  ...(given.coreSavesMemory && { coreSavesMemory: true }),
  ...(typeof given.formerCluster === 'string' && { formerCluster: given.formerCluster }),
  replicaServer: given.replicaServer ?? undefined,
  ...(given.lacks && { lacks: given.lacks }),
});

export const newHostGroup = (given: Given<HostGroup, 'id' | 'name'>): HostGroup => ({
  id: given.id,
  name: given.name,
  parent: given.parent ?? null,
});

export const newNic = (given: Given<Nic, 'name' | 'purpose' | 'network'>): Nic => ({
  name: given.name,
  purpose: given.purpose,
  network: given.network,
  team: given.team ?? null,
  link: given.link ?? 'up',
  subnet: given.subnet ?? null,
  failed: given.failed ?? false,
  since: given.since ?? 0,
  ...(given.session && { session: given.session }),
});

export const newNetwork = (
  given: Given<Network, 'id' | 'name' | 'role' | 'subnet' | 'purpose'>,
): Network => ({
  id: given.id,
  name: given.name,
  role: given.role,
  subnet: given.subnet,
  purpose: given.purpose,
  ...(typeof given.gbits === 'number' && { gbits: given.gbits }),
  down: given.down ?? false,
  ...(given.switchName && { switchName: given.switchName }),
});

type ArrayFields = 'id' | 'name' | 'model' | 'disks' | 'raid' | 'writeMBs' | 'readMBs' | 'iops';

export const newArray = (given: Given<StorageArray, ArrayFields>): StorageArray => ({
  id: given.id,
  down: given.down ?? false,
  dataLost: given.dataLost ?? false,
  site: given.site ?? null,
  controllers: given.controllers ?? 2,
  controllersOut: given.controllersOut ?? [],
  persistentReservations: given.persistentReservations ?? true,
  writeMBs: given.writeMBs,
  readMBs: given.readMBs,
  iops: given.iops,
  stallUntil: given.stallUntil ?? null,
  rebuildUntil: given.rebuildUntil ?? null,
  rebuildLeftMs: given.rebuildLeftMs ?? null,
  luns: given.luns ?? [],
  autoFailback: given.autoFailback ?? true,
  name: given.name,
  model: given.model,
  disks: given.disks,
  raid: given.raid,
  replication: given.replication ?? null,
  capacityMB: given.capacityMB ?? 0,
  speedPercent: given.speedPercent ?? undefined,
  ...(given.pool && { pool: newPool(given.pool) }),
  ...(given.bare && { bare: true }),
});

export const newPoolServer = (host: HostId, drives: number): PoolServer => ({
  host,
  drives,
  out: [],
  isPresent: true,
  maintenance: null,
});

export const newPool = (given: PoolHardware & Pick<Pool, 'cluster' | 'servers' | 'spare'>): Pool => ({
  gaps: [],
  hasQuorum: true,
  healthyAt: null,
  fillMB: 0,
  at: 0,
  nextAt: null,
  ...given,
});

/** Nothing has been written since `at`. */
export const newReplication = (
  given: Given<Replication, 'to' | 'kind' | 'intervalMinutes'>,
  at: SimMs,
): Replication => ({
  to: given.to,
  kind: given.kind,
  intervalMinutes: given.intervalMinutes,
  skipped: given.skipped ?? [],
  suspended: given.suspended ?? false,
  interrupted: false,
  backlog: { at, resyncMB: 0, unsent: [] },
  resyncLookAt: null,
  takenOver: null,
});

export const newLun = (
  given: Given<Lun, 'id' | 'name' | 'array' | 'controller' | 'sizeMB' | 'letter'>,
): Lun => ({
  id: given.id,
  mountedOn: given.mountedOn ?? null,
  reservedBy: given.reservedBy ?? null,
  array: given.array,
  lost: given.lost ?? false,
  broken: given.broken ?? false,
  unreachableFrom: given.unreachableFrom ?? NONE,
  kind: given.kind ?? 'plain',
  access: given.access ?? NONE,
  controller: given.controller,
  frozen: given.frozen ?? null,
  stolen: given.stolen ?? false,
  checkMs: given.checkMs ?? 0,
  space: given.space ?? 'enough',
  vms: given.vms ?? [],
  mountedUnder: given.mountedUnder ?? null,
  growth: given.growth ?? null,
  timer: given.timer ?? null,
  cluster: given.cluster ?? null,
  name: given.name,
  usedMB: given.usedMB ?? 0,
  sizeMB: given.sizeMB,
  letter: given.letter,
  preferredController: given.preferredController ?? given.controller,
  witness: given.witness ?? false,
  backedUp: given.backedUp ?? false,
  fillMB: given.fillMB ?? 0,
  memoryWaits: given.memoryWaits ?? NONE,
  incoming: given.incoming ?? NONE,
  passThrough: given.passThrough ?? false,
  maintenance: given.maintenance ?? null,
  virtualCenter: given.virtualCenter ?? null,
  ...(given.inPool && { inPool: given.inPool }),
  replicas: given.replicas ?? undefined,
  // They come together, so that the order of the fields does not depend on when each was set.
  ...(given.diskNumber && {
    diskNumber: given.diskNumber,
    blank: given.blank ?? undefined,
    volumeNumber: given.volumeNumber ?? undefined,
  }),
});

export const newServer = (given: Given<Server, 'id' | 'name' | 'roles'>): Server => ({
  id: given.id,
  name: given.name,
  roles: given.roles,
  vm: given.vm ?? null,
  site: given.site ?? null,
  reachableAt: given.reachableAt ?? 0,
  stopped: given.stopped ?? [],
  ...(typeof given.createdAt === 'number' && { createdAt: given.createdAt }),
});
