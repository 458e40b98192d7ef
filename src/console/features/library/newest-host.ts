/**
 * Returns the newest Windows version in the datacenter. The library offers its guests and limits, because no host is
 * chosen yet.
 */
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import { newestVersionOf } from '../../../simulation/domain/versions/versions.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { useDatacenter } from '../../store/hooks.tsx';

export const newestIn = ({ clusters, hosts }: Tables): ClusterOs =>
  newestVersionOf([...clusters.values(), ...hosts.values()]);

export const useNewestVersion = (): ClusterOs => useDatacenter(({ tables }) => newestIn(tables));
