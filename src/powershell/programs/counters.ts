/** Get-Counter, with the performance counters that show a slow host or slow storage. */
import { FULL_SPEED } from '../../simulation/domain/load/speed.ts';
import { listed } from '../../simulation/domain/text/listed.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import { forEach } from '../cluster/acting.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import type { ApiRecord } from '../connection/records.ts';
import { NotSimulated } from '../language/errors.ts';
import { DateTime } from '../language/values.ts';
import { COMPUTER_NAME, windowsHost } from './arguments.ts';
import { hostInfoOf } from './host-classes.ts';

type Read = (c: Connection, host: ApiRecord<'hosts'>) => Promise<number>;

const COUNTERS: Record<string, Read> = {
  [String.raw`\Processor(_Total)\% Processor Time`]: async (c, host) =>
    (await hostInfoOf(c, host)).reading.cpuPercent,
  [String.raw`\Processor Information(_Total)\% Processor Performance`]: async (_, host) =>
    host.speedPercent ?? FULL_SPEED,
  [String.raw`\PhysicalDisk(_Total)\Avg. Disk sec/Transfer`]: async (c, { id: host }) => {
    const { diskMs } = await c.read('hostLoad', {
      params: { host },
      query: { period: 'hour', diskTime: 'true' },
    });
    return diskMs!.at(-1)! / SECOND;
  },
};

const PATHS = Object.keys(COUNTERS);

const knownPath = (path: string): string => {
  const known = PATHS.find((it) => it.toLowerCase() === path.toLowerCase());
  if (known) return known;
  throw new NotSimulated(
    `The counter ${path} is not simulated. Only ${listed(PATHS.map((it) => `'${it}'`))} are.`,
  );
};

type Sample = { path: string; value: number };

const SAMPLE = objectType<Sample>({
  name: 'Microsoft.PowerShell.Commands.GetCounter.PerformanceCounterSample',
  properties: { Path: ({ path }) => path, InstanceName: () => '_total', CookedValue: ({ value }) => value },
  table: ['Path', 'InstanceName', 'CookedValue'],
});

const SAMPLE_SET = objectType<{ nowMs: number; samples: Sample[] }>({
  name: 'Microsoft.PowerShell.Commands.GetCounter.PerformanceCounterSampleSet',
  properties: {
    Timestamp: ({ nowMs }) => new DateTime(nowMs),
    Readings: ({ samples }) => samples.map(({ path, value }) => `${path} : ${value}`).join('\n'),
    CounterSamples: ({ samples }) => samples.map((sample) => SAMPLE.of(sample)),
  },
  list: ['Timestamp', 'Readings'],
});

export const getCounter = cmdlet({
  name: 'Get-Counter',
  module: 'Microsoft.PowerShell.Diagnostics',
  summary:
    'Gets the utilization and the speed of the processors of hosts, and the response time of their disks.',
  example: 'Get-Counter -ComputerName HVNODE01',
  parameters: {
    Counter: {
      type: 'string',
      list: true,
      position: 0,
      help: 'Without it, all counters that are simulated.',
    },
    ComputerName: COMPUTER_NAME,
  },
  outputs: [SAMPLE_SET],
  run: async ({ Counter = PATHS, ComputerName = ['.'] }, call) => {
    const [c, paths] = [call.context, Counter.map(knownPath)];
    const samples: Sample[] = [];
    await forEach(call, ComputerName, async (computer) => {
      const host = await windowsHost(call, 'Get-Counter', computer);
      for (const path of paths)
        samples.push({ path: `\\\\${host.name}${path}`.toLowerCase(), value: await COUNTERS[path](c, host) });
    });
    return samples.length > 0 ? SAMPLE_SET.of({ nowMs: await c.date(), samples }) : undefined;
  },
});
