/** Move-ClusterVirtualMachineRole. */
import type { HostId } from '../../simulation/domain/ids.ts';
import { refusalText } from '../../simulation/domain/refusals.ts';
import { isActive } from '../../simulation/domain/machines/vm-status.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet } from '../connection/definitions.ts';
import type { ApiRecord } from '../connection/records.ts';
import { needs, needsAnywhere } from '../connection/versions.ts';
import { NotSimulated } from '../language/errors.ts';
import { runClusterAction, changeEach, finish, start } from './acting.ts';
import {
  currentGroup,
  invalidClusterArgument,
  groupMachinesOf,
  MODULE,
  type ClusterCall,
  type ClusterObject,
} from './items.ts';
import { Cluster, name, Node, piped, VMId, Wait } from './parameters.ts';
import { hostOfNodeName, targets } from './select.ts';
import { GROUPS } from './sources.ts';
import { GROUP } from './types/group.ts';

const TYPES = ['Live', 'Quick', 'Shutdown', 'ShutdownForce', 'TurnOff'] as const;
type How = {
  MigrationType: (typeof TYPES)[number] | undefined;
  Node: string | undefined;
  Wait: number | undefined;
};
type Vm = ApiRecord<'vms'>;

/**
 * Returns the best-rated node that would accept the migration. If none would, returns the best-rated node, whose
 * refusal then says why.
 */
const bestHost = async (c: Connection, vm: Vm, isLive: boolean): Promise<HostId> => {
  const { items: rated } = await c.read('ratings', { query: { vms: vm.id } });
  const { items: checked } = await c.read('migrationTargets', { params: { vm: vm.id } });
  const others = rated.flatMap(({ host }) =>
    checked.filter((it) => it.host === host && host !== vm.lastHost),
  );
  const best = others.find((it) => (isLive ? it.live : it).refusal === null) ?? others.at(0);
  if (!best) throw invalidClusterArgument(`There is no other node that ${vm.name} could move to.`);
  return best.host;
};

/** Stops the virtual machines that run, moves their group, and starts them again. */
const moveStopped = async (c: Connection, vms: readonly Vm[], to: HostId, isTurnedOff: boolean) => {
  const active = vms.filter(({ phase }) => isActive(phase));
  for (const { id } of active) await c.run(isTurnedOff ? 'turnOffVm' : 'shutDownVm', { vm: id });
  await runClusterAction(c, 'moveGroup', { group: vms[0].group!, to });
  for (const { id } of active) await c.run('startVm', { vm: id });
};

const migrate = async (
  call: ClusterCall,
  group: ClusterObject<'groups'>,
  vms: readonly Vm[],
  how: How,
): Promise<void> => {
  const c = call.context;
  const { MigrationType: type = 'Live', Node: node, Wait: seconds } = how;
  const active = vms.find(({ phase }) => isActive(phase));
  const vm = active ?? vms[0];
  const requestedHost = node === undefined ? null : await hostOfNodeName(c, group.of, node);
  if (!active && type !== 'Live')
    return finish(call, [await start(c, 'moveGroup', { group: group.id, to: requestedHost })], seconds);
  const to = requestedHost ?? (await bestHost(c, vm, type === 'Live'));
  if (type === 'Live' || type === 'Quick')
    return finish(
      call,
      [await start(c, type === 'Live' ? 'liveMigrate' : 'quickMigrate', { vm: vm.id, to })],
      seconds,
    );
  // Checks first, so that no machine is stopped for a move that would be refused.
  const { items } = await c.read('migrationTargets', { params: { vm: vm.id } });
  const refusal = items.find(({ host }) => host === to)?.refusal;
  if (refusal) throw invalidClusterArgument(refusalText(refusal).reason);
  return moveStopped(c, vms, to, type === 'TurnOff');
};

const cancel = async (c: Connection, group: ClusterObject<'groups'>, vms: readonly Vm[]): Promise<void> => {
  const job = (await c.list('jobs')).find(
    ({ kind, state, vm }) => kind === 'liveMigrate' && state === 'running' && vms.some(({ id }) => id === vm),
  );
  if (!job) throw invalidClusterArgument(`${group.name} has no live migration that can be canceled.`);
  await c.act('cancelJob', { job: job.id });
};

const USE_QUICK = 'Add -MigrationType Quick.';

const checkWait = ({ MigrationType: type = 'Live', Wait: seconds }: Partial<How>): void => {
  if (seconds !== undefined && type !== 'Live' && type !== 'Quick')
    throw new NotSimulated(`-Wait is not simulated with -MigrationType ${type}.`);
};

export const moveRole = cmdlet({
  name: 'Move-ClusterVirtualMachineRole',
  module: MODULE,
  summary:
    'Migrates a highly available virtual machine to another node, live unless -MigrationType says otherwise.',
  example: 'Move-ClusterVirtualMachineRole VM-SQL01 -Node HVNODE03 -MigrationType Quick',
  parameters: {
    Name: name('groups'),
    Node,
    MigrationType: { type: 'string', values: TYPES },
    Cancel: { type: 'switch', help: 'Cancels the live migration that is in progress.' },
    VMId,
    Wait,
    Cluster,
    InputObject: piped('groups', 'vms'),
  },
  changes: true,
  outputs: [GROUP],
  check: checkWait,
  requires: async (args, c) => {
    // A key is absent from `args` if its value is known only at run time. An omitted argument is present but undefined.
    if ('MigrationType' in args && (args.MigrationType ?? 'Live') === 'Live')
      await needsAnywhere(c, 'Live migration', 'liveMigration', USE_QUICK);
  },
  run: async (args, call) => {
    const c = call.context;
    const { MigrationType: type = 'Live' } = args;
    checkWait(args);
    const groups = await targets(call, GROUPS, args);
    if (type === 'Live') for (const { of } of groups) needs('Live migration', 'liveMigration', of, USE_QUICK);
    await changeEach(call, groups, async (group) => {
      const vms = await groupMachinesOf(c, await currentGroup(c, group));
      if (vms.length === 0)
        throw invalidClusterArgument(`${group.name} has no virtual machine. Use Move-ClusterGroup.`);
      await (args.Cancel ? cancel(c, group, vms) : migrate(call, group, vms, args));
      await call.write(GROUP.of(group));
    });
  },
});
