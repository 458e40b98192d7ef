/** The load of virtual machines, hosts and LUNs, now and over time. */
import { PERIOD_NAMES, type LoadHistory } from '../../simulation/domain/load/history.ts';
import { hostId, lunId, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { z } from './schema.ts';
import { statusOperations } from './statuses.ts';

const averages = (description: string) =>
  z
    .array(z.number())
    .nullable()
    .meta({ description: `${description}; null for a LUN` });

const schema = z
  .object({
    to: z.number().meta({ description: 'Now: the end of the last point' }),
    knownFrom: z.number().meta({
      description:
        'Before this time, everything is assumed to have run as it did then: the start, or as far back as the datacenter remembers',
    }),
    at: z.array(z.number()).meta({
      description:
        'Where each point begins, in simulated milliseconds; negative before the start. A point is the average until the next one',
    }),
    cpuPercent: averages('Utilization of its virtual or logical processors'),
    memoryMB: averages('Memory that running guests use'),
    iops: z.array(z.number()).meta({ description: 'Disk I/Os per second' }),
    diskMs: z.array(z.number()).optional().meta({
      description:
        'With `diskTime`: how long an I/O takes at the end of each point, on the slowest array that it uses',
    }),
    networkMbps: averages('Network traffic of guests in Mbit/s'),
    stays: z.array(z.object({ from: z.number(), to: z.number(), host: hostId.nullable() })).meta({
      description:
        'On which host the virtual machine ran when, or when the host had power; `host` is null while it did not run',
    }),
  })
  .meta({ id: 'LoadHistory' }) satisfies z.ZodType<LoadHistory>;

const common = {
  method: 'GET',
  query: z.strictObject({
    period: z.enum(PERIOD_NAMES).default('hour').meta({ description: 'How far back from now' }),
    diskTime: z.enum(['true', 'false']).optional().meta({ description: 'Whether the answer has `diskMs`' }),
    points: z.enum(['even', 'changes']).optional().meta({
      description:
        'With `changes`, a point of the last hour also begins where a virtual machine starts or stops',
    }),
  }),
  answer: { status: 200, schema },
} as const;

export const loadOperations = {
  ...statusOperations,
  vmLoad: operation({
    ...common,
    path: '/virtual-machines/{vm}/load',
    tag: 'Virtual machines',
    summary: 'Load of a virtual machine over a period, and where it ran',
    params: z.strictObject({ vm: vmId }),
  }),
  hostLoad: operation({
    ...common,
    path: '/hosts/{host}/load',
    tag: 'Hosts',
    summary: 'Load of a host over a period',
    params: z.strictObject({ host: hostId }),
  }),
  lunLoad: operation({
    ...common,
    path: '/storage/luns/{lun}/load',
    tag: 'Storage',
    summary: 'Disk I/O of the virtual machines on a LUN over a period',
    params: z.strictObject({ lun: lunId }),
  }),
};
