/** The cmdlets for the hosts and clusters that accept replicas, and the check of a connection to one. */
import type { HostId } from '../../../simulation/domain/ids.ts';
import { AUTHENTICATIONS, DEFAULT_PORTS } from '../../../simulation/domain/replica/replica.ts';
import type { Connection } from '../../connection/connection.ts';
import type { ApiRecord } from '../../connection/records.ts';
import type { Arguments } from '../../language/cmdlet.ts';
import { NotSimulated } from '../../language/errors.ts';
import { answersPing } from '../../programs/ping.ts';
import { eachOf, cmdletAction, type CmdletAction, each } from '../../vmm/change.ts';
import type { CmdletCall } from '../../vmm/define.ts';
import { hostById, isSameName, unqualifiedName } from '../../vmm/inventory.ts';
import { definedFields, lunAt, settingFor, allowedValuesOf } from '../../vmm/values.ts';
import {
  runActions,
  resolveComputer,
  COMPUTERS,
  computersOf,
  hyperVCmdlet,
  PASSTHRU,
  answering,
} from '../define.ts';
import { AUTH_TYPES, VmReplicationServer } from '../objects/replication.ts';
import { INTEGER, invalid, notPossible, SWITCH } from './ends.ts';
import { ignored, refusedInWindows } from '../../language/unlike-windows.ts';

/**
 * Returns a host's name and settings as a replica server. A cluster node uses its cluster's settings and its Replica
 * Broker's name.
 */
export async function endOf(c: Connection, id: HostId) {
  const host = await hostById(c, id);
  const cluster = host.cluster && (await c.table('clusters')).get(host.cluster);
  const broker = cluster?.replicaBroker && (await c.table('groups')).get(cluster.replicaBroker);
  return { name: (broker ?? host).name, server: (cluster ?? host).replicaServer };
}

/**
 * Returns the host behind a replica server's name. A Replica Broker resolves to its owner node, and a cluster accepts
 * replicas under no other name (R-1801).
 */
export async function serverNamed(call: CmdletCall, name: string): Promise<HostId> {
  const c = call.context;
  const broker = (await c.list('groups')).find(
    (it) => it.kind === 'broker' && isSameName(it.name, unqualifiedName(name)),
  );
  if (broker?.owner) return (await c.table('nodes')).get(broker.owner)!.host;
  if (broker) throw notPossible(`The Replica Broker ${broker.name} does not respond.`, name);
  const host = await resolveComputer(call, name);
  const end = await endOf(c, host.id);
  if (end.name === host.name) return host.id;
  throw invalid(
    `${name} is a failover cluster or one of its nodes, and accepts replicas only through its Replica Broker. Use -ReplicaServerName ${end.name}.`,
    name,
  );
}

export const ANY_SERVER = 'A replica server accepts any server.';
const CertificateThumbprint = ignored('string', 'Certificates are not checked.');

export async function warnOfCertificate(
  call: CmdletCall,
  type: string | undefined,
  thumbprint: string | undefined,
) {
  if (type === AUTH_TYPES.certificate && thumbprint === undefined)
    await call.warning(refusedInWindows('Add -CertificateThumbprint.'));
}

export const CONNECTION = {
  ReplicaServerName: { type: 'string', position: 1 },
  ReplicaServerPort: { ...INTEGER, position: 2, help: 'Must be that of the replica server.' },
  AuthenticationType: {
    type: 'string',
    position: 3,
    values: allowedValuesOf(AUTH_TYPES),
    help: 'Must be that of the replica server.',
  },
  CertificateThumbprint,
  BypassProxyServer: ignored('boolean', 'There is no proxy server.'),
} as const;

/** Throws if the replica server uses another port or authentication type than the arguments give. */
export async function checkListener(
  c: Connection,
  host: HostId,
  args: Arguments<typeof CONNECTION>,
): Promise<void> {
  const { name, server } = await endOf(c, host);
  if (!server) return;
  const [port, type] = [server.port, AUTH_TYPES[server.authentication]];
  if ((args.ReplicaServerPort ?? port) !== port || (args.AuthenticationType ?? type) !== type)
    throw invalid(
      `${name} does not accept this connection. Use -ReplicaServerPort ${port} -AuthenticationType ${type}.`,
      name,
    );
}

async function isBrokerDown(c: Connection, { cluster }: ApiRecord<'hosts'>): Promise<boolean> {
  const broker = cluster && (await c.table('clusters')).get(cluster)!.replicaBroker;
  return (await c.list('resources')).some(({ group, state }) => group === broker && state !== 'Online');
}

const NO_MONITORING = 'Statistics count from their last reset.';

const SERVER = {
  ReplicationEnabled: { type: 'boolean', position: 0 },
  AllowedAuthenticationType: { type: 'string', position: 1, values: allowedValuesOf(AUTH_TYPES) },
  ReplicationAllowedFromAnyServer: {
    ...ignored(
      'boolean',
      `${ANY_SERVER} In Windows, $false also needs New-VMReplicationAuthorizationEntry.`,
      true,
    ),
    position: 2,
  },
  KerberosAuthenticationPort: INTEGER,
  CertificateAuthenticationPort: INTEGER,
  DefaultStorageLocation: { type: 'string', help: 'Only its volume is kept.' },
  CertificateThumbprint,
  MonitoringInterval: ignored('any', NO_MONITORING),
  MonitoringStartTime: ignored('any', NO_MONITORING),
} as const;

/** Returns the LUN for replicas, and in `first` the action that presents it to the host if it has no owner yet. */
async function storageAt(c: Connection, host: ApiRecord<'hosts'>, path: string | undefined) {
  const lun = path === undefined ? null : await lunAt(c, path, host.id);
  const volume = lun && (await c.table('luns')).get(lun)!;
  const isUnowned = volume && (volume.cluster ?? volume.reservedBy ?? host.cluster) === null;
  return {
    lun,
    first: isUnowned ? [cmdletAction(host.name, 'presentLun', { lun: volume.id, host: host.id })] : [],
  };
}

/**
 * Checks the access settings of a new replica server. In Windows, it accepts either any server, which requires a
 * folder, or those in its authorization entries.
 */
async function checkAccess(
  call: CmdletCall,
  host: ApiRecord<'hosts'>,
  args: Arguments<typeof SERVER>,
): Promise<void> {
  const { server } = await endOf(call.context, host.id);
  const { ReplicationAllowedFromAnyServer: isOpen } = args;
  if (args.ReplicationEnabled === false || server) return;
  if (isOpen && args.DefaultStorageLocation === undefined)
    throw invalid(
      '-ReplicationAllowedFromAnyServer $true needs a folder for replicas. Add -DefaultStorageLocation.',
      host.name,
    );
  if (isOpen === undefined)
    await call.warning(
      `In Windows, ${host.name} would not accept any replica yet. Add -ReplicationAllowedFromAnyServer $true, or run New-VMReplicationAuthorizationEntry.`,
    );
}

async function configuring(
  c: Connection,
  host: ApiRecord<'hosts'>,
  args: Arguments<typeof SERVER>,
): Promise<CmdletAction[]> {
  const { server } = await endOf(c, host.id);
  const { ReplicationEnabled: enabled = true, DefaultStorageLocation: path } = args;
  if (!server && args.ReplicationEnabled === undefined)
    throw new NotSimulated(
      'The settings of a disabled replica server are not simulated. Add -ReplicationEnabled $true.',
    );
  const authentication = settingFor(AUTH_TYPES, args.AllowedAuthenticationType);
  const used = authentication ?? server?.authentication ?? 'kerberos';
  const ports = {
    kerberos: args.KerberosAuthenticationPort,
    certificate: args.CertificateAuthenticationPort,
  };
  if (AUTHENTICATIONS.some((it) => it !== used && (ports[it] ?? DEFAULT_PORTS[it]) !== DEFAULT_PORTS[it]))
    throw new NotSimulated(`Only the port of the allowed authentication, ${AUTH_TYPES[used]}, is simulated.`);
  const { lun, first } = await storageAt(c, host, path);
  const settings = { host: host.id, enabled, lun, ...definedFields({ authentication, port: ports[used] }) };
  return [...first, cmdletAction(host.name, 'configureReplicaServer', settings)];
}

const serverObject = async (c: Connection, { id, name }: ApiRecord<'hosts'>) =>
  VmReplicationServer.of({ ...(await endOf(c, id)), name });

export const SERVER_CMDLETS = [
  hyperVCmdlet({
    name: 'Get-VMReplicationServer',
    summary: 'Tells whether a host accepts replicas.',
    example: 'Get-VMReplicationServer -ComputerName NODE1',
    parameters: COMPUTERS,
    outputs: [VmReplicationServer],
    run: async ({ ComputerName }, call) =>
      eachOf(
        call,
        [ComputerName],
        (names) => computersOf(call, names),
        (host) => serverObject(call.context, host),
      ),
  }),
  hyperVCmdlet({
    name: 'Set-VMReplicationServer',
    summary: 'Lets a host, or its cluster, accept replicas.',
    example: String.raw`Set-VMReplicationServer $true Kerberos $true -DefaultStorageLocation E:\Replicas`,
    parameters: { ...COMPUTERS, ...SERVER, Force: SWITCH, ...PASSTHRU },
    changes: true,
    outputs: [VmReplicationServer],
    run: async (args, call) =>
      each(call, await computersOf(call, args.ComputerName), async (host) => {
        const actions = await configuring(call.context, host, args);
        await checkAccess(call, host, args);
        await warnOfCertificate(call, args.AllowedAuthenticationType, args.CertificateThumbprint);
        return runActions(call, args, actions, () => serverObject(call.context, host));
      }),
  }),
  hyperVCmdlet({
    name: 'New-VMReplicationAuthorizationEntry',
    summary: 'Sets the volume of a replica server, which here is the same for all primary servers.',
    example: String.raw`New-VMReplicationAuthorizationEntry *.lab.test E:\Replicas Lab`,
    parameters: {
      AllowedPrimaryServer: { ...ignored('string', ANY_SERVER, '*'), position: 0, mandatory: true },
      ReplicaStorageLocation: { ...SERVER.DefaultStorageLocation, position: 1, mandatory: true },
      TrustGroup: { ...ignored('string', ANY_SERVER), position: 2, mandatory: true },
      ...COMPUTERS,
    },
    changes: true,
    run: async (args, call) =>
      each(call, await computersOf(call, args.ComputerName), async (host) => {
        if (!(await endOf(call.context, host.id)).server)
          throw notPossible(
            `${host.name} is no replica server. Run Set-VMReplicationServer first.`,
            host.name,
          );
        const { lun, first } = await storageAt(call.context, host, args.ReplicaStorageLocation);
        const configure = cmdletAction(host.name, 'configureReplicaServer', {
          host: host.id,
          enabled: true,
          lun,
        });
        return runActions(call, {}, [...first, configure]);
      }),
  }),
  hyperVCmdlet({
    name: 'Test-VMReplicationConnection',
    summary: 'Tests whether a replica server responds to a host, and accepts its port and authentication.',
    example: 'Test-VMReplicationConnection BROKER-B 80 Kerberos',
    parameters: {
      ...CONNECTION,
      ReplicaServerName: { ...CONNECTION.ReplicaServerName, position: 0, mandatory: true },
      ReplicaServerPort: { ...CONNECTION.ReplicaServerPort, position: 1, mandatory: true },
      AuthenticationType: { ...CONNECTION.AuthenticationType, position: 2, mandatory: true },
      ...COMPUTERS,
    },
    run: (args, call) =>
      each(call, args.ComputerName ?? ['.'], async (from) => {
        const c = call.context;
        const { name: computer } = await resolveComputer(call, from);
        const host = answering(await hostById(c, await serverNamed(call, args.ReplicaServerName)));
        const { name, server } = await endOf(c, host.id);
        if (!(await answersPing({ context: c, computer }, host.name)) || (await isBrokerDown(c, host)))
          throw notPossible(`${name} cannot be reached from ${computer}.`, name);
        if (!server)
          throw notPossible(`${name} does not accept replicas. Run Set-VMReplicationServer there.`, name);
        await checkListener(c, host.id, args);
        return `The connection from ${computer} to ${name} was successful.`;
      }),
  }),
];
