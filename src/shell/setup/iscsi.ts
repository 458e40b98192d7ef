/** The cmdlets of the iSCSI initiator and of Multipath I/O. A host logs on to all arrays of its site at once, so they are one target. */
import { lacks } from '../../domain/hosts/bare.ts';
import type { NetworkId } from '../../domain/ids.ts';
import { isApart } from '../../domain/sites/reach.ts';
import { portalAddress, targetAddress } from '../../domain/storage/iscsi.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import { drafts } from '../connection/drafts.ts';
import { NotSimulated } from '../language/errors.ts';
import { isSameName } from '../vmm/inventory.ts';
import { CimSession, failure, onHosts, type Host } from './hosts.ts';
import type { ObjectType, PsObject } from '../language/object-type.ts';

const module = 'iSCSI';
const CIM = 'Microsoft.Management.Infrastructure.CimInstance#MSFT_iSCSI';

/** The way from one port of a host to the target. */
type Portal = {
  host: Host;
  port: Host['nics'][number];
  network: NetworkId;
  address: string;
  array: { name: string };
};

/** The portals that were added, but have no session yet. */
const added = drafts<true>();
const keyOf = ({ host, address }: Portal): string => `${host.id} ${address}`;
const isConnected = ({ port }: Portal): boolean => port.session !== 'none';

const portalsOf = async (c: Connection, host: Host): Promise<Portal[]> => {
  if (lacks(host, 'initiator'))
    throw failure(
      `The iSCSI service is not running on ${host.name}. Start it with Start-Service MSiSCSI.`,
      host.name,
    );
  const networks = await c.table('networks');
  const array = (await c.list('arrays')).find((it) => !it.pool && !isApart(host, it));
  const portals = host.nics.flatMap((port) =>
    array && port.purpose === 'storage' && port.network
      ? { host, port, array, network: port.network, address: portalAddress(networks.get(port.network)!) }
      : [],
  );
  if (portals.length === 0 || !host.fabric.startsWith('iscsi'))
    throw new NotSimulated(`This datacenter lists no iSCSI adapter of ${host.name} that leads to an array.`);
  return portals;
};

const knownPortals = async (c: Connection, host: Host): Promise<Portal[]> =>
  (await portalsOf(c, host)).filter((it) => isConnected(it) || added(c).has(keyOf(it)));

/** The name of the array stands for its first address. */
const portalAt = async (c: Connection, host: Host, address: string): Promise<Portal> => {
  const all = await portalsOf(c, host);
  const portal = all.find((it) => it.address === address || isSameName(it.array.name, address.split('.')[0]));
  if (portal?.port.link === 'up') return portal;
  const why = portal
    ? `The adapter ${portal.port.name} has no link.`
    : `${all[0].array.name} listens on ${all.map((it) => it.address).join(' and ')}.`;
  throw failure(`The connection from ${host.name} to ${address} failed. ${why}`, address);
};

const PORTAL = objectType<Portal>({
  name: `${CIM}TargetPortal`,
  properties: { TargetPortalAddress: ({ address }) => address, TargetPortalPortNumber: () => 3_260 },
  table: ['TargetPortalAddress', 'TargetPortalPortNumber'],
});

const TARGET = objectType<{ portals: Portal[] }>({
  name: `${CIM}Target`,
  properties: {
    IsConnected: ({ portals }) => portals.some(isConnected),
    NodeAddress: ({ portals }) => targetAddress(portals[0].array),
  },
  table: ['IsConnected', 'NodeAddress'],
});

const SESSION = objectType<Portal>({
  name: `${CIM}Session`,
  properties: {
    TargetNodeAddress: ({ array }) => targetAddress(array),
    IsConnected: ({ port }) => port.link === 'up',
    IsPersistent: ({ port }) => port.session === undefined,
    LabAdapter: ({ port }) => port.name,
  },
  table: ['TargetNodeAddress', 'IsConnected', 'IsPersistent', 'LabAdapter'],
});

const InitiatorPortalAddress = {
  type: 'string',
  help: 'Has no effect: the address of the target decides the adapter.',
} as const;
const OF_LOGON = [
  'TargetPortalPortNumber',
  'AuthenticationType',
  'ChapUsername',
  'ChapSecret',
  'InitiatorInstanceName',
];

const connect = cmdlet({
  name: 'Connect-IscsiTarget',
  module,
  summary: 'Opens one session to the array. Run it once for each path.',
  example:
    'Get-IscsiTarget | Connect-IscsiTarget -TargetPortalAddress 10.10.2.100 -IsMultipathEnabled $true -IsPersistent $true',
  parameters: {
    NodeAddress: { type: 'string' },
    InputObject: { type: 'object', accepts: [TARGET], pipeline: 'value' },
    TargetPortalAddress: { type: 'string', help: 'Without it, the first portal that the host knows.' },
    InitiatorPortalAddress,
    IsPersistent: { type: 'boolean', help: 'Without it, the session ends with the next restart.' },
    IsMultipathEnabled: { type: 'boolean', help: 'Needed for a second session.' },
    CimSession,
  },
  notSimulated: OF_LOGON,
  changes: 'labOnly',
  outputs: [SESSION],
  run(args, call) {
    const c = call.context;
    const piped = (args.InputObject?.data as { portals: Portal[] } | undefined)?.portals[0];
    const target = piped ? targetAddress(piped.array) : args.NodeAddress;
    if (target === undefined) throw failure('Add -NodeAddress, or pipe the target from Get-IscsiTarget.', '');
    return onHosts(call, args.CimSession ?? piped?.host.name, async (host) => {
      const known = await knownPortals(c, host);
      if (!known.some(({ array }) => isSameName(targetAddress(array), target)))
        throw failure(
          `${host.name} knows no target '${target}'. Add a portal with New-IscsiTargetPortal, then see Get-IscsiTarget.`,
          target,
        );
      if (known.some(isConnected) && !args.IsMultipathEnabled)
        throw failure(
          `${host.name} is already logged on to this target. For a second path, add -IsMultipathEnabled $true.`,
          target,
        );
      const { network, address } = await portalAt(c, host, args.TargetPortalAddress ?? known[0].address);
      if (!(await call.shouldProcess(host.name))) return;
      await c.run('connectIscsi', {
        host: host.id,
        network,
        multipath: false,
        persistent: args.IsPersistent === true,
      });
      await call.write(SESSION.of(await portalAt(c, (await c.table('hosts')).get(host.id)!, address)));
    });
  },
});

const reading = (name: string, summary: string, type: ObjectType, objects: (known: Portal[]) => PsObject[]) =>
  cmdlet({
    name,
    module,
    summary,
    example: `${name} -CimSession HVNODE01`,
    parameters: { CimSession },
    outputs: [type],
    run: (args, call) =>
      onHosts(call, args.CimSession, async (host) =>
        call.write(objects(await knownPortals(call.context, host))),
      ),
  });

export const ISCSI_CMDLETS = [
  cmdlet({
    name: 'New-IscsiTargetPortal',
    module,
    summary: 'Tells a host where to find the array: at the address 100 of each subnet for iSCSI.',
    example: 'New-IscsiTargetPortal -TargetPortalAddress 10.10.2.100',
    parameters: {
      TargetPortalAddress: { type: 'string', mandatory: true },
      InitiatorPortalAddress,
      CimSession,
    },
    notSimulated: OF_LOGON,
    outputs: [PORTAL],
    run: (args, call) =>
      onHosts(call, args.CimSession, async (host) => {
        const portal = await portalAt(call.context, host, args.TargetPortalAddress);
        added(call.context).set(keyOf(portal), true);
        await call.write(PORTAL.of(portal));
      }),
  }),
  reading('Get-IscsiTargetPortal', 'Gets the portals that a host knows.', PORTAL, (known) =>
    known.map((it) => PORTAL.of(it)),
  ),
  reading('Get-IscsiTarget', 'Gets the target behind the portals of a host.', TARGET, (portals) =>
    portals.length > 0 ? [TARGET.of({ portals })] : [],
  ),
  reading('Get-IscsiSession', 'Gets the sessions of a host, one for each path.', SESSION, (known) =>
    known.filter(isConnected).map((it) => SESSION.of(it)),
  ),
  connect,
  cmdlet({
    name: 'Register-IscsiSession',
    module,
    summary: 'Makes a session persistent, so that the host reconnects after a restart.',
    example: 'Get-IscsiSession | Register-IscsiSession',
    parameters: {
      InputObject: { type: 'object', accepts: [SESSION], pipeline: 'value', mandatory: true },
      IsMultipathEnabled: { type: 'boolean', help: 'Always applies.' },
    },
    notSimulated: ['SessionIdentifier', 'ChapUsername', 'ChapSecret'],
    changes: 'labOnly',
    outputs: [],
    async run({ InputObject }, call) {
      const { host, network, port } = InputObject.data as Portal;
      if (port.session && (await call.shouldProcess(host.name)))
        await call.context.run('connectIscsi', {
          host: host.id,
          network,
          multipath: false,
          persistent: true,
        });
    },
  }),
  cmdlet({
    name: 'Enable-MSDSMAutomaticClaim',
    module: 'MPIO',
    summary: 'Lets Multipath I/O join the iSCSI sessions of a host into paths to the same disks.',
    example: 'Enable-MSDSMAutomaticClaim -BusType iSCSI',
    parameters: { BusType: { type: 'string', values: ['iSCSI'], position: 0, mandatory: true } },
    changes: true,
    outputs: [],
    run: (_, call) =>
      onHosts(call, undefined, async (host) => {
        if (lacks(host, 'claim') && (await call.shouldProcess(host.name)))
          await call.context.run('claimIscsiDisks', { host: host.id });
      }),
  }),
];
