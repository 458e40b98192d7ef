/** Refused role settings, and moves that a hard rule forbids. */
import type { Change } from '../../../simulation/scenario/testing/small-file.ts';
import { refused, type RefusedActionCase } from './row.ts';

const version = (os: string): Change => ['clusters[0].os', os];
const roles = (more: object) => ({ do: 'configureRoles', cluster: 'CLUSTER1', ...more });
const group = (more: object) => ({ do: 'configureGroup', group: 'SQL01', ...more });
const TODAY = { changes: [version('2022')] };

export const REFUSED_OF_ROLES: RefusedActionCase[] = [
  refused('a priority in 2008', group({ priority: 'high' }), 'needs-later-version priority'),
  refused('load balancing in 2012 R2', roles({ balancing: 'off' }), 'needs-later-version balancing', {
    changes: [version('2012R2')],
  }),
  refused(
    'failback in 2008',
    { do: 'resumeNode', host: 'NODE1', failback: true },
    'needs-later-version failback',
    {
      before: [{ do: 'pauseNode', host: 'NODE1' }],
    },
  ),
  refused('the present transport', roles({ transport: 'compression' }), 'nothing-to-change cluster', TODAY),
  refused('no live migrations', roles({ liveMigrations: 0 }), 'amount-out-of-range liveMigrations', {
    ...TODAY,
    pastReader: true,
  }),
  refused(
    'a set that needs itself',
    group({ inSet: 'A', needsSets: ['A'] }),
    'set-needs-itself needsSets',
    TODAY,
  ),
  refused(
    'the node of a rival',
    { do: 'liveMigrate', vm: 'SQL01', to: 'NODE2' },
    'target-breaks-affinity to',
    {
      changes: [
        version('2022'),
        ['clusters[0].roleSettings', { hardAntiAffinity: true }],
        ['vms[0].antiAffinity', ['pair']],
        ['vms[1].antiAffinity', ['pair']],
      ],
    },
  ),
];
