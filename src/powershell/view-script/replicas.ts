/** Scripts for Hyper-V Replica. Each line names the host of the copy that it acts on. */
import type { ReplicaSettingsInput, ReplicaJob } from '../../simulation/domain/replica/action-rows.ts';
import type { HostId, VmId } from '../../simulation/domain/ids.ts';
import { diskName, diskNamed, diskSlotOf } from '../../simulation/domain/machines/disk-slots.ts';
import type { Cluster } from '../../simulation/domain/records/failover-cluster.ts';
import type { Host } from '../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../simulation/domain/records/virtual-machines.ts';
import {
  DEFAULT_PORTS,
  DEFAULT_REPLICA,
  type ReplicaSettings,
  isRemovedAt,
  REPLICA_ENDS,
  type ReplicaEnd,
  ownEnd,
  defaultEnd,
} from '../../simulation/domain/replica/replica.ts';
import { exactlyOne, fillIn, whereIs } from '../../simulation/domain/text/powershell.ts';
import { invented } from './invented-names.ts';
import { onHyperV } from './machines.ts';
import { parameters, pathOn, switchOf } from './vmm-parameters.ts';
import { inCluster } from './in-cluster.ts';
import { inPowerShell as quoted } from './quoting.ts';
import {
  noScriptForRemoved,
  nameOrId,
  scriptUnless,
  type ScriptContext,
  type ScriptPart,
  type WriteScript,
  type ScriptWriter,
} from './script.ts';
import type { ScriptArgs } from '../../api/client/script-action.ts';
import { formatMinute } from '../../lib/format/format.ts';

const part = (lines: readonly (string | false)[]): ScriptPart[] => [
  { shell: 'powerShell', on: null, lines: lines.filter((it) => it !== false) },
];

/**
 * The parameters that address each copy. `own` is the copy that may run; `other` is the replica or, after a failover,
 * the former primary.
 */
type Copies = Record<'own' | 'other' | ReplicaEnd, string>;
type Lines = (string | false)[];

const responds = (host: Pick<Host, 'power' | 'vmms'> | undefined): boolean =>
  host?.power.kind === 'on' && host.vmms === 'running';

const ownHost = ({ group, lastHost }: Pick<Vm, 'group' | 'lastHost'>, { tables }: ScriptContext): HostId => {
  const owner = group && tables.groups.get(group)!.owner;
  return owner ? tables.nodes.get(owner)!.host : lastHost;
};

const onCopies =
  <A extends { vm: VmId }>(
    lines: (copies: Copies, args: A, context: ScriptContext) => Lines,
    reasons: (args: A, context: ScriptContext) => string[] = () => [],
  ): WriteScript<A> =>
  (context, args) => {
    const { vms, hosts } = context.tables;
    const vm = vms.get(args.vm);
    if (!vm) return noScriptForRemoved('virtual machine');
    const on = (id: HostId) => `-VMName ${quoted(vm.name)} -ComputerName ${quoted(nameOrId(hosts, id))}`;
    const host = ownHost(vm, context);
    const [own, other] = [on(host), on(vm.replica?.host ?? host)];
    const [primary, replica] = vm.replica?.mode === 'Replica' ? [other, own] : [own, other];
    const copies = { own, other, primary, replica };
    const written = lines(copies, args, context).filter((it) => it !== false);
    // A name is used only after a check that it means one virtual machine on that host.
    const checks = [...new Set([host, vm.replica?.host ?? host])]
      .filter((id) => written.some((it) => it.includes(on(id)) || it.includes(byName(on(id)))))
      .flatMap((id) => onHyperV('$Copy', vm.name, quoted(nameOrId(hosts, id))));
    return scriptUnless(reasons(args, context), written.length > 0 ? part([...checks, ...written]) : []);
  };

const line = (text: (copies: Copies) => string) => onCopies((copies) => [text(copies)]);
/** The cmdlets for a virtual machine itself call the parameter -Name. */
const byName = (copy: string): string => copy.replace('-VMName', '-Name');
const MEDIA = fillIn('$Media', 'Folder on the external media');
const thumbprintOf = (variable: string, server: string) =>
  fillIn(variable, `Thumbprint of the certificate of the ${server} server`);
const NO_QUESTION = ' -Confirm:$false';

const enabledEnds = ({ vm }: { vm: VmId }, { tables }: ScriptContext) =>
  REPLICA_ENDS.filter((end) => !isRemovedAt(tables.vms.get(vm)!.replica ?? {}, end));

const respondingEnds = (args: { vm: VmId }, context: ScriptContext) => {
  const vm = context.tables.vms.get(args.vm)!;
  const hostAt = (end: ReplicaEnd) =>
    vm.replica && end !== ownEnd(vm.replica) ? vm.replica.host : ownHost(vm, context);
  return enabledEnds(args, context).filter((end) => responds(context.tables.hosts.get(hostAt(end))));
};

const removedAt = (end: ReplicaEnd, args: { vm: VmId }, context: ScriptContext): string[] =>
  enabledEnds(args, context).includes(end) ? [] : [`Replication was removed at the ${end}.`];

const deletionLines = (copies: Copies, args: { vm: VmId }, context: ScriptContext): Lines => [
  ...enabledEnds(args, context).map((end) => `Remove-VMReplication ${copies[end]}`),
  `Remove-VM ${byName(copies.other)} -Force`,
];

const timeOfDay = (minute: number | undefined) =>
  minute === undefined ? undefined : `'${formatMinute(minute)}:00'`;

const settingsText = ({
  frequencySeconds,
  recoveryPoints,
  autoResynchronize,
  resyncFromMinute,
  resyncToMinute,
}: ReplicaSettingsInput): string =>
  Object.entries({
    ReplicationFrequencySec: frequencySeconds,
    RecoveryHistory: recoveryPoints,
    AutoResynchronizeEnabled: autoResynchronize,
    AutoResynchronizeIntervalStart: timeOfDay(resyncFromMinute),
    AutoResynchronizeIntervalEnd: timeOfDay(resyncToMinute),
  })
    .map(([name, value]) =>
      value === undefined ? '' : ` -${name} ${typeof value === 'boolean' ? '$' : ''}${value}`,
    )
    .join('');

/** Returns the lines that change the network of the replica at `on` from its `present` settings to the wanted ones. */
const networkLines = (
  on: string,
  { connected, failoverAddress: address }: ReplicaSettingsInput,
  present: Pick<ReplicaSettings, 'connected' | 'failoverAddress'>,
  context: ScriptContext,
): string[] => {
  const lines: string[] = [];
  if (connected === true && !present.connected)
    lines.push(`Connect-VMNetworkAdapter ${on} -SwitchName ${switchOf(context)}`);
  if (connected === false && present.connected) lines.push(`Disconnect-VMNetworkAdapter ${on}`);
  if (address !== undefined && address !== present.failoverAddress)
    lines.push(
      `Set-VMNetworkAdapterFailoverConfiguration ${on} ${address === null ? '-ClearFailoverIPv4Settings' : `-IPv4Address ${quoted(address)}`}`,
    );
  return lines;
};

type ToPoint = { vm: VmId; point?: number | undefined };

const pointNameOf = ({ recoveryPoints }: ScriptContext, { vm, point = 0 }: ToPoint): string | undefined =>
  recoveryPoints?.vm === vm ? recoveryPoints.names[point] : undefined;

/** Without the name of an earlier point, none of the lines is shown, because the others depend on the failover. */
const withKnownPoint =
  <A extends ToPoint>(write: WriteScript<A>): WriteScript<A> =>
  (context, args) =>
    args.point && pointNameOf(context, args) === undefined
      ? { none: 'This recovery point is not known. For a script, choose another one.' }
      : write(context, args);

const failoverLines = (context: ScriptContext, other: string, args: ToPoint, options: string): string[] => {
  if (!args.point) return [`Start-VMFailover ${other}${options}`];
  const named = whereIs(pointNameOf(context, args)! + invented(context, 'this recovery point'));
  return [
    ...exactlyOne(
      '$Point',
      `Get-VMSnapshot ${other} -SnapshotType Replica | ${named}`,
      'recovery point with this name',
    ),
    `Start-VMFailover -VMRecoverySnapshot $Point${options}`,
  ];
};

/** Returns the lines with which the copy at `on` begins to send to the `receiver`. */
const reversingLines = (
  context: ScriptContext,
  id: VmId,
  on: string,
  receiver: 'own' | 'other',
): string[] => {
  const { vms, hosts, clusters } = context.tables;
  const vm = vms.get(id)!;
  const host = hosts.get((receiver === 'other' && vm.replica?.host) || ownHost(vm, context));
  const server = (host?.cluster ? clusters.get(host.cluster) : host)?.replicaServer;
  return server?.authentication === 'certificate'
    ? [
        thumbprintOf('$Thumbprint', 'new primary'),
        `Set-VMReplication ${on} -Reverse -CertificateThumbprint $Thumbprint`,
      ]
    : [`Set-VMReplication ${on} -Reverse`];
};

/** Returns the name of a cluster's replica broker, which an earlier part of the same script may add. */
const brokerOf = ({ id, name, replicaBroker }: Cluster, { tables, orders = [] }: ScriptContext): string => {
  const added = orders.flatMap((it) =>
    it.name === 'addReplicaBroker' && it.args.cluster === id ? it.args.name : [],
  );
  return replicaBroker ? nameOrId(tables.groups, replicaBroker) : (added.at(0) ?? name);
};

/** Returns the disks that are larger than their copy in the replica, or all disks if there is no replica. */
const outgrownDisks = ({ vm }: { vm: VmId }, { tables }: ScriptContext) => {
  const { disks, replica } = tables.vms.get(vm)!;
  return disks.filter(
    (disk) =>
      replica?.machine.disks.some((it) => diskSlotOf(it) === diskSlotOf(disk) && it.sizeMB < disk.sizeMB) ??
      true,
  );
};

/** Selects a disk by the name of its file. After a checkpoint, the name ends with a GUID. */
const driveLines = (context: ScriptContext, variable: string, on: string, name: string): string[] => {
  const file = name.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&') + invented(context, `the disk ${name}`);
  const pattern = quoted(String.raw`\\${file}(_[-0-9A-F]{36})?\.a?vhdx?$`);
  return exactlyOne(
    variable,
    `Get-VMHardDiskDrive ${on} | where { $_.Path -match ${pattern} }`,
    `disk ${name}`,
  );
};

/**
 * The simulation has one folder for all primary servers. Windows has that only on a server that accepts every other, so
 * the script authorizes one primary server, in a trust group of its own.
 */
const configureReplicaServer: ScriptWriter<'configureReplicaServer'> = (context, args) => {
  const { hosts, clusters } = context.tables;
  const { host, enabled, lun, authentication, port } = args;
  // The nodes of a cluster share these settings.
  const named = hosts.get(host);
  const present = (named?.cluster ? clusters.get(named.cluster) : named)?.replicaServer;
  const peers = [...hosts.values()].filter(({ cluster }) => cluster && cluster === named?.cluster);
  const on = `-ComputerName ${quoted(nameOrId(hosts, [named, ...peers].find(responds)?.id ?? host))}`;
  const type = (authentication ?? present?.authentication) === 'certificate' ? 'Certificate' : 'Kerberos';
  const needsThumbprint = enabled && authentication === 'certificate';
  const settings = parameters({
    ReplicationEnabled: enabled,
    AllowedAuthenticationType: authentication && type,
    [`${type}AuthenticationPort`]: port,
    CertificateThumbprint: needsThumbprint ? '$ServerThumbprint' : null,
  });
  const folder = enabled ? pathOn(context, host, lun) : null;
  return part([
    needsThumbprint && thumbprintOf('$ServerThumbprint', 'replica'),
    `Set-VMReplicationServer ${on}${settings}`,
    ...(folder === null
      ? []
      : [
          fillIn('$Primary', 'Full name of the primary server, or of its Replica Broker'),
          `New-VMReplicationAuthorizationEntry ${on} -AllowedPrimaryServer $Primary -ReplicaStorageLocation ${folder} -TrustGroup $Primary`,
        ]),
    enabled &&
      !present &&
      folder === null &&
      '# A real server accepts only the primary servers that New-VMReplicationAuthorizationEntry has named.',
  ]);
};

const BROKER = 'Virtual Machine Replication Broker';

export const REPLICA_SCRIPTS: { [N in ReplicaJob]: ScriptWriter<N> } = {
  addReplicaBroker: (context, { cluster, name }) => {
    const [role, resource] = [quoted(name), quoted(`${BROKER} ${name}`)];
    const cmdlets = (at: string) => [
      '# Without DHCP, add -StaticAddress with a free IP address.',
      `Add-ClusterServerRole -Name ${role} ${at}`,
      `Add-ClusterResource -Name ${resource} -Group ${role} -ResourceType '${BROKER}' ${at}`,
      `Add-ClusterResourceDependency -Resource ${resource} -Provider ${role} ${at}`,
      `Start-ClusterGroup -Name ${role} ${at}`,
    ];
    return inCluster(context, cluster, { exe: [], cmdlets });
  },
  configureReplicaServer,
  enableReplication: onCopies(
    ({ own }, { vm, to, start, excludedDisks, ...settings }, context) => {
      const { tables } = context;
      const host = to ? tables.hosts.get(to) : undefined;
      if (!host) return [];
      const cluster = host.cluster && tables.clusters.get(host.cluster);
      const { authentication = 'kerberos', port = DEFAULT_PORTS.kerberos } =
        (cluster ?? host).replicaServer ?? {};
      const isCertificate = authentication === 'certificate';
      const server = cluster ? brokerOf(cluster, context) : host.name;
      const machine = tables.vms.get(vm)!;
      const on = `-VMName ${quoted(machine.name)} -ComputerName $Replica.ComputerName`;
      const network = networkLines(on, settings, DEFAULT_REPLICA, context);
      // The broker chooses the node of the replica.
      const nodes =
        cluster &&
        `$Nodes = Get-ClusterNode -Cluster ${quoted(cluster.name)} | Where-Object State -in Up, Paused`;
      const replica: Lines = [
        nodes ?? false,
        ...onHyperV('$Replica', machine.name, nodes ? '$Nodes.Name' : quoted(host.name)),
      ];
      const excluded = excludedDisks.filter((disk) => diskNamed(machine, disk));
      const drives = excluded.map((_, i) => `$Excluded${i + 1}`);
      const more = parameters({
        CertificateThumbprint: isCertificate ? '$Thumbprint' : null,
        ExcludedVhd: drives.join(', ') || null,
      });
      return [
        isCertificate && thumbprintOf('$Thumbprint', 'primary'),
        ...excluded.flatMap((disk, i) => driveLines(context, drives[i], own, disk)),
        `Enable-VMReplication ${own} -ReplicaServerName ${quoted(server)} -ReplicaServerPort ${port} -AuthenticationType ${isCertificate ? 'Certificate' : 'Kerberos'}${settingsText(settings)}${more}`,
        ...(network.length > 0 ? [...replica, ...network] : []),
        start && `Start-VMInitialReplication ${own}`,
      ];
    },
    (args, { tables }) => [
      ...(args.to && tables.hosts.has(args.to) ? [] : ['Choose a replica server.']),
      ...(args.lun
        ? ['The folder for replicas is set on the replica server, with -DefaultStorageLocation.']
        : []),
    ],
  ),
  startInitialReplication: onCopies(({ own }, { delayMs, onMedia }) => [
    Boolean(onMedia) && MEDIA,
    `Start-VMInitialReplication ${own}${onMedia ? ' -DestinationPath $Media' : ''}${delayMs ? ` -InitialReplicationStartTime (Get-Date).AddSeconds(${delayMs / 1_000})` : ''}`,
  ]),
  importInitialReplica: onCopies(({ other }) => [MEDIA, `Import-VMInitialReplication ${other} -Path $Media`]),
  configureVmReplication: onCopies(
    ({ own, other }, args, context) => [
      settingsText(args) !== '' && `Set-VMReplication ${own}${settingsText(args)}`,
      args.allDisks === true && `Set-VMReplication ${own} -ReplicatedDisks (Get-VMHardDiskDrive ${own})`,
      ...networkLines(other, args, context.tables.vms.get(args.vm)!.replica ?? DEFAULT_REPLICA, context),
    ],
    (args, context) => [
      ...(settingsText(args) !== '' || args.allDisks ? removedAt('primary', args, context) : []),
      ...(args.failoverAddress === undefined ? [] : removedAt('replica', args, context)),
    ],
  ),
  expandReplica: onCopies(
    ({ other }, args, context) =>
      outgrownDisks(args, context).flatMap((disk) => [
        ...driveLines(context, '$Disk', other, diskName(context.tables.vms.get(args.vm)!, disk)),
        `Resize-VHD -Path $Disk.Path -SizeBytes ${disk.sizeMB}MB -ComputerName $Disk.ComputerName`,
      ]),
    (args, context) =>
      outgrownDisks(args, context).length > 0 ? [] : ['The disks of the replica are large enough.'],
  ),
  startReplica: line(({ other }) => `Start-VM ${byName(other)}`),
  turnOffReplica: line(({ other }) => `Stop-VM ${byName(other)} -TurnOff`),
  suspendVmReplication: onCopies((copies, { vm, end }, { tables }) => [
    `Suspend-VMReplication ${copies[end ?? defaultEnd(tables.vms.get(vm)!.replica ?? {})]}`,
  ]),
  resumeVmReplication: onCopies((copies, { vm, end }, { tables }) => {
    const stoppedAt = tables.vms.get(vm)!.replica?.trouble === 'suspendedAtReplica' ? 'replica' : 'primary';
    return [`Resume-VMReplication ${copies[end ?? stoppedAt]}`];
  }),
  removeVmReplication: onCopies((copies, args, context) =>
    args.end ? [`Remove-VMReplication ${copies[args.end]}`] : deletionLines(copies, args, context),
  ),
  deleteOtherCopy: onCopies(deletionLines),
  resetReplicaStatistics: onCopies(
    (copies, args, context) =>
      respondingEnds(args, context)
        .slice(0, 1)
        .map((end) => `Reset-VMReplicationStatistics ${copies[end]}`),
    (args, context) =>
      respondingEnds(args, context).length > 0 ? [] : ['No end of this replication responds.'],
  ),
  resyncVmReplication: line(({ own }) => `Resume-VMReplication ${own} -Resynchronize`),
  startTestFailover: withKnownPoint(
    onCopies<ScriptArgs<'startTestFailover'>>(({ other }, args, context) =>
      failoverLines(context, other, args, ` -AsTest${NO_QUESTION}`),
    ),
  ),
  stopTestFailover: line(({ other }) => `Stop-VMFailover ${other}`),
  prepareFailover: line(({ own }) => `Start-VMFailover ${own} -Prepare${NO_QUESTION}`),
  plannedFailover: onCopies(({ own, other }, { vm, shutDown, reverse, start }, context) => [
    shutDown === true && `Stop-VM ${byName(own)}`,
    `Start-VMFailover ${own} -Prepare${NO_QUESTION}`,
    `Start-VMFailover ${other}${NO_QUESTION}`,
    ...(reverse ? reversingLines(context, vm, other, 'own') : []),
    start && `Start-VM ${byName(other)}`,
  ]),
  failOverVm: withKnownPoint(
    onCopies<ScriptArgs<'failOverVm'>>(
      ({ other }, { vm, point, start = true }, context) => [
        ...(context.tables.vms.get(vm)!.replica?.former
          ? [enabledEnds({ vm }, context).includes('primary') && `Remove-VMReplication ${other}`]
          : enabledEnds({ vm }, context).includes('replica')
            ? failoverLines(context, other, { vm, point }, NO_QUESTION)
            : []),
        start && `Start-VM ${byName(other)}`,
      ],
      (args, context) =>
        args.start !== false
          ? []
          : context.tables.vms.get(args.vm)!.replica?.former
            ? ['A former primary takes over only when it is started.']
            : removedAt('replica', args, context),
    ),
  ),
  cancelFailover: onCopies(({ own, other }, { vm, pause }, { tables }) => [
    `Stop-VMFailover ${own}`,
    pause === true && `Suspend-VMReplication ${tables.vms.get(vm)!.replica?.former ? other : own}`,
  ]),
  completeFailover: line(({ own }) => `Complete-VMFailover ${own}${NO_QUESTION}`),
  markAsReplica: line(({ other }) => `Set-VMReplication ${other} -AsReplica`),
  reverseVmReplication: onCopies(({ own }, { vm, start }, context) => [
    ...reversingLines(context, vm, own, 'other'),
    start &&
      context.tables.vms.get(vm)!.replica?.lastFailover?.isPlanned === false &&
      `Start-VMInitialReplication ${own}`,
  ]),
};
