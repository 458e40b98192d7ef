/** Checks that host groups form a tree, and that each host and cluster is in one of them at most. */
import { ROOT_GROUP } from '../../domain/hosts/host-groups.ts';
import { checkKnown, checkUnique } from './check-names.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import type { FieldPath } from '../problems.ts';

export const checkHostGroups = (
  { hostGroups = [] }: DatacenterFile,
  index: FileIndex,
  report: ReportProblem,
): void => {
  const names = hostGroups.map(({ name }, i) => ({ name, path: ['hostGroups', i, 'name'] }));
  checkUnique([{ name: ROOT_GROUP, path: [] }, ...names], 'host group', report);
  const placed = new Map<string, string>();
  const place = (kind: 'host' | 'cluster', member: string, group: string, path: FieldPath): void => {
    if (!checkKnown(member, kind === 'host' ? index.hosts : index.clusters, kind, path, report)) return;
    const cluster = kind === 'host' ? index.clusterOf.get(member) : undefined;
    const other = placed.get(`${kind} ${member}`);
    if (cluster !== undefined)
      report(
        path,
        `${member} is a node of ${cluster}, and all nodes are in the host group of their cluster.`,
        `List ${cluster} under "clusters" instead.`,
      );
    else if (other !== undefined)
      report(path, `${member} is already in the host group ${other}.`, 'Remove this entry.');
    placed.set(`${kind} ${member}`, other ?? group);
  };
  hostGroups.forEach(({ name, parent, hosts, clusters }, i) => {
    if (parent !== null && !hostGroups.slice(0, i).some((group) => group.name === parent))
      report(
        ['hostGroups', i, 'parent'],
        `No host group with the name ${parent} is listed before ${name}.`,
        'List the parent first, or remove this field for All Hosts.',
      );
    hosts.forEach((host, n) => place('host', host, name, ['hostGroups', i, 'hosts', n]));
    clusters.forEach((cluster, n) => place('cluster', cluster, name, ['hostGroups', i, 'clusters', n]));
  });
};
