/** Subscribers that several events share, or that apply to only some of the objects that an event can name. */
import type { Ids } from '../../domain/ids.ts';
import { copyFlowsIn } from '../kernel/flows.ts';
import type { World } from '../kernel/world.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { esxLost } from '../manage/vmware/subscribers.ts';

export const migrationUpdate = { rule: 'hyperv.migrationFollows', class: PRIORITY.vm } as const;
export const routes = { rule: 'cluster.routesChange', class: PRIORITY.heartbeat } as const;
export const address = { rule: 'cluster.watchAddress', class: PRIORITY.resource } as const;
export const paths = { rule: 'hardware.linksChange', class: PRIORITY.fault } as const;
/** Applies only to a virtual machine that is a node of a guest cluster. */
export const guest = {
  rule: 'guests.memberFollows',
  class: PRIORITY.vm,
  when: (world: World, { vm }: Ids) => world.vms[vm!]!.guestCluster !== null,
} as const;
export const guestDisk = {
  rule: 'guests.disksFollow',
  class: PRIORITY.vm,
  when: (_: World, { lun, array }: Ids) => lun !== undefined || array !== undefined,
} as const;
/** Updates the connectivity of virtual machines when a network for them changes. */
export const guestLinks = {
  rule: 'hyperv.guestLinksChange',
  class: PRIORITY.vm,
  when: ({ networks }: World, { network }: Ids) => networks[network!]!.purpose === 'guest',
} as const;
export const job = { rule: 'vmm.jobFollows', class: PRIORITY.bookkeeping } as const;
/** Records the steps of a migration, both in its record and in its job. */
const migrates = ({ vms }: World, { vm }: Ids): boolean => vms[vm!]!.migration !== null;
export const steps = [
  { ...migrationUpdate, when: migrates, synchronous: true },
  { ...job, when: migrates, synchronous: true },
] as const;
/** Skips a migrating machine, whose job follows the migration's own events. */
export const restoreJob = {
  ...job,
  when: ({ vms }: World, { vm }: Ids) => vms[vm!]!.migration === null,
} as const;
/** Only a job on the whole group ends when the group is Online. */
export const groupJob = {
  ...job,
  when: ({ groups }: World, { group }: Ids) => groups[group!]!.job !== null,
} as const;

export const starts = { rule: 'cluster.serviceStarts', class: PRIORITY.heartbeat } as const;
/** Fails live migrations that lose their connection or target. */
export const live = { rule: 'hyperv.liveFollows', class: PRIORITY.vm } as const;
/** Updates access to shared volumes, which depends on the members and their paths. */
export const volumes = { rule: 'cluster.volumesFollow', class: PRIORITY.storage } as const;
/** Work on the files of virtual machines, as for checkpoints, needs the disk and the management service. */
export const files = { rule: 'hyperv.filesFollow', class: PRIORITY.vm } as const;
export const own = { rule: 'hyperv.startWithHost', class: PRIORITY.vm } as const;
/** A cluster that is being created needs all of its hosts. */
export const creation = {
  rule: 'vmm.creationBreaks',
  class: PRIORITY.bookkeeping,
  when: ({ hosts }: World, { host }: Ids) => hosts[host!]!.newCluster !== null,
} as const;
export const goesDown = [
  creation,
  { rule: 'cluster.nodeDies', class: PRIORITY.heartbeat },
  volumes,
  esxLost,
  { rule: 'hyperv.dieWithHost', class: PRIORITY.vm },
  files,
] as const;
/** A host that is shutting down waits for its cluster service and its virtual machines. */
export const empties = { rule: 'hyperv.shutDownGoesOn', class: PRIORITY.bookkeeping } as const;
/** A move that includes the files waits for its virtual machine to be saved, and then to run again. */
export const moving = {
  rule: 'vmm.moveGoesOn',
  class: PRIORITY.action,
  when: ({ vms }: World, { vm }: Ids) => vms[vm!]!.move !== null,
} as const;
/** Files that are copied between two hosts need a network. */
export const copies = {
  rule: 'vmm.movesFollow',
  class: PRIORITY.action,
  when: (world: World) => copyFlowsIn(world).some(({ kind }) => kind === 'move'),
} as const;
export const vmEnds = [
  moving,
  {
    rule: 'hyperv.hostEmpties',
    class: PRIORITY.bookkeeping,
    when: ({ hosts, vms }: World, { vm, host }: Ids) => hosts[host ?? vms[vm!]!.lastHost]!.goingDown !== null,
  },
  /** A host that is being evacuated waits for the machine to stop. */
  {
    rule: 'vmm.evacuationGoesOn',
    class: PRIORITY.action,
    when: ({ hosts, vms }: World, { vm }: Ids) => hosts[vms[vm!]!.lastHost]!.evacuation !== null,
  },
] as const;
export const evacuates = {
  rule: 'vmm.evacuationMoves',
  class: PRIORITY.action,
  when: ({ hosts, migrations }: World, { migration }: Ids) =>
    hosts[migrations[migration!]!.from]!.evacuation !== null,
} as const;
/** An evacuation may be waiting for a node to accept groups again. */
export const receives = {
  rule: 'vmm.evacuationGoesOn',
  class: PRIORITY.action,
  when: ({ hosts, nodes }: World, { node }: Ids) => hosts[nodes[node!]!.host]!.evacuation !== null,
} as const;
