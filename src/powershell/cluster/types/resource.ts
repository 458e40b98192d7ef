/** The object of Get-ClusterResource. Its policies are set by assigning to its properties. */
import { guidOf } from '../../../simulation/domain/text/guid.ts';
import { policiesOf, type ResourcePolicies } from '../../../simulation/domain/clusters/policies.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import type { Connection } from '../../connection/connection.ts';
import { objectType } from '../../connection/definitions.ts';
import { toInteger } from '../../language/convert.ts';
import type { Value } from '../../language/values.ts';
import { runClusterAction } from '../acting.ts';
import { currentRecord, itemById, MODULE, NAMESPACE, runningCluster, type ClusterObject } from '../items.ts';
import { clusterPropertyOf } from './cluster.ts';
import { RESOURCE_STATE } from './enums.ts';
import { GROUP } from './group.ts';
import { nodeObject } from './node.ts';
import { fixed, toFlag, toOptional, UNSET, type ClusterProperty } from './properties.ts';
import { CHANGEABLE_NAME } from './renaming.ts';

type ResourceItem = ClusterObject<'resources'>;

const policy = (
  field: keyof ResourcePolicies,
  convert: (value: Value) => number | boolean | null = toInteger,
): ClusterProperty<ResourceItem> => ({
  get: async (item, c) => policiesOf(await currentRecord(c, item))[field] ?? UNSET,
  set: async (item, value, c) =>
    runClusterAction(c, 'configureResource', {
      resource: (await currentRecord(c, item)).id,
      [field]: convert(value),
    }),
});

const RESOURCE_TYPE = objectType<string>({
  name: `${NAMESPACE}.ClusterResourceType`,
  text: (name) => name,
  properties: { Name: (name) => name, DisplayName: (name) => name },
  table: ['Name', 'DisplayName'],
});

const ownerGroup = async (item: ResourceItem, c: Connection) =>
  GROUP.of(await itemById(c, item.of, 'groups', (await currentRecord(c, item)).group));

export const ownerOfResource = async (item: ResourceItem, c: Connection) =>
  nodeObject(c, item.of, (await c.table('groups')).get((await currentRecord(c, item)).group)!.owner);

export const stateOfResource = async (item: ResourceItem, c: Connection) =>
  RESOURCE_STATE.of((await currentRecord(c, item)).state);

export const RESOURCE = objectType<ResourceItem>({
  name: `${NAMESPACE}.ClusterResource`,
  module: MODULE,
  reference: { kind: 'resources', id: ({ id }) => id },
  text: ({ name }) => name,
  properties: {
    Cluster: clusterPropertyOf,
    DeadlockTimeout: policy('deadlockTimeoutMs'),
    Id: ({ id }) => guidOf(id),
    IsAlivePollInterval: policy('isAliveMs'),
    IsCoreResource: async (item, c) =>
      (await currentRecord(c, item)).group === (await runningCluster(c, item.of)).coreGroup,
    LooksAlivePollInterval: policy('looksAliveMs'),
    MaintenanceMode: async (item, c) => {
      const { lun } = await currentRecord(c, item);
      return lun !== null && (await c.table('luns')).get(lun)!.maintenance === 'on';
    },
    Name: CHANGEABLE_NAME,
    OwnerGroup: ownerGroup,
    OwnerNode: ownerOfResource,
    PendingTimeout: policy('pendingTimeoutMs'),
    PersistentState: fixed<ResourceItem>('PersistentState', async (item, c) =>
      Number((await currentRecord(c, item)).wanted),
    ),
    ResourceType: async (item, c) => RESOURCE_TYPE.of((await currentRecord(c, item)).type),
    RestartAction: policy('restartAction'),
    RestartDelay: fixed<ResourceItem>('RestartDelay', (item, c) => policy('restartDelayMs').get(item, c)),
    RestartPeriod: policy('restartPeriodMs'),
    RestartThreshold: policy('restartThreshold'),
    RetryPeriodOnFailure: policy('retryPeriodMs', toOptional),
    SeparateMonitor: policy('separateMonitor', toFlag),
    State: stateOfResource,
  },
  table: ({ of }) => [
    'Name',
    'State',
    can(of.os, 'roles') ? 'OwnerGroup' : { label: 'Group', get: ownerGroup },
    'ResourceType',
  ],
  list: ['Name', 'State', 'OwnerGroup', 'ResourceType'],
});
