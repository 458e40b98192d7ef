/** The current settings, at the address where they are changed. A request that changes them sends back their `ETag`. */
import { replicationSettings } from './data-protection.ts';
import { clusterId, groupId, hostId, lunId, resourceId, vmId } from './ids.ts';
import { infrastructureSettings } from './infrastructure.ts';
import { vmProperties } from './lifecycle.ts';
import { moneySettings } from './money.ts';
import { operation, type Operation, type PresentName } from './operation.ts';
import { placementSettingOperations } from './placement.ts';
import { roleSettings } from './roles.ts';
import { proSettings } from './pro.ts';
import {
  letterBody,
  planBody,
  presentGroup,
  presentMemory,
  presentResource,
  quorumBody,
} from './settings.ts';
import { z } from './schema.ts';
import { replicaSettings } from './replicas.ts';

export const presentOperations = {
  groupSettings: operation({
    method: 'GET',
    path: '/groups/{group}/configure',
    tag: 'Clusters',
    summary: 'Settings of a service or application',
    params: z.strictObject({ group: groupId }),
    answer: { status: 200, schema: presentGroup },
  }),
  resourceSettings: operation({
    method: 'GET',
    path: '/resources/{resource}/configure',
    tag: 'Clusters',
    summary: 'Policies and possible owners of a resource',
    params: z.strictObject({ resource: resourceId }),
    answer: { status: 200, schema: presentResource },
  }),
  memorySettings: operation({
    method: 'GET',
    path: '/virtual-machines/{vm}/memory-settings',
    tag: 'Virtual machines',
    summary: 'Memory settings of a virtual machine',
    params: z.strictObject({ vm: vmId }),
    answer: { status: 200, schema: presentMemory },
  }),
  ...placementSettingOperations,
  roleSettings,
  proSettings,
  replicationSettings,
  replicaSettings,
  vmProperties,
  quorum: operation({
    method: 'GET',
    path: '/clusters/{cluster}/quorum',
    tag: 'Clusters',
    summary: 'Quorum configuration of a cluster',
    params: z.strictObject({ cluster: clusterId }),
    answer: { status: 200, schema: quorumBody },
  }),
  ...infrastructureSettings,
  money: moneySettings,
  powerPlan: operation({
    method: 'GET',
    path: '/hosts/{host}/power-plan',
    tag: 'Hosts',
    summary: 'Power plan of a host',
    params: z.strictObject({ host: hostId }),
    answer: { status: 200, schema: planBody },
  }),
  driveLetter: operation({
    method: 'GET',
    path: '/storage/luns/{lun}/drive-letter',
    tag: 'Storage',
    summary: 'Drive letter of a volume',
    params: z.strictObject({ lun: lunId }),
    answer: { status: 200, schema: letterBody },
  }),
} satisfies { [N in PresentName]: Operation };
