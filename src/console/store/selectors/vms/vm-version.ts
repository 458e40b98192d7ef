import { DEFAULT_OS, type ClusterOs } from '../../../../simulation/domain/versions/cluster-os.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import type { Tables } from '../../datacenter-store.ts';

/** The version of Windows Server that a virtual machine runs on, or last ran on. */
export const versionOf = (
  { lastHost }: Vm,
  { hosts, clusters }: Pick<Tables, 'hosts' | 'clusters'>,
): ClusterOs => {
  const host = hosts.get(lastHost);
  return (host?.cluster ? clusters.get(host.cluster)?.os : host?.os) ?? DEFAULT_OS;
};
