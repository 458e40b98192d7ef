/** The cmdlets that add and remove the high availability of a virtual machine. */
import { guidOf } from '../../simulation/domain/text/guid.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet } from '../connection/definitions.ts';
import { clusteredEarly } from '../connection/drafts.ts';
import { toText } from '../language/convert.ts';
import { NotSimulated, ShellError } from '../language/errors.ts';
import { changeEach } from './acting.ts';
import {
  currentGroup,
  invalidClusterArgument,
  itemById,
  groupMachinesOf,
  MODULE,
  clusterObjectNotFound,
} from './items.ts';
import { Cluster, Force, namesParameter, piped, VMId } from './parameters.ts';
import { clusterIn, clusterNamed, namedItems, pipedRecordOf, type ClusterScope } from './scope.ts';
import { targets } from './select.ts';
import { GROUPS } from './sources.ts';
import { GROUP } from './types/group.ts';

/**
 * Adds a next step to the refusal. Administrators mostly remove the group in order to delete the virtual machine, which
 * is unnecessary here.
 */
const rethrowWithNextStep = (error: unknown): never => {
  if (!(error instanceof ShellError) || error.details.id !== 'vm-on-shared-volume') throw error;
  throw new ShellError(
    `${error.message} Move-VM -LabNewLunMB does that. To delete the virtual machine, use Remove-VM, which also removes its group.`,
    error.details,
  );
};

const remove = cmdlet({
  name: 'Remove-ClusterGroup',
  aliases: ['Remove-VMFromCluster'],
  module: MODULE,
  summary:
    'Removes the group of a virtual machine, which stays on its host and is no longer highly available.',
  example: 'Remove-ClusterGroup VM-TEST01 -RemoveResources -Force',
  parameters: {
    Name: namesParameter('groups'),
    VMId,
    RemoveResources: { type: 'switch', help: 'Needed, because a group always has resources.' },
    Force,
    Cluster,
    InputObject: piped('groups', 'vms'),
  },
  changes: true,
  outputs: [],
  run: async (args, call) =>
    changeEach(call, await targets(call, GROUPS, args), async (group) => {
      const c = call.context;
      const vm = (await groupMachinesOf(c, await currentGroup(c, group))).at(0);
      if (!vm)
        throw invalidClusterArgument(`${group.name} belongs to the cluster itself, and cannot be removed.`);
      if (!args.RemoveResources)
        throw invalidClusterArgument(`${group.name} is not empty. Add -RemoveResources.`);
      if (args.Force || (await call.shouldContinue(`Remove ${group.name} from ${group.of.name}?`)))
        await c.run('removeHighAvailability', { vm: vm.id }).catch(rethrowWithNextStep);
    }),
});

type Machine = ClusterScope & { VMName?: string | undefined; VMId?: string | undefined };

const machineIn = async (c: Connection, { VMName, VMId: guid, InputObject }: Machine) => {
  if (InputObject?.reference?.kind === 'vms') return pipedRecordOf(c, 'vms', InputObject);
  const wanted = VMName ?? guid;
  if (wanted === undefined)
    throw invalidClusterArgument('Name the virtual machine, or pipe it to the command.');
  const vms = await c.list('vms');
  const vm =
    VMName === undefined
      ? vms.find(({ id }) => guidOf(id) === wanted.toLowerCase())
      : namedItems(vms, VMName);
  if (!vm) throw clusterObjectNotFound(`There is no virtual machine '${wanted}'.`, wanted);
  return vm;
};

const add = cmdlet({
  name: 'Add-ClusterVirtualMachineRole',
  aliases: ['Add-VMToCluster'],
  module: MODULE,
  summary: 'Makes a virtual machine on a node highly available, in a group with its name.',
  example: 'Add-ClusterVirtualMachineRole -VMName VM-TEST01',
  parameters: {
    VMName: {
      type: 'string',
      position: 0,
      aliases: ['VirtualMachine', 'VM'],
      completes: 'vms',
      pipeline: 'property',
    },
    VMId,
    Name: { type: 'string', help: 'The name of the group, which must be that of the virtual machine.' },
    Cluster,
    InputObject: piped('vms'),
  },
  changes: true,
  outputs: [GROUP],
  run: async (args, call) => {
    const c = call.context;
    const vm = await machineIn(c, args);
    if (args.Name !== undefined && !namedItems([vm], args.Name))
      throw new NotSimulated('A -Name other than that of the virtual machine is not simulated.');
    const of = await clusterNamed(c, (await c.table('hosts')).get(vm.lastHost)!.name);
    const cluster =
      args.InputObject?.reference?.kind === 'clusters' ? toText(args.InputObject) : args.Cluster;
    if (cluster !== undefined && (await clusterIn(call, { Cluster: cluster })).id !== of.id)
      throw invalidClusterArgument(`${vm.name} is on a node of ${of.name}, not of ${cluster}.`);
    if (!(await call.shouldProcess(vm.name))) return undefined;
    const isDone = clusteredEarly(c).delete(vm.id) && vm.group !== null;
    if (!isDone) await c.run('makeHighlyAvailable', { vm: vm.id });
    return GROUP.of(await itemById(c, of, 'groups', (await c.table('vms')).get(vm.id)!.group!));
  },
});

export const AVAILABILITY_CMDLETS = [add, remove];
