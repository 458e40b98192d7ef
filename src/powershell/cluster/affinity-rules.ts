/** The cmdlets for rules that keep groups together or apart. */
import type { AffinityRule } from '../../simulation/domain/roles/settings.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import { MODULE } from './items.ts';
import { CHANGES, changing, CimSession, ON_LIST, RoleLists, type RoleList } from './role-lists.ts';
import { toFlag } from './types/properties.ts';

type Rule = Omit<AffinityRule, 'name'>;

const TYPES = {
  SameFaultDomain: 'sameFaultDomain',
  SameNode: 'sameNode',
  DifferentFaultDomain: 'differentFaultDomain',
  DifferentNode: 'differentNode',
} as const;
const TYPE_NAMES = Object.keys(TYPES) as (keyof typeof TYPES)[];

const rules = new RoleLists<Rule>({
  noun: 'affinity rule',
  title: 'An affinity rule',
  capability: 'affinityRules',
  read: ({ affinityRule: rule }) => rule && { name: rule.name, settings: rule },
  write: (rule) => ({
    affinityRule: rule && { name: rule.name, type: rule.settings.type, hard: rule.settings.hard },
  }),
});

const RULE = objectType<RoleList<Rule>>({
  name: 'Microsoft.Management.Infrastructure.CimInstance#root/MSCLUSTER/MSCluster_AffinityRule',
  module: MODULE,
  text: ({ name }) => name,
  properties: {
    Name: ({ name }) => name,
    RuleType: ({ settings }) => TYPE_NAMES.find((name) => TYPES[name] === settings.type),
    Groups: ({ groups }) => groups.map(({ name }) => name),
    Enabled: () => 1,
    SoftAntiAffinity: ({ settings }) => Number(!settings.hard),
  },
  table: ['Name', 'RuleType', 'Groups', 'Enabled'],
});

const RuleType = { type: 'string', values: TYPE_NAMES } as const;
const Groups = { type: 'string', list: true, position: 1, completes: 'groups' } as const;
const ON_GROUPS = { ...ON_LIST, Groups: { ...Groups, mandatory: true } } as const;

export const AFFINITY_RULE_CMDLETS = [
  cmdlet({
    name: 'Get-ClusterAffinityRule',
    module: MODULE,
    summary: 'Gets the affinity rules of a cluster.',
    example: 'Get-ClusterAffinityRule',
    parameters: { Name: { type: 'string', position: 0 }, CimSession },
    outputs: [RULE],
    run: async (args, call) => (await rules.like(call, args)).map((rule) => RULE.of(rule)),
  }),
  cmdlet({
    ...CHANGES,
    name: 'New-ClusterAffinityRule',
    summary: 'Creates an affinity rule. Until it has a group, the rule exists only at this prompt.',
    example: 'New-ClusterAffinityRule -Name Directory -RuleType DifferentNode',
    parameters: { ...ON_LIST, RuleType: { ...RuleType, mandatory: true }, Groups },
    outputs: [RULE],
    run: async (args, call) => {
      if (!(await call.shouldProcess(args.Name))) return undefined;
      const rule = await rules.create(call, args, { type: TYPES[args.RuleType], hard: true });
      await rules.add(call, rule, args.Groups ?? []);
      return RULE.of(await rules.one(call, args));
    },
  }),
  cmdlet({
    ...CHANGES,
    name: 'Set-ClusterAffinityRule',
    summary: 'Changes the type of an affinity rule, or lets the cluster break it if no other node is left.',
    example: 'Set-ClusterAffinityRule Directory -SoftAntiAffinity 1',
    parameters: { ...ON_LIST, RuleType, SoftAntiAffinity: { type: 'any', help: '1 or 0.' } },
    run: changing(rules, (call, rule, { RuleType: type, SoftAntiAffinity: soft }) =>
      rules.change(call.context, rule, (now) => ({
        type: type ? TYPES[type] : now.type,
        hard: soft === undefined ? now.hard : !toFlag(soft),
      })),
    ),
  }),
  cmdlet({
    ...CHANGES,
    name: 'Remove-ClusterAffinityRule',
    summary: 'Removes an affinity rule.',
    example: 'Remove-ClusterAffinityRule Directory',
    parameters: ON_LIST,
    run: changing(rules, (call, rule) => rules.remove(call.context, rule)),
  }),
  cmdlet({
    ...CHANGES,
    name: 'Add-ClusterGroupToAffinityRule',
    summary: 'Adds groups to an affinity rule.',
    example: 'Add-ClusterGroupToAffinityRule -Name Directory -Groups VM-DC01, VM-DC02',
    parameters: ON_GROUPS,
    run: changing(rules, (call, rule, args) => rules.add(call, rule, args.Groups)),
  }),
  cmdlet({
    ...CHANGES,
    name: 'Remove-ClusterGroupFromAffinityRule',
    summary: 'Removes groups from an affinity rule.',
    example: 'Remove-ClusterGroupFromAffinityRule -Name Directory -Groups VM-DC02',
    parameters: ON_GROUPS,
    run: changing(rules, (call, rule, args) => rules.take(call.context, rule, args.Groups)),
  }),
].map((it) => ({ ...it, requires: rules.requires }));
