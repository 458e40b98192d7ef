/** The columns of a table of physical servers, and what is assumed where one is missing. */
import { PERCENT, SIZE_UNITS, type AmountFormat, type TableField } from '../../../lib/tables/fields.ts';

const TB = 1_024 * 1_024;
const AVERAGE = '(avg|average|mean)';
const PEAK = '(peak|max|maximum)';
const CPU = '(cpu|processor)(use|usage|load|utili[sz]ation|time)?(percent)?';
const IOPS = '(disk)?(iops|transferssec)';
const MEMORY = '(memory|ram|mem)';
const DISK = '(disks?|storage|data)(space)?';
const USED = '(used|inuse|use|usage)';

/** Returns a pattern for `a` and `b` in either order. */
const both = (a: string, b: string): string => `${a}${b}|${b}${a}`;

/** The format of a size column. Without a unit, a median below `gigabytesBelow` means GB. */
const size = (min: number, max: number, gigabytesBelow: number): AmountFormat => ({
  min,
  max,
  units: SIZE_UNITS,
  guess: ({ median }) => (median < gigabytesBelow ? 'GB' : median > 16_000_000 ? 'bytes' : 'MB'),
});

const COUNT: AmountFormat = { min: 0, max: 10_000_000 };

export const SERVER_FIELDS = {
  name: { label: 'Name', required: true, headings: '(server|computer|host|machine)(name)?|name' },
  cores: {
    label: 'Cores',
    required: true,
    headings: '(numberof|noof|total)?((cpu)?cores|cpus|(logical)?processors)|(cpu|core|processor)count',
    amount: { min: 1, max: 1_024, whole: true },
  },
  memoryMB: {
    label: 'Memory',
    required: true,
    headings: `(total|installed|physical)?${MEMORY}(size|total|installed)?`,
    amount: size(64, 16 * TB, 512),
  },
  cpuAverage: {
    label: 'CPU average',
    required: true,
    headings: `${both(CPU, AVERAGE)}|cpu(use|usage|load|utili[sz]ation|percent)|percentprocessortime`,
    amount: PERCENT,
  },
  cpuPeak: {
    label: 'CPU peak',
    headings: both(CPU, PEAK),
    amount: PERCENT,
    assumed: 'the peak of its curve',
  },
  ghz: {
    label: 'Clock speed',
    headings: '(cpu|processor|clock)*(speed|clock|frequency|[gm]hz)',
    amount: {
      min: 0.1,
      max: 10,
      units: [
        { name: 'GHz', spelled: 'ghz', factor: 1 },
        { name: 'MHz', spelled: 'mhz', factor: 0.001 },
      ],
      guess: ({ median }) => (median < 100 ? 'GHz' : 'MHz'),
    },
    assumed: '2.33 GHz',
  },
  model: {
    label: 'Model',
    headings: '(server|hardware|cpu|processor)?model|hardware',
    assumed: 'Core generation',
  },
  system: {
    label: 'Operating system',
    headings: '(os|operatingsystem)(name|version)?|system',
    assumed: 'Windows Server 2008',
  },
  usedMB: {
    label: 'Memory in use',
    headings: both(MEMORY, USED),
    amount: size(1, 16 * TB, 128),
    assumed: '80 % of its memory',
  },
  diskMB: {
    label: 'Disk in use',
    headings: `${both(DISK, USED)}|${DISK}(size)?`,
    amount: size(0, 1_024 * TB, 4_096),
    assumed: '32 GB',
  },
  iopsAverage: {
    label: 'IOPS average',
    headings: `${both(IOPS, AVERAGE)}|${IOPS}`,
    amount: COUNT,
    assumed: 'typical of its role',
  },
  iopsPeak: {
    label: 'IOPS peak',
    headings: both(IOPS, PEAK),
    amount: COUNT,
    assumed: 'the peak of its curve',
  },
  mbps: {
    label: 'Network',
    headings: `${AVERAGE}?(network|net|traffic)(traffic|throughput)?${AVERAGE}?|mbps|mbits`,
    amount: {
      min: 0,
      max: 100_000,
      units: [
        { name: 'Mbit/s', spelled: 'mbps|mbit(s|sec)?', factor: 1 },
        { name: 'Gbit/s', spelled: 'gbps|gbit(s|sec)?', factor: 1_000 },
        { name: 'MB/s', spelled: 'mb(s|sec)', factor: 8 },
        { name: 'bytes/s', spelled: 'bytes(total)?(s|sec)', factor: 8e-6 },
      ],
      guess: ({ median }) => (median < 10_000 ? 'Mbit/s' : 'bytes/s'),
    },
    assumed: 'typical of its role',
  },
  curve: {
    label: 'Load curve',
    headings: '(load|day)?(curve|pattern|profile)',
    assumed: 'typical of its role',
  },
  role: { label: 'Role', headings: '(server)?role|application|purpose', assumed: 'guessed from its name' },
  obstacle: { label: 'Obstacle', headings: 'obstacles?|blockers?|specialhardware', assumed: 'none' },
} as const satisfies Record<string, TableField & { assumed?: string }>;

export type ServerField = keyof typeof SERVER_FIELDS;
