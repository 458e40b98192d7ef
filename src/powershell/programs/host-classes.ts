/**
 * The WMI classes that describe a host. The simulation knows only its logical processors and its memory, so it has one
 * processor with a core for each, and one memory module.
 */
import { editionIn } from '../../simulation/domain/versions/limits.ts';
import { OS_NAMES, type ClusterOs } from '../../simulation/domain/versions/cluster-os.ts';
import type { HostReading } from '../../simulation/domain/terms/console-status.ts';
import { BUILDS } from '../../simulation/domain/versions/builds.ts';
import type { Connection } from '../connection/connection.ts';
import { objectType } from '../connection/definitions.ts';
import type { ApiRecord } from '../connection/records.ts';
import { toDate, toText } from '../language/convert.ts';
import { method } from '../language/members/builtin.ts';
import { DateTime, type Value } from '../language/values.ts';
import { dotNetDateText } from '../language/values/time-text.ts';
import { hostReading, hostRefOf, installedOs } from '../vmm/inventory.ts';

/** Like a real WMI instance, it holds the values from when it was read. */
export type HostInfo = {
  host: ApiRecord<'hosts'>;
  os: ClusterOs;
  reading: HostReading;
  bootedMs: number;
  nowMs: number;
};

export async function hostInfoOf(c: Connection, host: ApiRecord<'hosts'>): Promise<HostInfo> {
  const server = await hostRefOf(c, host);
  return {
    host,
    os: await installedOs(c, host),
    reading: await hostReading(c, server),
    bootedMs: await c.date(host.power.since),
    nowMs: await c.date(),
  };
}

type Getters = Record<string, (info: HostInfo) => Value>;

const name = ({ host }: HostInfo) => host.name;
const bytes = ({ host }: HostInfo) => host.ramMB * 2 ** 20;
const processors = ({ host }: HostInfo) => host.logicalCpus;

const classes = (date: (ms: number) => Value): Record<string, Getters> => ({
  Win32_OperatingSystem: {
    CSName: name,
    Caption: ({ host, os }) => `Microsoft ${OS_NAMES[os]} ${editionIn(host.edition, os)}`,
    Version: ({ os }) => `${BUILDS[os].major}.${BUILDS[os].minor}.${BUILDS[os].build}`,
    BuildNumber: ({ os }) => `${BUILDS[os].build}`,
    // In kilobytes.
    TotalVisibleMemorySize: ({ host }) => host.ramMB * 1024,
    FreePhysicalMemory: ({ reading }) => reading.availableMB * 1024,
    LastBootUpTime: ({ bootedMs }) => date(bootedMs),
    LocalDateTime: ({ nowMs }) => date(nowMs),
  },
  Win32_ComputerSystem: {
    Name: name,
    DNSHostName: name,
    Model: ({ host }) => host.model,
    TotalPhysicalMemory: bytes,
    NumberOfLogicalProcessors: processors,
  },
  Win32_Processor: {
    DeviceID: () => 'CPU0',
    Name: ({ host: { cpu } }) => `${cpu.vendor} ${cpu.family}`,
    Manufacturer: ({ host }) => (host.cpu.vendor === 'Intel' ? 'GenuineIntel' : 'AuthenticAMD'),
    SystemName: name,
    NumberOfCores: processors,
    NumberOfLogicalProcessors: processors,
    LoadPercentage: ({ reading }) => Math.round(reading.cpuPercent),
  },
  Win32_PhysicalMemory: { Capacity: bytes },
});

/** Get-WmiObject gives dates as text, which this method of its objects converts. */
const ConvertToDateTime = method<HostInfo>(1, 1, (_, [text]) =>
  toDate(toText(text).replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)\..*/, '$1-$2-$3 $4:$5:$6')),
);

const typesOf = (prefix: string, all: Record<string, Getters>, own: Getters = {}, methods = {}) =>
  new Map(
    Object.entries(all).map(([title, getters]) => [
      title.toLowerCase(),
      objectType<HostInfo>({
        name: prefix + title,
        properties: { ...getters, PSComputerName: name, ...own },
        methods,
      }),
    ]),
  );

/** By name in lower case, like `WMI_CLASSES`. */
export const CIM_CLASSES = typesOf(
  'Microsoft.Management.Infrastructure.CimInstance#root/cimv2/',
  classes((ms) => new DateTime(ms)),
);

export const WMI_CLASSES = typesOf(
  'System.Management.ManagementObject#root\\cimv2\\',
  classes((ms) => `${dotNetDateText(ms, 'yyyyMMddHHmmss')}.000000+000`),
  { __SERVER: name },
  { ConvertToDateTime },
);
