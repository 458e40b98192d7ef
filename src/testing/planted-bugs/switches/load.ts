/** Switches that disable the rules of load and placement. */
import { DEFAULT_PLACEMENT, type Ratings } from '../../../simulation/domain/load/placement.ts';
import { NO_LOAD } from '../../../simulation/domain/load/utilization.ts';
import type { Checked, Lab } from './checks.ts';
import { always, idle, off, type SwitchedOff } from './off.ts';

const PLACED = 'placement-follows-its-settings';
const RATED = 'src/simulation/engine/manage/placement/ratings.test.ts';

export const LOAD_SWITCHES: readonly SwitchedOff[] = [
  off('R-880', 'hosts have no load', 'a-surge-of-load', ['load/present.ts', 'loadOfHost'], always(NO_LOAD)),
  off('F-60', 'a surge changes no load', 'a-surge-of-load', ['hyperv/surge.ts', 'setSurge'], idle),
  off(
    'R-888',
    'customers change no load',
    'customers-multiply-the-load',
    ['load/growth.ts', 'growthAt'],
    always(null),
  ),
  off(
    'R-881',
    'all hosts score the same',
    PLACED,
    ['manage/placement/score.ts', 'placementScoreOf'],
    always(3),
  ),
  off(
    'R-884',
    'the goal is ignored',
    PLACED,
    ['manage/placement/score.ts', 'placementOf'],
    always(DEFAULT_PLACEMENT),
  ),
  off('R-885', 'no slots are counted', PLACED, ['manage/placement/slot-nodes.ts', 'slotsOf'], always({})),
];

/** Returns the host ratings for the two virtual machines of NODE1. */
const rated = (lab: Lab): Ratings => {
  const engine = lab.createEngine(lab.datacenter({ nodes: 3, vmsPerNode: 2, quorumModel: 'NM' }));
  return lab.answer(engine, 'ratings', { vms: engine.world.hosts['host:1'].vms }) as Ratings;
};

export const LOAD_CHECKS: readonly Checked[] = [
  {
    ...off(
      'R-1621',
      'no check passes',
      RATED,
      ['../domain/clusters/overcommit.ts', 'passedCheck'],
      always(null),
    ),
    check: (lab) => {
      const scenario = lab.datacenter({ nodes: 2, vmsPerNode: 1 });
      scenario.clusters[0].os = '2025';
      return lab.answer(lab.createEngine(scenario), 'clusterSlots', { cluster: 'cluster:1' })
        ?.isOverCommitted;
    },
    sees: false,
  },
  {
    ...off(
      'R-889',
      'nothing gives way',
      'src/simulation/engine/business/customers/customers.test.ts',
      ['business/customers/forecast.ts', 'growthForecast'],
      always(null),
    ),
    check: (lab) => {
      const vm = () => ({ app: 'sql-server' as const });
      const engine = lab.createEngine(lab.datacenter({ nodes: 3, vmsPerNode: 1, vm }));
      engine.order('changeCustomers', { count: 100 });
      return lab.answer(engine, 'growth', {})?.strains[0].kind;
    },
    sees: 'array',
  },
  {
    ...off(
      'R-887',
      'an array is never busy',
      'src/simulation/engine/load/contention.test.ts',
      ['load/capacity.ts', 'capacityOfArray'],
      always({ at: () => Infinity, changes: [] }),
    ),
    check: (lab) => {
      const { world } = lab.createEngine(lab.datacenter({ nodes: 3, vmsPerNode: 1, array: { iops: 100 } }));
      return lab.contentionIn(world).at(0)('vm:1').by?.kind;
    },
    sees: 'storage',
  },
  {
    ...off(
      'R-886',
      'hosts remember nothing',
      'src/simulation/engine/load/history.test.ts',
      ['kernel/activity-log.ts', 'noteActivity'],
      idle,
    ),
    check: (lab) => {
      const engine = lab.createEngine(lab.datacenter({ nodes: 3, vmsPerNode: 1, quorumModel: 'NM' }));
      engine.runUntil(60_000);
      engine.order('turnOffVm', { vm: 'vm:1' });
      engine.runUntil(120_000);
      return lab.answer(engine, 'loadHistory', { of: 'vm:1', period: 'hour' })!.stays.map(({ host }) => host);
    },
    sees: ['host:1', null],
  },
  {
    ...off(
      'R-882',
      'every host has stars',
      RATED,
      ['manage/placement/zero-stars.ts', 'zeroStarReasons'],
      always([]),
    ),
    check: (lab) => rated(lab).items.filter(({ stars }) => stars === 0).length,
    sees: 1,
  },
  {
    ...off('R-883', 'nothing is spread', RATED, ['manage/placement/spread.ts', 'spread'], always([])),
    check: (lab) => rated(lab).spread.quick.map(({ to }) => to),
    sees: ['host:2', 'host:3'],
  },
];
