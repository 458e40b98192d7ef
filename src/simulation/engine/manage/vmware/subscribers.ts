/** The event subscribers for ESX. Their conditions keep them from running in a datacenter without it. */
import type { Ids } from '../../../domain/ids.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';

const isEsx = ({ hosts }: World, { host }: Ids): boolean => hosts[host!]!.esx !== null;

/** Runs before the host's virtual machines go down, so that VMware HA knows which were running. */
export const esxLost = { rule: 'vmware.hostLost', class: PRIORITY.group, when: isEsx } as const;

export const esxBoots = [
  { rule: 'cluster.volumesFollow', class: PRIORITY.storage, when: isEsx },
  { rule: 'vmware.hostBack', class: PRIORITY.action, when: isEsx },
] as const;

export const esxNetwork = {
  rule: 'vmware.networkChanges',
  class: PRIORITY.action,
  when: ({ hosts }: World) => allOf(hosts).some(({ esx }) => esx?.ha),
} as const;
