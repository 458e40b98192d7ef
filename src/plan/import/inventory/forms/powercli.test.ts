import { describe, expect, it } from 'vitest';
import { read, summaryOf } from './testing/read.ts';

/** Prints rows as Format-Table does. */
const printed = (...rows: Record<string, string>[]): string => {
  const headings = Object.keys(rows[0]);
  const lines = [headings, headings.map(({ length }) => '-'.repeat(length)), ...rows.map(Object.values)];
  return lines.map((cells) => cells.map((cell: string) => cell.padEnd(22)).join('')).join('\n');
};

const HOST = {
  ConnectionState: 'Connected',
  PowerState: 'PoweredOn',
  CpuUsageMhz: '2100',
  CpuTotalMhz: '14400',
  MemoryUsageGB: '20.500',
  MemoryTotalGB: '64.000',
  ProcessorType: 'Xeon E-2336',
  Version: '8.0.2',
};
const MACHINES = printed(
  { Name: 'shop', NumCpu: '2', MemoryGB: '4.000', PowerState: 'PoweredOn' },
  { Name: 'wiki', NumCpu: '1', MemoryGB: '2.000', PowerState: 'PoweredOff' },
);

describe('the output of PowerCLI', () => {
  it('given any choice of columns with one that only a host has, then the row is a host with its cores', async () => {
    const columns = Object.entries(HOST);
    for (let choice = 1; choice < 2 ** columns.length; choice += 1) {
      const chosen = columns.filter((_, i) => choice & (1 << i));
      if (chosen.every(([name]) => name === 'PowerState' || name === 'Version')) continue;
      const host = printed({ Name: 'esx7', NumCpu: '6', ...Object.fromEntries(chosen) });
      const { hosts, machines } = await read(host, MACHINES);
      expect({ host, hosts, machines: machines.length }).toMatchObject({
        host,
        hosts: [{ name: 'esx7', cores: 6 }],
        machines: 2,
      });
    }
  });

  it('given a report on machines with their use, then its rows stay machines', async () => {
    const report = printed({ Name: 'shop', NumCpu: '2', MemoryGB: '4.000', CpuUsageMhz: '300' });
    expect(summaryOf(await read(report))).toEqual(['shop null 4096 null']);
  });

  it.each(['```', '````', '~~~'])(
    'given blocks of Markdown between %s, then neither fences nor headings become rows, and each table has its cmdlet',
    async (fence) => {
      const blocks = {
        'Our old datastores': printed({ Name: 'ds1', FreeSpaceGB: '90.125', CapacityGB: '500.000' }),
        'Our virtual machines': MACHINES,
        'One cluster': printed({ Name: 'Prod', HAEnabled: 'True', DrsEnabled: 'False' }),
      };
      const text = Object.entries(blocks).map(
        ([title, it]) => `## ${title}\n${fence}text\n${it}\n${fence}\n`,
      );
      const inventory = await read(text.join(''));
      expect(summaryOf(inventory)).toEqual(['shop on 4096 null', 'wiki off 2048 null']);
      expect(inventory.files[0].tables).toMatchObject([
        { form: 'PowerCLI Get-Datastore' },
        { form: 'PowerCLI Get-VM' },
        { form: 'PowerCLI Get-Cluster' },
      ]);
    },
  );
});
