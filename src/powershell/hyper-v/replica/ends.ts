/** Finds the end of a replication (primary or replica) at which a cmdlet is run, and runs actions there. */
import type { HostId, VmId } from '../../../simulation/domain/ids.ts';
import type { Connection } from '../../connection/connection.ts';
import type { Arguments, Parameters } from '../../language/cmdlet.ts';
import { ShellError } from '../../language/errors.ts';
import type { Value } from '../../language/values.ts';
import { hasWildcard } from '../../language/wildcard.ts';
import { eachOf, type CmdletAction } from '../../vmm/change.ts';
import type { CmdletCall } from '../../vmm/define.ts';
import {
  hostById,
  machineById,
  matchingNames,
  readingOf,
  type ObjectOrName,
  type VmRef,
} from '../../vmm/inventory.ts';
import { HyperV } from '../../vmm/objects/types.ts';
import {
  AS_JOB,
  BY_VM_NAME,
  runActions,
  resolveComputer,
  computersOf,
  hyperVCmdlet,
  reachableCopy,
  vmObject,
  type ActionOptions,
  type VmTargets,
} from '../define.ts';
import {
  otherCopyOf,
  otherMode,
  replicatedMachinesIn,
  type ReplicatedVm,
  isEnabledAt,
} from '../objects/other-copy.ts';
import { VmReplication, VmReplicationHealth, type ReplicationData } from '../objects/replication.ts';

export type ReplicaMode = 'Primary' | 'Replica';
/** `modes` are the modes of the copies on the queried hosts. */
type Found = { vm: ReplicatedVm; modes: ReplicaMode[] };

export const BY_MACHINE = { ...BY_VM_NAME, VMName: { ...BY_VM_NAME.VMName, aliases: ['Name'] } } as const;
export const BY = {
  ...BY_MACHINE,
  VM: { ...BY_VM_NAME.VM, accepts: ['vms', VmReplication, VmReplicationHealth], aliases: ['VMReplication'] },
} as const;
export const SWITCH = { type: 'switch' } as const;
export const INTEGER = { type: 'integer' } as const;
export const RELATIONSHIP = {
  ReplicationRelationshipType: {
    type: 'string',
    values: ['Simple'],
    aliases: ['Relationship'],
    help: 'Extended replication is not simulated.',
  },
} as const;

const errorOf =
  (category: 'ObjectNotFound' | 'InvalidArgument' | 'InvalidOperation', id: string) =>
  (message: string, target: string) =>
    new ShellError(message, { category, id, target, exception: 'VirtualizationException' });
export const notFound = errorOf('ObjectNotFound', 'ObjectNotFound');
export const invalid = errorOf('InvalidArgument', 'InvalidParameter');
export const notPossible = errorOf('InvalidOperation', 'InvalidState');
const notEnabled = (name: string) =>
  notFound(`Replication is not enabled for virtual machine with name ${name}.`, name);

const ownHostOf = async (c: Connection, { id }: ReplicatedVm): Promise<HostId> =>
  (await readingOf(c, (await machineById(c, id))!)).host;

export async function eachReplica(
  call: CmdletCall,
  { VM = [], VMName = [], ComputerName }: VmTargets,
  work: (found: Found) => Promise<Value>,
) {
  const c = call.context;
  const hosts = new Set((await computersOf(call, ComputerName)).map(({ id }) => id));
  const all = await replicatedMachinesIn(c);
  const ofObject = async (machine: VmRef): Promise<Found> => {
    if (machine.isOtherCopy) {
      const vm = await reachableCopy(c, machine);
      if (!isEnabledAt(vm, otherMode(vm))) throw notEnabled(vm.name);
      return { vm, modes: [otherMode(vm)] };
    }
    const { id, name } = await readingOf(c, machine);
    const vm = all.find((it) => it.id === id);
    if (!vm || !isEnabledAt(vm, vm.replica.mode)) throw notEnabled(name);
    return { vm, modes: [vm.replica.mode] };
  };
  const onHosts = async (name: string, context: ReadonlySet<HostId>): Promise<Found[]> => {
    const found: Found[] = [];
    for (const vm of matchingNames(all, name)) {
      const modes: ReplicaMode[] = context.has(await ownHostOf(c, vm)) ? [vm.replica.mode] : [];
      if (context.has(vm.replica.host)) modes.push(otherMode(vm));
      const enabled = modes.filter((mode) => isEnabledAt(vm, mode));
      if (enabled.length > 0) found.push({ vm, modes: enabled });
    }
    if (found.length === 0 && !hasWildcard(name)) throw notEnabled(name);
    return found;
  };
  const find = async (one: ObjectOrName): Promise<Found[]> => {
    if (typeof one === 'string') return hosts.size === 0 ? [] : onHosts(one, hosts);
    if (one.reference?.kind === 'vms') return [await ofObject(one.data as VmRef)];
    const { name, computer } = one.data as ReplicationData;
    return onHosts(name, new Set([(await resolveComputer(call, computer)).id]));
  };
  await eachOf(call, [...VM, ...VMName], find, work);
}

const hostOfCopy = async (c: Connection, vm: ReplicatedVm, mode: ReplicaMode): Promise<HostId> =>
  mode === vm.replica.mode ? ownHostOf(c, vm) : vm.replica.host;

/** Throws unless the copy with this mode is on a queried host. */
async function checkEnd(c: Connection, { vm, modes }: Found, mode: ReplicaMode): Promise<void> {
  if (modes.includes(mode)) return;
  if (!isEnabledAt(vm, mode))
    throw notPossible(
      `This must be done at the ${mode.toLowerCase()} of ${vm.name}, where replication was removed.`,
      vm.name,
    );
  const { name } = await hostById(c, await hostOfCopy(c, vm, mode));
  throw notPossible(
    `This must be done at the ${mode.toLowerCase()} of ${vm.name}, which is on ${name}. Use -ComputerName ${name}.`,
    vm.name,
  );
}

/** The end at which Hyper-V requires the actions to be run (null for either), followed by the actions. */
type AtEnd = [end: ReplicaMode | null, ...actions: CmdletAction[]];

type Common = Arguments<typeof BY & typeof AS_JOB>;

/**
 * Returns the output of -Passthru. `vm` is the record from before the actions, and `host` has the copy on which they
 * ran.
 */
export type PassthruResult = (c: Connection, vm: ReplicatedVm, host: HostId) => Promise<Value>;

export const replicatedNow = async (c: Connection, id: VmId): Promise<ReplicatedVm | undefined> =>
  (await replicatedMachinesIn(c)).find((it) => it.id === id);

/**
 * Returns the copy on a host. A failover swaps the copies in the record, so only the host identifies the one that was
 * meant.
 */
const copyOn: PassthruResult = async (c, { id }, host) => {
  const vm = await replicatedNow(c, id);
  return vm?.replica.host === host ? HyperV.vm.of(await otherCopyOf(c, vm)) : vmObject(c, { id });
};

/** Runs a cmdlet's actions on one copy. A test failover always outputs its new virtual machine. */
export async function runActionsAt(
  call: CmdletCall,
  options: ActionOptions,
  found: Found,
  {
    end,
    actions,
    result = copyOn,
  }: { end: ReplicaMode | null; actions: CmdletAction[]; result?: PassthruResult | undefined },
): Promise<Value> {
  const [c, { vm, modes }] = [call.context, found];
  if (end !== null) await checkEnd(c, found, end);
  const host = await hostOfCopy(c, vm, end ?? modes[0]);
  if (actions.at(0)?.action !== 'startTestFailover')
    return runActions(call, options, actions, () => result(c, vm, host));
  return runActions(call, { ...options, Passthru: true }, actions, async () => {
    const test = (await replicatedNow(c, vm.id))?.replica.test;
    return test ? vmObject(c, { id: test.vm }) : undefined;
  });
}

export const replicaCmdlet = <const P extends Parameters>(
  { name, summary, result }: { name: string; summary: string; result?: PassthruResult },
  own: P,
  actionsOf: (
    vm: ReplicatedVm,
    args: Arguments<P>,
    context: { call: CmdletCall; modes: ReplicaMode[] },
  ) => AtEnd | Promise<AtEnd>,
) =>
  hyperVCmdlet({
    name,
    summary,
    example: `${name} -VMName SQL01`,
    parameters: { ...BY, ...AS_JOB, ...own },
    changes: true,
    run: (all, call) => {
      // TypeScript cannot split the argument type of merged parameter sets.
      const args = all as unknown as Common & Arguments<P>;
      return eachReplica(call, args, async (found) => {
        const [end, ...actions] = await actionsOf(found.vm, args, { call, modes: found.modes });
        return runActionsAt(call, args, found, { end, actions, result });
      });
    },
  });
