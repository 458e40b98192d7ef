/** The version of the hosts, and the largest of them, by which a server is judged. */
import { type ClusterOs, DEFAULT_OS } from '../../../simulation/domain/versions/cluster-os.ts';
import type { Processors } from '../../../simulation/domain/new-datacenter/values.ts';
import { type MeasuredServer, systemOf } from './server.ts';
import { isTooNew } from '../../../simulation/domain/machines/supported-guests.ts';
import { hardwareOffersFor } from '../../../simulation/domain/new-datacenter/offers.ts';
import { HOST_RESERVE_MB } from '../../../simulation/domain/hosts/memory.ts';

/** What the user has chosen. */
export type HostsInput = { os?: ClusterOs | undefined };

export const DEFAULT_HOSTS: HostsInput = {};

export type HostChoice = { os: ClusterOs; processors: Processors; memoryGB: number };

/** The version until the user chooses one: 2025 if any server's system is too new for hosts of 2008, else the default. */
const versionFor = (servers: readonly MeasuredServer[]): ClusterOs => {
  const isLater = (name: string) => isTooNew(systemOf(name, DEFAULT_OS)?.guest ?? 'windows-2000', DEFAULT_OS);
  return [...new Set(servers.map(({ system }) => system))].some(isLater) ? '2025' : DEFAULT_OS;
};

export const largestHostFor = (
  servers: readonly MeasuredServer[],
  { os = versionFor(servers) }: HostsInput,
): HostChoice => {
  const { processors, memoryGB } = hardwareOffersFor(os);
  return { os, processors: processors.at(-1)!, memoryGB: memoryGB.at(-1)! };
};

/** For drivers and agents of the parent partition, beyond what Hyper-V reserves. */
const MARGIN_MB = 256;

export const usableMemoryMB = ({ memoryGB }: HostChoice): number =>
  memoryGB * 1_024 - HOST_RESERVE_MB - MARGIN_MB;
