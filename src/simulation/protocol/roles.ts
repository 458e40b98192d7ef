/** The query of a cluster's settings for its roles. */
import type { ClusterId } from '../domain/ids.ts';
import type { ClusterRoles } from '../domain/roles/settings.ts';

export type RoleQueries = {
  /** Only the settings that its version has; null: there is no such cluster. */
  roleSettings: { args: { cluster: ClusterId }; answer: Partial<ClusterRoles> | null };
};
