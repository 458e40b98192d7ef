/** Checks the owners of unused LUNs, and the settings of single resources. */
import { policyProblems, type ScenarioResource } from '../../domain/clusters/policies.ts';
import { can } from '../../domain/versions/versions.ts';
import type { FieldPath } from '../problems.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import { checkKnown } from './check-names.ts';
import type { FileIndex, ReportProblem } from './check.ts';

const checkResource = (
  own: ScenarioResource | undefined,
  path: FieldPath,
  index: FileIndex,
  report: ReportProblem,
) => {
  own?.possibleOwners.forEach((owner, n) => {
    if (!index.clusterOf.has(owner))
      report(
        [...path, 'possibleOwners', n],
        `${owner} is not a node of a cluster.`,
        'Enter the name of a node.',
      );
  });
  for (const { field, min, max } of policyProblems(own?.policies ?? {}))
    report(
      [...path, 'policies', field.replace(/Ms$/, '')],
      'The value is out of range.',
      `Enter a value from ${min} to ${max}${field.endsWith('Ms') ? ' milliseconds' : ''}.`,
    );
};

type Lun = DatacenterFile['arrays'][number]['luns'][number];

const checkOwner = (
  { name, kind, presentedTo }: Lun,
  path: FieldPath,
  index: FileIndex,
  report: ReportProblem,
) => {
  if (presentedTo === undefined) return;
  const cluster = index.clusters.get(presentedTo);
  if (kind === 'vmfs') {
    const servers = new Map(
      [...index.hosts.values()].flatMap(({ esx }) => (esx ? [[esx.virtualCenter, esx]] : [])),
    );
    checkKnown(presentedTo, servers, 'VirtualCenter server', path, report);
  } else if (cluster === undefined && kind !== 'plain')
    report(
      path,
      `${name} is a shared volume, and ${presentedTo} is not a cluster.`,
      'Enter the name of a cluster.',
    );
  else if (cluster === undefined) checkKnown(presentedTo, index.hosts, 'cluster or host', path, report);
  else if (kind === 'csv' && !can(cluster.os, 'sharedVolumes'))
    report(path, `${presentedTo} has no Cluster Shared Volumes.`, 'Change the "kind" of the LUN.');
};

export const checkOwnSettings = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  file.vms.forEach((vm, i) =>
    checkResource(vm.configurationResource, ['vms', i, 'configurationResource'], index, report),
  );
  file.arrays.forEach(({ luns }, a) =>
    luns.forEach((lun, l) => {
      checkOwner(lun, ['arrays', a, 'luns', l, 'presentedTo'], index, report);
      checkResource(lun.diskResource, ['arrays', a, 'luns', l, 'diskResource'], index, report);
    }),
  );
};
