/** The cmdlets that find, start, stop and remove virtual machines. */
import type { VmReading } from '../../simulation/domain/terms/console-status.ts';
import { guidOf } from '../../simulation/domain/text/guid.ts';
import type { VmId } from '../../simulation/domain/ids.ts';
import { currentGroup, type ClusterObject } from '../cluster/items.ts';
import type { Connection } from '../connection/connection.ts';
import type { ApiRecord } from '../connection/records.ts';
import type { Arguments } from '../language/cmdlet.ts';
import type { PsObject } from '../language/object-type.ts';
import { each, isRefusedWith, cmdletAction, type CmdletAction } from '../vmm/change.ts';
import { NAME, type CmdletCall } from '../vmm/define.ts';
import {
  resolveHost,
  isSameName,
  machineById,
  machineRefsOf,
  resolveRecord,
  type VmRef,
} from '../vmm/inventory.ts';
import type { PowerAction } from '../vmm/machines.ts';
import { Task } from '../vmm/objects/job.ts';
import { HyperV } from '../vmm/objects/types.ts';
import {
  answering,
  AS_JOB,
  BY_NAME,
  runActions,
  COMPUTERS,
  computersOf,
  eachNamed,
  hyperVCmdlet,
  machinesOnHosts,
  otherCopiesOn,
  reachable,
  vmObject,
  withName,
  type ActionOptions,
} from './define.ts';
import { otherCopyOf, otherRuns, type ReplicatedVm, isEnabledAt, otherMode } from './objects/other-copy.ts';
import { notForOtherCopy } from '../connection/errors.ts';
import { needsAnywhere } from '../connection/versions.ts';
import { notPossible } from './replica/ends.ts';

/** The virtual machines of a cluster group or resource. */
async function idsIn(c: Connection, object: PsObject): Promise<VmId[]> {
  const resources = await c.table('resources');
  const ids =
    object.reference?.kind === 'groups'
      ? (await currentGroup(c, object.data as ClusterObject<'groups'>)).resources
      : [(await resolveRecord(c, 'resources', 'resource', object)).id];
  return [...new Set(ids.flatMap((id) => resources.get(id)?.vm ?? []))];
}

/** Returns the virtual machines of these hosts, followed by the replicas and former primaries on them. */
async function listedOn(c: Connection, hosts: readonly ApiRecord<'hosts'>[]): Promise<VmRef[]> {
  const copies = await Promise.all((await otherCopiesOn(c, hosts)).map((vm) => otherCopyOf(c, vm)));
  return [...(await machineRefsOf(c, await machinesOnHosts(c, hosts))), ...copies];
}

async function machinesIn(c: Connection, object: PsObject): Promise<VmRef[]> {
  const kind = object.reference?.kind;
  if (kind === 'nodes' || kind === 'hosts') return listedOn(c, [answering(await resolveHost(c, object))]);
  const ids = await idsIn(c, object);
  return machineRefsOf(
    c,
    await Promise.all(ids.map(async (id) => reachable(c, (await machineById(c, id))!))),
  );
}

const get = hyperVCmdlet({
  name: 'Get-VM',
  summary: 'Lists the virtual machines of Hyper-V hosts, or of a cluster node or group.',
  example: 'Get-VM -ComputerName (Get-ClusterNode)',
  parameters: {
    Name: { ...NAME, aliases: ['VMName'], completes: 'vms', pipeline: 'string' },
    ...COMPUTERS,
    Id: { type: 'string' },
    ClusterObject: {
      type: 'object',
      accepts: ['groups', 'resources', 'nodes', 'hosts'],
      list: true,
      pipeline: 'value',
    },
  },
  outputs: [HyperV.vm],
  async run({ Name, ComputerName, Id, ClusterObject }, call) {
    const c = call.context;
    const hosts = ClusterObject ? null : await computersOf(call, ComputerName);
    if (hosts?.length === 0) return;
    const among = hosts ? await listedOn(c, hosts) : [];
    await each(call, ClusterObject ?? [], async (one) => void among.push(...(await machinesIn(c, one))));
    await each(call, Name ?? ['*'], async (name) => {
      const found = withName(among, name).filter(({ id }) => Id === undefined || isSameName(guidOf(id), Id));
      return found.map((one) => HyperV.vm.of(one));
    });
  },
});

const POWER = { ...BY_NAME, ...AS_JOB } as const;
const FORCE = { Force: { type: 'switch' } } as const;

const ALREADY_SO = 'The virtual machine is already in the specified state.';

const GOALS: Partial<Record<PowerAction, VmReading['phase']>> = {
  startVm: 'running',
  resumeVm: 'running',
  shutDownVm: 'off',
  turnOffVm: 'off',
  saveVm: 'saved',
  pauseVm: 'paused',
};

/**
 * Runs a power action, and only warns if the virtual machine is already in the target state. The action is tried even
 * then, because turning off a stopped machine also keeps the cluster from starting it.
 */
async function power(call: CmdletCall, args: ActionOptions, action: PowerAction, vm: VmReading) {
  try {
    return await runActions(call, args, [cmdletAction(vm.name, action, { vm: vm.id })], () =>
      vmObject(call.context, vm),
    );
  } catch (error) {
    if (
      GOALS[action] !== vm.phase ||
      !isRefusedWith(error, 'vm-not-stopped', 'vm-not-running', 'vm-not-paused')
    )
      throw error;
    await call.warning(ALREADY_SO);
    return args.Passthru ? vmObject(call.context, vm) : undefined;
  }
}

/**
 * Starts or turns off a replica or former primary, and refuses other actions. Once a replica runs, the VM record
 * describes that copy.
 */
async function powerOfCopy(call: CmdletCall, args: ActionOptions, action: PowerAction, vm: ReplicatedVm) {
  const starts = action === 'startVm';
  // Starting a former primary whose replication was removed makes it replace a lost copy, even if it already runs.
  const returns =
    starts &&
    vm.replica.former !== null &&
    !isEnabledAt(vm, 'Primary') &&
    (await call.context.read('replica', { params: { vm: vm.id } })).mayReturn;
  const result = async () =>
    returns || (starts && otherMode(vm) === 'Replica')
      ? vmObject(call.context, vm)
      : HyperV.vm.of(await otherCopyOf(call.context, vm));
  if (!starts && GOALS[action] !== 'off') throw notForOtherCopy(vm.name);
  if (returns || starts !== otherRuns(vm))
    return runActions(
      call,
      args,
      [cmdletAction(vm.name, starts ? 'startReplica' : 'turnOffReplica', { vm: vm.id })],
      result,
    );
  await call.warning(ALREADY_SO);
  return args.Passthru ? result() : undefined;
}

const switchPower = (call: CmdletCall, args: Arguments<typeof POWER>, action: PowerAction) =>
  eachNamed(
    call,
    args,
    (vm) => power(call, args, action, vm),
    (vm) => powerOfCopy(call, args, action, vm),
  );

const CHANGES = { changes: true, outputs: [HyperV.vm, Task] } as const;

const powerCmdlet = (name: string, action: PowerAction, summary: string) =>
  hyperVCmdlet({
    name,
    summary,
    example: `${name} -Name WEB01 -ComputerName NODE1`,
    parameters: POWER,
    ...CHANGES,
    run: (args, call) => switchPower(call, args, action),
  });

const unlessForced = <A extends { Force: boolean }>(args: A, what: string) => ({
  ...args,
  question: args.Force ? undefined : `Are you sure you want to ${what}?`,
});

function deletingCopy(vm: ReplicatedVm): CmdletAction {
  if (isEnabledAt(vm, otherMode(vm)))
    throw notPossible(
      `This copy of ${vm.name} is replicated. Run Remove-VMReplication on its host first.`,
      vm.name,
    );
  return cmdletAction(vm.name, 'deleteOtherCopy', { vm: vm.id });
}

export const MACHINE_CMDLETS = [
  get,
  powerCmdlet('Start-VM', 'startVm', 'Starts a virtual machine that is off or saved.'),
  powerCmdlet('Save-VM', 'saveVm', 'Writes the memory of a virtual machine to disk, and stops it.'),
  powerCmdlet('Suspend-VM', 'pauseVm', 'Pauses a virtual machine.'),
  powerCmdlet('Resume-VM', 'resumeVm', 'Resumes a paused virtual machine.'),
  powerCmdlet('Remove-VMSavedState', 'discardSavedState', 'Deletes the saved memory of a virtual machine.'),
  hyperVCmdlet({
    name: 'Stop-VM',
    summary:
      'Shuts the guest of a virtual machine down. With -TurnOff or -Save, turns it off or saves it instead.',
    example: 'Stop-VM -Name WEB01 -TurnOff',
    parameters: { ...POWER, TurnOff: { type: 'switch' }, Save: { type: 'switch' }, ...FORCE },
    exclusive: [['TurnOff', 'Save']],
    ...CHANGES,
    run: (args, call) =>
      switchPower(call, args, args.TurnOff ? 'turnOffVm' : args.Save ? 'saveVm' : 'shutDownVm'),
  }),
  hyperVCmdlet({
    name: 'Restart-VM',
    summary: 'Resets a virtual machine, without shutting its guest down. Asks first, unless -Force is given.',
    example: 'Restart-VM WEB01 -Force',
    parameters: { ...POWER, ...FORCE },
    ...CHANGES,
    run: (args, call) =>
      eachNamed(call, args, (vm) =>
        power(call, unlessForced(args, `restart virtual machine "${vm.name}"`), 'resetVm', vm),
      ),
  }),
  hyperVCmdlet({
    name: 'Update-VMVersion',
    summary:
      'Gives a stopped virtual machine the newest configuration version of its host. Asks first, unless -Force is given.',
    example: 'Update-VMVersion -Name WEB01 -Force',
    parameters: { ...POWER, ...FORCE },
    ...CHANGES,
    requires: (_, c) => needsAnywhere(c, 'Update-VMVersion', 'versionUpgrades'),
    run: (args, call) =>
      eachNamed(call, args, (vm) =>
        runActions(
          call,
          unlessForced(args, `upgrade "${vm.name}", which then cannot move to earlier versions of Windows`),
          [cmdletAction(vm.name, 'updateVmVersion', { vm: vm.id })],
          () => vmObject(call.context, vm),
        ),
      ),
  }),
  hyperVCmdlet({
    name: 'Remove-VM',
    summary:
      'Deletes a virtual machine that is off, and unlike in Hyper-V, also its files. Asks first, unless -Force is given.',
    example: 'Remove-VM -Name WEB01 -Force',
    parameters: { ...BY_NAME, AsJob: AS_JOB.AsJob, ...FORCE },
    ...CHANGES,
    run: (args, call) => {
      const remove = (action: CmdletAction) =>
        runActions(call, unlessForced(args, `remove virtual machine "${action.target}" and its files`), [
          action,
        ]);
      return eachNamed(
        call,
        args,
        ({ id, name }) => remove(cmdletAction(name, 'deleteVm', { vm: id, keepLuns: true })),
        (vm) => remove(deletingCopy(vm)),
      );
    },
  }),
];
