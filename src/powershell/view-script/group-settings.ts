/** Scripts for the settings of groups and resources. Sources: TechNet, their common properties; "Cluster resource". */
import type { ScriptArgs } from '../../api/client/script-action.ts';
import type { HostId } from '../../simulation/domain/ids.ts';
import { policiesOf, type ResourcePolicies } from '../../simulation/domain/clusters/policies.ts';
import type { Group } from '../../simulation/domain/records/groups.ts';
import type { OfflineAction } from '../../simulation/domain/records/virtual-machines.ts';
import { HOUR } from '../../simulation/domain/units.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import { inCluster } from './in-cluster.ts';
import { atPrompt, inPowerShell as quoted } from './quoting.ts';
import { criticalErrorLines } from './resiliency.ts';
import { resourceName } from './resource-names.ts';
import { isReachable, noScriptForRole, roleLines, roleReasons } from './roles.ts';
import {
  noScriptForRemoved,
  nameOrId,
  scriptUnless,
  type ScriptContext,
  type ScriptWriter,
} from './script.ts';

/** The property value that means "never", "at any time" or "default". */
const UNSET = 4_294_967_295;

type Properties = readonly (readonly [name: string, value: number])[];

const definedProperties = (values: Record<string, number | boolean | null | undefined>): Properties =>
  Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, Number(value ?? UNSET)] as const],
  );

const propLines = (object: string, properties: Properties): string[] =>
  properties.length === 0
    ? []
    : [`${object} /prop ${properties.map(([name, value]) => `${name}=${value}`).join(' ')}`];

const assignments = (variable: string, properties: Properties): string[] =>
  properties.map(([name, value]) => `${variable}.${name} = ${value}`);

const OFFLINE: Record<OfflineAction, number> = { turnOff: 0, save: 1, shutDown: 2, shutDownForced: 3 };

type GroupArgs = ScriptArgs<'configureGroup'>;

const inHours = (ms: number | undefined) => (ms === undefined || ms % HOUR !== 0 ? undefined : ms / HOUR);

/**
 * Returns the properties to set first and last. Failback is off while its hours change, and is enabled last, so that
 * the group never moves under half-applied settings.
 */
const groupProperties = (group: Group, args: GroupArgs): { first: Properties; last: Properties } => {
  const { autoFailback, failbackWindow: hours } = args;
  const isInterrupted = group.autoFailback && hours !== undefined;
  const isAllowed = autoFailback ?? (isInterrupted || undefined);
  const first = definedProperties({
    AutoFailbackType: isInterrupted || isAllowed === false ? false : undefined,
    FailbackWindowStart: hours && hours.start,
    FailbackWindowEnd: hours && hours.end,
    FailoverThreshold: args.failoverThreshold,
    FailoverPeriod: inHours(args.failoverPeriodMs),
    ResiliencyPeriod: args.resiliencyPeriodSeconds,
    PersistentState: args.persistent,
  });
  return { first, last: definedProperties({ AutoFailbackType: isAllowed || undefined }) };
};

/** Returns the reasons why some of the changes cannot be scripted. */
const groupReasons = (context: ScriptContext, group: Group, args: GroupArgs): string[] => {
  const { autoStart = group.autoStart, failoverPeriodMs: periodMs = group.failoverPeriodMs } = args;
  const hasCmdlets = can(context.tables.clusters.get(group.cluster)?.os, 'clusterCmdlets');
  const { nodes, hosts } = context.tables;
  const host = group.owner && hosts.get(nodes.get(group.owner)!.host);
  const isOfHyperV =
    (args.protectedNetwork ?? args.criticalErrorAction ?? args.criticalErrorMinutes) !== undefined;
  return [
    isOfHyperV &&
      host &&
      !isReachable(host) &&
      `A script makes this setting in Hyper-V, which does not respond on ${host.name}.`,
    autoStart !== group.autoStart && 'Auto start can be set only in Failover Cluster Management.',
    periodMs !== group.failoverPeriodMs &&
      periodMs % HOUR !== 0 &&
      'A script can set the period only in whole hours.',
    !hasCmdlets &&
      args.antiAffinity?.some((name) => /[,^]/.test(name)) &&
      'An anti-affinity class with a comma or a caret cannot be set with cluster.exe here.',
    ...roleReasons(context, group, args),
  ].filter((reason) => typeof reason === 'string');
};

const classLines = (names: readonly string[]): string[] => [
  '$Names = New-Object System.Collections.Specialized.StringCollection',
  ...names.map((it) => `$Names.Add(${quoted(it)}) | Out-Null`),
  '$Group.AntiAffinityClassNames = $Names',
];

export const configureGroup: ScriptWriter<'configureGroup'> = (context, args) => {
  const { tables } = context;
  const group = tables.groups.get(args.group);
  if (!group) return noScriptForRemoved('service or application');
  const unsafe = noScriptForRole(group, args);
  if (unsafe) return unsafe;
  const { antiAffinity, offlineAction, moveType } = args;
  const { first, last } = groupProperties(group, args);
  const owners = args.preferredOwners?.map((host) => nameOrId(tables.hosts, host));
  const machines = group.resources.flatMap((id) => {
    const resource = tables.resources.get(id);
    return resource?.type === 'Virtual Machine' ? [resourceName(context, resource)] : [];
  });
  const ofMachines = definedProperties({
    OfflineAction: offlineAction && OFFLINE[offlineAction],
    DefaultMoveType: moveType && (moveType === 'quick' ? 1 : null),
  }).flatMap(([property, value]) => machines.map((resource) => ({ resource, property, value })));
  const [object, name] = [`group ${atPrompt(group.name)}`, quoted(group.name)];
  const classes = antiAffinity?.some((it) => it.includes(',')) ? undefined : antiAffinity;
  const parts = inCluster(context, group.cluster, {
    exe: [
      ...propLines(object, first),
      ...(classes
        ? [`${object} /prop AntiAffinityClassNames=${classes.map(atPrompt).join(',') || '""'}`]
        : []),
      ...(owners ? [`${object} /setowners:${owners.map(atPrompt).join(',') || '""'}`] : []),
      ...ofMachines.map((it) => `res ${atPrompt(it.resource)} /priv ${it.property}=${it.value}`),
      ...propLines(object, last),
    ],
    cmdlets: (at) => [
      ...(first.length + last.length > 0 || antiAffinity
        ? [`$Group = Get-ClusterGroup -Name ${name} ${at}`]
        : []),
      ...assignments('$Group', first),
      ...(antiAffinity ? classLines(antiAffinity) : []),
      ...(owners
        ? [`Set-ClusterOwnerNode -Group ${name} -Owners ${owners.map(quoted).join(',') || "''"} ${at}`]
        : []),
      ...ofMachines.map(
        (it) =>
          `Get-ClusterResource -Name ${quoted(it.resource)} ${at} | Set-ClusterParameter ${it.property} ${it.value}`,
      ),
      ...criticalErrorLines(args, group.name, at),
      ...roleLines(context, group, args, at),
      ...assignments('$Group', last),
    ],
  });
  return scriptUnless(groupReasons(context, group, args), parts);
};

/**
 * Returns the writable common properties, each after the one that limits it. The restart delay has none: `RestartDelay`
 * came with Windows Server 2012, and is read-only.
 */
const policyProperties = (policies: Partial<ResourcePolicies>): Properties =>
  definedProperties({
    RestartAction: policies.restartAction,
    RestartThreshold: policies.restartThreshold,
    RestartPeriod: policies.restartPeriodMs,
    RetryPeriodOnFailure: policies.retryPeriodMs,
    LooksAlivePollInterval: policies.looksAliveMs,
    IsAlivePollInterval: policies.isAliveMs,
    DeadlockTimeout: policies.deadlockTimeoutMs,
    PendingTimeout: policies.pendingTimeoutMs,
    SeparateMonitor: policies.separateMonitor,
  });

export const configureResource: ScriptWriter<'configureResource'> = (context, args) => {
  const { tables } = context;
  const resource = tables.resources.get(args.resource);
  const cluster = resource && tables.groups.get(resource.group)?.cluster;
  if (!resource || !cluster) return noScriptForRemoved('resource');
  const properties = policyProperties(args);
  const nodes = tables.clusters.get(cluster)!.nodes.map((id) => nameOrId(tables.nodes, id));
  const before = resource.possibleOwners?.map((id) => nameOrId(tables.nodes, id)) ?? nodes;
  const chosen = args.possibleOwners?.map((host: HostId) => nameOrId(tables.hosts, host)) ?? nodes;
  const after = args.possibleOwners === undefined ? before : chosen;
  const [object, name] = [
    `res ${atPrompt(resourceName(context, resource))}`,
    quoted(resourceName(context, resource)),
  ];
  const parts = inCluster(context, cluster, {
    exe: [
      ...propLines(object, properties),
      ...after.filter((it) => !before.includes(it)).map((it) => `${object} /addowner:${atPrompt(it)}`),
      ...before.filter((it) => !after.includes(it)).map((it) => `${object} /removeowner:${atPrompt(it)}`),
    ],
    cmdlets: (at) => [
      ...(properties.length === 0 ? [] : [`$Resource = Get-ClusterResource -Name ${name} ${at}`]),
      ...assignments('$Resource', properties),
      ...(args.possibleOwners === undefined
        ? []
        : [`Set-ClusterOwnerNode -Resource ${name} -Owners ${after.map(quoted).join(',') || "''"} ${at}`]),
    ],
  });
  const { restartDelayMs } = policiesOf(resource);
  const isDelayed = (args.restartDelayMs ?? restartDelayMs) !== restartDelayMs;
  return scriptUnless(isDelayed ? ['The restart delay cannot be set with a script.'] : [], parts);
};
