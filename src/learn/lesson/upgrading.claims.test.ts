import { expect } from 'vitest';
import { DAY, MINUTE } from '../../simulation/domain/units.ts';
import type { ClusterOs } from '../../simulation/domain/versions/cluster-os.ts';
import { checkClaims, here, on } from './testing/claims.ts';
import type { Change } from './testing/datacenters.ts';
import type { Learner } from './testing/learner.ts';

const cluster = 'HVCLUSTER01';
const LEVEL = { do: 'updateFunctionalLevel', cluster } as const;
const ADD = { do: 'addNode', cluster, host: 'SPARE' } as const;
const VM_VERSION = { do: 'updateVmVersion', vm: 'VM-WEB01' } as const;

const withSpare =
  (os: ClusterOs): Change =>
  ({ hosts }) =>
    hosts.push({ ...hosts[0], name: 'SPARE', os });

const upgraded = (learner: Learner) =>
  learner.act({ do: 'upgradeCluster', cluster, installMinutes: 1 }).wait(90 * MINUTE);
const joins = (learner: Learner) => learner.act(ADD).wait(MINUTE).sees({ host: 'SPARE', node: 'Up' });

checkClaims('upgrading-a-cluster', [
  on(
    ['2016'],
    'From Windows Server 2012 R2 on, a cluster accepts nodes with the version of its functional level, and with the next one. So 2016 to 2025 takes three rounds.',
    (begin) => {
      for (const os of ['2016', '2019'] as const) joins(begin(withSpare(os)));
      [1, 2, 3]
        .reduce((learner) => upgraded(learner).act(LEVEL), begin())
        .sees({ host: 'HVNODE01', os: '2025' });
    },
  ),
  here(
    [
      'When an administrator updates the functional level.',
      'Until you update the level of a 2016 cluster, you can still add older nodes. The update needs every node upgraded and Up.',
    ],
    (begin) => {
      const withOlder = joins(upgraded(begin(withSpare('2016'))));
      expect(() => withOlder.act(LEVEL)).toThrow('refused');
      expect(() => upgraded(begin()).act({ do: 'pauseNode', host: 'HVNODE01' }).act(LEVEL)).toThrow(
        'refused',
      );
      expect(() =>
        upgraded(begin(withSpare('2016')))
          .act(LEVEL)
          .act(ADD),
      ).toThrow('refused');
    },
  ),
  here(
    'After an upgrade from 2016, virtual machines keep their configuration version. Upgrading that is optional, and needs a shutdown.',
    (begin) => {
      const learner = upgraded(begin())
        .act(LEVEL)
        .sees({ vm: 'VM-WEB01', configurationVersion: '8.0', available: true });
      expect(() => learner.act(VM_VERSION)).toThrow('refused');
      learner
        .act({ do: 'shutDownVm', vm: 'VM-WEB01' })
        .wait(10 * MINUTE)
        .act(VM_VERSION)
        .sees({ vm: 'VM-WEB01', configurationVersion: '9.0' });
    },
  ),
  here(
    'The level decides: it accepts only 2016 and 2019. It joins only after the level is updated. A cluster never updates its level automatically.',
    (begin) => {
      const learner = upgraded(begin(withSpare('2022')))
        .wait(DAY)
        .sees({ cluster, functionalLevel: 9 });
      expect(() => learner.act(ADD)).toThrow('refused');
      joins(learner.act(LEVEL));
    },
  ),
]);
