/** The remedy that Implement would apply to a condition, or why there is none. */
import type { HostId, VmId } from '../../../domain/ids.ts';
import { vmMemoryMB } from '../../../domain/hosts/memory.ts';
import type { ProFinding } from '../../../domain/load/pro.ts';
import { VERSIONS } from '../../../domain/versions/versions.ts';
import { formatDuration, formatMB } from '../../../../lib/format/format.ts';
import { versionOn } from '../../hardware/version.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { assignedMB } from '../../hyperv/memory.ts';
import { predictMigrations, vmsMovingWith } from '../../hyperv/migration-forecast.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { checkpointNeedsProcessors } from '../machines/vm-properties.ts';
import { placeVm } from '../placement/targets.ts';
import { checkCanShutDown, checkOwnerCanStart } from '../../checks/vm-checks.ts';
import { domainControllerBlocker, runsDomainController, meetsRival, movesLive } from '../updates/moves.ts';
import type { ProMonitor } from './samples.ts';
import { maxVmCpus } from '../../../domain/versions/limits.ts';

export type TipAdvice = Pick<ProFinding, 'advice' | 'remedy'>;

/** The CPU threshold is that of VMM's own monitor; the memory threshold is our choice. */
export const HOST_LIMITS = { cpu: 0.75, memory: 0.9 };

export const usedMB = (world: ReadWorld, host: HostId): number =>
  world.hosts[host].ramMB - freeMemoryMB({ world }, host);

export const memoryOf = (world: ReadWorld, vm: VmId): number => vmMemoryMB(assignedMB(world, vm));

export const only = (advice: string): TipAdvice => ({ advice, remedy: null });

/** A move that would cause a tip at its target is no remedy: automatic tips would move virtual machines back and forth. */
const wouldCauseTip = ({ world, now }: ProMonitor, vm: VmId, id: HostId): boolean => {
  const host = world.hosts[id];
  const all = vmsMovingWith(world, vm);
  const processors = all.reduce((sum, one) => sum + now.loadOf(one).processors, now.loadOn(id).processors);
  const megabytes = all.reduce((sum, one) => sum + memoryOf(world, one), usedMB(world, id));
  const hasController = (vms: readonly VmId[]) => vms.some((one) => runsDomainController(world, one));
  return (
    processors > HOST_LIMITS.cpu * host.logicalCpus ||
    megabytes > HOST_LIMITS.memory * host.ramMB ||
    meetsRival(world, vm, id) ||
    (hasController(all) && hasController(host.vms))
  );
};

const migrationOf = (monitor: ProMonitor, vm: VmId): TipAdvice | null => {
  const { world } = monitor;
  const { group, name, lastHost } = world.vms[vm];
  if (group === null) return null;
  const isLive = movesLive(world, vm) && world.vms[vm].liveMigration !== false;
  const all = vmsMovingWith(world, vm);
  const restarts = !isLive && all.some((one) => runsDomainController(world, one));
  if (restarts && (all.length > 1 || domainControllerBlocker(world, all) !== null)) return null;
  const place = placeVm(world, vm, isLive, (host) => (wouldCauseTip(monitor, vm, host) ? Infinity : 0));
  if (!('to' in place)) return null;
  const { to } = place;
  const target = world.hosts[to].name;
  if (isLive) return { advice: `Live migrate ${name} to ${target}.`, remedy: { kind: 'live', vm, to } };
  if (restarts)
    return {
      advice: `Shut down ${name}, move it to ${target} and start it there.`,
      remedy: { kind: 'restart', vm, to },
    };
  const [{ saveMs, ownerMs, restoreMs }] = predictMigrations(world, all, lastHost, to);
  return {
    advice: `Quick migrate ${name} to ${target}, with about ${formatDuration(saveMs + ownerMs + restoreMs)} of downtime.`,
    remedy: { kind: 'quick', vm, to },
  };
};

/** Advises moving the first of these virtual machines that another node can take. */
export const migrateFirst = (monitor: ProMonitor, vms: readonly VmId[]): TipAdvice => {
  for (const vm of vms) {
    const advice = migrationOf(monitor, vm);
    if (advice !== null) return advice;
  }
  return only(
    'No virtual machine can move to another node now. Shut one down, or add a node to the cluster.',
  );
};

/** Hyper-V 2008 changes processors and memory only while a virtual machine is off. */
const whileOff = (world: ReadWorld, change: string, remedy: NonNullable<TipAdvice['remedy']>): TipAdvice => {
  const { name, lastHost } = world.vms[remedy.vm];
  if (checkOwnerCanStart(world, remedy.vm) !== null)
    return only(
      `${name} could not start again on ${world.hosts[lastHost].name} now. Move it to another host, then give it ${change}.`,
    );
  return checkCanShutDown(world, remedy.vm) === null
    ? { advice: `Shut down ${name}, give it ${change} and start it again.`, remedy }
    : only(`VMM cannot shut down ${name}. Turn it off, then give it ${change}.`);
};

export const addProcessor = (world: ReadWorld, vm: VmId): TipAdvice => {
  const { name, vcpus, guest, lastHost } = world.vms[vm];
  if (vcpus >= Math.min(maxVmCpus(guest, versionOn(world, lastHost)), world.hosts[lastHost].logicalCpus))
    return only(
      `${name} cannot have more processors. Reduce its load, or divide it among several virtual machines.`,
    );
  if (checkpointNeedsProcessors(world, world.vms[vm]))
    return only(`Remove the checkpoints of ${name}, then give it more processors.`);
  return whileOff(world, `${vcpus + 1} processors`, { kind: 'processors', vm, amount: vcpus + 1 });
};

const MORE_MEMORY = 1.25;

export const addMemory = (world: ReadWorld, vm: VmId): TipAdvice => {
  const { name, ramMB, lastHost, checkpoints } = world.vms[vm];
  // Hyper-V assigns memory in steps of 2 MB.
  const amount = 2 * Math.ceil((ramMB * MORE_MEMORY) / 2);
  if (amount > VERSIONS[versionOn(world, lastHost)].vmMB) return only(`${name} cannot have more memory.`);
  if (checkpoints.length > 0) return only(`Remove the checkpoints of ${name}, then give it more memory.`);
  if (vmMemoryMB(amount) - vmMemoryMB(ramMB) > freeMemoryMB({ world }, lastHost))
    return only(`Move ${name} to a host with more free memory, then give it ${formatMB(amount)}.`);
  return whileOff(world, `${formatMB(amount)} of memory`, { kind: 'memory', vm, amount });
};
