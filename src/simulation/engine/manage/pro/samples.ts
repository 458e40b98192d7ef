/**
 * The samples that PRO would have taken in the last minutes. Load is a function of time, so they are calculated
 * on demand and need no timer.
 */
import type { HostId, VmId } from '../../../domain/ids.ts';
import { SAMPLE_EVERY_MS } from '../../../domain/load/pro.ts';
import type { SimMs } from '../../../domain/units.ts';
import { addLoad, NO_LOAD, PARENT_LOAD, workingLoad, type Load } from '../../../domain/load/utilization.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { memoizeById } from '../../kernel/memoize-by-id.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { momentsIn } from '../../load/present.ts';
import { speedOf } from '../../../domain/load/speed.ts';

export type ProSample = {
  at: SimMs;
  /** The virtual machines that run on a host now, and were already running at this sample. */
  machinesOn: (host: HostId) => VmId[];
  loadOf: (vm: VmId) => Load;
  loadOn: (host: HostId) => Load;
};

export type ProMonitor = {
  world: ReadWorld;
  now: ProSample;
  /** Whether `isTrue` holds now, and held in each of the last `samples` samples. */
  lasts: (samples: number, isTrue: (sample: ProSample) => boolean) => boolean;
  /** When a fault of a kind began on a virtual machine or host; 0 without one. */
  faultSince: (
    kind: 'cpuSurge' | 'memorySurge' | 'hostMemoryPressure' | 'hostSlow',
    on: VmId | HostId,
  ) => SimMs;
};

const isWorking = ({ phase }: ReadWorld['vms'][string]): boolean =>
  phase.kind === 'running' && phase.guest.kind === 'ready';

const sampleAt = (world: ReadWorld, at: SimMs, faultSince: ProMonitor['faultSince']): ProSample => {
  const moment = momentsIn(world)(at);
  const ranThen = (vm: VmId): boolean => {
    const { phase } = world.vms[vm];
    return phase.kind === 'running' && phase.since <= at;
  };
  // A booting guest is busy only temporarily, so its load causes no tip.
  const loadOf = memoizeById((id: VmId): Load => {
    const vm = world.vms[id];
    if (!ranThen(id) || !isWorking(vm)) return NO_LOAD;
    if (!vm.surge) return workingLoad(vm, moment);
    const processors = faultSince('cpuSurge', id) <= at ? vm.surge.processors : 0;
    const memoryMB = faultSince('memorySurge', id) <= at ? vm.surge.memoryMB : 0;
    return workingLoad({ ...vm, surge: { processors, memoryMB } }, moment);
  });
  return {
    at,
    machinesOn: (host) => world.hosts[host].vms.filter(ranThen),
    loadOf,
    loadOn: memoizeById((id: HostId) => {
      const host = world.hosts[id];
      const load = host.vms.map(loadOf).reduce(addLoad, PARENT_LOAD);
      return faultSince('hostSlow', id) <= at
        ? { ...load, processors: load.processors / speedOf(host) }
        : load;
    }),
  };
};

export const monitorOf = (world: ReadWorld): ProMonitor => {
  const began = new Map(
    allOf(world.faults).map(({ fault, since }) => [
      `${fault.kind} ${'vm' in fault ? fault.vm : 'host' in fault ? fault.host : ''}`,
      since,
    ]),
  );
  const faultSince: ProMonitor['faultSince'] = (kind, on) => began.get(`${kind} ${on}`) ?? 0;
  const now = sampleAt(world, world.now, faultSince);
  const latest = world.now - (world.now % SAMPLE_EVERY_MS);
  const taken: ProSample[] = [];
  const lasts: ProMonitor['lasts'] = (samples, isTrue) => {
    if (latest < (samples - 1) * SAMPLE_EVERY_MS || !isTrue(now)) return false;
    for (let i = 0; i < samples; i += 1)
      if (!isTrue((taken[i] ??= sampleAt(world, latest - i * SAMPLE_EVERY_MS, faultSince)))) return false;
    return true;
  };
  return { world, now, lasts, faultSince };
};
