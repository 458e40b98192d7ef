/** What a verdict on an imported cluster has checked, and what it has not. */
import type { Check } from '../../../simulation/domain/import/evidence.ts';
import type { Survey } from './analysis.ts';
import { evidenceOf } from './origins.ts';

export const CHECK_LABELS: Record<Check, string> = {
  memory: 'memory',
  'memory-use': 'memory in use',
  processors: 'processor counts',
  'processor-use': 'processor use',
  'machine-count': 'whether all machines are listed',
  ha: 'HA settings',
  monitoring: 'host monitoring',
  priorities: 'restart priorities',
  quorum: 'quorum',
  roles: 'clustered roles',
  owners: 'possible owners',
  storage: 'shared storage',
  disks: 'the place of each disk',
  paths: 'storage paths',
  networks: 'cluster networks',
  switches: 'virtual switches',
  'port-groups': 'port groups',
  rules: 'affinity rules',
  enforcement: 'enforced anti-affinity',
  'host-rules': 'DRS and host rules',
  reservations: 'reservations',
  devices: 'raw disks and devices',
  vlans: 'VLANs and teaming',
  space: 'free space',
  'host-states': 'which hosts are in maintenance',
  protection: 'which machines HA protects',
  'witness-state': 'the state of the witness',
  'witness-place': 'the place of the witness',
  votes: 'the votes of the nodes',
  'resource-owners': 'the owners of each resource',
  isos: 'mounted ISO files',
  'volume-states': 'the state of volumes',
  'volume-hosts': 'the hosts of each datastore',
  resiliency: 'the resiliency of volumes',
  'volume-health': 'the health of volumes',
  'drive-health': 'the health of drives',
  adapters: 'storage adapters',
  uplinks: 'the adapters of virtual switches',
};

const labelsOf = (checks: readonly Check[] = []): string[] => checks.map((it) => CHECK_LABELS[it]);

/** Returns the labels of what was and was not checked; null for a cluster that an earlier version imported. */
export const checksOf = (survey: Survey, cluster: string | null) => {
  const found = evidenceOf(survey, cluster, 'checked').at(0);
  if (found === undefined) return null;
  return {
    checked: labelsOf(found.checked),
    notInFiles: labelsOf(found.notInFiles),
    notChecked: labelsOf(found.notChecked),
  };
};
