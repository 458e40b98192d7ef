/** Get-CimInstance and Get-WmiObject. With the class MSCluster_Cluster, a script sets the quorum model in Windows Server 2008. */
import { forEach } from '../cluster/acting.ts';
import { runningCluster, type ClusterItem } from '../cluster/items.ts';
import { setQuorum } from '../cluster/quorum.ts';
import { clusterIn } from '../cluster/scope.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import { toText } from '../language/convert.ts';
import { NotSimulated } from '../language/errors.ts';
import type { ObjectType } from '../language/object-type.ts';
import { type Method } from '../language/object-type.ts';
import { CREDENTIAL } from '../vmm/define.ts';
import { COMPUTER_NAME, windowsHost } from './arguments.ts';
import { newShareOf } from './cluster-exe/new-share.ts';
import { CIM_CLASSES, hostInfoOf, WMI_CLASSES } from './host-classes.ts';

const method = (
  signature: string,
  arity: number,
  set: (c: Connection, of: ClusterItem, resource: string) => Promise<void>,
): Method<ClusterItem, Connection> => ({
  signature,
  takes: [arity, arity],
  call: async (of, [resource], c) => {
    await set(c, of, toText(resource));
    return undefined;
  },
});

const WMI_CLUSTER = objectType<ClusterItem>({
  name: String.raw`System.Management.ManagementObject#root\MSCluster\MSCluster_Cluster`,
  properties: { Name: ({ name }) => name },
  methods: {
    SetNodeMajorityQuorum: method('void SetNodeMajorityQuorum()', 0, (c, of) => setQuorum(c, of, 'NM')),
    SetMajorityQuorum: method(
      'void SetMajorityQuorum(string Resource, string QuorumPath)',
      2,
      (c, of, resource) => {
        const path = newShareOf(c, of, resource)?.path;
        return path === undefined ? setQuorum(c, of, 'NDM', resource) : setQuorum(c, of, 'NFSM', path);
      },
    ),
    SetDiskQuorum: method('void SetDiskQuorum(string Resource, string QuorumPath)', 2, (c, of, resource) =>
      setQuorum(c, of, 'DO', resource),
    ),
  },
});

type ClassArguments = { Class?: string | undefined; Namespace?: string | undefined };

const SIMULATED = 'Win32_OperatingSystem, Win32_ComputerSystem, Win32_Processor and Win32_PhysicalMemory';

function typeIn(
  types: ReadonlyMap<string, ObjectType>,
  { Class, Namespace }: ClassArguments,
): ObjectType | undefined {
  if (Class === undefined) return undefined;
  const type = types.get(Class.toLowerCase());
  if (!type)
    throw new NotSimulated(
      `The WMI class ${Class} is not simulated. Only ${SIMULATED} are, and MSCluster_Cluster for Get-WmiObject.`,
    );
  const own = type === WMI_CLUSTER ? 'MSCluster' : 'cimv2';
  if (Namespace !== undefined && Namespace.toLowerCase().replace('/', '\\') !== `root\\${own.toLowerCase()}`)
    throw new NotSimulated(
      `The WMI namespace ${Namespace} is not simulated for ${Class}. Only root\\${own} is.`,
    );
  return type;
}

const getter = (
  name: string,
  types: ReadonlyMap<string, ObjectType>,
  described: { aliases: string[]; module: string; summary: string; example: string },
) =>
  cmdlet({
    name,
    ...described,
    parameters: {
      Class: { type: 'string', position: 0, mandatory: true, aliases: ['ClassName'] },
      Property: { type: 'string', list: true, position: 1, help: 'Has no effect: all properties are read.' },
      Namespace: { type: 'string', aliases: ['NS'] },
      ComputerName: { ...COMPUTER_NAME, aliases: ['Cn', 'CimSession'] },
      Authentication: { type: 'string', values: ['PacketPrivacy'] },
      ...CREDENTIAL,
    },
    outputsFor: ({ Class = '' }) =>
      types.has(Class.toLowerCase()) ? [types.get(Class.toLowerCase())!] : undefined,
    check: (args) => void typeIn(types, args),
    run: ({ Class, Namespace = String.raw`root\cimv2`, ComputerName = ['.'] }, call) => {
      const type = typeIn(types, { Class, Namespace })!;
      return forEach(call, ComputerName, async (computer) => {
        if (type !== WMI_CLUSTER)
          return call.write(
            type.of(await hostInfoOf(call.context, await windowsHost(call, Class, computer))),
          );
        const of = await clusterIn(call, { Cluster: computer });
        await runningCluster(call.context, of);
        return call.write(WMI_CLUSTER.of(of));
      });
    },
  });

export const WMI_CMDLETS = [
  getter('Get-CimInstance', CIM_CLASSES, {
    aliases: ['gcim'],
    module: 'CimCmdlets',
    summary: `Gets ${SIMULATED} of hosts.`,
    example: 'Get-CimInstance Win32_OperatingSystem -ComputerName HVNODE01',
  }),
  getter('Get-WmiObject', new Map<string, ObjectType>([...WMI_CLASSES, ['mscluster_cluster', WMI_CLUSTER]]), {
    aliases: ['gwmi'],
    module: 'Microsoft.PowerShell.Management',
    summary:
      'Gets the classes of Get-CimInstance, or the WMI object of a cluster, whose methods set the quorum model.',
    example: String.raw`(Get-WmiObject MSCluster_Cluster -Namespace root\MSCluster).SetNodeMajorityQuorum()`,
  }),
];
