/**
 * Configuration versions of virtual machines (R-1600). A machine's record stores its version only if it differs from
 * the host's default. So if a datacenter is switched to another version of Windows Server, the other machines get the
 * new default.
 */
import { OS_KEYS, type ClusterOs } from '../versions/cluster-os.ts';

/** All versions that Microsoft lists for Windows Server, oldest first. */
export const VM_VERSIONS = [
  '5.0',
  '6.2',
  '7.0',
  '7.1',
  '8.0',
  '8.1',
  '8.2',
  '8.3',
  '9.0',
  '9.1',
  '9.2',
  '9.3',
  '10.0',
  '11.0',
  '12.0',
] as const;
export type VmVersion = (typeof VM_VERSIONS)[number];

/**
 * The oldest and newest version that a host runs. Before 2012 R2, a virtual machine took the version of each host that
 * imported it.
 */
const RANGES: Record<ClusterOs, readonly [VmVersion, VmVersion] | null> = {
  '2008': null,
  '2008R2': null,
  '2012R2': ['5.0', '5.0'],
  '2016': ['5.0', '8.0'],
  '2019': ['5.0', '9.0'],
  '2022': ['8.0', '10.0'],
  '2025': ['8.0', '12.0'],
};

/** Returns the version that new virtual machines get, which is the newest that the host runs. */
export const defaultVmVersion = (os: ClusterOs): VmVersion | undefined => RANGES[os]?.[1];

export const vmVersionsOn = (os: ClusterOs): VmVersion[] => {
  const range = RANGES[os];
  return range ? VM_VERSIONS.slice(VM_VERSIONS.indexOf(range[0]), VM_VERSIONS.indexOf(range[1]) + 1) : [];
};

export const hostsRunning = (version: VmVersion): ClusterOs[] =>
  OS_KEYS.filter((os) => vmVersionsOn(os).includes(version));

type Versioned = { readonly configurationVersion?: VmVersion | undefined };

/** Returns the version of a virtual machine whose host runs `os`. */
export const vmVersionOf = (vm: Versioned, os: ClusterOs): VmVersion | undefined =>
  vm.configurationVersion ?? defaultVmVersion(os);

/** Returns the version to store in a machine's record: undefined if it is the default of `os`. */
export const versionToStore = (version: VmVersion | undefined, os: ClusterOs): VmVersion | undefined =>
  version === defaultVmVersion(os) ? undefined : version;

/**
 * Whether a machine's version is too old for production checkpoints, and for changing static memory while it runs
 * (R-1602).
 */
export const lacksFeaturesOf2016 = (vm: Versioned): boolean => vm.configurationVersion === '5.0';
