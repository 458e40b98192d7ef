/** Finds the end of a replication that a cmdlet is run at, and takes actions there. */
import type { HostId } from '../../../domain/ids.ts';
import type { Connection } from '../../connection/connection.ts';
import type { Arguments, Parameters } from '../../language/cmdlet.ts';
import { ShellError } from '../../language/errors.ts';
import type { Value } from '../../language/values.ts';
import { hasWildcard } from '../../language/wildcard.ts';
import { eachOf, type Order } from '../../vmm/change.ts';
import type { Running } from '../../vmm/define.ts';
import { hostById, machineById, named, readingOf, type Given, type Machine } from '../../vmm/inventory.ts';
import {
  AS_JOB,
  BY_VM_NAME,
  carryOut,
  computerOf,
  computersOf,
  hyperVCmdlet,
  reachableCopy,
  type Targets,
} from '../define.ts';
import { otherMode, replicatedIn, type Replicated, isEnabledAt } from '../objects/other-copy.ts';
import { VmReplication, VmReplicationHealth, type Replication } from '../objects/replication.ts';

export type Mode = 'Primary' | 'Replica';
/** `modes`: those of the copies that the asked hosts have. */
type Found = { vm: Replicated; modes: Mode[] };

export const BY_MACHINE = { ...BY_VM_NAME, VMName: { ...BY_VM_NAME.VMName, aliases: ['Name'] } } as const;
export const BY = {
  ...BY_MACHINE,
  VM: { ...BY_VM_NAME.VM, accepts: ['vms', VmReplication, VmReplicationHealth], aliases: ['VMReplication'] },
} as const;
export const SWITCH = { type: 'switch' } as const;
export const INTEGER = { type: 'integer' } as const;

const errorOf =
  (category: 'ObjectNotFound' | 'InvalidArgument' | 'InvalidOperation', id: string) =>
  (message: string, target: string) =>
    new ShellError(message, { category, id, target, exception: 'VirtualizationException' });
export const notFound = errorOf('ObjectNotFound', 'ObjectNotFound');
export const invalid = errorOf('InvalidArgument', 'InvalidParameter');
export const notPossible = errorOf('InvalidOperation', 'InvalidState');
const notEnabled = (name: string) =>
  notFound(`Replication is not enabled for virtual machine with name ${name}.`, name);

const ownHostOf = async (c: Connection, { id }: Replicated): Promise<HostId> =>
  (await readingOf(c, (await machineById(c, id))!)).host;

export async function eachReplica(
  call: Running,
  { VM = [], VMName = [], ComputerName }: Targets,
  work: (found: Found) => Promise<Value>,
) {
  const c = call.context;
  const hosts = new Set((await computersOf(call, ComputerName)).map(({ id }) => id));
  const all = await replicatedIn(c);
  const ofObject = async (machine: Machine): Promise<Found> => {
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
  const onHosts = async (name: string, asked: ReadonlySet<HostId>): Promise<Found[]> => {
    const found: Found[] = [];
    for (const vm of named(all, name)) {
      const modes: Mode[] = asked.has(await ownHostOf(c, vm)) ? [vm.replica.mode] : [];
      if (asked.has(vm.replica.host)) modes.push(otherMode(vm));
      const enabled = modes.filter((mode) => isEnabledAt(vm, mode));
      if (enabled.length > 0) found.push({ vm, modes: enabled });
    }
    if (found.length === 0 && !hasWildcard(name)) throw notEnabled(name);
    return found;
  };
  const find = async (one: Given): Promise<Found[]> => {
    if (typeof one === 'string') return hosts.size === 0 ? [] : onHosts(one, hosts);
    if (one.reference?.kind === 'vms') return [await ofObject(one.data as Machine)];
    const { name, computer } = one.data as Replication;
    return onHosts(name, new Set([(await computerOf(call, computer)).id]));
  };
  await eachOf(call, [...VM, ...VMName], find, work);
}

/** Throws unless the copy with this mode was asked. */
export async function checkEnd(c: Connection, { vm, modes }: Found, mode: Mode): Promise<void> {
  if (modes.includes(mode)) return;
  if (!isEnabledAt(vm, mode))
    throw notPossible(
      `This must be done at the ${mode.toLowerCase()} of ${vm.name}, where replication was removed.`,
      vm.name,
    );
  const { name } = await hostById(c, mode === vm.replica.mode ? await ownHostOf(c, vm) : vm.replica.host);
  throw notPossible(
    `This must be done at the ${mode.toLowerCase()} of ${vm.name}, which is on ${name}. Use -ComputerName ${name}.`,
    vm.name,
  );
}

/** Actions, and the copy at which Hyper-V takes them; null: either. */
type AtEnd = [end: Mode | null, ...orders: Order[]];

type Common = Arguments<typeof BY & typeof AS_JOB>;

export const changing = <const P extends Parameters>(
  name: string,
  summary: string,
  own: P,
  orderOf: (
    vm: Replicated,
    args: Arguments<P>,
    asked: { call: Running; modes: Mode[] },
  ) => AtEnd | Promise<AtEnd>,
) =>
  hyperVCmdlet({
    name,
    summary,
    example: `${name} -VMName SQL01`,
    parameters: { ...BY, ...AS_JOB, ...own },
    changes: true,
    run: (all, call) => {
      // The compiler cannot split the arguments of joined parameters.
      const args = all as unknown as Common & Arguments<P>;
      return eachReplica(call, args, async (found) => {
        const [end, ...orders] = await orderOf(found.vm, args, { call, modes: found.modes });
        if (end !== null) await checkEnd(call.context, found, end);
        return carryOut(call, args, orders);
      });
    },
  });
