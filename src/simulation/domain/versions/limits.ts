/** The limits of Hyper-V and of the editions of Windows Server. */
import type { ClusterOs } from './cluster-os.ts';
import { GUESTS, type GuestKey } from '../machines/guests.ts';
import { can, VERSIONS } from './versions.ts';

/**
 * The editions of Windows Server 2008, of which only the larger ones have failover clustering. Later versions have it
 * in every edition.
 */
export type Edition = 'Standard' | 'Enterprise' | 'Datacenter';
export const canCluster = (edition: Edition, os: ClusterOs | null | undefined): boolean =>
  edition !== 'Standard' || can(os, 'equalEditions');

/** Returns the edition in a version. Later versions lack Enterprise, the default of files, and use Datacenter instead. */
export const editionIn = (edition: Edition, os: ClusterOs): Edition =>
  edition === 'Enterprise' && can(os, 'equalEditions') ? 'Datacenter' : edition;

/** The memory limit of a host with the Standard edition of 2008, and of one virtual machine on it, MiB. */
export const MAX_STANDARD_MB = 32_768;

export const maxVmMB = (edition: Edition, os: ClusterOs): number =>
  canCluster(edition, os) ? VERSIONS[os].vmMB : MAX_STANDARD_MB;

/** Returns the most processors that Hyper-V supports for a guest. Later versions give Windows Server 2008 eight (R-1450). */
export const guestVcpus = (guest: GuestKey, os: ClusterOs): number =>
  GUESTS[guest].maxVcpus === 4 && can(os, 'laterHardware') ? 8 : GUESTS[guest].maxVcpus;

/** Returns the most processors of a virtual machine, by its guest and by the version of its host. */
export const maxVmCpus = (guest: GuestKey, os: ClusterOs): number =>
  Math.min(guestVcpus(guest, os), VERSIONS[os].vmCpus);

type Machine = {
  readonly ramMB: number;
  readonly vcpus: number;
  readonly disks: readonly { readonly sizeMB: number; readonly type?: string }[];
};

/** Whether a virtual machine is within the limits of a version. */
export const fitsVersion = ({ ramMB, vcpus, disks }: Machine, os: ClusterOs): boolean => {
  const { vmMB, vmCpus, diskMB } = VERSIONS[os];
  return (
    ramMB <= vmMB &&
    vcpus <= vmCpus &&
    disks.every(({ type, sizeMB }) => type === 'pass-through' || sizeMB <= diskMB)
  );
};

/** The limit of logical processors in Windows Server 2008 at release. More need the update for six-core processors. */
const RELEASE_CPUS = 16;
const VCPUS_PER_CPU = 8;

type Sized = { logicalCpus: number; processorUpdate: boolean };

/**
 * Returns the limit of running virtual machines on a host. (For a node of R2 Microsoft supported 64 until June 2010,
 * then 1,000 in the whole cluster: TechNet ee405267. Hyper-V itself never stopped at 64.)
 */
export const maxRunningVms = ({ logicalCpus, processorUpdate }: Sized, os: ClusterOs): number =>
  VERSIONS[os].hostVms ?? (processorUpdate || logicalCpus > RELEASE_CPUS ? 192 : 128);

/** Returns the limit of virtual processors for all running virtual machines of a host. */
export const maxHostVcpus = (logicalCpus: number, os: ClusterOs): number =>
  VERSIONS[os].hostVcpus ?? VCPUS_PER_CPU * logicalCpus;

/** The limit for one virtual machine. */
export const MAX_CHECKPOINTS = 50;
