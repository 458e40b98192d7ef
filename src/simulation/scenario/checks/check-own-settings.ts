/** Checks the owners of unused LUNs, and the settings of groups and resources without a virtual machine. */
import type { ScenarioGroup, ScenarioResource } from '../../domain/clusters/own-settings.ts';
import { policyProblems } from '../../domain/clusters/policies.ts';
import { can } from '../../domain/versions/versions.ts';
import type { FieldPath } from '../problems.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import { checkKnown } from './check-names.ts';
import type { FileIndex, ReportProblem } from './check.ts';

type Own = Partial<ScenarioGroup & ScenarioResource> | undefined;

/** `cluster`: the one whose nodes the settings may name, if that is known. */
const checkSettings = (
  own: Own,
  path: FieldPath,
  cluster: string | undefined,
  index: FileIndex,
  report: ReportProblem,
) => {
  for (const field of ['preferredOwners', 'possibleOwners'] as const)
    own?.[field]?.forEach((owner, n) => {
      const actual = index.clusterOf.get(owner);
      if (actual === undefined || actual !== (cluster ?? actual))
        report([...path, field, n], `${owner} is not a node of ${cluster ?? 'a cluster'}.`, 'Choose a node.');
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
  file.clusters.forEach((cluster, i) => {
    for (const field of ['coreGroups', 'coreResources'] as const)
      for (const [key, own] of Object.entries<Own>(cluster[field] ?? {}))
        checkSettings(own, ['clusters', i, field, key], cluster.name, index, report);
  });
  file.vms.forEach(({ configurationResource, on }, i) =>
    checkSettings(
      configurationResource,
      ['vms', i, 'configurationResource'],
      index.clusterOf.get(on),
      index,
      report,
    ),
  );
  file.arrays.forEach(({ luns }, a) =>
    luns.forEach((lun, l) => {
      const path = ['arrays', a, 'luns', l];
      checkOwner(lun, [...path, 'presentedTo'], index, report);
      for (const field of ['diskResource', 'volumeGroup'] as const)
        checkSettings(lun[field], [...path, field], undefined, index, report);
    }),
  );
};
