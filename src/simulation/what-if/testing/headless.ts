/** Runs a datacenter file in the headless runner, with and without a change, using no code of Compare. */
import type { Change } from '../../domain/replay/changes.ts';
import type { VmOutcome } from '../../domain/replay/comparison.ts';
import { DEGRADED_ABOVE } from '../../domain/load/contention.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { isServing, vmStatus } from '../../domain/machines/vm-status.ts';
import { runToCompletion } from '../../../lib/slices.ts';
import { buildWorld } from '../../engine/build.ts';
import { lazyEngineParts } from '../../engine/wiring/lazy-rules.ts';
import { engineOn, type Engine } from '../../engine/wiring/core.ts';
import { assignedMB } from '../../engine/hyperv/memory.ts';
import type { RandomSource } from '../../engine/kernel/kernel.ts';
import { keyedRandom } from '../../engine/kernel/random.ts';
import type { World } from '../../engine/kernel/world.ts';
import { contentionIn } from '../../engine/load/contention.ts';
import { groupNamed } from '../../engine/checks/names.ts';
import { diagnose } from '../../engine/answers/diagnosis/diagnose.ts';
import { outages } from '../../engine/answers/outage-list.ts';
import { wiring } from '../../engine/wiring/wiring.ts';
import { runCase } from '../../replay/conditions/run-case.ts';
import { editedFile } from './edited-file.ts';

export const headless = (file: Scenario, engine?: Engine): World => {
  const result = runCase(file, undefined, engine && { engine, given: new Set() });
  if (result.wrong.length > 0) throw new Error(`${file.seed}: ${result.wrong[0]}`);
  return result.engine.world;
};

/**
 * Runs the changed file, adding what a file cannot express: which job an id meant, "live if possible", and unchanged
 * random draws for groups and LUNs.
 */
export const headlessWith = (file: Scenario, change: Change, original: World): World => {
  const edited = editedFile(file, change);
  const world = buildWorld(edited, edited.seed);
  const start = buildWorld(file, file.seed);
  const byName: RandomSource = (seed, concern, id, ordinal) => {
    if (concern !== 'owner' && !concern.startsWith('chkdsk')) return keyedRandom(seed, concern, id, ordinal);
    const { name } = concern === 'owner' ? world.groups[id] : world.luns[id];
    const known = [start, original]
      .map((it) =>
        concern === 'owner' ? groupNamed(it, name) : Object.values(it.luns).find((lun) => lun.name === name),
      )
      .find((it) => it !== undefined);
    return keyedRandom(seed, concern, known?.id ?? name, ordinal);
  };
  const addsGroup = change.kind === 'separateLun' || change.kind === 'highlyAvailable';
  const engine = engineOn(world, wiring, () => lazyEngineParts, addsGroup ? byName : keyedRandom);
  const order: Engine['order'] = (name, args) => {
    if (name === 'quickMigrate' && change.kind === 'liveMigration') {
      const live = engine.order('liveMigrate' as typeof name, args);
      if (live.ok) return live;
    }
    if (!('job' in args)) return engine.order(name, args);
    const { startedAt, kind, vm } = original.jobs[args.job as string];
    const job = Object.values(world.jobs).find(
      (it) => it.startedAt === startedAt && it.kind === kind && it.vm === vm,
    );
    return engine.order(name, { ...args, job: job?.id ?? 'job:0' });
  };
  return headless(edited, { ...engine, order });
};

export const outcomeIn = (world: World, name: string): VmOutcome => {
  const vm = Object.values(world.vms).find((it) => it.name === name);
  const host = vm && Object.values(world.hosts).find(({ vms }) => vms.includes(vm.id));
  const listed = runToCompletion(outages(world, {})).outages.filter((it) => it.name === name);
  const isFrozen = diagnose(world).stalled.some(({ vms }) => vm && vms.includes(vm.id));
  const factor = vm && isServing(vm) && !isFrozen ? contentionIn(world).at(world.now)(vm.id).factor : 1;
  return {
    host: host?.name ?? null,
    status: vm ? vmStatus(vm.phase) : 'Does not exist',
    isAvailable: vm !== undefined && isServing(vm) && !isFrozen,
    ...(isFrozen && { isFrozen }),
    downtimeMs: listed.reduce((sum, { ms }) => sum + ms, 0),
    memoryMB: host ? assignedMB(world, vm.id) : 0,
    memoryLosses: listed.filter(({ memory }) => memory === 'lost').length,
    ...(listed.some(({ to }) => to === null) && { isStillDown: true }),
    ...(factor > DEGRADED_ABOVE && { slowdown: Math.round(factor) }),
  };
};
