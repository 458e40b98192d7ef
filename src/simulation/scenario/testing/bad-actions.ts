import { ACTION_NAMES } from '../../domain/actions.ts';
import { FAULT_KINDS } from '../../domain/faults.ts';
import { SIM_EVENTS } from '../../domain/events.ts';
import { REFUSALS } from '../../domain/refusals.ts';
import type { BadFile } from './bad-file.ts';

/** The expected text for a long list: its first names, and where to find the rest. */
const someOf = (table: object): string => {
  const names = Object.keys(table);
  return `${names.slice(0, 24).join(', ')} … (all ${names.length} are in the schema)`;
};

const CHANCE = { fault: 'nodePowerLoss', perYear: 2, repair: '4h' };
const chance = (more: object): BadFile['changes'] => [['randomFaults', [{ ...CHANCE, ...more }]]];

const BAD_CHANCES: BadFile[] = [
  {
    given: 'a fault left to chance that never comes',
    changes: chance({ perYear: 0 }),
    field: 'randomFaults[0].perYear',
    says: 'The value is 0. A number of times a year from 0.001 to 100,000 is needed.',
  },
  {
    given: 'a fault left to chance on a host that there is not',
    changes: chance({ on: ['NODE9'] }),
    field: 'randomFaults[0].host',
    says: 'There is no host with the name NODE9. Use a name that the file defines: NODE1, NODE2, ALONE.',
  },
  {
    given: 'a fault left to chance that names what it is on as an order does',
    changes: chance({ host: 'NODE1' }),
    field: 'randomFaults[0].host',
    says: 'The possible targets of a random fault belong in "on". Rename "host" to "on".',
  },
  {
    given: 'a fault left to chance that is never repaired',
    changes: chance({ repair: undefined }),
    field: 'randomFaults[0].repair',
    says: 'The fault nodePowerLoss lasts until it is repaired, so it needs a repair time. Add "repair", the time that a repair takes.',
  },
  {
    given: 'a fault left to chance that lacks what it needs',
    changes: chance({ fault: 'nicFailure' }),
    field: 'randomFaults[0].network',
    says: 'The fault nicFailure needs this field. Add "network".',
  },
  {
    given: 'repairs that are spread without end',
    changes: chance({ spread: 9 }),
    field: 'randomFaults[0].spread',
    says: 'The value is 9. A number from 0 to 3 is needed.',
  },
];

export const BAD_ACTIONS: BadFile[] = [
  ...BAD_CHANCES,
  {
    given: 'an order that there is not',
    changes: [['orders[0].do', 'drainNode']],
    field: 'orders[0].do',
    says: `The value is "drainNode". It must be one of: ${ACTION_NAMES.join(', ')}.`,
  },
  {
    given: 'an order without a time',
    changes: [['orders[0].at', undefined]],
    field: 'orders[0].at',
    says: 'This field is missing. A time such as "90s", "2m" or "1h30m" is needed.',
  },
  {
    given: 'a time without a unit',
    changes: [['orders[0].at', '10']],
    field: 'orders[0].at',
    says: 'The value is "10". A time such as "90s", "2m" or "1h30m" is needed.',
  },
  {
    given: 'a time with another unit',
    changes: [['orders[0].at', '3 days']],
    field: 'orders[0].at',
    says: 'The value is "3 days". A time such as "90s", "2m" or "1h30m" is needed.',
  },
  {
    given: 'a time below zero',
    changes: [['orders[0].at', '-5s']],
    field: 'orders[0].at',
    says: 'The value is "-5s". A time such as "90s", "2m" or "1h30m" is needed.',
  },
  {
    given: 'an empty time',
    changes: [['orders[0].at', '']],
    field: 'orders[0].at',
    says: 'The value is "". A time such as "90s", "2m" or "1h30m" is needed.',
  },
  {
    given: 'a time of many years',
    changes: [['until', '99999h']],
    field: 'until',
    says: 'The value is "99999h". It must be one year or less.',
  },
  {
    given: 'an order after the end',
    changes: [['orders[0].at', '11m']],
    field: 'orders[0].at',
    says: 'The time is 11m, but the run ends at 10m. Choose an earlier time, or increase "until".',
  },
  {
    given: 'an order on a virtual machine that is not there',
    changes: [['orders[0].vm', 'SQL99']],
    field: 'orders[0].vm',
    says: 'There is no virtual machine with the name SQL99. Use a name that the file defines: SQL01, DEV01.',
  },
  {
    given: 'a migration to no host',
    changes: [['orders[0].to', 'NODE9']],
    field: 'orders[0].to',
    says: 'There is no host with the name NODE9. Use a name that the file defines: NODE1, NODE2, ALONE.',
  },
  {
    given: 'a migration without a target',
    changes: [['orders[0].to', undefined]],
    field: 'orders[0].to',
    says: 'This field is missing. A name is needed: 1 to 63 letters, digits, spaces or any of . _ - ( ) &, beginning with a letter or digit.',
  },
  {
    given: 'an order with a field of another',
    changes: [['orders[0].fault', 'nodePowerLoss']],
    field: 'orders[0].fault',
    says: 'This field does not exist here. Remove it, or look up the correct name in the schema.',
  },
  {
    given: 'a fault that there is not',
    changes: [['orders[0]', { at: '1s', do: 'injectFault', fault: 'meteor', host: 'NODE1' }]],
    field: 'orders[0].fault',
    says: `The value is "meteor". It must be one of: ${FAULT_KINDS.slice(0, 24).join(', ')} … (all ${FAULT_KINDS.length} are in the schema).`,
  },
  {
    given: 'a fault that is healed before it happens',
    changes: [['orders[0]', { at: '1s', do: 'healFault', fault: 'nodePowerLoss', host: 'NODE1' }]],
    field: 'orders[0].host',
    says: 'No earlier action injects the fault nodePowerLoss on NODE1. Inject the fault first, or remove this action.',
  },
  {
    given: 'an expectation of nothing',
    changes: [['expect[0]', { at: '1m' }]],
    field: 'expect[0]',
    says: 'An expectation must have exactly one subject. Use one of: vm, host, cluster, group, guestCluster, service, fact, refused, all, steps, used.',
  },
  {
    given: 'an expectation of a test without its result',
    changes: [['expect[0]', { at: '1m', cluster: 'CLUSTER1', test: 'Number of nodes' }]],
    field: 'expect[0].test',
    says: 'The expected result of this test is missing. Add "result", such as "Warning".',
  },
  {
    given: 'a comparison that does not exist',
    changes: [['expect[0]', { all: true, hostsOn: '>2' }]],
    field: 'expect[0].hostsOn',
    says: 'The value is ">2". A whole number, or a comparison such as ">=2", "<=3" or ">=2 <=3", is needed.',
  },
  {
    given: 'limits that nothing can meet',
    changes: [['expect[0]', { all: true, hostsOn: '>=3 <=2' }]],
    field: 'expect[0].hostsOn',
    says: 'The value is ">=3 <=2". The lower limit must not be above the upper limit.',
  },
  {
    given: 'a time limit without a unit',
    changes: [['expect[0]', { all: true, longest: '<=60' }]],
    field: 'expect[0].longest',
    says: 'The value is "<=60". A time such as "90s", or a comparison such as "<=2m" or ">=1m <=2m", is needed.',
  },
  {
    given: 'a name for all',
    changes: [['expect[0]', { all: 'vms' }]],
    field: 'expect[0].all',
    says: 'The value is "vms". It must be true, without quotes.',
  },
  {
    given: 'a refused action with a position',
    changes: [['expect[0]', { refused: 'startVm', order: 0 }]],
    field: 'expect[0].order',
    says: 'This field cannot be used with the name of an action. Use "times".',
  },
  {
    given: 'the reason of a refusal with a count',
    changes: [['expect[0]', { refused: 'already-there', times: 1 }]],
    field: 'expect[0].times',
    says: 'This field cannot be used with the reason of a refusal. Use "order".',
  },
  {
    given: 'a drill',
    changes: [['format', 'failover-lab-drill/1']],
    field: '',
    says: 'The file is a drill, not a datacenter. Open it with Learn, or try it out with the command "drill".',
  },
  {
    given: 'a random loss of all power on chosen hosts',
    changes: [['randomFaults', [{ fault: 'sitePowerLoss', perYear: 1, repair: '1h', on: ['NODE1'] }]]],
    field: 'randomFaults[0].on',
    says: 'The fault sitePowerLoss hits the whole site. Remove this field.',
  },
  {
    given: 'a story',
    changes: [['format', 'failover-lab-story/1']],
    field: '',
    says: 'The file is a story, not a datacenter. Open it with Present, or play it with the command "story".',
  },
  {
    given: 'the progress of a learner',
    changes: [['format', 'failover-lab-progress/1']],
    field: '',
    says: 'The file is the progress of a learner, not a datacenter. Load it in Learn, under Progress.',
  },
  {
    given: 'the result of a drill',
    changes: [['format', 'failover-lab-result/1']],
    field: '',
    says: 'The file is the result of a drill, not a datacenter. In the console, open it with File, Open.',
  },
  {
    given: 'the results of a whole agenda',
    changes: [['format', 'failover-lab-result/2']],
    field: '',
    says: 'The file is the work that a learner handed in, not a datacenter. In the console, open it with File, Open.',
  },
  {
    given: 'an expectation of two things',
    changes: [['expect[0]', { at: '1m', vm: 'SQL01', host: 'NODE1' }]],
    field: 'expect[0]',
    says: 'An expectation must have exactly one subject. Use one of: vm, host, cluster, group, guestCluster, service, fact, refused, all, steps, used.',
  },
  {
    given: 'an expectation of what its thing does not have',
    changes: [['expect[0].votes', 2]],
    field: 'expect[0].votes',
    says: 'An expectation about a virtual machine has no field "votes". Remove this field. The fields for a virtual machine are: state, on, guest, outage, coldBoot, assignedMB, memoryStatus, replication, replicaHealth, recoveryPoints, workAtRisk, workLost, runningCopies, screen, note, unsaved, uptime, pingsLost, available, downtime, longest, lostMemory, offlineAction, configurationVersion, apartFrom, togetherWith, exists.',
  },
  {
    given: 'a state that there is not',
    changes: [['expect[0].state', 'Happy']],
    field: 'expect[0].state',
    says: 'The value is "Happy". A state is needed; of a VM: Running, Stopped, Stopping, Saved State, Saving, Restoring, Paused, Paused-Critical, Under Migration, Starting, Under Creation; of a group: Online, Offline, Failed, Pending, Partial Online; of a service: Available, Degraded, Unavailable.',
  },
  {
    given: 'an expectation of a virtual machine that is not there',
    changes: [['expect[0].vm', 'SQL99']],
    field: 'expect[0].vm',
    says: 'There is no virtual machine with the name SQL99. Use a name that the file defines: SQL01, DEV01.',
  },
  {
    given: 'an expectation on no host',
    changes: [['expect[0].on', 'NODE9']],
    field: 'expect[0].on',
    says: 'There is no host with the name NODE9. Use a name that the file defines: NODE1, NODE2, ALONE.',
  },
  {
    given: 'a refusal of an order that is not there',
    changes: [['expect[0]', { at: '1m', refused: 'already-there', order: 5 }]],
    field: 'expect[0].order',
    says: 'The value must be the position of an action in "orders". Count from 0. The position of the last action is 0.',
  },
  {
    given: 'a refusal of no order',
    changes: [['expect[0]', { at: '1m', refused: 'already-there' }]],
    field: 'expect[0].order',
    says: 'The value must be the position of an action in "orders". Count from 0. The position of the last action is 0.',
  },
  {
    given: 'a refusal that there is not',
    changes: [['expect[0]', { at: '1m', refused: 'bad-mood', order: 0 }]],
    field: 'expect[0].refused',
    says: `The value is "bad-mood". It must be one of: ${someOf({ ...REFUSALS, ...Object.fromEntries(ACTION_NAMES.map((name) => [name, name])) })}.`,
  },
  {
    given: 'an expectation after the end',
    changes: [['expect[0].at', '1h']],
    field: 'expect[0].at',
    says: 'The time is 1h, but the run ends at 10m. Choose an earlier time, or increase "until".',
  },
  {
    given: 'a fact that there is not',
    changes: [['expect[0]', { at: '1m', fact: 'moonRise' }]],
    field: 'expect[0].fact',
    says: `The value is "moonRise". It must be one of: ${someOf(SIM_EVENTS)}.`,
  },
  {
    given: 'a thing deep inside a thing',
    changes: [['hosts[0].cpu', { vendor: { name: { first: 'Intel' } } }]],
    field: 'hosts[0].cpu.vendor',
    says: 'The value is an object. It must be one of: Intel, AMD.',
  },
  {
    given: 'a virtual machine that is none of many',
    changes: [
      [
        'vms',
        Array.from({ length: 6 }, (_, i) => ({
          name: `VM${i}`,
          guest: 'windows-2008-core',
          ramMB: 64,
          diskMB: 100,
          luns: ['LUN1'],
          on: 'NODE1',
        })),
      ],
    ],
    field: 'orders[0].vm',
    says: 'There is no virtual machine with the name SQL01. Use a name that the file defines: VM0, VM1, VM2, VM3, VM4 \u2026.',
  },
  {
    given: 'a fault that is over already as it is healed',
    changes: [['orders[0]', { at: '1m', do: 'healFault', fault: 'vmWorkerCrash', vm: 'SQL01' }]],
    field: 'orders[0].fault',
    says: 'The fault vmWorkerCrash has no lasting effect, so there is nothing to heal. Remove this action.',
  },
  {
    given: 'a fault with a field of another',
    changes: [
      ['orders[0]', { at: '1m', do: 'injectFault', fault: 'vmWorkerCrash', vm: 'SQL01', host: 'NODE1' }],
    ],
    field: 'orders[0].host',
    says: 'The fault vmWorkerCrash has no field "host". Remove this field. The only field of this fault is: vm.',
  },
  {
    given: 'settings of a resource that is not there',
    changes: [['orders[0]', { at: '1m', do: 'configureResource', resource: 'SQL99', possibleOwners: [] }]],
    field: 'orders[0].resource',
    says: 'There is no resource with the name SQL99. Enter the name of a virtual machine, "Configuration" and the name of a virtual machine, or "Disk" and the name of a LUN.',
  },
  {
    given: 'a refusal where nothing is ordered',
    changes: [
      ['orders', []],
      ['expect[0]', { at: '1m', order: 0, refused: 'target-down' }],
    ],
    field: 'expect[0].order',
    says: 'The value must be the position of an action in "orders". Add the action that should be refused to "orders".',
  },
];
