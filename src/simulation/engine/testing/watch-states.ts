/**
 * Checks saved states. I-19: a state is consumed once, and discarded by a cold start. I-20: it is restored, or live
 * migrated, only to compatible processors.
 */
import type { VmId } from '../../domain/ids.ts';
import { offersAllOf } from '../../domain/hosts/processors.ts';
import type { World } from '../kernel/world.ts';
import type { Watch } from './trace-watch.ts';

type Processors = World['hosts'][string]['cpu'];
type Vendor = Processors['vendor'];

export const watchStates = (start: World): Watch => {
  const saved = new Map<VmId, Vendor>();
  /** The processor vendor of each virtual machine that is being saved. */
  const saving = new Map<VmId, Vendor>();
  const began = new Map<VmId, Processors>();
  for (const { id, phase, lastHost } of Object.values(start.vms)) {
    if (phase.kind === 'saved') saved.set(id, phase.cpu.vendor);
    began.set(id, start.hosts[lastHost]!.cpu);
  }

  return ({ kind, ids: { vm, host }, id }, world) => {
    if (vm === undefined) return [];
    if (kind === 'vmSaving') saving.set(vm, world.hosts[host!]!.cpu.vendor);
    if (kind === 'vmSaved') saved.set(vm, saving.get(vm)!);
    if (kind === 'checkpointRestored') {
      const { checkpoints, checkpoint } = world.vms[vm]!;
      const memory = checkpoints.find((it) => it.number === checkpoint)?.memory;
      if (memory) {
        saved.set(vm, memory.cpu.vendor);
        began.set(vm, memory.cpu);
      } else saved.delete(vm);
    }
    if (kind === 'vmStarting') began.set(vm, world.hosts[host!]!.cpu);
    // A machine imported with a VirtualCenter server was already running, on the processors that all its hosts share.
    if (!began.has(vm) && world.vms[vm]) began.set(vm, world.vms[vm]!.startedOn);
    const continues =
      kind === 'vmRestoring' || kind === 'liveMigrationCompleted' || kind === 'vmotionCompleted';
    if (
      continues &&
      !world.vms[vm]!.cpuCompatibility &&
      offersAllOf(world.hosts[host!]!.cpu, began.get(vm)!) === false
    )
      return [`I-20 fact ${id} goes on with ${vm} on processors older than those that it was started on`];
    if (kind === 'vmRestoring' && !saved.has(vm))
      return [`I-19 fact ${id} restores what ${vm} has not saved`];
    if (kind === 'vmRestoring' && world.vms[vm]!.cpuUses && world.hosts[host!]!.cpuLacks)
      return [`I-20 fact ${id} restores ${vm} on a processor that lacks what it uses`];
    const vendor = saved.get(vm);
    if (kind === 'vmRestored' || kind === 'vmStarting') saved.delete(vm);
    if (kind === 'vmRestored' && world.hosts[host!]!.cpu.vendor !== vendor)
      return [`I-20 fact ${id} restores ${vm}, saved on ${vendor}, on another vendor's processor`];
    return [];
  };
};
