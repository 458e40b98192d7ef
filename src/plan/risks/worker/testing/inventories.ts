/** Builds small inventory exports for tests, and analyzes them. */
import { openForAnalysis } from '../open.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import type { Analysis } from '../../model/analysis.ts';
import type { FixCandidate } from '../../../../simulation/domain/replay/applied-change.ts';
import { convert } from '../../../import/inventory/convert/convert.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import {
  wholeSheet,
  type SheetName,
  type Style,
  type Values,
} from '../../../import/inventory/forms/testing/whole-sheets.ts';
import type { Cell } from '../../../../lib/tables/sheet.ts';
import { read } from '../../../import/inventory/forms/testing/read.ts';
import type { ImportChoices } from '../../../import/inventory/review.ts';
import { parseNewScenario } from '../../../../simulation/scenario/parse.ts';
import { appliedWorld } from '../applied/answer.ts';
import { savedAtStart } from '../job.ts';
import { singlesOf } from './analyze.ts';

export const csv = (...rows: (readonly unknown[])[]): string =>
  rows.map((cells) => cells.map((cell) => `"${String(cell)}"`).join(',')).join('\r\n');

/** Sizes are in GB. `on` lists the datastore or folder of the configuration, then those of further disks. */
export type Guest = { name: string; host: string; size: number; on?: string[] };

export type Site = {
  hosts: string[];
  hostSize: number;
  guests: Guest[];
  cluster?: (host: string) => string;
};

export type VmwareSite = Site & {
  isHaOn?: boolean;
  hasAdmission?: boolean;
  /** Hosts missing from the vHost sheet. */
  unlisted?: string[];
  /** The hosts that reach each datastore. All reach `gold`. */
  stores?: Record<string, string[]>;
  deadPathOn?: string;
  /** The host whose two paths are both dead. */
  noPathOn?: string;
};

/** Builds an RVTools export with only the columns that matter. */
export const rvtools = (site: VmwareSite) => {
  const {
    hosts,
    hostSize,
    guests,
    cluster = () => 'Main',
    isHaOn = true,
    hasAdmission = true,
    unlisted = [],
  } = site;
  const stores = { gold: hosts, ...site.stores };
  return {
    vInfo: csv(
      ['VM', 'Powerstate', 'CPUs', 'Memory', 'Path', 'Cluster', 'Host'],
      ...guests.map(({ name, host, size, on = ['gold'] }) => [
        name,
        'poweredOn',
        2,
        size * 1_024,
        `[${on[0]}] ${name}/${name}.vmx`,
        cluster(host),
        host,
      ]),
    ),
    vHost: csv(
      ['Host', 'Cluster', '# Cores', '# Memory'],
      ...hosts
        .filter((host) => !unlisted.includes(host))
        .map((host) => [host, cluster(host), 24, hostSize * 1_024]),
    ),
    vCluster: csv(
      ['Name', 'HA enabled', 'AdmissionControlEnabled'],
      ...[...new Set(hosts.map(cluster))].map((name) => [name, isHaOn, hasAdmission]),
    ),
    vDatastore: csv(
      ['Name', 'Type', 'Capacity MiB', 'Hosts'],
      ...Object.entries(stores).map(([name, own]) => [name, 'VMFS', 8_388_608, own.join(', ')]),
    ),
    vDisk: csv(
      ['VM', 'Powerstate', 'Disk', 'Path', 'Host'],
      ...guests.flatMap(({ name, host, on = ['gold'] }) =>
        on.map((store, i) => [name, 'poweredOn', `Hard disk ${i + 1}`, `[${store}] ${name}/${i}.vmdk`, host]),
      ),
    ),
    vMultiPath: csv(
      ['Host', 'Datastore', 'Path 1', 'Path 1 state', 'Path 2', 'Path 2 state'],
      ...hosts.map((host) => [
        host,
        'gold',
        'vmhba2:C0:T0:L0',
        host === site.noPathOn ? 'dead' : 'active',
        'vmhba3:C0:T0:L0',
        host === site.deadPathOn || host === site.noPathOn ? 'dead' : 'standby',
      ]),
    ),
  };
};

/** Returns each sheet's rows for a complete export, keyed by heading. All machines use the port group LAN of vSwitch0. */
export const exportRows = (site: VmwareSite) => {
  const { hosts, hostSize, guests, cluster = () => 'Main', isHaOn = true, unlisted = [] } = site;
  const on = (host: string) => guests.filter((it) => it.host === host);
  const places = hosts.map((Host) => ({ Host, Cluster: cluster(Host) }));
  const machines = guests.map(({ name: VM, host: Host }, i) => ({
    VM,
    Host,
    Cluster: cluster(Host),
    'VM ID': `vm-${i}`,
  }));
  const storesOf = (i: number) => guests[i].on ?? ['gold'];
  const rows = {
    vInfo: machines.map((it, i) => ({
      ...it,
      Memory: guests[i].size * 1_024,
      Disks: storesOf(i).length,
      Path: `[${storesOf(i)[0]}] ${it.VM}/${it.VM}.vmx`,
    })),
    vHost: places
      .filter(({ Host }) => !unlisted.includes(Host))
      .map((it) => ({
        ...it,
        '# Memory': hostSize * 1_024,
        'Memory usage %': Math.min(99, Math.round((100 * sumOf(on(it.Host), ({ size }) => size)) / hostSize)),
        '# VMs': on(it.Host).length,
      })),
    vCluster: Array.from(Map.groupBy(hosts, cluster), ([Name, { length }]) => ({
      Name,
      NumHosts: length,
      numEffectiveHosts: length,
      'HA enabled': isHaOn,
    })),
    vDatastore: Object.entries({ gold: hosts, ...site.stores }).map(([Name, own]) => ({
      Name,
      '# Hosts': own.length,
      Hosts: own.join(', '),
    })),
    vDisk: machines.flatMap((it, i) =>
      storesOf(i).map((store, n) => ({
        ...it,
        'Disk Path': ['C:\\', '/', '', 'D:\\, E:\\'][(i + n) % 4],
        Path: `[${store}] ${it.VM}/${n}.vmdk`,
      })),
    ),
    vNetwork: machines,
    vCD: machines,
    vNIC: places.flatMap((it) => [0, 1].map((n) => ({ ...it, 'Network Device': `vmnic${n}` }))),
    vPort: places,
    vMultiPath: places.map((it) => ({
      ...it,
      Datastore: 'gold',
      'Path 1': 'vmhba2',
      'Path 1 state': it.Host === site.noPathOn ? 'dead' : 'active',
      'Path 2': 'vmhba3',
      'Path 2 state': it.Host === site.deadPathOn || it.Host === site.noPathOn ? 'dead' : 'standby',
    })),
    vCPU: machines,
    vMemory: machines,
    vPartition: machines,
    vUSB: machines.slice(0, 1),
  };
  return Object.fromEntries(
    Object.entries(rows).map(([name, all]) => [name, all.map((it): Values => ({ ...it }))]),
  ) as Record<keyof typeof rows, Values[]>;
};

type ExportRows = ReturnType<typeof exportRows>;

export const sheetsOf = (
  rows: Partial<Record<SheetName, Values[]>>,
  style?: Style,
): Record<string, Cell[][]> =>
  Object.fromEntries(
    Object.entries(rows).map(([name, all]) => [name, wholeSheet(name as SheetName, all, style)]),
  );

/** Returns one CSV text per sheet, with all columns. `edit` changes the rows first. */
export const wholeExport = (
  site: VmwareSite,
  edit?: (rows: ExportRows) => unknown,
  style?: Style,
): string[] => {
  const rows = exportRows(site);
  edit?.(rows);
  return Object.values(sheetsOf(rows, style)).map((sheet) => csv(...sheet));
};

const SHARED = String.raw`C:\ClusterStorage\Gold`;

type HyperVSite = Site & {
  witness?: string;
  settings?: object;
  volumes?: object[];
  drives?: object[];
  /** The host whose virtual switch has no connected adapter. */
  noUplinkOn?: string;
  /** Parts of the file that replace the defaults. */
  parts?: object;
};

export const sharedVolume = (State: string) => ({
  Name: 'Disk 1',
  State,
  FriendlyVolumeName: SHARED,
  Size: 2 ** 42,
});

/** Builds a file as the collector script writes it. */
export const collected = ({
  hosts,
  hostSize,
  guests,
  witness = 'Online',
  settings,
  volumes,
  drives,
  noUplinkOn,
  parts,
}: HyperVSite): string =>
  JSON.stringify({
    format: 'failover-lab-inventory/1',
    cluster: { Name: 'Main', DynamicQuorum: 1, ...settings },
    quorum: {
      QuorumResource: 'Witness',
      ResourceType: 'File Share Witness',
      WitnessState: witness,
      WitnessServer: 'files1',
    },
    nodes: hosts.map((Name) => ({ Name, State: 'Up', NodeWeight: 1, BuildNumber: 17_763 })),
    hosts: hosts.map((Name) => ({ Name, MemoryCapacity: hostSize * 2 ** 30, LogicalProcessorCount: 48 })),
    networks: [{ Name: 'Office', State: 'Up', Role: 'ClusterAndClient', Metric: 1 }],
    volumes,
    drives,
    switches:
      noUplinkOn &&
      hosts.map((ComputerName) => ({
        Name: 'Guests',
        ComputerName,
        SwitchType: 'External',
        AdaptersUp: ComputerName === noUplinkOn ? 0 : 2,
      })),
    machines: guests.map(({ name, host, size, on = [] }) => ({
      Name: name,
      ComputerName: host,
      State: 'Running',
      IsClustered: true,
      MemoryAssigned: size * 2 ** 30,
      HardDrives: [SHARED, ...on].map((folder) => `${folder}\\${name}.vhdx`),
      ...(noUplinkOn && { SwitchNames: ['Guests'] }),
    })),
    ...parts,
  });

export const designOf = async (files: readonly BlobPart[], answers: ImportChoices['answers'] = {}) => {
  const inventory = await read(...files);
  const { file, review } = convert(inventory, { answers, leftOut: [] });
  const parsed = parseNewScenario(JSON.parse(JSON.stringify(file)));
  if (!parsed.ok) throw new Error(JSON.stringify([inventory.files, parsed.problems]));
  return { inventory, review, scenario: parsed.scenario };
};

export const importOf = async (...given: Parameters<typeof designOf>) => {
  const design = await designOf(...given);
  return { ...design, analysis: singlesOf(design.scenario) };
};

/** Returns the scenario after *Apply this change* at its start, and its analysis. */
export const withApplied = (
  scenario: Scenario,
  fixCandidate: FixCandidate,
): { scenario: Scenario; analysis: Analysis } => {
  const made = appliedWorld(openForAnalysis(savedAtStart(scenario)), fixCandidate);
  if ('reason' in made) throw new Error(made.reason);
  return { scenario: made.scenario, analysis: singlesOf(made.scenario) };
};
