/** The cmdlets of the iSCSI initiator and of Multipath I/O. A host logs on to all arrays of its site at once, so they are one target. */
import { lacks } from '../../simulation/domain/hosts/bare.ts';
import type { NetworkId } from '../../simulation/domain/ids.ts';
import { isApart } from '../../simulation/domain/sites/reach.ts';
import { portalAddress, targetAddress } from '../../simulation/domain/storage/iscsi.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import { drafts } from '../connection/drafts.ts';
import { NotSimulated } from '../language/errors.ts';
import { isSameName } from '../vmm/inventory.ts';
import { CimSession, failure, onHosts, type Host } from './hosts.ts';
import type { Arguments } from '../language/cmdlet.ts';
import type { ObjectType, PsObject } from '../language/object-type.ts';
import { ignored, refusedInWindows } from '../language/unlike-windows.ts';
import { wildcard } from '../language/wildcard.ts';
import type { ProgramCall } from '../programs/arguments.ts';
import { isIn, subnetsOf } from './addresses.ts';
import { DISK } from './seen-disks.ts';

const module = 'iSCSI';
const CIM = 'Microsoft.Management.Infrastructure.CimInstance#MSFT_iSCSI';

/** The path from one port of a host to the target. */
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

/** Returns the reachable portal at an address, or throws. The array's name stands for its first address. */
const portalAt = async (c: Connection, host: Host, address: string): Promise<Portal> => {
  const all = await portalsOf(c, host);
  const portal = all.find((it) => it.address === address || isSameName(it.array.name, address.split('.')[0]));
  if (portal?.port.link === 'up') return portal;
  const why = portal
    ? `The adapter ${portal.port.name} has no link.`
    : `${all[0].array.name} listens on ${all.map((it) => it.address).join(' and ')}.`;
  throw failure(`The connection from ${host.name} to ${address} failed. ${why}`, address);
};

const PORT = 3_260;

const PORTAL = objectType<Portal>({
  name: `${CIM}TargetPortal`,
  properties: { TargetPortalAddress: ({ address }) => address, TargetPortalPortNumber: () => PORT },
  table: ['TargetPortalAddress', 'TargetPortalPortNumber'],
});

const TARGET = objectType<{ host: Host; portals: Portal[] }>({
  name: `${CIM}Target`,
  properties: {
    IsConnected: ({ portals }) => portals.some(isConnected),
    NodeAddress: ({ portals }) => targetAddress(portals[0].array),
  },
  table: ['IsConnected', 'NodeAddress'],
});

export const SESSION = objectType<Portal>({
  name: `${CIM}Session`,
  properties: {
    TargetNodeAddress: ({ array }) => targetAddress(array),
    IsConnected: ({ port }) => port.link === 'up',
    IsPersistent: ({ port }) => port.session === undefined,
    LabAdapter: ({ port }) => port.name,
  },
  table: ['TargetNodeAddress', 'IsConnected', 'IsPersistent', 'LabAdapter'],
});

const NO_CHAP = 'The array asks for no authentication.';
const NO_DIGEST = 'Digests are not simulated.';

const LOGON = {
  InitiatorPortalAddress: {
    type: 'string',
    aliases: ['IA'],
    help: 'An address in the subnet of the portal.',
  },
  TargetPortalPortNumber: { type: 'integer', help: `Must be ${PORT}.` },
  AuthenticationType: ignored('string', NO_CHAP, 'NONE'),
  ChapUsername: ignored('string', NO_CHAP),
  ChapSecret: ignored('string', NO_CHAP),
  IsHeaderDigest: ignored('boolean', NO_DIGEST, false),
  IsDataDigest: ignored('boolean', NO_DIGEST, false),
  InitiatorInstanceName: ignored('string', 'A host has one initiator.'),
  CimSession,
} as const;

const startsIn = async (c: Connection, ports: Host['nics'], address: string): Promise<boolean> =>
  (await subnetsOf(c, ports)).some((subnet) => isIn(address, subnet));

/** Throws if the port number or the initiator's address rules out a connection to the portal. */
async function checkLogon(call: ProgramCall, { host, port, address }: Portal, args: Arguments<typeof LOGON>) {
  const { TargetPortalPortNumber: number = PORT, InitiatorPortalAddress: from = '0.0.0.0' } = args;
  if (number !== PORT)
    throw failure(
      `The connection to port ${number} of ${address} failed. The array listens on ${PORT}.`,
      address,
    );
  const c = call.context;
  if (from === '0.0.0.0' || isSameName(from.split('.')[0], host.name) || (await startsIn(c, [port], from)))
    return;
  const next = `Use an -InitiatorPortalAddress in ${(await subnetsOf(c, [port]))[0]}.`;
  if (!(await startsIn(c, host.nics, from)))
    throw failure(`${from} is not an address of ${host.name}. ${next}`, from);
  await call.warning(refusedInWindows(`${from} has no route to ${address}. ${next}`));
}

/** Chooses a portal when no target address is given: the one in the initiator's subnet, or else the first. */
async function chosenAddress(c: Connection, known: Portal[], from = ''): Promise<string> {
  for (const { port, address } of known) if (await startsIn(c, [port], from)) return address;
  return known[0].address;
}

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
    IsPersistent: { type: 'boolean', help: 'Without it, the session ends with the next restart.' },
    IsMultipathEnabled: { type: 'boolean', help: 'Needed for a second session.' },
    ...LOGON,
  },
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
      const wanted = args.TargetPortalAddress ?? (await chosenAddress(c, known, args.InitiatorPortalAddress));
      const portal = await portalAt(c, host, wanted);
      const { network, address } = portal;
      await checkLogon(call, portal, args);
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

/** A parameter that narrows a list to what belongs to another object. */
const related = (type: ObjectType) => ({ type: 'object', accepts: [type], pipeline: 'value' }) as const;

/** Outputs objects for the portals of each named host, or for those of a portal, session, target or disk. */
const onPortals = (
  call: ProgramCall,
  names: readonly string[] | undefined,
  object: PsObject | undefined,
  objects: (known: Portal[], host: Host) => PsObject[],
) => {
  const of = object?.data as { host: Host; address?: string } | undefined;
  return onHosts(call, names ?? of?.host.name, async (host) => {
    const known = await knownPortals(call.context, host);
    await call.write(
      objects(
        known.filter(({ address }) => address === (of?.address ?? address)),
        host,
      ),
    );
  });
};

export const ISCSI_CMDLETS = [
  cmdlet({
    name: 'New-IscsiTargetPortal',
    module,
    summary: 'Tells a host where to find the array: at the address 100 of each subnet for iSCSI.',
    example: 'New-IscsiTargetPortal -TargetPortalAddress 10.10.2.100',
    parameters: { TargetPortalAddress: { type: 'string', mandatory: true, aliases: ['TA'] }, ...LOGON },
    outputs: [PORTAL],
    run: (args, call) =>
      onHosts(call, args.CimSession, async (host) => {
        const portal = await portalAt(call.context, host, args.TargetPortalAddress);
        await checkLogon(call, portal, args);
        added(call.context).set(keyOf(portal), true);
        await call.write(PORTAL.of(portal));
      }),
  }),
  cmdlet({
    name: 'Get-IscsiTargetPortal',
    module,
    summary: 'Gets the portals that a host knows.',
    example: 'Get-IscsiTargetPortal -CimSession HVNODE01',
    parameters: { CimSession },
    outputs: [PORTAL],
    run: (args, call) =>
      onPortals(call, args.CimSession, undefined, (known) => known.map((it) => PORTAL.of(it))),
  }),
  cmdlet({
    name: 'Get-IscsiTarget',
    module,
    summary: 'Gets the target behind the portals of a host.',
    example: 'Get-IscsiTarget -CimSession HVNODE01',
    parameters: {
      NodeAddress: { type: 'string', list: true },
      IscsiTargetPortal: related(PORTAL),
      IscsiSession: related(SESSION),
      CimSession,
    },
    outputs: [TARGET],
    // All portals lead to the one target, so an object only decides the host.
    run: ({ NodeAddress = ['*'], ...args }, call) => {
      const of = (args.IscsiTargetPortal ?? args.IscsiSession)?.data as Portal | undefined;
      return onPortals(call, args.CimSession ?? (of && [of.host.name]), undefined, (portals, host) =>
        portals.some(({ array }) => NodeAddress.some((it) => wildcard(it)(targetAddress(array))))
          ? [TARGET.of({ host, portals })]
          : [],
      );
    },
  }),
  cmdlet({
    name: 'Get-IscsiSession',
    module,
    summary: 'Gets the sessions of a host, one for each path.',
    example: 'Get-IscsiSession -CimSession HVNODE01',
    parameters: {
      IscsiTarget: related(TARGET),
      IscsiTargetPortal: related(PORTAL),
      Disk: related(DISK),
      CimSession,
    },
    outputs: [SESSION],
    run: (args, call) =>
      onPortals(call, args.CimSession, args.IscsiTarget ?? args.IscsiTargetPortal ?? args.Disk, (known) =>
        known.filter(isConnected).map((it) => SESSION.of(it)),
      ),
  }),
  connect,
  cmdlet({
    name: 'Register-IscsiSession',
    module,
    summary: 'Makes a session persistent, so that the host reconnects after a restart.',
    example: 'Get-IscsiSession | Register-IscsiSession',
    parameters: {
      InputObject: { type: 'object', accepts: [SESSION], pipeline: 'value', mandatory: true },
      IsMultipathEnabled: { type: 'boolean', help: 'Always applies.' },
      ChapUsername: LOGON.ChapUsername,
      ChapSecret: LOGON.ChapSecret,
    },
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
