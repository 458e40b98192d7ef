/** New virtual machines, and what belongs to them: disks, checkpoints, outages, migrations. */
import { nextPingAt } from '../../domain/connect/pings.ts';
import { isBooted } from '../../domain/hosts/ping.ts';
import type { Checkpoint, Migration, Outage, Vm, VmDisk } from '../../domain/records/virtual-machines.ts';
import { integrationOf } from '../../domain/machines/integration.ts';
import { USUAL_CHANGES_MB } from '../../domain/machines/virtual-disks.ts';
import type { Given } from '../../domain/records/given.ts';

type VmFields = 'id' | 'name' | 'guest' | 'app' | 'ramMB' | 'usedMB' | 'vcpus' | 'luns' | 'diskMB' | 'disks';

export const newVm = (
  given: Given<Vm, VmFields | 'phase' | 'lastHost' | 'startedOn' | 'offlineAction'>,
): Vm => ({
  id: given.id,
  phase: given.phase,
  timer: given.timer ?? null,
  lastHost: given.lastHost,
  group: given.group ?? null,
  resource: given.resource ?? null,
  migration: given.migration ?? null,
  job: given.job ?? null,
  outage: given.outage ?? null,
  lastFact: given.lastFact ?? 0,
  luns: given.luns,
  guestCluster: given.guestCluster ?? null,
  esx: given.esx ?? null,
  dynamicMemory: given.dynamicMemory ?? null,
  usedMB: given.usedMB,
  ramMB: given.ramMB,
  frozenSince: given.frozenSince ?? null,
  connected: given.connected ?? true,
  bootedAt: given.bootedAt ?? null,
  ranMs: given.ranMs ?? 0,
  pingChanges: given.pingChanges ?? (isBooted(given.phase) ? [] : [nextPingAt(given.phase.since)]),
  note: given.note ?? undefined,
  subnet: given.subnet ?? null,
  adapters: given.adapters ?? null,
  dvd: given.dvd ?? null,
  fileWork: given.fileWork ?? null,
  move: given.move ?? null,
  queued: given.queued ?? undefined,
  backupWork: given.backupWork ?? null,
  checkpoint: given.checkpoint ?? null,
  disks: given.disks,
  checkHeartbeat: given.checkHeartbeat ?? false,
  integration: given.integration ?? integrationOf(true),
  integrationServices: given.integrationServices ?? true,
  offlineAction: given.offlineAction,
  pastOutages: given.pastOutages ?? [],
  cpuUses: given.cpuUses ?? true,
  startedOn: given.startedOn,
  name: given.name,
  app: given.app,
  load: given.load ?? null,
  surge: given.surge ?? null,
  guest: given.guest,
  heldMB: given.heldMB ?? null,
  memoryFileMB: given.memoryFileMB ?? null,
  memoryFileGrows: given.memoryFileGrows ?? true,
  vcpus: given.vcpus,
  ...(given.generation && { generation: given.generation }),
  configurationVersion: given.configurationVersion ?? undefined,
  liveMigration: given.liveMigration ?? undefined,
  replica: given.replica ?? undefined,
  testOf: given.testOf ?? undefined,
  diskMB: given.diskMB,
  checkpoints: given.checkpoints ?? [],
  changesMBh: given.changesMBh ?? USUAL_CHANGES_MB,
  lastBackup: given.lastBackup ?? null,
  lastRestore: given.lastRestore ?? null,
  silentSince: given.silentSince ?? null,
  cpuCompatibility: given.cpuCompatibility ?? false,
  clockBehindMs: given.clockBehindMs ?? 0,
  startsWithHost: given.startsWithHost ?? false,
  startsIfRunning: given.startsIfRunning ?? false,
  wasRunning: given.wasRunning ?? false,
  startDelayMs: given.startDelayMs ?? 0,
  memoryLost: given.memoryLost ?? false,
  coldBootAt: given.coldBootAt ?? null,
  stopErrorAt: given.stopErrorAt ?? null,
});

/** The system disk has neither name nor place, and goes without these fields. */
export const newDisk = ({ name, place, ...given }: Given<VmDisk, 'lun' | 'type' | 'sizeMB'>): VmDisk => ({
  lun: given.lun,
  ...(name ? { name } : {}),
  ...(place ? { place } : {}),
  type: given.type,
  sizeMB: given.sizeMB,
  usedMB: given.usedMB ?? given.sizeMB,
  growMBh: given.growMBh ?? 0,
  rateMBh: given.rateMBh ?? 0,
  parent: given.parent ?? null,
});

export const newCheckpoint = (
  given: Given<Checkpoint, 'number' | 'name' | 'description' | 'parent' | 'at' | 'files' | 'memory'>,
): Checkpoint => ({
  number: given.number,
  name: given.name,
  description: given.description,
  parent: given.parent,
  at: given.at,
  files: given.files,
  memory: given.memory,
  deleted: given.deleted ?? false,
  ...(given.isRecovery && { isRecovery: true }),
  ...(given.inside && { inside: given.inside }),
  // Last, because it is set later, and the hash follows the order of the fields.
  ...(given.hardware && { hardware: given.hardware }),
});

export const newOutage = (given: Given<Outage, 'from' | 'planned' | 'because'>): Outage => ({
  from: given.from,
  to: given.to ?? null,
  planned: given.planned,
  because: given.because,
  endedBy: given.endedBy ?? null,
  ...(given.memory && { memory: given.memory }),
});

type MigrationFields = 'id' | 'vm' | 'group' | 'job' | 'from' | 'to' | 'live' | 'drawn' | 'predicted';

export const newMigration = (
  given: Given<Migration, MigrationFields | 'startedAt' | 'phase'>,
): Migration => ({
  id: given.id,
  vm: given.vm,
  group: given.group,
  job: given.job,
  from: given.from,
  to: given.to,
  live: given.live,
  drawn: given.drawn,
  predicted: given.predicted,
  startedAt: given.startedAt,
  phase: given.phase,
  flow: given.flow ?? null,
  timer: given.timer ?? null,
  savedAt: given.savedAt ?? null,
  restoringAt: given.restoringAt ?? null,
  endedAt: given.endedAt ?? null,
});
