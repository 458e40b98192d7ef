/** The groups of a cluster as Failover Cluster Manager lists them, and the resources of one. */
import type { ClusterId, GroupId } from '../../../../simulation/domain/ids.ts';
import {
  groupState,
  type Group,
  type GroupState,
  type Resource,
  type ResourceState,
} from '../../../../simulation/domain/records/groups.ts';
import type { Tables } from '../../../store/datacenter-store.ts';
import type { Status } from '../../../ui/controls/status-badge.tsx';

export type ServiceRow = { id: GroupId; name: string; kind: Group['kind']; state: GroupState; owner: string };

export const GROUP_TYPES: Record<Group['kind'], string> = {
  core: 'Core resources',
  storage: 'Available storage',
  csv: 'Shared volume',
  vm: 'Virtual machine',
  broker: 'Hyper-V Replica Broker',
};

export const STATE_APPEARANCES: Record<GroupState | ResourceState, { status: Status; text: string }> = {
  Online: { status: 'ok', text: 'Online' },
  Offline: { status: 'idle', text: 'Offline' },
  Failed: { status: 'error', text: 'Failed' },
  Pending: { status: 'busy', text: 'Pending' },
  'Partial Online': { status: 'warning', text: 'Partially online' },
  OnlinePending: { status: 'busy', text: 'Online pending' },
  OfflinePending: { status: 'busy', text: 'Offline pending' },
};

const resourcesIn = ({ resources }: Tables, group: Group | undefined): Resource[] =>
  group?.resources.flatMap((id) => resources.get(id) ?? []) ?? [];

export const serviceRows = (tables: Tables, cluster: ClusterId): ServiceRow[] =>
  (tables.clusters.get(cluster)?.groups ?? []).flatMap((id) => {
    const group = tables.groups.get(id);
    if (!group) return [];
    const state = groupState(resourcesIn(tables, group).map((resource) => resource.state));
    const owner = group.owner === null ? '' : (tables.nodes.get(group.owner)?.name ?? '');
    return { id, name: group.name, kind: group.kind, state, owner };
  });

export type ResourceRow = Pick<Resource, 'id' | 'name' | 'type' | 'state'> & { needs: string[] };

/** Lists each resource above its dependencies. Resources go offline from the top, and come online from the bottom. */
export const resourceRows = (tables: Tables, group: GroupId): ResourceRow[] => {
  const needed = ({ dependsOn }: Resource) => dependsOn.flatMap((id) => tables.resources.get(id) ?? []);
  const height = (resource: Resource): number => 1 + Math.max(0, ...needed(resource).map(height));
  return resourcesIn(tables, tables.groups.get(group))
    .toSorted((a, b) => height(b) - height(a))
    .map((resource) => {
      const { id, name, type, state } = resource;
      return {
        id,
        name,
        type,
        state,
        needs: needed(resource).map((it) => it.name),
      };
    });
};
