/** What a verdict on an imported cluster has checked, and what it has not. */
import type { Check } from '../evidence.ts';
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
};

const labelsOf = (checks: readonly Check[] = []): string[] => checks.map((it) => CHECK_LABELS[it]);

/** Null for a cluster that an earlier version imported. */
export const checksOf = (survey: Survey, cluster: string | null) => {
  const found = evidenceOf(survey, cluster, 'checked').at(0);
  if (found === undefined) return null;
  return {
    checked: labelsOf(found.checked),
    notInFiles: labelsOf(found.notInFiles),
    notChecked: labelsOf(found.notChecked),
  };
};
