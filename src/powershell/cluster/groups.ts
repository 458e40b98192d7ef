/** The cmdlets for groups. */
import type { HostId } from '../../simulation/domain/ids.ts';
import { cmdlet } from '../connection/definitions.ts';
import { changeEach, finish, start } from './acting.ts';
import { currentGroup, MODULE, NO_STORAGE, type ClusterCall, type ClusterObject } from './items.ts';
import { Cluster, name, namesParameter, Node, piped, VMId, Wait } from './parameters.ts';
import { hostOfNodeName, selectItems, targets, type ItemSelection } from './select.ts';
import { GROUPS } from './sources.ts';
import { GROUP } from './types/group.ts';

type GroupAction = 'onlineGroup' | 'offlineGroup' | 'moveGroup';
type How = { Node?: string | undefined; Wait?: number | undefined };

export const actOnGroup = async (
  call: ClusterCall,
  action: GroupAction,
  item: ClusterObject<'groups'>,
  { Node: node, Wait: seconds }: How,
): Promise<void> => {
  const c = call.context;
  const { id: group } = await currentGroup(c, item);
  const to: HostId | null = node === undefined ? null : await hostOfNodeName(c, item.of, node);
  if (group === NO_STORAGE) return call.warning(`${item.name} has no disks, so nothing was changed.`);
  const job = action === 'moveGroup' ? start(c, action, { group, to }) : start(c, action, { group });
  await finish(call, [await job], seconds);
};

const ON_GROUP = { Name: name('groups'), Wait, Cluster, InputObject: piped('groups', 'vms') };

const acting = (action: GroupAction) => async (args: ItemSelection & How, call: ClusterCall) =>
  changeEach(call, await targets(call, GROUPS, args), async (group) => {
    await actOnGroup(call, action, group, args);
    await call.write(GROUP.of(group));
  });

const get = cmdlet({
  name: 'Get-ClusterGroup',
  module: MODULE,
  summary: 'Gets the groups (roles) of a cluster, of a node, or of a virtual machine.',
  example: 'Get-ClusterGroup | Where-Object State -ne Online',
  parameters: {
    Name: namesParameter('groups'),
    VMId,
    Cluster,
    InputObject: piped('nodes', 'hosts', 'groups', 'resources', 'vms'),
  },
  outputs: [GROUP],
  run: async (args, call) => (await selectItems(call, GROUPS, args)).map((group) => GROUP.of(group)),
});

const move = cmdlet({
  name: 'Move-ClusterGroup',
  module: MODULE,
  summary: 'Takes a group Offline by its offline action, and brings it Online on another node.',
  example: "Move-ClusterGroup 'Cluster Group' -Node HVNODE02",
  parameters: { ...ON_GROUP, Node },
  changes: true,
  outputs: [GROUP],
  run: acting('moveGroup'),
});

const startGroup = cmdlet({
  name: 'Start-ClusterGroup',
  module: MODULE,
  summary: 'Brings a group Online, and tries its Failed resources again.',
  example: 'Start-ClusterGroup VM-SQL01',
  parameters: ON_GROUP,
  changes: true,
  outputs: [GROUP],
  run: acting('onlineGroup'),
});

const stop = cmdlet({
  name: 'Stop-ClusterGroup',
  module: MODULE,
  summary: 'Takes a group Offline, where it stays until an administrator brings it Online.',
  example: 'Stop-ClusterGroup VM-SQL01',
  parameters: ON_GROUP,
  changes: true,
  outputs: [GROUP],
  run: acting('offlineGroup'),
});

export const GROUP_CMDLETS = [get, move, startGroup, stop];
