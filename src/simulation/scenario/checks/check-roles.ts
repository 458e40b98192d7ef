/** Checks that the version of a cluster has the settings of its roles, and that its sets can start. */
import { OS_NAMES, type ClusterOs } from '../../domain/versions/cluster-os.ts';
import { needsItself } from '../../domain/roles/sets.ts';
import { CLUSTER_ROLE_NEEDS, ROLE_NEEDS, roleSettingsIn, roleOf } from '../../domain/roles/settings.ts';
import { can, versionWith, type Capability } from '../../domain/versions/versions.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import type { FieldPath } from '../problems.ts';

const checkVersion = (
  settings: object,
  needs: Record<string, Capability>,
  os: ClusterOs,
  path: FieldPath,
  report: ReportProblem,
) => {
  for (const [field, value] of Object.entries(settings))
    if (value !== undefined && !can(os, needs[field]))
      report(
        [...path, field],
        `The field "${field}" needs ${OS_NAMES[versionWith(needs[field])]} or later, and the cluster runs ${OS_NAMES[os]}.`,
        'Remove this field, or change "os" of the cluster.',
      );
};

export const checkRoles = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  file.clusters.forEach(({ os, roleSettings = {} }, i) =>
    checkVersion(roleSettings, CLUSTER_ROLE_NEEDS, os, ['clusters', i, 'roleSettings'], report),
  );
  const configured = file.vms.flatMap((vm, i) => {
    const [role, cluster] = [roleSettingsIn(vm), index.clusters.get(index.clusterOf.get(vm.on) ?? '')];
    return role && cluster && vm.highlyAvailable ? { role, cluster, i } : [];
  });
  for (const { role, cluster, i } of configured)
    checkVersion(role, ROLE_NEEDS, cluster.os, ['vms', i], report);
  // Checks one virtual machine for each combination of sets, so that a large file is checked quickly.
  const kinds = [
    ...new Map(
      configured.map((one) => [JSON.stringify([one.cluster.name, one.role.inSet, one.role.needsSets]), one]),
    ).values(),
  ];
  const circular = kinds.find(
    (one) =>
      one.role.needsSets &&
      needsItself(roleOf(one), kinds.filter(({ cluster }) => cluster === one.cluster).map(roleOf)),
  );
  if (circular)
    report(
      ['vms', circular.i, 'needsSets'],
      `The set ${circular.role.inSet} would have to start before itself.`,
      'Remove one of the sets that start first.',
    );
};
