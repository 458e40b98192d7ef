/** Adds sized hosts to a datacenter, with their networks, storage and clusters. */

import { LATER_GBITS } from '../../../simulation/domain/new-datacenter/file.ts';
import { SAS_HOSTS, SERVERS, STORAGE } from '../../../simulation/domain/new-datacenter/values.ts';
import type { FabricKey } from '../../../simulation/domain/records/hardware.ts';
import type {
  Scenario,
  ScenarioArray,
  ScenarioHost,
  ScenarioLun,
  ScenarioNic,
} from '../../../simulation/domain/scenario.ts';
import { allocatedMB } from '../../../simulation/domain/storage/array-capacity.ts';
import { isLocalDisks, LOCAL_DISKS } from '../../../simulation/domain/storage/local-disks.ts';
import { inVolumes, LUN_SIZES } from '../../../simulation/domain/storage/volume-limits.ts';
import { can, defaultThresholds } from '../../../simulation/domain/versions/versions.ts';
import { defaultSettings } from '../../../simulation/engine/build/clusters.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { asArray } from '../../../simulation/scenario/pools.ts';
import { freeName } from '../../../simulation/domain/setup/free-name.ts';
import type { OwnNames } from './own-names.ts';
import { type WorkloadVm, spaceMB } from '../../bill/worker/machines.ts';
import { drivesFor, type SizedHostGroup, type HardwareMarket, type DesignStorage } from './sizing.ts';

type ArrayKind = Pick<ScenarioArray, 'model' | 'disks' | 'writeMBs' | 'readMBs' | 'iops'>;

/** A datacenter under construction, and the kind of its parts. */
export type DatacenterDraft = {
  file: Scenario;
  market: HardwareMarket;
  array: ArrayKind;
  fabric: FabricKey;
  switches: 1 | 2;
  names: OwnNames;
  /** Owned hosts and storage, whose names no new part may take. */
  reserved?: readonly { name: string }[] | undefined;
  /** The size of owned drives, and how many each node keeps. */
  pool?: { driveGB: number; drives: number };
};

/**
 * Chooses a design's array and fabric. A 2008 design keeps the present array model, because arrays of that time differ
 * too much in speed and price for a standard one.
 */
export const storageLike = (
  world: World,
  { os }: HardwareMarket,
): Pick<DatacenterDraft, 'array' | 'fabric'> => {
  const defaultStorage = STORAGE[can(os, 'laterHardware') ? 'flashIscsi' : 'iscsi'];
  const own = Object.values(world.arrays)
    .filter((it) => !isLocalDisks(it))
    .toSorted((a, b) => b.iops - a.iops)
    .at(0);
  const { array, fabric } =
    own && defaultStorage === STORAGE.iscsi
      ? { array: own, fabric: Object.values(world.hosts)[0].fabric }
      : defaultStorage;
  const { model, disks, writeMBs, readMBs, iops } = array;
  return { array: { model, disks, writeMBs, readMBs, iops }, fabric };
};

const NETWORKS = {
  LAN: { purpose: 'parent', role: 3, subnet: '10.10.0.0/24' },
  Heartbeat: { purpose: 'heartbeat', role: 1, subnet: '10.10.1.0/24' },
  'Storage A': { purpose: 'heartbeat', role: 1, subnet: '10.10.2.0/24' },
  'Storage B': { purpose: 'heartbeat', role: 1, subnet: '10.10.3.0/24' },
  'iSCSI A': { purpose: 'storage', role: 0, subnet: '10.10.4.0/24' },
  'iSCSI B': { purpose: 'storage', role: 0, subnet: '10.10.5.0/24' },
  'VM traffic': { purpose: 'guest', role: 0, subnet: '10.10.16.0/20' },
  'VM traffic 2': { purpose: 'guest', role: 0, subnet: '10.10.16.0/20' },
} as const;
type NetworkName = keyof typeof NETWORKS;

const portOn = ({ file: { networks }, market }: DatacenterDraft, name: NetworkName): ScenarioNic => {
  const { purpose } = NETWORKS[name];
  const speed = can(market.os, 'laterHardware') && purpose !== 'storage' && { gbits: LATER_GBITS };
  if (!networks.some((it) => it.name === name)) networks.push({ name, ...NETWORKS[name], ...speed });
  return { name, purpose, network: name };
};

const networksFor = ({ fabric, switches }: DatacenterDraft, storage: DesignStorage): NetworkName[] => {
  const own: Record<DesignStorage, NetworkName[]> = {
    local: [],
    pool: ['Storage A', 'Storage B'],
    array: fabric.startsWith('iscsi') ? ['Heartbeat', 'iSCSI A', 'iSCSI B'] : ['Heartbeat'],
  };
  return ['LAN', ...own[storage], ...(['VM traffic', 'VM traffic 2'] as const).slice(0, switches)];
};

export const freeComputerName = (
  { hosts, servers = [] }: Scenario,
  first: string,
  reserved: DatacenterDraft['reserved'] = [],
): string => freeName(first, [...hosts, ...servers, ...reserved]);

const addHost = (
  draft: DatacenterDraft,
  first: string,
  { logicalCpus, ramGB, present }: SizedHostGroup,
  storage: DesignStorage,
): ScenarioHost => {
  const { os, threadsPerCore } = draft.market;
  const { model, family } =
    SERVERS[can(os, 'laterHardware') ? 64 : (([8, 16] as const).find((it) => it >= logicalCpus) ?? 24)];
  const host: ScenarioHost = {
    name: freeComputerName(draft.file, first, draft.reserved),
    model,
    install: 'Core',
    ...(storage === 'local' && { os }),
    edition: 'Datacenter',
    ramMB: ramGB * 1_024,
    logicalCpus,
    // Machines migrate only between processors of one kind.
    cpu: present?.at(0)?.cpu ?? { vendor: 'Intel', family, ...(threadsPerCore === 1 && { threadsPerCore }) },
    fabric: ({ local: 'sas-3g', pool: 'pool', array: draft.fabric } as const)[storage],
    nics: networksFor(draft, storage).map((name) => portOn(draft, name)),
    power: 'on',
  };
  draft.file.hosts.push(host);
  return host;
};

const addArray = (
  { file, array }: DatacenterDraft,
  name: string,
  luns: ScenarioLun[],
  model = array.model,
): void =>
  void file.arrays.push({ ...array, model, name, raid: 'RAID-10', luns, capacityMB: allocatedMB(luns) });

/** Adds LUNs to the array that all clusters share, creating it if necessary. */
export const addToArray = (draft: DatacenterDraft, luns: ScenarioLun[]): void => {
  const shared = draft.file.arrays.find((it) => !it.pool && !isLocalDisks(it));
  if (shared === undefined) return addArray(draft, freeName('SAN01', draft.reserved ?? []), luns);
  shared.luns.push(...luns);
  shared.capacityMB = allocatedMB(shared.luns);
};

export type DraftVolume = { lun: ScenarioLun; host: ScenarioHost; machines: WorkloadVm[] };

const volumesOn = (host: ScenarioHost, parts: WorkloadVm[][], kind: 'plain' | 'csv'): DraftVolume[] =>
  parts.map((machines, i) => ({
    lun: {
      name: `${host.name}-${kind === 'csv' ? 'Volume' : 'Disk'}${i + 1}`,
      sizeMB: Math.min(LUN_SIZES.max, spaceMB(machines)),
      letter: null,
      kind,
    },
    host,
    machines,
  }));

/** Adds the standalone hosts that have machines, without their disks. */
export const addBareHosts = (draft: DatacenterDraft, group: SizedHostGroup, first: string) =>
  group.hosts
    .filter(({ length }) => length > 0)
    .map((machines, i) => ({
      machines,
      host: Object.assign(addHost(draft, first, group, 'local'), group.present?.[i]),
    }));

/** Adds standalone hosts. Returns the empty volumes for the machines. */
export const addSingleHosts = (draft: DatacenterDraft, group: SizedHostGroup): DraftVolume[] =>
  addBareHosts(draft, group, 'HVHOST01').flatMap(({ host, machines }) => {
    const volumes = volumesOn(host, inVolumes(machines, spaceMB), 'plain');
    addArray(
      draft,
      `${host.name}-DISKS`,
      volumes.map(({ lun }) => lun),
      LOCAL_DISKS,
    );
    return volumes;
  });

export const addSizedCluster = (
  draft: DatacenterDraft,
  group: SizedHostGroup,
  storage: DesignStorage,
  isStretched: boolean,
): DraftVolume[] => {
  const {
    file,
    market: { os },
  } = draft;
  const hosts = group.hosts.map((_, i) =>
    Object.assign(addHost(draft, 'HVNODE01', group, storage), group.present?.[i]),
  );
  const isShared = can(os, isStretched ? 'stretchedVolumes' : 'sharedVolumes');
  const volumes = group.hosts.flatMap((own, i) =>
    isShared
      ? volumesOn(hosts[i], inVolumes(own, spaceMB), 'csv')
      : volumesOn(
          hosts[i],
          own.map((one) => [one]),
          'plain',
        ),
  );
  const name = freeName(draft.names.clusterOf(group.hosts.flat()) ?? 'HVCLUSTER01', file.clusters);
  const luns = volumes.map(({ lun }) => lun);
  const witness = storage === 'array' && !isStretched ? `${name}-Witness` : null;
  const defaults = defaultSettings(os);
  file.clusters.push({
    ...defaults,
    heartbeat: { ...defaults.heartbeat, threshold: defaultThresholds(os, true).sameSubnet },
    name,
    nodes: hosts.map((host) => host.name),
    quorumModel: witness ? 'NDM' : 'NCM',
    witness,
    share: null,
  });
  if (witness) luns.unshift({ name: witness, sizeMB: 512, letter: null });
  if (storage === 'array') addToArray(draft, luns);
  else {
    const needed = drivesFor(group, draft.pool?.driveGB);
    file.arrays.push(
      asArray(file, {
        name: freeName('Pool01', [...file.arrays, ...(draft.reserved ?? [])]),
        cluster: name,
        ...needed,
        drives: Math.max(needed.drives, draft.pool?.drives ?? 0),
        cacheDrives: 0,
        volumes: luns,
      }),
    );
  }
  return volumes;
};

/** Switches to iSCSI where SAS will not do: a SAS array has ports for two hosts, and cannot replicate. */
export const withFabricFor = (
  draft: DatacenterDraft,
  groups: readonly SizedHostGroup[],
  isStretched: boolean,
): DatacenterDraft => {
  const isTooSmall = isStretched || sumOf(groups, ({ hosts }) => hosts.length) > SAS_HOSTS.redundant;
  const { array, fabric } = STORAGE.iscsi;
  return draft.fabric === 'sas-3g' && isTooSmall ? { ...draft, array, fabric } : draft;
};
