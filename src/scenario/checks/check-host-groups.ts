/** Checks that host groups form a tree, and that each host and cluster is in one of them at most. */
import { ROOT_GROUP } from '../../domain/hosts/host-groups.ts';
import { known, unique } from './check-names.ts';
import type { Index, Tell } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import type { Path } from '../problems.ts';

export const checkHostGroups = ({ hostGroups = [] }: DatacenterFile, index: Index, tell: Tell): void => {
  const names = hostGroups.map(({ name }, i) => ({ name, path: ['hostGroups', i, 'name'] }));
  unique([{ name: ROOT_GROUP, path: [] }, ...names], 'host group', tell);
  const placed = new Map<string, string>();
  const place = (kind: 'host' | 'cluster', member: string, group: string, path: Path): void => {
    if (!known(member, kind === 'host' ? index.hosts : index.clusters, kind, path, tell)) return;
    const cluster = kind === 'host' ? index.clusterOf.get(member) : undefined;
    const other = placed.get(`${kind} ${member}`);
    if (cluster !== undefined)
      tell(
        path,
        `${member} is a node of ${cluster}, and all nodes are in the host group of their cluster.`,
        `List ${cluster} under "clusters" instead.`,
      );
    else if (other !== undefined)
      tell(path, `${member} is already in the host group ${other}.`, 'Remove this entry.');
    placed.set(`${kind} ${member}`, other ?? group);
  };
  hostGroups.forEach(({ name, parent, hosts, clusters }, i) => {
    if (parent !== null && !hostGroups.slice(0, i).some((group) => group.name === parent))
      tell(
        ['hostGroups', i, 'parent'],
        `No host group with the name ${parent} is listed before ${name}.`,
        'List the parent first, or remove this field for All Hosts.',
      );
    hosts.forEach((host, n) => place('host', host, name, ['hostGroups', i, 'hosts', n]));
    clusters.forEach((cluster, n) => place('cluster', cluster, name, ['hostGroups', i, 'clusters', n]));
  });
};
