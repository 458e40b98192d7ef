/** Defines the charts for each kind of object, and their data. */
import type { SeriesKey } from './measured.ts';
import type { HostId, LunId, VmId } from '../../../simulation/domain/ids.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { hasDynamicMemory } from '../../store/selectors/hosts/host-memory.ts';
import type { SeriesLine } from './chart-rows.ts';

export type ChartUnit = 'MB' | 'MB/s' | 'VMs' | '%' | 'IOPS' | 'Mbit/s' | 'ms';
/** Color is never the only difference: lines have different dashes, and areas a fixed place in the stack and the table. */
export type ChartLine = SeriesLine & { colour: string; dash?: string };
export type ChartSpec = {
  id: string;
  title: string;
  unit: ChartUnit;
  look: 'lines' | 'stack';
  lines: readonly ChartLine[];
  /** The maximum, drawn as a separate line. */
  limit?: { name: string; value: number };
};

export const LIMIT: ChartLine = { name: '', keys: [], colour: 'var(--fill-load)', dash: '2 3' };

const STATES: readonly (Pick<ChartLine, 'name' | 'colour'> & { state: string })[] = [
  { state: 'running', name: 'Running', colour: 'var(--track)' },
  { state: 'starting', name: 'Starting', colour: 'color-mix(in srgb, var(--status-busy) 55%, var(--bg))' },
  { state: 'moving', name: 'Saving, restoring, stopping', colour: 'var(--status-busy)' },
  { state: 'saved', name: 'Saved State', colour: 'var(--fill-load)' },
  { state: 'paused', name: 'Paused', colour: 'var(--fill-warning)' },
  { state: 'off', name: 'Stopped', colour: 'var(--status-error)' },
];

const vmStates: ChartSpec = {
  id: 'vms',
  title: 'Virtual machines by state',
  unit: 'VMs',
  look: 'stack',
  lines: STATES.map(({ state, name, colour }) => ({
    name,
    colour,
    keys: [`vms|${state}` as Extract<SeriesKey, `vms|${string}`>],
  })),
};

/**
 * The label of the memory line, which shows reserved memory. What Dynamic Memory adds changes every minute and is not
 * recorded.
 */
const inUse = (isDynamic: boolean): string =>
  isDynamic ? 'In use (without memory added by Dynamic Memory)' : 'In use';

/** Selects a separate series for each of these hosts. */
const each = (hosts: readonly Host[]): Measured => ({ ids: hosts.map(({ id }) => id), hosts });
/** Selects the single series that sums all hosts, however many there are. */
const all = (hosts: readonly Host[]): Measured => ({ ids: ['hosts'], hosts });
type Measured = { ids: readonly (HostId | 'hosts')[]; hosts: readonly Host[] };

const memoryOf = ({ ids, hosts }: Measured, where: string, isDynamic: boolean): ChartSpec => ({
  id: 'memory',
  title: `Memory of virtual machines${where}`,
  unit: 'MB',
  look: 'lines',
  lines: [
    {
      name: inUse(isDynamic),
      colour: 'var(--fill-load)',
      keys: ids.map((id): SeriesKey => `memory|${id}`),
    },
  ],
  limit: { name: 'Installed', value: hosts.reduce((sum, { ramMB }) => sum + ramMB, 0) },
});

const throughputOf = ({ ids, hosts }: Measured, where: string): ChartSpec => ({
  id: 'throughput',
  title: `Saved state on the storage link${hosts.length === 1 ? '' : 's'}${where}`,
  unit: 'MB/s',
  look: 'lines',
  lines: [
    { name: 'Saving', colour: 'var(--fill-load)', keys: ids.map((id): SeriesKey => `save|${id}`) },
    {
      name: 'Restoring',
      colour: 'var(--fill-load)',
      dash: '5 3',
      keys: ids.map((id): SeriesKey => `restore|${id}`),
    },
  ],
});

/**
 * A variant with a neutral color for Stopped. If virtual machines have been off from the start, most of Stopped is not
 * an outage and must not look like one.
 */
const neutralStates: ChartSpec = {
  ...vmStates,
  lines: vmStates.lines.map((line) =>
    line.keys.includes('vms|off') ? { ...line, colour: 'var(--border)' } : line,
  ),
};

export const overviewCharts = (
  hosts: readonly Host[],
  isDynamic: boolean,
  hasNeverStarted = false,
): ChartSpec[] =>
  hosts.length === 0
    ? []
    : [
        hasNeverStarted ? neutralStates : vmStates,
        memoryOf(all(hosts), '', isDynamic),
        throughputOf(all(hosts), ''),
      ];

const onHost = (id: HostId | null | undefined, tables: Tables): ChartSpec[] => {
  const host = id ? tables.hosts.get(id) : undefined;
  return host
    ? [
        memoryOf(each([host]), ` on ${host.name}`, hasDynamicMemory(host, tables)),
        throughputOf(each([host]), ` of ${host.name}`),
      ]
    : [];
};

const ofCluster = (id: string, tables: Tables): ChartSpec[] => {
  const hosts = [...tables.hosts.values()].filter(({ cluster }) => cluster === id);
  const isDynamic = hosts.some((host) => hasDynamicMemory(host, tables));
  return hosts.length === 0
    ? []
    : [memoryOf(each(hosts), ', all nodes', isDynamic), throughputOf(each(hosts), ', all nodes')];
};

/** A virtual machine has the charts of its host, a LUN those of its owner, and an array those of all hosts. */
export const entityCharts = (of: string, tables: Tables): ChartSpec[] => {
  switch (of.slice(0, of.indexOf(':'))) {
    case 'host':
      return onHost(of as HostId, tables);
    case 'vm':
      return onHost(tables.vms.get(of as VmId)?.lastHost, tables);
    case 'lun':
      return onHost(tables.luns.get(of as LunId)?.reservedBy, tables).filter(({ id }) => id === 'throughput');
    case 'cluster':
      return ofCluster(of, tables);
    case 'array':
      return tables.hosts.size === 0 ? [] : [throughputOf(all([...tables.hosts.values()]), ', all hosts')];
    default:
      return [];
  }
};
