/**
 * The objects that come with an added VirtualCenter server. Their names derive from the server's, so a file can refer
 * to them.
 */
import type { ActionArgs } from '../actions.ts';
import type { AppKey } from '../machines/guests.ts';

export type NewVirtualCenter = ActionArgs['addVirtualCenter'];

export const DEFAULT_VIRTUAL_CENTER = { name: 'VC01', version: '3.5U2', hosts: 2, vms: 4 } as const;

/** The limit of `name` leaves room for the suffixes in the names of its hosts and virtual machines. */
export const INVENTORY_LIMITS = { name: 40, hosts: [1, 8], vms: [0, 32] } as const;

/** The virtual machines get these roles in rotation. */
const ROLES: readonly { prefix: string; app: AppKey; ramMB: number }[] = [
  { prefix: 'WEB', app: 'web-aspnet', ramMB: 2_048 },
  { prefix: 'SQL', app: 'sql-server', ramMB: 4_096 },
  { prefix: 'APP', app: 'line-of-business', ramMB: 2_048 },
  { prefix: 'FILE', app: 'file-server', ramMB: 1_024 },
];

export const inventoryOf = ({ name, hosts, vms }: Omit<NewVirtualCenter, 'version'>) => ({
  cluster: hosts > 1 ? `${name}-HA` : null,
  datastore: `${name}-VMFS`,
  hosts: Array.from({ length: hosts }, (_, i) => `${name}-ESX${i + 1}`),
  vms: Array.from({ length: vms }, (_, i) => {
    const { prefix, ...role } = ROLES[i % ROLES.length];
    return { name: `${name}-${prefix}${Math.floor(i / ROLES.length) + 1}`, ...role };
  }),
});

/** The objects that later actions of a file may name. */
export const namesInInventory = (
  server: NewVirtualCenter,
): [kind: 'hostGroup' | 'host' | 'vm' | 'lun', name: string][] => {
  const { cluster, hosts, vms, datastore } = inventoryOf(server);
  return [
    ['hostGroup', server.name],
    ['hostGroup', cluster ?? server.name],
    ...hosts.map((name): ['host', string] => ['host', name]),
    ...vms.map(({ name }): ['vm', string] => ['vm', name]),
    ['lun', datastore],
  ];
};
