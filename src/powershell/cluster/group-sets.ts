/** The cmdlets for group sets, which control the order in which groups start. */
import { roleOf, type Role } from '../../simulation/domain/roles/settings.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import { MODULE } from './items.ts';
import { CHANGES, changing, CimSession, ON_LIST, RoleLists, type RoleList } from './role-lists.ts';
import { namedItems } from './scope.ts';

type Start = Pick<Role, 'readyWhen' | 'readyDelaySeconds'> & { needsSets: readonly string[] };

const startOf = ({ needsSets, readyWhen, readyDelaySeconds }: Start) => ({
  needsSets: [...needsSets],
  readyWhen,
  readyDelaySeconds,
});

const DEFAULT_START = startOf(roleOf({}));

const sets = new RoleLists<Start>({
  noun: 'group set',
  title: 'A group set',
  capability: 'groupSets',
  read: (role) => (role.inSet === null ? null : { name: role.inSet, settings: role }),
  write: (set) => ({ inSet: set?.name ?? null, ...startOf(set?.settings ?? DEFAULT_START) }),
});

const SET = objectType<RoleList<Start>>({
  name: 'Microsoft.Management.Infrastructure.CimInstance#root/MSCLUSTER/MSCluster_GroupSet',
  module: MODULE,
  text: ({ name }) => name,
  properties: {
    Name: ({ name }) => name,
    GroupNames: ({ groups }) => groups.map(({ name }) => name),
    ProviderNames: ({ settings }) => settings.needsSets,
    StartupDelayTrigger: ({ settings }) => (settings.readyWhen === 'online' ? 'Online' : 'Delay'),
    StartupDelay: ({ settings }) => settings.readyDelaySeconds,
  },
});

const Group = { type: 'string', list: true, position: 1, completes: 'groups' } as const;
const ON_GROUP = { ...ON_LIST, Group: { ...Group, mandatory: true } } as const;
const ON_PROVIDER = {
  ...ON_LIST,
  Provider: {
    type: 'string',
    position: 1,
    mandatory: true,
    aliases: ['ProviderSet'],
    help: 'The set that starts first.',
  },
} as const;

export const GROUP_SET_CMDLETS = [
  cmdlet({
    name: 'Get-ClusterGroupSet',
    module: MODULE,
    summary: 'Gets the group sets of a cluster, with their dependencies.',
    example: 'Get-ClusterGroupSet',
    parameters: { Name: { type: 'string', position: 0 }, CimSession },
    outputs: [SET],
    run: async (args, call) => (await sets.like(call, args)).map((set) => SET.of(set)),
  }),
  cmdlet({
    ...CHANGES,
    name: 'New-ClusterGroupSet',
    summary: 'Creates a group set. Until it has a group, the set exists only at this prompt.',
    example: 'New-ClusterGroupSet -Name Directory -Group VM-DC01',
    parameters: { ...ON_LIST, Group },
    outputs: [SET],
    run: async (args, call) => {
      if (!(await call.shouldProcess(args.Name))) return undefined;
      await sets.add(call, await sets.create(call, args, DEFAULT_START), args.Group ?? []);
      return SET.of(await sets.one(call, args));
    },
  }),
  cmdlet({
    ...CHANGES,
    name: 'Set-ClusterGroupSet',
    summary: 'Changes when the group sets that depend on this one can start.',
    example: 'Set-ClusterGroupSet Directory -StartupSetting Online -StartupDelay 60',
    parameters: {
      ...ON_LIST,
      StartupSetting: { type: 'string', values: ['Delay', 'Online'], aliases: ['StartupDelayTrigger'] },
      StartupDelay: { type: 'integer', help: 'In seconds.' },
    },
    run: changing(sets, (call, set, { StartupSetting, StartupDelay }) =>
      sets.change(call.context, set, (start) => ({
        ...start,
        ...(StartupSetting && { readyWhen: StartupSetting === 'Online' ? 'online' : 'starting' }),
        readyDelaySeconds: StartupDelay ?? start.readyDelaySeconds,
      })),
    ),
  }),
  cmdlet({
    ...CHANGES,
    name: 'Add-ClusterGroupToSet',
    summary: 'Adds a group to a set, whose dependencies and delay then apply to it.',
    example: 'Add-ClusterGroupToSet -Name Directory -Group VM-DC02',
    parameters: ON_GROUP,
    run: changing(sets, (call, set, args) => sets.add(call, set, args.Group)),
  }),
  cmdlet({
    ...CHANGES,
    name: 'Remove-ClusterGroupFromSet',
    summary: 'Removes a group from its set.',
    example: 'Remove-ClusterGroupFromSet -Name Directory -Group VM-DC02',
    parameters: ON_GROUP,
    run: changing(sets, (call, set, args) => sets.take(call.context, set, args.Group)),
  }),
  cmdlet({
    ...CHANGES,
    name: 'Add-ClusterGroupSetDependency',
    summary: 'Makes a group set start after another one.',
    example: 'Add-ClusterGroupSetDependency -Name Databases -Provider Directory',
    parameters: ON_PROVIDER,
    run: changing(sets, async (call, set, args) => {
      const { name } = await sets.one(call, { ...args, Name: args.Provider });
      await sets.change(call.context, set, (start) => ({
        ...start,
        needsSets: [...new Set([...start.needsSets, name])],
      }));
    }),
  }),
  cmdlet({
    ...CHANGES,
    name: 'Remove-ClusterGroupSetDependency',
    summary: 'Removes the dependency of a group set on another one.',
    example: 'Remove-ClusterGroupSetDependency -Name Databases -Provider Directory',
    parameters: ON_PROVIDER,
    run: changing(sets, (call, set, { Provider }) =>
      sets.change(call.context, set, (start) => ({
        ...start,
        needsSets: start.needsSets.filter((name) => !namedItems([{ name }], Provider)),
      })),
    ),
  }),
].map((it) => ({ ...it, requires: sets.requires }));
