/** Checks that each replica has a server at its other end, a LUN there, and a broker in each cluster. */
import { can } from '../../domain/versions/versions.ts';
import { checkKnown } from './check-names.ts';
import type { ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import type { FieldPath } from '../problems.ts';

type End = DatacenterFile['clusters'][number] | DatacenterFile['hosts'][number];

export const checkReplicas = (
  { hosts, clusters, arrays, vms }: DatacenterFile,
  report: ReportProblem,
): void => {
  const ends = new Map<string, End>([...hosts, ...clusters].map((it) => [it.name, it]));
  const clusterOf = new Map(
    clusters.toReversed().flatMap((it) => it.nodes.map((node) => [node, it] as const)),
  );
  const endOf = (host: string): End | undefined => clusterOf.get(host) ?? ends.get(host);
  const luns = new Map(arrays.flatMap((it) => it.luns).map((it) => [it.name, it]));
  const siteOf = new Map(arrays.flatMap((array) => array.luns.map(({ name }) => [name, array.site])));
  const isOutOfReach = (lun: string, end: End): boolean =>
    'nodes' in end && !hosts.some(({ name, site }) => site === siteOf.get(lun) && end.nodes.includes(name));
  const usersOf = new Map<string, Set<End | undefined>>();
  for (const vm of vms)
    for (const lun of vm.luns) usersOf.set(lun, (usersOf.get(lun) ?? new Set()).add(endOf(vm.on)));
  const checkLun = (lun: string, end: End, path: FieldPath): void => {
    if (!checkKnown(lun, luns, 'LUN', path, report)) return;
    if ([...(usersOf.get(lun) ?? [])].some((user) => user !== end))
      report(path, `${lun} has virtual machines that are not on ${end.name}.`, 'Name another LUN.');
    else if ('nodes' in end !== (luns.get(lun)!.kind === 'csv') && luns.get(lun)!.presentedTo !== end.name)
      report(
        path,
        `${lun} cannot hold the replicas of ${end.name}.`,
        'Name a shared volume for a cluster, and a plain LUN for a single host.',
      );
    else if (isOutOfReach(lun, end))
      report(
        path,
        `No node of ${end.name} is in the site of ${lun}.`,
        'Name a volume in the site of a node.',
      );
  };
  const checkEnd = (end: End, path: FieldPath): void => {
    const { name, replicaServer } = end;
    const hasBroker = 'nodes' in end && end.replicaBroker !== undefined;
    if (!replicaServer && !hasBroker) return;
    if (!can(end.os, 'replica'))
      report(path, `${name} has no Hyper-V Replica.`, 'Set "os" to 2012R2 or later.');
    if ('nodes' in end ? !hasBroker : endOf(name) !== end)
      report(
        [...path, 'replicaServer'],
        `${name} cannot accept replicas without a broker.`,
        'Give the cluster "replicaBroker" and "replicaServer".',
      );
    if (replicaServer?.lun !== undefined) checkLun(replicaServer.lun, end, [...path, 'replicaServer', 'lun']);
  };
  hosts.forEach((it, i) => checkEnd(it, ['hosts', i]));
  clusters.forEach((it, i) => checkEnd(it, ['clusters', i]));
  vms.forEach(({ name, on, replica, disks }, i) => {
    const path = ['vms', i, 'replica'];
    if (!replica || !checkKnown(replica.to, ends, 'cluster or host', [...path, 'to'], report)) return;
    const [from, to] = [endOf(on), ends.get(replica.to)!];
    if (from === to || !(to.replicaServer ?? replica.isRefused))
      return report(
        [...path, 'to'],
        `${to.name} cannot receive a replica of ${name}.`,
        'Name another cluster or single host that has "replicaServer".',
      );
    if (from && ('nodes' in from ? from.replicaBroker === undefined : !can(from.os, 'replica')))
      report(
        path,
        `${from.name} cannot send replicas.`,
        'It needs 2012R2 or later, and a cluster needs "replicaBroker".',
      );
    if (disks?.some(({ type }) => type === 'pass-through'))
      report(path, `${name} has a pass-through disk, which cannot be replicated.`, 'Remove "replica".');
    if (replica.lun !== undefined) checkLun(replica.lun, to, [...path, 'lun']);
    else if (to.replicaServer?.lun === undefined)
      report(path, `The replica of ${name} has no LUN.`, 'Add "lun" here or to the replica server.');
  });
};
