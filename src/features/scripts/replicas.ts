/** The scripts of Hyper-V Replica. Each line names the host of the copy that it is about. */
import type { HostId, LunId, VmId } from '../../domain/ids.ts';
import type { GivenReplicaSettings, ReplicaJob } from '../../domain/replica/actions.ts';
import { USUAL_PORTS } from '../../domain/replica/replica.ts';
import { inPowerShell as quoted } from './quoting.ts';
import { gone, nameIn, unless, type Around, type Part, type Write, type Writer } from './script.ts';
import type { NO_SCRIPTS } from './others.ts';
import type { ScriptArgs } from '../../client/view-script.tsx';

const part = (lines: readonly (string | false)[]): Part[] => [
  { shell: 'powerShell', on: null, lines: lines.filter((it) => it !== false) },
];

/** `own`: the copy that may run. `other`: the replica, or after a failover the former primary. */
type Copies = { own: string; other: string };
type Lines = (string | false)[];

const onCopies =
  <A extends { vm: VmId }>(
    lines: (copies: Copies, args: A, around: Around) => Lines,
    reasons: (args: A, around: Around) => string[] = () => [],
  ): Write<A> =>
  (around, args) => {
    const { vms, groups, nodes, hosts } = around.tables;
    const vm = vms.get(args.vm);
    if (!vm) return gone('virtual machine');
    const owner = vm.group && groups.get(vm.group)!.owner;
    const on = (host: HostId) => `-VMName ${quoted(vm.name)} -ComputerName ${quoted(nameIn(hosts, host))}`;
    const own = owner ? nodes.get(owner)!.host : vm.lastHost;
    const copies = { own: on(own), other: on(vm.replica?.host ?? own) };
    return unless(reasons(args, around), part(lines(copies, args, around)));
  };

const line = (text: (copies: Copies) => string) => onCopies((copies) => [text(copies)]);
const NO_QUESTION = ' -Confirm:$false';

const settingsText = ({
  frequencySeconds,
  recoveryPoints,
  autoResynchronize,
}: GivenReplicaSettings): string =>
  Object.entries({
    ReplicationFrequencySec: frequencySeconds,
    RecoveryHistory: recoveryPoints,
    AutoResynchronizeEnabled: autoResynchronize,
  })
    .map(([name, value]) =>
      value === undefined ? '' : ` -${name} ${typeof value === 'boolean' ? '$' : ''}${value}`,
    )
    .join('');

const ofNetwork = ({ connected, failoverAddress }: GivenReplicaSettings): string[] =>
  connected || failoverAddress
    ? [
        'The network of the replica is set on its host, with Connect-VMNetworkAdapter and Set-VMNetworkAdapterFailoverConfiguration.',
      ]
    : [];
const ofLun = (lun: LunId | null | undefined): string[] =>
  lun ? ['The folder for replicas is set on the replica server, with -DefaultStorageLocation.'] : [];
const ofPoint = ({ point }: { point?: number | undefined }): string[] =>
  point
    ? ['An earlier recovery point is chosen from those that Get-VMSnapshot -SnapshotType Replica lists.']
    : [];

export const REPLICA_SCRIPTS: { [N in Exclude<ReplicaJob, keyof typeof NO_SCRIPTS>]: Writer<N> } = {
  configureReplicaServer: ({ tables }, { host, enabled, lun, authentication, port }) => {
    const isCertificate = authentication === 'certificate';
    const how = `${authentication ? ` -AllowedAuthenticationType ${isCertificate ? 'Certificate' : 'Kerberos'}` : ''}${port ? ` -${isCertificate ? 'Certificate' : 'Kerberos'}AuthenticationPort ${port}` : ''}`;
    return unless(
      ofLun(lun),
      part([
        `Set-VMReplicationServer -ComputerName ${quoted(nameIn(tables.hosts, host))} -ReplicationEnabled $${enabled}${how}`,
      ]),
    );
  },
  enableReplication: onCopies(
    ({ own }, { to, start, ...settings }, { tables }) => {
      const host = to ? tables.hosts.get(to) : undefined;
      if (!host) return [];
      const cluster = host.cluster && tables.clusters.get(host.cluster);
      const { authentication = 'kerberos', port = USUAL_PORTS.kerberos } =
        (cluster ?? host).replicaServer ?? {};
      const server = cluster?.replicaBroker ? nameIn(tables.groups, cluster.replicaBroker) : host.name;
      return [
        `Enable-VMReplication ${own} -ReplicaServerName ${quoted(server)} -ReplicaServerPort ${port} -AuthenticationType ${authentication === 'kerberos' ? 'Kerberos' : 'Certificate'}${settingsText(settings)}`,
        start && `Start-VMInitialReplication ${own}`,
      ];
    },
    (args, { tables }) => [
      ...(args.to && tables.hosts.has(args.to) ? [] : ['Choose a replica server.']),
      ...ofLun(args.lun),
      ...ofNetwork(args),
      ...(args.excludedDisks?.length ? ['Disks are excluded by their paths, with -ExcludedVhdPath.'] : []),
    ],
  ),
  startInitialReplication: line(({ own }) => `Start-VMInitialReplication ${own}`),
  configureVmReplication: onCopies(
    ({ own }, args) => [`Set-VMReplication ${own}${settingsText(args)}`],
    (args) => [...ofNetwork(args), ...(args.allDisks ? ['Disks are added with -ReplicatedDisks.'] : [])],
  ),
  suspendVmReplication: line(({ own }) => `Suspend-VMReplication ${own}`),
  resumeVmReplication: line(({ own }) => `Resume-VMReplication ${own}`),
  resyncVmReplication: line(({ own }) => `Resume-VMReplication ${own} -Resynchronize`),
  removeVmReplication: line(({ own }) => `Remove-VMReplication ${own}`),
  startTestFailover: onCopies<ScriptArgs<'startTestFailover'>>(
    ({ other }) => [`Start-VMFailover ${other} -AsTest${NO_QUESTION}`],
    ofPoint,
  ),
  stopTestFailover: line(({ other }) => `Stop-VMFailover ${other}`),
  prepareFailover: line(({ own }) => `Start-VMFailover ${own} -Prepare${NO_QUESTION}`),
  plannedFailover: onCopies(({ own, other }, { shutDown, reverse, start }) => [
    shutDown === true && `Stop-VM ${own}`,
    `Start-VMFailover ${own} -Prepare${NO_QUESTION}`,
    `Start-VMFailover ${other}${NO_QUESTION}`,
    reverse && `Set-VMReplication ${other} -Reverse`,
    start && `Start-VM ${other}`,
  ]),
  failOverVm: onCopies<ScriptArgs<'failOverVm'>>(
    ({ other }, { start = true }) => [
      `Start-VMFailover ${other}${NO_QUESTION}`,
      start && `Start-VM ${other}`,
    ],
    ofPoint,
  ),
  cancelFailover: line(({ own }) => `Stop-VMFailover ${own}`),
  completeFailover: line(({ own }) => `Complete-VMFailover ${own}${NO_QUESTION}`),
  markAsReplica: line(({ other }) => `Set-VMReplication ${other} -AsReplica`),
  reverseVmReplication: onCopies(({ own }, { vm, start }, { tables }) => [
    `Set-VMReplication ${own} -Reverse`,
    start &&
      tables.vms.get(vm)!.replica?.lastFailover?.isPlanned === false &&
      `Start-VMInitialReplication ${own}`,
  ]),
};
