/** The memory of a virtual machine: static, or Dynamic Memory of R2 with Service Pack 1. */
import {
  MEMORY_LIMITS,
  memorySettingsOf,
  type MemorySettings,
} from '../../../domain/machines/memory-settings.ts';
import type { CauseId, VmId } from '../../../domain/ids.ts';
import { mostVmMB } from '../../../domain/limits.ts';
import { can } from '../../../domain/versions.ts';
import { vmStatus } from '../../../domain/machines/vm-status.ts';
import type { Args, Reply } from '../../../protocol/commands.ts';
import { versionOn } from '../../hardware/version.ts';
import { extendMemoryFile } from '../../hyperv/memory-file.ts';
import { withDemand } from '../../hyperv/memory.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { follow } from '../../vmm/job.ts';
import { accept, refuse, type Check, type CommandRule } from '../../checks/order.ts';
import { isNoticed, vmChecks } from '../../checks/vm-checks.ts';

type Given = Omit<Args<'configureMemory'>, 'vm'>;
type Memory = { ramMB: number; dynamic: MemorySettings | null };

const presentOf = ({ ramMB, dynamicMemory }: ReadWorld['vms'][string]): Memory => ({
  ramMB,
  dynamic: dynamicMemory && memorySettingsOf(dynamicMemory),
});

/** As it would be; what is left out stays. */
const wanted = (world: ReadWorld, id: VmId, { ramMB, dynamicMemory }: Given): Memory => {
  const present = presentOf(world.vms[id]);
  return {
    ramMB: ramMB ?? present.ramMB,
    dynamic: dynamicMemory === undefined ? present.dynamic : dynamicMemory,
  };
};

const isSupported = (world: ReadWorld, id: VmId, { dynamic }: Memory): Check => {
  const { name, cluster } = world.hosts[world.vms[id].lastHost];
  if (dynamic === null || can(versionOn(world, world.vms[id].lastHost), 'dynamicMemory')) return null;
  const where =
    cluster === null
      ? `${name} is not in a cluster and runs Windows Server 2008`
      : `${world.clusters[cluster].name} runs Windows Server 2008`;
  return refuse('dynamic-memory-needs-r2', 'dynamicMemory', { where });
};

const inRange = (world: ReadWorld, id: VmId, { ramMB, dynamic }: Memory): Check => {
  const { ramMB: ram, bufferPercent, weight } = MEMORY_LIMITS;
  const { lastHost } = world.vms[id];
  const most = mostVmMB(world.hosts[lastHost].edition, versionOn(world, lastHost));
  const amounts: [field: string, what: string, value: number, least: number, most: number][] = [
    ['ramMB', dynamic ? 'The startup RAM in MB' : 'The memory in MB', ramMB, ram[0], most],
  ];
  if (dynamic !== null)
    amounts.push(
      ['dynamicMemory.maximumMB', 'The maximum RAM in MB', dynamic.maximumMB, ramMB, most],
      [
        'dynamicMemory.bufferPercent',
        'The memory buffer in percent',
        dynamic.bufferPercent,
        ...bufferPercent,
      ],
      ['dynamicMemory.weight', 'The memory weight', dynamic.weight, ...weight],
    );
  for (const [field, what, value, least, top] of amounts)
    if (value < least || value > top)
      return refuse('amount-out-of-range', field, { what, value, least, most: top });
  return null;
};

/** Buffer and weight may be changed at any time. */
const canChange = (world: ReadWorld, id: VmId, next: Memory): Check => {
  const { ramMB, dynamic } = presentOf(world.vms[id]);
  if (ramMB !== next.ramMB) return memoryIsFixed(world, id, 'ramMB');
  return dynamic?.maximumMB === next.dynamic?.maximumMB ? null : memoryIsFixed(world, id, 'dynamicMemory');
};

/** The amount of memory can be changed only for a machine that is off and keeps no other memory. */
export const memoryIsFixed = (world: ReadWorld, id: VmId, field: string): Check => {
  const { name: vm, phase, checkpoints } = world.vms[id];
  if (phase.kind !== 'off') return refuse('memory-in-use', field, { vm, state: vmStatus(phase) });
  const count = checkpoints.length;
  return count === 0 ? isNoticed(world, id) : refuse('memory-has-checkpoints', field, { vm, count });
};

const isSame = (a: Memory, b: Memory): boolean =>
  a.ramMB === b.ramMB &&
  a.dynamic?.maximumMB === b.dynamic?.maximumMB &&
  a.dynamic?.bufferPercent === b.dynamic?.bufferPercent &&
  a.dynamic?.weight === b.dynamic?.weight;

const sentence = ({ ramMB, dynamic }: Memory): string =>
  dynamic === null
    ? `${ramMB} MB, static`
    : `${ramMB} MB at startup, at most ${dynamic.maximumMB} MB, buffer ${dynamic.bufferPercent} %, weight ${dynamic.weight}`;

export const changesMemory = (world: ReadWorld, id: VmId, given: Given): boolean =>
  !isSame(wanted(world, id, given), presentOf(world.vms[id]));

export const checkMemory = (world: ReadWorld, id: VmId, given: Given): Check => {
  const next = wanted(world, id, given);
  return isSupported(world, id, next) ?? inRange(world, id, next) ?? canChange(world, id, next);
};

/** Returns the event. */
export const changeMemory = (ctx: Ctx, id: VmId, given: Given, cause: CauseId): CauseId => {
  const { ramMB, dynamic } = wanted(ctx.world, id, given);
  const vm = ctx.edit('vms', id);
  vm.usedMB = Math.max(1, Math.round((vm.usedMB * ramMB) / vm.ramMB));
  vm.ramMB = ramMB;
  // What its guest needs is not a matter of settings.
  vm.dynamicMemory =
    dynamic && (vm.dynamicMemory ? { ...vm.dynamicMemory, ...dynamic } : withDemand(ctx.world, vm, dynamic));
  const data = { what: sentence({ ramMB, dynamic }) };
  vm.lastFact = ctx.tell('memoryConfigured', { vm: id }, { data, cause });
  extendMemoryFile(ctx, id, vm.lastFact);
  return vm.lastFact;
};

export const configureMemory: CommandRule<'configureMemory'> = (ctx, { vm: id, ...given }) => {
  const { world } = ctx;
  const refusal = vmChecks(
    world,
    id,
    () => checkMemory(world, id, given),
    () =>
      changesMemory(world, id, given)
        ? null
        : refuse('nothing-to-change', 'vm', { what: world.vms[id].name }),
  );
  if (refusal) return refusal as Reply<'configureMemory'>;
  const { cause, job } = accept(ctx, 'configureMemory', { vm: id });
  follow(ctx, job, 'memoryConfigured', changeMemory(ctx, id, given, cause));
  return { ok: true, value: { job } };
};
