/** Helpers that the Hyper-V cmdlets share. These cmdlets query hosts, so a host that is down does not respond. */
import type { VmReading } from '../../simulation/domain/terms/console-status.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet } from '../connection/definitions.ts';
import { notForOtherCopy } from '../connection/errors.ts';
import type { ApiRecord } from '../connection/records.ts';
import type { Cmdlet, CmdletDefinition, Parameters } from '../language/cmdlet.ts';
import { NotSimulated, ShellError } from '../language/errors.ts';
import { isLocalComputer } from '../language/host.ts';
import type { Value } from '../language/values.ts';
import { hasWildcard } from '../language/wildcard.ts';
import { runVmmActions, each, eachOf, jobObject, type CmdletAction } from '../vmm/change.ts';
import { A_VM, CREDENTIAL, type CmdletCall } from '../vmm/define.ts';
import {
  hostById,
  isSameName,
  machineById,
  matchingNames,
  readingOf,
  readings,
  unqualifiedName,
  type ObjectOrName,
  type VmRef,
} from '../vmm/inventory.ts';
import { HyperV } from '../vmm/objects/types.ts';
import { HYPER_V } from './objects/machine.ts';
import { replicatedMachinesIn, replicatedOf, type ReplicatedVm } from './objects/other-copy.ts';

type Host = ApiRecord<'hosts'>;

export const hyperVCmdlet = <const P extends Parameters>(
  definition: Omit<CmdletDefinition<P, Connection>, 'module'>,
): Cmdlet<Connection> => cmdlet<P>({ module: HYPER_V, remote: true, ...definition });

export const COMPUTERS = {
  ComputerName: {
    type: 'string',
    list: true,
    aliases: ['CimSession'],
    completes: 'hosts',
    help: 'Without it, the host on which the command runs; on the VMM server, all Hyper-V hosts that respond.',
  },
  ...CREDENTIAL,
} as const;

const VM = { ...A_VM, list: true, position: 0, pipeline: 'value' } as const;
const NAMES = { type: 'string', list: true, completes: 'vms' } as const;

/** The target parameters of cmdlets with the noun VM. The real cmdlets take a name or an object in the first position. */
export const BY_NAME = { VM, Name: { ...NAMES, aliases: ['VMName'] }, ...COMPUTERS } as const;
/** The target parameters of cmdlets for a part of a virtual machine, where -Name names the part. */
export const BY_VM_NAME = { VM, VMName: NAMES, ...COMPUTERS } as const;

export const PASSTHRU = { Passthru: { type: 'switch' } } as const;
export const AS_JOB = {
  ...PASSTHRU,
  AsJob: { type: 'switch', help: 'Returns the job at once, as Get-Job lists it.' },
} as const;

const unavailable = (message: string, target: string) =>
  new ShellError(message, {
    category: 'ResourceUnavailable',
    id: 'Unspecified',
    target,
    exception: 'VirtualizationException',
  });

const unknownMachine = (name: string) =>
  new ShellError(`Hyper-V was unable to find a virtual machine with name "${name}".`, {
    category: 'InvalidArgument',
    id: 'InvalidParameter',
    target: name,
    exception: 'VirtualizationException',
  });

const whyUnresponsive = ({ name, esx, power, vmms }: Host): string | null => {
  if (esx) return `${name} runs VMware ESX, not Hyper-V.`;
  if (power.kind !== 'on')
    return `The operation on computer '${name}' failed: the computer does not respond.`;
  return vmms === 'running' ? null : `The Virtual Machine Management service is not running on ${name}.`;
};

/** Returns the host, or throws if it does not respond. */
export function answering(host: Host): Host {
  const why = whyUnresponsive(host);
  if (why !== null) throw unavailable(why, host.name);
  return host;
}

/** Returns the host with this name. A cluster's name resolves to the node that owns its Cluster Group. */
async function resolveHost(c: Connection, name: string): Promise<Host | undefined> {
  const has = (one: { name: string }) => isSameName(one.name, name);
  const host = (await c.list('hosts')).find(has);
  const cluster = host ? undefined : (await c.list('clusters')).find(has);
  const owner = cluster && (await c.table('groups')).get(cluster.coreGroup)?.owner;
  return owner ? hostById(c, (await c.table('nodes')).get(owner)!.host) : host;
}

export async function resolveComputer(
  { context: c, computer }: CmdletCall,
  computerName: string,
): Promise<Host> {
  const name = isLocalComputer(computerName) ? computer : computerName;
  if (name === null)
    throw new NotSimulated(
      `The computer '${computerName}' is not simulated, because the prompt runs on no host. Name a host, or go to one with Enter-PSSession.`,
    );
  const host = (await resolveHost(c, name)) ?? (await resolveHost(c, unqualifiedName(name)));
  if (!host)
    throw unavailable(
      `The operation on computer '${name}' failed: no Hyper-V host responds to that name.`,
      name,
    );
  return answering(host);
}

/** Returns the hosts that respond. A named host that does not respond is reported as an error. */
export async function computersOf(call: CmdletCall, names: readonly string[] | undefined): Promise<Host[]> {
  const requested = names ?? (call.computer === null ? null : [call.computer]);
  if (requested !== null) {
    const hosts: Host[] = [];
    await each(call, requested, async (name) => void hosts.push(await resolveComputer(call, name)));
    return hosts;
  }
  const all = (await call.context.list('hosts')).filter(({ esx }) => esx === null);
  const silent = all.filter((host) => whyUnresponsive(host) !== null);
  if (silent.length > 0)
    await call.warning(
      `Hosts that do not respond are left out: ${silent.map(({ name }) => name).join(', ')}.`,
    );
  return all.filter((host) => !silent.includes(host));
}

/**
 * Keeps the virtual machines that are registered on their host. A clustered one is registered only while its
 * configuration resource is online. A running one always is, even on a node that has lost its cluster.
 */
async function registered(c: Connection, some: readonly VmReading[]): Promise<readonly VmReading[]> {
  const mayBeGone = ({ highlyAvailable, phase }: VmReading) =>
    highlyAvailable && (phase === 'off' || phase === 'saved');
  if (!some.some(mayBeGone)) return some;
  const gone = await c.keep('unregistered machines', async () => {
    const configurations = (await c.list('resources')).filter(
      ({ type }) => type === 'Virtual Machine Configuration',
    );
    return new Set(configurations.filter(({ state }) => state !== 'Online').map(({ vm }) => vm));
  });
  return some.filter((it) => !(mayBeGone(it) && gone.has(it.id)));
}

export async function machinesOnHosts(c: Connection, hosts: readonly Host[]): Promise<VmReading[]> {
  const all = Map.groupBy(await registered(c, await readings(c)), ({ host }) => host);
  const byName = (a: VmReading, b: VmReading) => (a.name.toLowerCase() < b.name.toLowerCase() ? -1 : 1);
  return hosts.flatMap(({ id }) => all.get(id)?.toSorted(byName) ?? []);
}

/** Returns a virtual machine's reading, or throws if its host does not respond or does not have it registered. */
export async function reachable(c: Connection, machine: VmRef): Promise<VmReading> {
  const reading = await readingOf(c, machine);
  answering(await hostById(c, reading.host));
  if ((await registered(c, [reading])).length === 0) throw unknownMachine(reading.name);
  return reading;
}

/** Returns the replicated virtual machines whose other copy (the replica or former primary) is on one of these hosts. */
export async function otherCopiesOn(c: Connection, hosts: readonly Host[]): Promise<ReplicatedVm[]> {
  const clusters = await c.list('clusters');
  // Reading thousands of VM records is slow, so skip it when no replica server or broker is set up.
  const isSetUp = [...(await c.list('hosts')), ...clusters].some(({ replicaServer }) => replicaServer);
  if (!isSetUp && !clusters.some(({ replicaBroker }) => replicaBroker)) return [];
  return (await replicatedMachinesIn(c)).filter(({ replica }) => hosts.some(({ id }) => id === replica.host));
}

/** Returns the record of a replicated virtual machine, or throws if the host of its other copy does not respond. */
export async function reachableCopy(c: Connection, machine: VmRef): Promise<ReplicatedVm> {
  const vm = await replicatedOf(c, machine);
  answering(await hostById(c, vm.replica.host));
  return vm;
}

export function withName<T extends { name: string }>(among: readonly T[], name: string): T[] {
  const found = matchingNames(among, name);
  if (found.length > 0 || hasWildcard(name)) return found;
  throw unknownMachine(name);
}

/** An other copy is represented by the full VM record, whose phase is an object. A reading's phase is a string. */
const isOtherCopy = (vm: VmReading | ReplicatedVm): vm is ReplicatedVm => typeof vm.phase !== 'string';

export type VmTargets = {
  VM: readonly ObjectOrName[] | undefined;
  VMName?: readonly string[] | undefined;
  ComputerName: readonly string[] | undefined;
};

/**
 * Runs `work` on each virtual machine that the parameters name. A name means the other copy of a replicated machine
 * only if the host of the active copy was not queried. Without `onOtherCopy`, a wildcard skips such copies with a
 * warning.
 */
export async function eachTarget(
  call: CmdletCall,
  { VM: inputs = [], VMName = [], ComputerName }: VmTargets,
  work: (vm: VmReading) => Promise<Value>,
  onOtherCopy?: (vm: ReplicatedVm) => Promise<Value>,
) {
  const c = call.context;
  const all = [...inputs, ...VMName];
  if (all.length === 0)
    throw new ShellError('Name a virtual machine, or pipe one in.', {
      category: 'InvalidArgument',
      id: 'MissingMandatoryParameter',
    });
  if (inputs.length > 0 && VMName.length > 0)
    throw new ShellError('Specify virtual machines either as objects or by name.', {
      category: 'InvalidArgument',
      id: 'AmbiguousParameterSet',
    });
  const hasNames = all.some((one) => typeof one === 'string');
  const hosts = hasNames ? await computersOf(call, ComputerName) : [];
  if (hasNames && ComputerName && hosts.length === 0) return;
  const own = hasNames ? await machinesOnHosts(c, hosts) : [];
  const ids = new Set(own.map(({ id }) => id));
  const copies = hasNames ? (await otherCopiesOn(c, hosts)).filter(({ id }) => !ids.has(id)) : [];
  const find = async (one: ObjectOrName): Promise<(VmReading | ReplicatedVm)[]> => {
    if (typeof one !== 'string') {
      const machine = one.data as VmRef;
      return [await (machine.isOtherCopy ? reachableCopy : reachable)(c, machine)];
    }
    const found = withName([...own, ...copies], one);
    if (!onOtherCopy && !hasWildcard(one) && found.every(isOtherCopy)) throw notForOtherCopy(one);
    return found;
  };
  await eachOf(call, all, find, async (vm) => {
    if (!isOtherCopy(vm)) return work(vm);
    if (onOtherCopy) return onOtherCopy(vm);
    await call.warning(
      `The replica or former primary of ${vm.name} is left out, because this is not simulated for it.`,
    );
    return undefined;
  });
}

/** `eachTarget` for cmdlets with the `BY_NAME` parameters. */
export const eachNamed = (
  call: CmdletCall,
  args: VmTargets & { Name: readonly string[] | undefined },
  work: (vm: VmReading) => Promise<Value>,
  onOtherCopy?: (vm: ReplicatedVm) => Promise<Value>,
) => eachTarget(call, { ...args, VMName: args.Name }, work, onOtherCopy);

export async function vmObject(c: Connection, { id }: Pick<VmReading, 'id'>): Promise<Value> {
  const machine = await machineById(c, id);
  return machine ? HyperV.vm.of(machine) : undefined;
}

export type ActionOptions = { AsJob?: boolean; Passthru?: boolean; question?: string | undefined };

/** Runs actions. Returns no output, unless -Passthru asks for `result` or -AsJob for the job. */
export async function runActions(
  call: CmdletCall,
  { AsJob = false, Passthru, question }: ActionOptions,
  actions: readonly CmdletAction[],
  result?: () => Promise<Value> | Value,
): Promise<Value> {
  const outcome = await runVmmActions(call, { RunAsynchronously: AsJob, question }, ...actions);
  if (outcome === 'declined') return undefined;
  if (AsJob) return outcome.job === null ? undefined : jobObject(call, outcome.job);
  return Passthru ? result?.() : undefined;
}
