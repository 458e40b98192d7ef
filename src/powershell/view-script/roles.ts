/** Scripts for the settings with which a cluster of 2012 R2 or later moves and starts its roles. */
import {
  BALANCING_LEVELS,
  BALANCING_MODES,
  PRIORITIES,
  roleSettingsIn,
  roleOf,
  type AffinityRule,
  type ReadRole,
  type Role,
  type OptionalSettings,
} from '../../simulation/domain/roles/settings.ts';
import type { Group } from '../../simulation/domain/records/groups.ts';
import type { Host } from '../../simulation/domain/records/hardware.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import { invented } from './invented-names.ts';
import { inCluster } from './in-cluster.ts';
import { inPowerShell as quoted } from './quoting.ts';
import { nameOrId, STOP, type NoScript, type ScriptContext, type ScriptWriter } from './script.ts';

const line = <T>(value: T | undefined, write: (value: T) => string | string[]): string[] =>
  value === undefined ? [] : [write(value)].flat();

/** Whether the cmdlets of Hyper-V reach a host. */
export const isReachable = ({ power, vmms }: Host): boolean => power.kind === 'on' && vmms === 'running';

const TRANSPORTS = { tcp: 'TCPIP', compression: 'Compression', smb: 'SMB' };

export const configureRoles: ScriptWriter<'configureRoles'> = (context, { cluster, ...input }) => {
  const os = context.tables.clusters.get(cluster)?.os;
  const name = nameOrId(context.tables.clusters, cluster);
  if (!can(os, 'migrationQueue'))
    return { none: `${name} has these settings from Windows Server 2012 R2 on.` };
  const property = (key: string, value: number | boolean) =>
    `(Get-Cluster -Name ${quoted(name)}).${key} = ${Number(value)}`;
  const hosts = [...context.tables.hosts.values()].filter((host) => host.cluster === cluster);
  const reached = hosts.filter(isReachable).map((host) => quoted(host.name));
  const onHosts = (at: string, option: string) =>
    `Set-VMHost -ComputerName ${reached.length === hosts.length ? `(Get-ClusterNode ${at}).Name` : reached.join(',')} ${option}`;
  const cmdlets = (at: string) => [
    ...line(input.liveMigrations, (max) =>
      can(os, 'clusterMigrationLimit')
        ? property('MaximumParallelMigrations', max)
        : onHosts(at, `-MaximumVirtualMachineMigrations ${max}`),
    ),
    ...line(input.transport, (it) =>
      onHosts(at, `-VirtualMachineMigrationPerformanceOption ${TRANSPORTS[it]}`),
    ),
    ...line(input.storageMigrations, (max) => onHosts(at, `-MaximumStorageMigrations ${max}`)),
    ...line(input.drainOnShutdown, (it) => property('DrainOnShutdown', it)),
    ...line(input.preferredOwnerWaitSeconds, (it) => property('ClusterGroupWaitDelay', it)),
    ...line(input.hardAntiAffinity, (it) => property('ClusterEnforcedAntiAffinity', it)),
    ...line(input.balancing, (it) => property('AutoBalancerMode', BALANCING_MODES.indexOf(it))),
    ...line(input.balancingLevel, (it) => property('AutoBalancerLevel', BALANCING_LEVELS.indexOf(it) + 1)),
  ];
  if (reached.length === 0 && cmdlets('').some((it) => it.startsWith('Set-VMHost')))
    return { none: `A script makes this setting on the nodes, and Hyper-V responds on no node of ${name}.` };
  return inCluster(context, cluster, { exe: [], cmdlets });
};

const others = ({ tables }: ScriptContext, group: Group): ReadRole[] =>
  [...tables.groups.values()]
    .filter(({ id, cluster }) => cluster === group.cluster && id !== group.id)
    .map(roleOf);

const roleAfter = (group: Group, input: OptionalSettings<Role>): ReadRole =>
  roleOf({ role: { ...group.role, ...roleSettingsIn(input) } });

const startOf = ({ needsSets, readyWhen, readyDelaySeconds }: ReadRole): string =>
  JSON.stringify([needsSets.toSorted(), readyWhen, readyDelaySeconds]);

const DEFAULT_ROLE = roleOf({});

const changesSet = (before: ReadRole, after: ReadRole): boolean =>
  before.inSet !== after.inSet || startOf(before) !== startOf(after);

const changesRule = (before: ReadRole, after: ReadRole): boolean =>
  !isSameRule(before.affinityRule, after.affinityRule);

const isSameRule = (a: AffinityRule | null, b: AffinityRule | null): boolean =>
  a?.name === b?.name && a?.type === b?.type && a?.hard === b?.hard;

/** Returns the sets and rules that the lines for a change name. */
const namesUsed = (before: ReadRole, after: ReadRole): string[] =>
  [before, after].flatMap(({ inSet, needsSets, affinityRule }) => [
    ...(changesSet(before, after) ? [inSet ?? [], needsSets].flat() : []),
    ...(changesRule(before, after) && affinityRule ? [affinityRule.name] : []),
  ]);

/** Returns why not even a part of the change is shown: its lines would do something else on a real cluster. */
export const noScriptForRole = (group: Group, input: OptionalSettings<Role>): NoScript | null => {
  const [before, after] = [roleOf(group), roleAfter(group, input)];
  const pattern = namesUsed(before, after).find((name) => /[*?[\]`]/.test(name));
  if (pattern !== undefined)
    return {
      none: `Windows would read the name ${pattern} as a pattern, which can match other sets or rules.`,
    };
  return changesRule(before, after) && after.affinityRule?.hard === false
    ? { none: 'Microsoft documents no parameter that makes a rule soft.' }
    : null;
};

/**
 * Returns why a change has no script. The dialog has these settings per role, but Windows has them once per set or
 * rule.
 */
export const roleReasons = (
  context: ScriptContext,
  group: Group,
  input: OptionalSettings<Role>,
): string[] => {
  const [before, after, rest] = [roleOf(group), roleAfter(group, input), others(context, group)];
  // Without a set, a script can only leave these settings unchanged, or at the defaults that follow from leaving a set.
  const alone = before.inSet === null ? before : DEFAULT_ROLE;
  const inSet = after.inSet === null ? [alone] : rest.filter(({ inSet: set }) => set === after.inSet);
  const rule = changesRule(before, after) ? after.affinityRule : null;
  return [
    changesSet(before, after) &&
      inSet.some((other) => startOf(other) !== startOf(after)) &&
      (after.inSet === null
        ? 'Windows keeps the sets that start first, and the delay, with a set. For a script, put the role in a set.'
        : `Windows keeps the sets that start first, and the delay, for all roles of ${after.inSet} together.`),
    rule &&
      rest.some(({ affinityRule: other }) => other?.name === rule.name && !isSameRule(other, rule)) &&
      `Windows keeps the settings of ${rule.name} for all of its roles together.`,
  ].filter((reason) => typeof reason === 'string');
};

/**
 * Returns the lines for a role's group set. A role that joins a set inherits its dependencies and delay; a new set has
 * the defaults.
 */
const setLines = (rest: readonly ReadRole[], group: Group, after: ReadRole, at: string): string[] => {
  const before = roleOf(group);
  const member = `-Group ${quoted(group.name)} ${at}`;
  const leaves = before.inSet !== null && before.inSet !== after.inSet;
  const leaving = leaves ? [`Remove-ClusterGroupFromSet -Name ${quoted(before.inSet)} ${member}`] : [];
  if (after.inSet === null) return leaving;
  const set = `-Name ${quoted(after.inSet)}`;
  const exists = (name: string) => rest.some(({ inSet }) => inSet === name);
  const joins = after.inSet !== before.inSet;
  if (joins && exists(after.inSet)) return [...leaving, `Add-ClusterGroupToSet ${set} ${member}`];
  const from = joins ? DEFAULT_ROLE : before;
  const dependency = (verb: string, name: string) =>
    `${verb}-ClusterGroupSetDependency ${set} -Provider ${quoted(name)} ${at}`;
  const start = [
    ...(after.readyWhen === from.readyWhen
      ? []
      : [`-StartupSetting ${after.readyWhen === 'online' ? 'Online' : 'Delay'}`]),
    ...(after.readyDelaySeconds === from.readyDelaySeconds
      ? []
      : [`-StartupDelay ${after.readyDelaySeconds}`]),
  ];
  return [
    ...leaving,
    ...(joins ? [`New-ClusterGroupSet ${set} ${member}`] : []),
    ...from.needsSets
      .filter((name) => !after.needsSets.includes(name))
      .map((name) => dependency('Remove', name)),
    ...after.needsSets
      .filter((name) => !from.needsSets.includes(name))
      .flatMap((name) => [
        ...(exists(name) || name === before.inSet ? [] : [`New-ClusterGroupSet -Name ${quoted(name)} ${at}`]),
        dependency('Add', name),
      ]),
    ...(start.length === 0 ? [] : [`Set-ClusterGroupSet ${set} ${start.join(' ')} ${at}`]),
  ];
};

const ruleLines = (
  rest: readonly ReadRole[],
  group: Group,
  rule: AffinityRule | null,
  at: string,
): string[] => {
  const member = `-Groups ${quoted(group.name)} ${at}`;
  const hasOthers = ({ name }: AffinityRule) => rest.some(({ affinityRule }) => affinityRule?.name === name);
  const leaving = line(roleOf(group).affinityRule ?? undefined, (before) =>
    hasOthers(before)
      ? `Remove-ClusterGroupFromAffinityRule -Name ${quoted(before.name)} ${member}`
      : `Remove-ClusterAffinityRule -Name ${quoted(before.name)} ${at}`,
  );
  if (rule === null) return leaving;
  const name = `-Name ${quoted(rule.name)}`;
  const type = rule.type.charAt(0).toUpperCase() + rule.type.slice(1);
  return [
    ...leaving,
    ...(hasOthers(rule) ? [] : [`New-ClusterAffinityRule ${name} -RuleType ${type} ${at}`]),
    `Add-ClusterGroupToAffinityRule ${name} ${member}`,
  ];
};

/** Returns the lines of `configureGroup` for the settings that later Windows versions added. */
export const roleLines = (
  context: ScriptContext,
  group: Group,
  input: OptionalSettings<Role>,
  at: string,
): string[] => {
  const [before, after, rest] = [roleOf(group), roleAfter(group, input), others(context, group)];
  const session = `-CimSession ${quoted(nameOrId(context.tables.clusters, group.cluster))} ${STOP}`;
  // The rule of an import may be one of VMware, or have members that the files lack.
  const ofRule =
    session + (before.affinityRule ? invented(context, `the rule ${before.affinityRule.name}`) : '');
  return [
    ...line(
      input.priority,
      (it) =>
        `(Get-ClusterGroup -Name ${quoted(group.name)} ${at}).Priority = ${1_000 * PRIORITIES.indexOf(it)}`,
    ),
    ...line(
      input.protectedNetwork,
      (it) =>
        `Get-ClusterGroup -Name ${quoted(group.name)} ${at} | Get-VM | Set-VMNetworkAdapter -NotMonitoredInCluster $${!it}`,
    ),
    ...(changesSet(before, after) ? setLines(rest, group, after, session) : []),
    ...(changesRule(before, after) ? ruleLines(rest, group, after.affinityRule, ofRule) : []),
  ];
};
