/** Gives each machine of an inventory a guest, a state and sizes that its version of Hyper-V allows. */
import { GUESTS, type GuestKey } from '../../../../simulation/domain/machines/guests.ts';
import type { ClusterOs } from '../../../../simulation/domain/versions/cluster-os.ts';
import { MEMORY_LIMITS, DEFAULT_MEMORY } from '../../../../simulation/domain/machines/memory-settings.ts';
import { can, VERSIONS } from '../../../../simulation/domain/versions/versions.ts';
import { formatMB } from '../../../../lib/format/format.ts';
import type { InventoryMachine, InventoryVolume } from '../inventory.ts';
import { isLocalVolume, type PlacementBlocker } from './blockers.ts';
import { guestFor } from './guests.ts';
import { clampToInteger, type ConversionNotes } from './notes.ts';
import type { ConversionSettings } from './settings.ts';
import type { LoadSettings } from '../../../../simulation/domain/load/profiles.ts';

export type ConvertedMachine = {
  source: InventoryMachine;
  name: string;
  guest: GuestKey;
  state: 'running' | 'off' | 'saved';
  isClustered: boolean;
  vcpus: number;
  /** Static memory, or startup RAM. */
  ramMB: number;
  /** The host memory that the machine currently uses. */
  presentMB: number;
  dynamicMemory: { maximumMB: number; demandMB: number } | null;
  diskMB: number;
  usedDiskMB: number;
  blockers: PlacementBlocker[];
  load?: Pick<LoadSettings, 'processors' | 'cpuPercent'>;
};

/** The context shared by all steps of a conversion. */
export type ConversionContext = {
  notes: ConversionNotes;
  settings: ConversionSettings;
  volumes: ReadonlyMap<string, InventoryVolume>;
};

/** The Windows version of a group of hosts, and whether they form a cluster. */
export type TargetPlatform = { os: ClusterOs; isCluster: boolean };

const TB = 1_024 * 1_024;
/** The disk and the saved memory of a virtual machine must fit on one LUN, which has at most 64 TB. */
export const MAX_SIZES = { memoryMB: 16 * TB, diskMB: 32 * TB };

const STATES = { on: 'running', paused: 'running', off: 'off', saved: 'saved' } as const;

type Limited = (what: string, value: number, range: [number, number], format?: typeof formatMB) => number;

/** Returns a function that clamps a value to its range and reports any change. */
export const limiter =
  (notes: ConversionNotes, code: 'machine-limit' | 'host-limit' | 'setting', name: string): Limited =>
  (what, value, [min, max], format = String) => {
    const clamped = clampToInteger(value, min, max);
    if (clamped !== Math.round(value))
      notes.find(code, `${name}, ${what}: ${format(clamped)} instead of ${format(value)}`);
    return clamped;
  };

const memoryOf = (
  source: InventoryMachine,
  name: string,
  { os, isCluster }: TargetPlatform,
  { notes, settings }: ConversionContext,
) => {
  const [[min], max] = [MEMORY_LIMITS.ramMB, Math.min(VERSIONS[os].vmMB, MAX_SIZES.memoryMB)];
  const wanted = source.memoryMB ?? settings.memoryGB * 1_024;
  const presentMB = limiter(notes, 'machine-limit', name)('memory', wanted, [min, max], formatMB);
  const { dynamicMemory: dynamic } = source;
  const isDynamic = dynamic !== null && isCluster && can(os, 'dynamicMemory');
  if (dynamic !== null && !isDynamic) notes.find('static-memory', `${name}: ${formatMB(presentMB)}`);
  if (!isDynamic) return { ramMB: presentMB, presentMB, dynamicMemory: null };
  // A simulated guest never has less than its startup RAM. `ramMB` is therefore capped, or a host whose guests have
  // released memory would be overfilled.
  const startupMB = dynamic.startupMB ?? presentMB;
  if (startupMB > presentMB)
    notes.find('startup-memory', `${name}: ${formatMB(presentMB)} instead of ${formatMB(startupMB)}`);
  const maximumMB = clampToInteger(dynamic.maximumMB ?? TB, presentMB, max);
  // The simulation assigns demand plus a buffer, so this demand reproduces the memory in the files.
  const forPresentMB = presentMB / (1 + DEFAULT_MEMORY.bufferPercent / 100);
  const wantedMB =
    startupMB < presentMB ? forPresentMB : Math.min(dynamic.demandMB || Infinity, forPresentMB);
  const demandMB = clampToInteger(wantedMB, 1, maximumMB);
  return {
    ramMB: clampToInteger(startupMB, min, presentMB),
    presentMB,
    dynamicMemory: { maximumMB, demandMB },
  };
};

/** Matches the per-host appliances of Zerto, NSX, Deep Security, Nutanix, HyperFlex and SimpliVity. */
const PER_HOST_APPLIANCE =
  /^(Z-VRAH?-|Guest Introspection|Trend Micro Deep Security|NTNX-.*-CVM$|stCtlVM-|OmniStackVC-)/i;

/**
 * Decides whether a machine is clustered. A machine with a local file is still meant to fail over if it is a clustered
 * role, also has shared storage, or runs on VMware with restart enabled. The local file is then a risk.
 */
const isClusteredOn = (
  source: InventoryMachine,
  name: string,
  isVmware: boolean,
  context: ConversionContext,
): boolean => {
  if (!(source.clustered ?? context.settings.clustered === 'yes')) return false;
  const local = source.volumes.filter((volume) => isLocalVolume(volume, context));
  if (local.length === 0) return true;
  const isRestarted =
    isVmware && source.power !== 'off' && source.priority !== 'none' && !PER_HOST_APPLIANCE.test(source.name);
  const isMeant = source.clustered === true || isRestarted || local.length < source.volumes.length;
  const state = source.power === 'off' ? ' (turned off)' : '';
  context.notes.find(isMeant ? 'local-disk' : 'on-local-storage', `${name}${state}: ${local[0]}`);
  return isMeant;
};

export const convertMachine = (
  source: InventoryMachine,
  name: string,
  platform: TargetPlatform & { isVmware: boolean },
  context: ConversionContext,
): Omit<ConvertedMachine, 'blockers'> => {
  const { notes, settings } = context;
  const { vmCpus, diskMB: largestMB } = VERSIONS[platform.os];
  const limited = limiter(notes, 'machine-limit', name);
  const guest = guestFor(source.system)?.guest ?? settings.guest;
  const maxCpus = Math.min(vmCpus, GUESTS[guest].maxVcpus);
  const wantedMB = source.diskMB || source.usedDiskMB || settings.diskGB * 1_024;
  const diskMB = limited('disks', wantedMB, [1, Math.min(largestMB, MAX_SIZES.diskMB)], formatMB);
  if (source.power === 'paused') notes.find('resumed', name);
  return {
    source,
    name,
    guest,
    state: STATES[source.power ?? settings.power],
    isClustered: platform.isCluster && isClusteredOn(source, name, platform.isVmware, context),
    vcpus: limited('processors', source.processors ?? Math.min(settings.processors, maxCpus), [1, maxCpus]),
    ...memoryOf(source, name, platform, context),
    diskMB,
    usedDiskMB: clampToInteger(source.usedDiskMB ?? diskMB, 0, diskMB),
  };
};

/** Reports operating systems that are simulated by a similar guest, once per system. */
export const findStandIns = (machines: readonly InventoryMachine[], notes: ConversionNotes): void => {
  for (const system of new Set(machines.map((it) => it.system))) {
    const found = guestFor(system);
    if (found?.isStandIn) notes.find('other-guest', `${system}: as ${GUESTS[found.guest].label}`);
  }
};
