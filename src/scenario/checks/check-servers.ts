import { known, unique } from './check-names.ts';
import type { Index, Tell } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';

export const checkServers = (file: DatacenterFile, index: Index, tell: Tell): void => {
  unique(
    file.servers.map(({ name }, i) => ({ name, path: ['servers', i, 'name'] })),
    'server',
    tell,
  );
  const used = new Map<string, string>();
  file.servers.forEach(({ name, vm, roles, reachableAt }, i) => {
    const path = ['servers', i];
    if (new Set(roles).size < roles.length)
      tell([...path, 'roles'], 'The list contains a role twice.', 'List each role only once.');
    if (vm === null) return;
    if (!known(vm, index.vms, 'virtual machine', [...path, 'vm'], tell)) return;
    if (reachableAt > 0)
      tell(
        [...path, 'reachableAt'],
        `${vm} is a virtual machine, so the server is available whenever it is running.`,
        'Remove this field, or remove "vm" to make the server a separate computer.',
      );
    if (used.has(vm))
      tell(
        [...path, 'vm'],
        `${vm} is already used by the server ${used.get(vm)}.`,
        'Choose a different virtual machine for each server.',
      );
    used.set(vm, name);
  });
};
