import type { BadFile } from './bad-file.ts';

const stores = (...all: object[]): BadFile['changes'] => [
  ['backupStores', all.map((fields) => ({ name: 'NAS', ...fields }))],
];

export const BAD_STORES: BadFile[] = [
  {
    given: 'a store for a virtual machine that the file does not have',
    changes: stores({ machines: ['SQL09'] }),
    field: 'backupStores[0].machines[0]',
    says: 'There is no virtual machine with the name SQL09. Use a name that the file defines: SQL01, DEV01.',
  },
  {
    given: 'a node outside the domain',
    changes: [['hosts[0].inDomain', false]],
    field: 'hosts[0].inDomain',
    says: 'NODE1 is a node of a cluster, and so is in the domain. Remove this field.',
  },
];
