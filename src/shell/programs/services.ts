/** Shows, starts and stops the services of a host. */
import { lacks } from '../../domain/hosts/bare.ts';
import { forEach } from '../cluster/acting.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import type { Shown } from '../connection/records.ts';
import { NotSimulated } from '../language/errors.ts';
import type { PsObject } from '../language/object-type.ts';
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

const SERVICES = [
  { name: 'ClusSvc', title: 'Cluster Service' },
  { name: 'MSiSCSI', title: 'Microsoft iSCSI Initiator Service' },
  { name: 'vmms', title: 'Hyper-V Virtual Machine Management' },
];

/** As in Windows, it keeps the status that it had when it was read. */
type Service = (typeof SERVICES)[number] & { host: Shown<'hosts'>; isRunning: boolean };

async function isRunning(c: Connection, { name, host }: Omit<Service, 'isRunning'>): Promise<boolean> {
  const now = await c.record(c.ref('hosts', host));
  const { power, vmms, node, fabric } = now;
  if (power.kind !== 'on') return false;
  if (name === 'MSiSCSI') return fabric.startsWith('iscsi') && !lacks(now, 'initiator');
  if (name === 'vmms') return vmms === 'running';
  return node !== null && (await c.table('nodes')).get(node)!.phase.kind !== 'stopped';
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
  },
  methods: {
    Refresh: { takes: [0, 0], call: async (it, _, c) => void (it.isRunning = await isRunning(c, it)) },
  },
  table: ['Status', 'Name', 'DisplayName'],
});

type Wanted = { Name?: readonly string[] | undefined; DisplayName?: readonly string[] | undefined };

/** A real host has hundreds of services, so one that is not simulated is never reported as missing. */
const servicesFor = ({ Name, DisplayName }: Wanted) =>
  (Name ?? DisplayName ?? ['*']).flatMap((pattern) => {
    const fits = wildcard(pattern);
    const found = SERVICES.filter(({ name, title }) => fits(title) || (Name && fits(name)));
    if (found.length > 0) return found;
    throw new NotSimulated(`The service '${pattern}' is not simulated. Only ClusSvc, MSiSCSI and vmms are.`);
  });

const getService = cmdlet({
  name: 'Get-Service',
  aliases: ['gsv'],
  module,
  summary:
    'Gets the cluster service, the iSCSI service and the Virtual Machine Management service of hosts. No other is simulated.',
  example: 'Get-Service ClusSvc -ComputerName HVNODE02',
  parameters: {
    Name: { type: 'string', list: true, position: 0, aliases: ['ServiceName'] },
    DisplayName: { type: 'string', list: true },
    ComputerName: COMPUTER_NAME,
  },
  notSimulated: ['DependentServices', 'RequiredServices', 'Include', 'Exclude', 'InputObject'],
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

const ON_SERVICES = {
  Name: { type: 'string', list: true, position: 0, aliases: ['ServiceName'] },
  InputObject: { type: 'object', accepts: [SERVICE], pipeline: 'value' },
} as const;

const chosen = async (
  call: ProgramCall,
  command: string,
  args: Wanted & { InputObject: PsObject | undefined },
): Promise<Omit<Service, 'isRunning'>[]> => {
  if (args.InputObject) return [args.InputObject.data as Service];
  if (!args.Name) throw failure('Name the service, or pipe it to the command.', '');
  const host = await localHost(call, command);
  return servicesFor(args).map((it) => ({ ...it, host }));
};

const switchService = async (
  call: ProgramCall,
  service: Omit<Service, 'isRunning'>,
  shouldRun: boolean,
): Promise<void> => {
  const [c, { name, title, host }] = [call.context, service];
  if ((await isRunning(c, service)) === shouldRun || !(await call.shouldProcess(title))) return;
  // The cluster service has started once it runs, whether or not it finds its cluster.
  if (name === 'ClusSvc' && shouldRun) await c.act('startClusterService', { host: host.id });
  else if (name === 'ClusSvc') await c.run('stopClusterService', { host: host.id });
  else if (name === 'MSiSCSI' && shouldRun) await c.run('startIscsiService', { host: host.id });
  else throw new NotSimulated(`${shouldRun ? 'Starting' : 'Stopping'} ${name} is not simulated.`);
};

const startService = cmdlet({
  name: 'Start-Service',
  aliases: ['sasv'],
  module,
  summary: 'Starts the cluster service or the iSCSI service of a host.',
  example: 'Invoke-Command -ComputerName HVNODE01 { Start-Service MSiSCSI }',
  parameters: ON_SERVICES,
  notSimulated: ['DisplayName', 'PassThru'],
  changes: true,
  outputs: [],
  check: (args) => void servicesFor(args),
  run: async (args, call) =>
    forEach(call, await chosen(call, 'Start-Service', args), (it) => switchService(call, it, true)),
});

const stopService = cmdlet({
  name: 'Stop-Service',
  aliases: ['spsv'],
  module,
  summary: 'Stops the cluster service of a node.',
  example: 'Get-Service ClusSvc -ComputerName HVNODE02 | Stop-Service',
  parameters: { ...ON_SERVICES, Force: { type: 'switch', help: 'Always applies.' } },
  notSimulated: ['DisplayName', 'PassThru', 'NoWait'],
  changes: true,
  outputs: [],
  check: (args) => void servicesFor(args),
  run: async (args, call) =>
    forEach(call, await chosen(call, 'Stop-Service', args), (it) => switchService(call, it, false)),
});

const setService = cmdlet({
  name: 'Set-Service',
  module,
  summary: 'Accepts the startup type Automatic, which every service has here once it was started.',
  example: 'Set-Service MSiSCSI -StartupType Automatic',
  parameters: { ...ON_SERVICES, StartupType: { type: 'string', mandatory: true } },
  notSimulated: ['Status', 'ComputerName', 'DisplayName', 'Description', 'PassThru'],
  outputs: [],
  async run(args, call) {
    await chosen(call, 'Set-Service', args);
    if (args.StartupType.toLowerCase() !== 'automatic')
      throw new NotSimulated('Only the startup type Automatic is simulated.');
  },
});

export const SERVICE_CMDLETS = [getService, startService, stopService, setService];
