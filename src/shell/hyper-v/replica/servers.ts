/** The cmdlets for the hosts and clusters that accept replicas, and the check of a connection to one. */
import type { HostId, LunId } from '../../../domain/ids.ts';
import { AUTHENTICATIONS, USUAL_PORTS } from '../../../domain/replica/replica.ts';
import { volumeAt } from '../../../domain/storage/volume-paths.ts';
import type { Connection } from '../../connection/connection.ts';
import type { Shown } from '../../connection/records.ts';
import type { Arguments } from '../../language/cmdlet.ts';
import { NotSimulated } from '../../language/errors.ts';
import { answersPing } from '../../programs/ping.ts';
import { eachOf, order, type Order, each } from '../../vmm/change.ts';
import type { Running } from '../../vmm/define.ts';
import { hostById, isSameName, shortName } from '../../vmm/inventory.ts';
import { given, settingFor, valuesOf } from '../../vmm/values.ts';
import { carryOut, computerOf, COMPUTERS, computersOf, hyperVCmdlet, answering } from '../define.ts';
import { AUTH_TYPES, VmReplicationServer } from '../objects/replication.ts';
import { INTEGER, invalid, notFound, notPossible, SWITCH } from './ends.ts';

/** A node has the settings of its cluster, and the name of its broker. */
export async function endOf(c: Connection, id: HostId) {
  const host = await hostById(c, id);
  const cluster = host.cluster && (await c.table('clusters')).get(host.cluster);
  const broker = cluster?.replicaBroker && (await c.table('groups')).get(cluster.replicaBroker);
  return { name: (broker ?? host).name, server: (cluster ?? host).replicaServer };
}

/** The name of a broker leads to a node of its cluster. A cluster takes replicas under no other name (R-1801). */
export async function serverNamed(call: Running, name: string): Promise<HostId> {
  const c = call.context;
  const broker = (await c.list('groups')).find(
    (it) => it.kind === 'broker' && isSameName(it.name, shortName(name)),
  );
  if (broker?.owner) return (await c.table('nodes')).get(broker.owner)!.host;
  if (broker) throw notPossible(`The Replica Broker ${broker.name} does not respond.`, name);
  const host = await computerOf(call, name);
  const end = await endOf(c, host.id);
  if (end.name === host.name) return host.id;
  throw invalid(
    `${name} is a failover cluster or one of its nodes, and accepts replicas only through its Replica Broker. Use -ReplicaServerName ${end.name}.`,
    name,
  );
}

export const CONNECTION = {
  ReplicaServerName: { type: 'string', position: 1 },
  ReplicaServerPort: { ...INTEGER, position: 2, help: 'Must be that of the replica server.' },
  AuthenticationType: {
    type: 'string',
    position: 3,
    values: valuesOf(AUTH_TYPES),
    help: 'Must be that of the replica server.',
  },
} as const;

/** Throws if a replica server listens on another port, or with another authentication. */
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

async function isBrokerDown(c: Connection, { cluster }: Shown<'hosts'>): Promise<boolean> {
  const broker = cluster && (await c.table('clusters')).get(cluster)!.replicaBroker;
  return (await c.list('resources')).some(({ group, state }) => group === broker && state !== 'Online');
}

async function lunAt(c: Connection, path: string, host: Shown<'hosts'>): Promise<LunId> {
  const lun = volumeAt(path, await c.table('luns'), host);
  if (lun === undefined) throw notFound(`${host.name} has no volume with the path '${path}'.`, path);
  return lun;
}

const SERVER = {
  ReplicationEnabled: { type: 'boolean', position: 0 },
  AllowedAuthenticationType: { type: 'string', position: 1, values: valuesOf(AUTH_TYPES) },
  ReplicationAllowedFromAnyServer: { type: 'boolean', position: 2, help: 'Only $true is simulated.' },
  KerberosAuthenticationPort: INTEGER,
  CertificateAuthenticationPort: INTEGER,
  DefaultStorageLocation: { type: 'string', help: 'Only its volume is kept.' },
} as const;

async function configuring(
  c: Connection,
  host: Shown<'hosts'>,
  args: Arguments<typeof SERVER>,
): Promise<Order> {
  const { server } = await endOf(c, host.id);
  const { ReplicationEnabled: enabled = true, DefaultStorageLocation: path } = args;
  if (args.ReplicationAllowedFromAnyServer === false)
    throw new NotSimulated('Authorization entries are not simulated. A replica server accepts any server.');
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
  if (AUTHENTICATIONS.some((it) => it !== used && (ports[it] ?? USUAL_PORTS[it]) !== USUAL_PORTS[it]))
    throw new NotSimulated(`Only the port of the allowed authentication, ${AUTH_TYPES[used]}, is simulated.`);
  const lun = path === undefined ? null : await lunAt(c, path, host);
  return order(host.name, 'configureReplicaServer', {
    host: host.id,
    enabled,
    lun,
    ...given({ authentication, port: ports[used] }),
  });
}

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
        async ({ id, name }) => VmReplicationServer.of({ ...(await endOf(call.context, id)), name }),
      ),
  }),
  hyperVCmdlet({
    name: 'Set-VMReplicationServer',
    summary: 'Lets a host, or its cluster, accept replicas.',
    example: 'Set-VMReplicationServer -ComputerName NODE1 -ReplicationEnabled $true',
    parameters: { ...COMPUTERS, ...SERVER, Force: SWITCH },
    notSimulated: ['CertificateThumbprint', 'MonitoringInterval', 'MonitoringStartTime'],
    changes: true,
    async run(args, call) {
      const hosts = await computersOf(call, args.ComputerName);
      await carryOut(call, {}, await Promise.all(hosts.map((host) => configuring(call.context, host, args))));
    },
  }),
  hyperVCmdlet({
    name: 'Test-VMReplicationConnection',
    summary: 'Tests whether a replica server responds to a host, and accepts its port and authentication.',
    example: 'Test-VMReplicationConnection BROKER-B 80 Kerberos',
    parameters: {
      ReplicaServerName: { ...CONNECTION.ReplicaServerName, position: 0, mandatory: true },
      ReplicaServerPort: { ...CONNECTION.ReplicaServerPort, position: 1, mandatory: true },
      AuthenticationType: { ...CONNECTION.AuthenticationType, position: 2, mandatory: true },
      ...COMPUTERS,
    },
    notSimulated: ['CertificateThumbprint', 'BypassProxyServer'],
    run: (args, call) =>
      each(call, args.ComputerName ?? ['.'], async (from) => {
        const c = call.context;
        const { name: computer } = await computerOf(call, from);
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
