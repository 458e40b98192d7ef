/** The objects of Hyper-V Replica. Each holds the values from when the cmdlet ran. */
import type {
  Authentication,
  CopyStatus,
  ReplicaReport,
  ReplicaServer,
} from '../../../simulation/domain/replica/replica.ts';
import { DEFAULT_PORTS } from '../../../simulation/domain/replica/replica.ts';
import { DEFAULT_RESYNC_WINDOW } from '../../../simulation/domain/replica/status.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { objectType } from '../../connection/definitions.ts';
import { TimeSpan, type Value } from '../../language/values.ts';
import { hostById } from '../../vmm/inventory.ts';
import { simulatedDateAt, type Properties } from '../../vmm/objects/properties.ts';
import { BYTES_PER_MB } from '../../vmm/values.ts';
import { HYPER_V } from './machine.ts';

export const AUTH_TYPES: Record<Authentication, string> = {
  kerberos: 'Kerberos',
  certificate: 'Certificate',
};

/** Mode, state and health are those of the copy on the queried host. */
export type ReplicationData = CopyStatus & {
  name: string;
  computer: string;
  drives: { replicated: Value[]; excluded: Value[] };
  primary: string;
  replica: string;
  server: ReplicaServer | undefined;
  report: ReplicaReport;
};

const ofHyperV = (name: string) => ({ name: `Microsoft.HyperV.PowerShell.${name}`, module: HYPER_V });
const column = <Data>(label: string, get: (data: Data) => string | number | boolean | null) => ({
  label,
  get,
});

const shared: Properties<ReplicationData> = {
  VMName: { get: ({ name }) => name },
  Name: { get: ({ name }) => name },
  State: { get: ({ state }) => state },
  Health: { get: ({ health }) => health },
  Mode: { get: ({ mode }) => mode },
  ReplicationState: { get: ({ state }) => state },
  ReplicationHealth: { get: ({ health }) => health },
  ReplicationMode: { get: ({ mode }) => mode },
  PrimaryServer: { get: ({ primary }) => primary },
  ReplicaServer: { get: ({ replica }) => replica },
  PrimaryServerName: { get: ({ primary }) => primary },
  ReplicaServerName: { get: ({ replica }) => replica },
  CurrentReplicaServerName: { get: async ({ report }, c) => (await hostById(c, report.replica)).name },
  ComputerName: { get: ({ computer }) => computer },
  ReplicationHealthDetails: { get: ({ health, report }) => (health === 'Normal' ? [] : [report.summary]) },
  LastReplicationTime: { get: ({ report }, c) => simulatedDateAt(c, report.lastCopyAt) },
  Relationship: { get: () => 'Simple' },
};

export const VmReplication = objectType<ReplicationData>({
  ...ofHyperV('VMReplication'),
  text: ({ name }) => name,
  properties: {
    ...shared,
    FrequencySec: { get: ({ report }) => report.frequencySeconds },
    ReplicaPort: { get: ({ server }) => server?.port ?? null },
    AuthType: { get: ({ server }) => AUTH_TYPES[server?.authentication ?? 'kerberos'] },
    ReplicaServerPort: { get: ({ server }) => server?.port ?? null },
    AuthenticationType: { get: ({ server }) => AUTH_TYPES[server?.authentication ?? 'kerberos'] },
    ReplicatedDisks: { get: ({ drives }) => drives.replicated },
    ExcludedDisks: { get: ({ drives }) => drives.excluded },
    RecoveryHistory: { get: ({ report }) => report.recoveryPoints },
    AutoResynchronizeEnabled: { get: ({ report }) => report.autoResynchronize },
    AutoResynchronizeIntervalStart: {
      get: ({ report }) => new TimeSpan((report.resyncFromMinute ?? DEFAULT_RESYNC_WINDOW.from) * MINUTE),
    },
    AutoResynchronizeIntervalEnd: {
      get: ({ report }) => new TimeSpan((report.resyncToMinute ?? DEFAULT_RESYNC_WINDOW.to) * MINUTE),
    },
  },
  table: [
    'VMName',
    'State',
    'Health',
    'Mode',
    'FrequencySec',
    'PrimaryServer',
    'ReplicaServer',
    'ReplicaPort',
    'AuthType',
    'Relationship',
  ],
});

const clockText = (ms: number | null): string | null =>
  ms === null ? null : new Date(ms).toISOString().slice(11, 19);

/** Converts the report's millions of bytes to PowerShell's 1MB units, as column text. */
const inColumn = (megabytes: number): string => ((megabytes * 1e6) / BYTES_PER_MB).toFixed(2);

export const VmReplicationHealth = objectType<ReplicationData>({
  ...ofHyperV('VMReplicationHealth'),
  text: ({ name }) => name,
  properties: {
    ...shared,
    LReplTime: shared.LastReplicationTime!,
    PendingReplicationSize: { get: ({ report }) => Math.round(report.pendingMB * 1e6) },
    AvgLatency: { get: ({ report }) => clockText(report.latencyMs) },
    MissedReplicationCount: { get: ({ report }) => report.missedCycles },
    SuccessfulReplicationCount: { get: ({ report }) => Math.max(0, report.cycles - report.missedCycles) },
  },
  table: [
    'VMName',
    'State',
    'Health',
    'LReplTime',
    column<ReplicationData>('PReplSize(M)', ({ report }) => inColumn(report.pendingMB)),
    'AvgLatency',
    column<ReplicationData>('AvgReplSize(M)', ({ report }) => inColumn(report.logMB)),
    'Relationship',
  ],
});

type Server = { name: string; server: ReplicaServer | undefined };
const portOf = (kind: Authentication) => ({
  get: ({ server }: Server) => (server?.authentication === kind ? server.port : DEFAULT_PORTS[kind]),
});

export const VmReplicationServer = objectType<Server>({
  ...ofHyperV('VMReplicationServer'),
  text: ({ name }) => name,
  properties: {
    ComputerName: { get: ({ name }) => name },
    ReplicationEnabled: { get: ({ server }) => server !== undefined },
    RepEnabled: { get: ({ server }) => server !== undefined },
    AuthType: { get: ({ server }) => AUTH_TYPES[server?.authentication ?? 'kerberos'] },
    KerbAuthPort: portOf('kerberos'),
    CertAuthPort: portOf('certificate'),
    KerberosAuthenticationPort: portOf('kerberos'),
    CertificateAuthenticationPort: portOf('certificate'),
    ReplicationAllowedFromAnyServer: { get: ({ server }) => server !== undefined },
    AllowAnyServer: { get: ({ server }) => server !== undefined },
  },
  table: ['RepEnabled', 'AuthType', 'KerbAuthPort', 'CertAuthPort', 'AllowAnyServer'],
});
