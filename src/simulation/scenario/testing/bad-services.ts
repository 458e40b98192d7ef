import type { BadFile } from './bad-file.ts';

const service = (name: string, fields: object = {}) => ({ name, vms: ['SQL01'], ...fields });

export const BAD_SERVICES: BadFile[] = [
  {
    given: 'a service on an unknown virtual machine',
    changes: [['services', [service('A', { vms: ['X'] })]]],
    field: 'services[0].vms[0]',
    says: 'There is no virtual machine with the name X. Use a name that the file defines: SQL01, DEV01.',
  },
  {
    given: 'a service without machines',
    changes: [['services', [{ name: 'A' }]]],
    field: 'services[0].vms',
    says: 'A has no machine to run on. Add "vms", "guestClusters" or "servers".',
  },
  {
    given: 'a part with a machine that its service does not list',
    changes: [['services', [service('A', { parts: [['SQL01'], ['DEV01']] })]]],
    field: 'services[0].parts',
    says: 'DEV01 is in a part of A, but is not one of its machines. Add it to "vms", "guestClusters" or "servers", or remove it from "parts".',
  },
  {
    given: 'a machine in none of the parts of its service',
    changes: [['services', [service('A', { vms: ['SQL01', 'DEV01'], parts: [['SQL01']] })]]],
    field: 'services[0].parts',
    says: 'DEV01 is in no part of A. Add it to one of the parts.',
  },
  {
    given: 'two services with one name',
    changes: [['services', [service('A'), service('A')]]],
    field: 'services[1].name',
    says: 'Another service already has the name A. Choose a different name.',
  },
  {
    given: 'an unknown dependency',
    changes: [['services', [service('A', { uses: ['B'] })]]],
    field: 'services[0].uses[0]',
    says: 'There is no service with the name B. Use a name that the file defines: A.',
  },
  {
    given: 'a service that is both needed and used',
    changes: [['services', [service('A'), service('B', { needs: [{ service: 'A' }], uses: ['A'] })]]],
    field: 'services[1].uses[0]',
    says: 'A is listed twice among the dependencies. List each service once, as needed or as used.',
  },
  {
    given: 'a circle of services',
    changes: [['services', [service('A', { needs: [{ service: 'B' }] }), service('B', { uses: ['A'] })]]],
    field: 'services[0].needs[0].service',
    says: 'These services depend on each other in a circle: A → B → A. Remove one of these dependencies.',
  },
  {
    given: 'a service that holds for more than a week',
    changes: [['services', [service('A'), service('B', { needs: [{ service: 'A', holds: '200h' }] })]]],
    field: 'services[1].needs[0].holds',
    says: 'The value is "200h". It must be seven days or less.',
  },
  {
    given: 'a condition on an unknown service',
    changes: [
      ['services', [service('A')]],
      ['expect', [{ service: 'Mail', state: 'Available' }]],
    ],
    field: 'expect[0].service',
    says: 'There is no service with the name Mail. Use a name that the file defines: A.',
  },
  {
    given: 'a service with the state of a virtual machine',
    changes: [['expect', [{ service: 'Mail', state: 'Running' }]]],
    field: 'expect[0].state',
    says: 'Running is no state of a service. Use one of: Available, Degraded, Unavailable.',
  },
  {
    given: 'a virtual machine with the state of a service',
    changes: [['expect', [{ vm: 'SQL01', state: 'Degraded' }]]],
    field: 'expect[0].state',
    says: 'Only a service can be Degraded. Use "service", or choose another state.',
  },
];
