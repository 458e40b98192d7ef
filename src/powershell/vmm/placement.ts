/** The VMM server, its placement settings, and the ratings of hosts. */
import type { PlacementGoal, HostRating, Ratings } from '../../simulation/domain/load/placement.ts';
import { GOAL_VALUES } from '../../simulation/domain/terms/vmm-names.ts';
import type { Connection } from '../connection/connection.ts';
import { objectType } from '../connection/definitions.ts';
import type { ApiRecord } from '../connection/records.ts';
import type { Arguments } from '../language/cmdlet.ts';
import { toText } from '../language/convert.ts';
import { runVmmActions, cmdletAction } from './change.ts';
import { A_HOST, A_HOST_GROUP, A_VM, JOB, SERVER, vmmCmdlet, VmmServer } from './define.ts';
import { anItem, itemOf } from './deployment.ts';
import {
  hostGroupOf,
  resolveHost,
  invalidVmmArgument,
  oneReading,
  hostRefOf,
  type HostRef,
} from './inventory.ts';
import { hostsUnder } from './objects/hosts.ts';
import { Library } from './objects/library.ts';
import { ofVmm, Vmm } from './objects/types.ts';
import { definedFields, isEmpty, MB_PER_GB, settingFor, allowedValuesOf } from './values.ts';

const GOAL = { PlacementGoal: { type: 'string', values: allowedValuesOf(GOAL_VALUES) } } as const;

const Rating = objectType<{ server: HostRef; rating: HostRating }>({
  ...ofVmm('VMHostRating'),
  text: ({ server }) => server.name,
  properties: {
    Name: ({ server }) => server.name,
    Rating: ({ rating }) => rating.stars,
    ZeroRatingReasonList: ({ rating }) => rating.reasons.map(({ text }) => text),
    VMHost: ({ server }) => Vmm.host.of(server),
  },
});

const RATE = {
  VM: { ...A_VM, accepts: ['vms', Library.storedVm], pipeline: 'value' },
  Template: { ...anItem('template'), aliases: ['VMTemplate'] },
  HardwareProfile: anItem('hardwareProfile'),
  VMHost: { ...A_HOST, list: true },
  VMHostGroup: A_HOST_GROUP,
  DiskSpaceGB: { type: 'integer' },
  VMName: { type: 'string' },
  HighlyAvailable: { type: 'boolean', help: 'For a virtual machine that does not exist yet.' },
  IsMigration: { type: 'switch' },
  ...GOAL,
  ...SERVER,
} as const;

type Rate = Arguments<typeof RATE>;

function forNew(
  c: Connection,
  { hardware, filesMB }: ApiRecord<'library'>,
  args: Rate,
  goal: PlacementGoal | undefined,
) {
  const { ramMB, vcpus, highlyAvailable } = hardware!;
  const diskMB = args.DiskSpaceGB === undefined ? Math.ceil(filesMB) : args.DiskSpaceGB * MB_PER_GB;
  return c.read('plannedRatings', {
    query: { ramMB, vcpus, diskMB, highlyAvailable: String(args.HighlyAvailable ?? highlyAvailable), goal },
  });
}

async function ratingsFor(c: Connection, args: Rate): Promise<Ratings> {
  const goal = settingFor(GOAL_VALUES, args.PlacementGoal);
  if (args.Template !== undefined) return forNew(c, await itemOf(c, 'template', args.Template), args, goal);
  if (args.HardwareProfile !== undefined)
    return forNew(c, await itemOf(c, 'hardwareProfile', args.HardwareProfile), args, goal);
  if (args.VM === undefined)
    throw invalidVmmArgument(
      'Specify the virtual machine to place, with -VM, -Template or -HardwareProfile.',
    );
  if (Library.storedVm.is(args.VM)) return forNew(c, await itemOf(c, 'storedVm', args.VM), args, goal);
  return c.read('ratings', { query: { vms: (await oneReading(c, args.VM)).id, among: 'datacenter', goal } });
}

export const PLACEMENT_CMDLETS = [
  vmmCmdlet({
    name: 'Get-VMMServer',
    summary: 'Returns the VMM server. The prompt is always connected to it.',
    example: 'Get-VMMServer localhost',
    parameters: { ComputerName: { type: 'string', position: 0 }, SetAsDefault: { type: 'switch' } },
    outputs: [VmmServer],
    run: ({ ComputerName = 'localhost' }) => VmmServer.of(ComputerName),
  }),
  vmmCmdlet({
    name: 'Set-VMMServer',
    summary: 'Changes the goal of host ratings, and the importance of each resource from 0 to 10.',
    example: 'Set-VMMServer -PlacementGoal Consolidate',
    parameters: {
      VMMServer: { ...SERVER.VMMServer, pipeline: 'value' },
      ...GOAL,
      CPUPriority: { type: 'integer' },
      MemoryPriority: { type: 'integer' },
      DiskIOPriority: { type: 'integer' },
      NetworkPriority: { type: 'integer' },
      ...JOB,
    },
    changes: true,
    outputs: [VmmServer],
    async run(args, call) {
      const name = toText(args.VMMServer ?? 'localhost');
      const settings = definedFields({
        goal: settingFor(GOAL_VALUES, args.PlacementGoal),
        cpuWeight: args.CPUPriority,
        memoryWeight: args.MemoryPriority,
        diskWeight: args.DiskIOPriority,
        networkWeight: args.NetworkPriority,
      });
      const actions = isEmpty(settings) ? [] : [cmdletAction(name, 'configurePlacement', settings)];
      return (await runVmmActions(call, args, ...actions)) === 'declined' ? undefined : VmmServer.of(name);
    },
  }),
  vmmCmdlet({
    name: 'Get-VMHostRating',
    summary: 'Rates hosts for a virtual machine, from 0 to 5 stars, the best first.',
    example:
      'Get-VMHostRating -VM WEB01 -VMHost (Get-VMHost) | Format-Table Name, Rating, ZeroRatingReasonList',
    parameters: RATE,
    exclusive: [
      ['VM', 'Template', 'HardwareProfile'],
      ['VMHost', 'VMHostGroup'],
    ],
    outputs: [Rating],
    async run(args, { context: c }) {
      const hosts = args.VMHost
        ? await Promise.all(args.VMHost.map((one) => resolveHost(c, one)))
        : await hostsUnder(c, args.VMHostGroup === undefined ? null : await hostGroupOf(c, args.VMHostGroup));
      const servers = new Map(
        (await Promise.all(hosts.map((host) => hostRefOf(c, host)))).map((one) => [one.id, one]),
      );
      return (await ratingsFor(c, args)).items.flatMap((rating) => {
        const server = servers.get(rating.host);
        return server ? Rating.of({ server, rating }) : [];
      });
    },
  }),
];
