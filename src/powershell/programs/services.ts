/** Shows, starts and stops the services of a host. */
import { lacks } from '../../simulation/domain/hosts/bare.ts';
import { forEach } from '../cluster/acting.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import type { ApiRecord } from '../connection/records.ts';
import { NotSimulated } from '../language/errors.ts';
import type { PsObject } from '../language/object-type.ts';
import { refusedInWindows } from '../language/unlike-windows.ts';
import { enumType } from '../language/values.ts';
import { hasWildcard, wildcard } from '../language/wildcard.ts';
import { failure } from '../setup/hosts.ts';
import { COMPUTER_NAME, localHost, windowsHost, type ProgramCall } from './arguments.ts';

const module = 'Microsoft.PowerShell.Management';

const STATUS = enumType('System.ServiceProcess.ServiceControllerStatus', {
  Stopped: 1,
  StartPending: 2,
  StopPending: 3,
  Running: 4,
});

const START_TYPE = enumType('System.ServiceProcess.ServiceStartMode', {
  Automatic: 2,
  Manual: 3,
  Disabled: 4,
});

const SERVICES = [
  { name: 'ClusSvc', title: 'Cluster Service' },
  { name: 'MSiSCSI', title: 'Microsoft iSCSI Initiator Service' },
  { name: 'vmms', title: 'Hyper-V Virtual Machine Management' },
];

/** A service object. As in Windows, it holds the status from when it was read. */
type Service = (typeof SERVICES)[number] & { host: ApiRecord<'hosts'>; isRunning: boolean };

async function isRunning(c: Connection, { name, host }: Omit<Service, 'isRunning'>): Promise<boolean> {
  const now = await c.record(c.ref('hosts', host));
  const { power, vmms, node, fabric } = now;
  if (power.kind !== 'on') return false;
  if (name === 'MSiSCSI') return fabric.startsWith('iscsi') && !lacks(now, 'initiator');
  if (name === 'vmms') return vmms === 'running';
  return node !== null && (await c.table('nodes')).get(node)!.phase.kind !== 'stopped';
}

/** A service starts with its host once it is in use. Until then, it has the start type with which Windows installs it. */
function startTypeOf({ name, host }: Service) {
  if (name === 'ClusSvc' && host.node === null) return 'Disabled';
  const isUnused = name === 'MSiSCSI' && (!host.fabric.startsWith('iscsi') || lacks(host, 'initiator'));
  return isUnused ? 'Manual' : 'Automatic';
}

const SERVICE = objectType<Service>({
  name: 'System.ServiceProcess.ServiceController',
  text: ({ name }) => name,
  properties: {
    Name: ({ name }) => name,
    ServiceName: ({ name }) => name,
    DisplayName: ({ title }) => title,
    MachineName: ({ host }) => host.name,
    Status: (it) => STATUS.of(it.isRunning ? 'Running' : 'Stopped'),
    StartType: (it) => START_TYPE.of(startTypeOf(it)),
  },
  methods: {
    Refresh: { takes: [0, 0], call: async (it, _, c) => void (it.isRunning = await isRunning(c, it)) },
  },
  table: ['Status', 'Name', 'DisplayName'],
});

type Wanted = { Name?: readonly string[] | undefined; DisplayName?: readonly string[] | undefined };

/**
 * Returns the matching services. An unknown name is refused instead of reported as missing, because a real host has
 * hundreds of services.
 */
const servicesFor = ({ Name, DisplayName }: Wanted) =>
  (Name ?? DisplayName ?? ['*']).flatMap((pattern) => {
    const fits = wildcard(pattern);
    const found = SERVICES.filter(({ name, title }) => fits(title) || (Name && fits(name)));
    if (found.length > 0) return found;
    throw new NotSimulated(`The service '${pattern}' is not simulated. Only ClusSvc, MSiSCSI and vmms are.`);
  });

const NAME = {
  type: 'string',
  list: true,
  position: 0,
  aliases: ['ServiceName'],
  pipeline: 'string',
} as const;

const getService = cmdlet({
  name: 'Get-Service',
  aliases: ['gsv'],
  module,
  summary:
    'Gets the cluster service, the iSCSI service and the Virtual Machine Management service of hosts. No other is simulated.',
  example: 'Get-Service ClusSvc -ComputerName HVNODE02',
  parameters: {
    Name: NAME,
    DisplayName: { type: 'string', list: true },
    ComputerName: COMPUTER_NAME,
  },
  outputs: [SERVICE],
  check: (args) => void servicesFor(args),
  async run(args, call) {
    const services = servicesFor(args);
    if ((args.Name ?? args.DisplayName ?? ['*']).some(hasWildcard))
      await call.warning('Only the services ClusSvc, MSiSCSI and vmms are simulated.');
    await forEach(call, args.ComputerName ?? ['.'], async (name) => {
      const host = await windowsHost(call, 'Get-Service', name);
      for (const it of services)
        if (it.name === 'ClusSvc' && lacks(host, 'clustering'))
          await call.warning(
            `${host.name} has no cluster service, because Failover Clustering is not installed.`,
          );
        else
          await call.write(
            SERVICE.of({ ...it, host, isRunning: await isRunning(call.context, { ...it, host }) }),
          );
    });
  },
});

const PIPED = { type: 'object', list: true, accepts: [SERVICE], pipeline: 'value' } as const;
const PassThru = { type: 'switch' } as const;

/**
 * The first position also takes a service object, which keeps its host. Converted to a name, it would mean the local
 * service.
 */
const ON_SERVICES = {
  Name: NAME,
  DisplayName: { type: 'string', list: true },
  InputObject: { ...PIPED, position: 0 },
  PassThru,
} as const;

type Choice = Wanted & { InputObject: readonly PsObject[] | undefined };

const chosen = async (
  call: ProgramCall,
  command: string,
  args: Choice,
  computer?: string,
): Promise<Omit<Service, 'isRunning'>[]> => {
  if (args.InputObject) return args.InputObject.map(({ data }) => data as Service);
  if (!args.Name && !args.DisplayName) throw failure('Name the service, or pipe it to the command.', '');
  const host = await (computer === undefined
    ? localHost(call, command)
    : windowsHost(call, command, computer));
  return servicesFor(args).map((it) => ({ ...it, host }));
};

const switchService = async (c: Connection, service: Omit<Service, 'isRunning'>, shouldRun: boolean) => {
  const { name, host } = service;
  if ((await isRunning(c, service)) === shouldRun) return;
  // The cluster service has started once it runs, whether or not it finds its cluster.
  if (name === 'ClusSvc' && shouldRun) await c.act('startClusterService', { host: host.id });
  else if (name === 'ClusSvc') await c.run('stopClusterService', { host: host.id });
  else if (name === 'MSiSCSI' && shouldRun) await c.run('startIscsiService', { host: host.id });
  else throw new NotSimulated(`${shouldRun ? 'Starting' : 'Stopping'} ${name} is not simulated.`);
};

/** Sets each service to the requested status, if any, and outputs the service for -PassThru. */
const changeServices = (
  call: ProgramCall,
  services: readonly Omit<Service, 'isRunning'>[],
  how: { Status: 'Running' | 'Stopped' | undefined; PassThru: boolean },
) =>
  forEach(call, services, async (it) => {
    if (!(await call.shouldProcess(it.title))) return;
    if (how.Status) await switchService(call.context, it, how.Status === 'Running');
    if (how.PassThru) await call.write(SERVICE.of({ ...it, isRunning: await isRunning(call.context, it) }));
  });

const startService = cmdlet({
  name: 'Start-Service',
  aliases: ['sasv'],
  module,
  summary: 'Starts the cluster service or the iSCSI service of a host.',
  example: 'Invoke-Command -ComputerName HVNODE01 { Start-Service MSiSCSI }',
  parameters: ON_SERVICES,
  exclusive: [['Name', 'DisplayName']],
  changes: true,
  outputs: [SERVICE],
  check: (args) => void servicesFor(args),
  run: async (args, call) =>
    changeServices(call, await chosen(call, 'Start-Service', args), { ...args, Status: 'Running' }),
});

const stopService = cmdlet({
  name: 'Stop-Service',
  aliases: ['spsv'],
  module,
  summary: 'Stops the cluster service of a node.',
  example: 'Get-Service ClusSvc -ComputerName HVNODE02 | Stop-Service',
  parameters: { ...ON_SERVICES, Force: { type: 'switch', help: 'Always applies.' } },
  exclusive: [['Name', 'DisplayName']],
  changes: true,
  outputs: [SERVICE],
  check: (args) => void servicesFor(args),
  run: async (args, call) =>
    changeServices(call, await chosen(call, 'Stop-Service', args), { ...args, Status: 'Stopped' }),
});

const setService = cmdlet({
  name: 'Set-Service',
  module,
  summary:
    'Starts or stops a service. Accepts the startup type Automatic, which every service has here once it was started.',
  example: 'Set-Service MSiSCSI -StartupType Automatic',
  parameters: {
    Name: { ...NAME, aliases: ['ServiceName', 'SN'] },
    InputObject: PIPED,
    StartupType: { type: 'string', aliases: ['StartMode', 'SM', 'ST'] },
    Status: { type: 'string', values: ['Running', 'Stopped', 'Paused'] },
    ComputerName: COMPUTER_NAME,
    PassThru,
  },
  changes: true,
  outputs: [SERVICE],
  async run({ StartupType = 'Automatic', Status, ...args }, call) {
    if (StartupType.toLowerCase() !== 'automatic')
      throw new NotSimulated('Only the startup type Automatic is simulated.');
    if (Status === 'Paused') throw new NotSimulated('Pausing a service is not simulated.');
    if (args.Name && (args.Name.length > 1 || args.Name.some(hasWildcard)))
      await call.warning(refusedInWindows('Name one service, without wildcards.'));
    await forEach(call, args.ComputerName ?? [undefined], async (computer) =>
      changeServices(call, await chosen(call, 'Set-Service', args, computer), { ...args, Status }),
    );
  },
});

export const SERVICE_CMDLETS = [getService, startService, stopService, setService];
