/** How a cluster of 2012 R2 or later moves and starts its roles. */
import type { ClusterId } from '../../../../simulation/domain/ids.ts';
import {
  CLUSTER_ROLE_NEEDS,
  clusterRolesOf,
  type ClusterRoles,
} from '../../../../simulation/domain/roles/settings.ts';
import { CLUSTER_ROLE_TITLES, clusterRoleTexts } from '../../../../simulation/domain/roles/labels.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { useEntity } from '../../../store/hooks.tsx';
import { PropertyList } from '../../../ui/controls/property-list.tsx';

export function ClusterRoleSettings({ id }: { id: ClusterId }) {
  const cluster = useEntity('clusters', id);
  if (!cluster || !can(cluster.os, 'migrationQueue')) return null;
  const texts = clusterRoleTexts(clusterRolesOf(cluster));
  const properties = (Object.keys(texts) as (keyof ClusterRoles)[])
    .filter((field) => can(cluster.os, CLUSTER_ROLE_NEEDS[field]))
    .map((field) => ({ name: CLUSTER_ROLE_TITLES[field], value: texts[field] }));
  return <PropertyList title="Migration and balancing" properties={properties} />;
}
