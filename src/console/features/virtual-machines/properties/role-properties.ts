/** The settings of a role that its cluster's version supports, as rows of a property list. */
import type { Cluster } from '../../../../simulation/domain/records/failover-cluster.ts';
import type { Group } from '../../../../simulation/domain/records/groups.ts';
import { ROLE_NEEDS, roleOf, type Role } from '../../../../simulation/domain/roles/settings.ts';
import {
  PRIORITY_NAMES,
  ROLE_TITLES,
  affinityRuleText,
  MOVE_TYPE_NAMES,
} from '../../../../simulation/domain/roles/labels.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';

export const roleProperties = (group: Group, { os }: Cluster): { name: string; value: string }[] => {
  const { priority, protectedNetwork, moveType, inSet, needsSets, affinityRule } = roleOf(group);
  const values: [keyof Role, string][] = [
    ['priority', PRIORITY_NAMES[priority]],
    ['protectedNetwork', protectedNetwork ? 'On' : 'Off'],
    ['moveType', MOVE_TYPE_NAMES[moveType]],
    ['inSet', inSet ?? 'None'],
    ['needsSets', needsSets.join(', ') || 'None'],
    ['affinityRule', affinityRuleText(affinityRule)],
  ];
  return values.flatMap(([field, value]) =>
    can(os, ROLE_NEEDS[field]) ? { name: ROLE_TITLES[field], value } : [],
  );
};
