/** The forecast of an action that takes something down equals what the action then does. */
import { describe, expect, it } from 'vitest';
import {
  FORECAST_ACTIONS,
  type ActionForecast,
  type PlannedAction,
} from '../../../domain/forecasts/action-forecast.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import {
  anyPlannedAction,
  comparedForecast,
  withoutChance,
  anyPlannedFault,
} from '../../../../testing/sweep/checks/forecasts.ts';
import { createEngine, fork, type Engine } from '../../engine.ts';
import { stateHash } from '../../kernel/hash.ts';
import { answer } from '../queries.ts';
import { datacenter, type Shape } from '../../testing/datacenters.ts';
import { diceOf } from '../../testing/dice.ts';
import { nextWait, ACTION_GENERATORS } from '../../testing/random-actions.ts';
import { randomScenario } from '../../testing/random-scenario.ts';
import { accepted, kill } from '../../testing/run.ts';
import { HORIZON_MS } from './play.ts';

const forecast = (engine: Engine, planned: PlannedAction) => answer(engine, 'actionForecast', planned);

/** Four nodes and a witness disk, ten minutes after each of these nodes was killed. */
const without = (killed: readonly string[], shape: Partial<Shape> = {}): Engine => {
  const engine = createEngine(datacenter({ nodes: 4, vmsPerNode: 2, ...shape }));
  for (const name of killed) {
    kill(engine, name);
    engine.runUntil(engine.world.now + 600_000);
  }
  return engine;
};

const NEW_VM = {
  name: 'NEW',
  ramMB: 1_024,
  vcpus: 1,
  diskMB: 20_480,
  diskType: 'fixed',
  highlyAvailable: true,
  start: true,
  lun: null,
  newLun: null,
  source: null,
  hardwareProfile: null,
  guestProfile: null,
  guest: null,
  app: null,
} as const;

const outcomes = ({ machines }: ActionForecast) => machines.map(({ outcome }) => outcome).toSorted();
const times = <T>(count: number, value: T): T[] => Array.from({ length: count }, () => value);

describe('the forecast of an action', () => {
  it('given a healthy cluster, when a host is to restart, then its machines move, and its vote is missing meanwhile', () => {
    const predicted = forecast(without([]), { action: 'restartHost', host: 'host:2' });
    expect(predicted.quorum).toMatchObject({ outcome: 'kept', backAfter: null });
    expect(predicted.quorum!.count).toEqual({ nodes: 3, votes: 4, total: 5, need: 3, spare: 1 });
    expect(predicted.machines.map(({ vm, outcome }) => `${vm} ${outcome}`)).toEqual([
      'vm:2 moves',
      'vm:6 moves',
    ]);
  });

  it.each(['shutDownHost', 'stopClusterService'] as const)(
    'given the last vote that quorum needs, when %s is planned, then the cluster stops and no machine runs',
    (action) => {
      const predicted = forecast(without(['NODE2', 'NODE3']), { action, host: 'host:4' });
      expect(predicted.quorum).toMatchObject({ outcome: 'lost', backAfter: null });
      expect(predicted.quorum!.count).toMatchObject({ nodes: 1, votes: 2, total: 5, need: 3 });
      // The six of NODE4 are still saved when it leaves; the two that run on NODE1 go down with the cluster.
      expect(outcomes(predicted)).toEqual([...times(6, 'saved'), ...times(2, 'staysDown')]);
    },
  );

  it('given the same vote, when its host is to restart, then the cluster and its machines are back after the boot', () => {
    const predicted = forecast(without(['NODE2', 'NODE3']), { action: 'restartHost', host: 'host:4' });
    expect(predicted.quorum!.outcome).toBe('lost');
    expect(predicted.quorum!.backAfter!.ms).toBeGreaterThan(180_000);
    expect(outcomes(predicted)).toEqual([...times(6, 'moves'), ...times(2, 'restarts')]);
  });

  it('given a witness that the cluster tries again later, when a node is to be killed, then its vote is not counted', () => {
    const engine = without([]);
    const { fault } = accepted(engine, 'injectFault', {
      fault: { kind: 'witnessDiskFail', cluster: 'cluster:1' },
    });
    engine.runUntil(1_200_000);
    accepted(engine, 'healFault', { fault: fault! });
    const { quorum } = forecast(engine, { action: 'nodePowerLoss', host: 'host:2' });
    expect(quorum?.count).toMatchObject({ nodes: 3, votes: 3, total: 5, spare: 0 });
  });

  it('given two paths to the storage, when a storage network is to fail, then the frozen machines are named (F-16)', () => {
    const engine = createEngine(productDatacenter('reference'));
    const { networks, vms } = engine.world;
    const network = Object.values(networks).find(({ purpose }) => purpose === 'storage')!.id;
    const { machines } = forecast(engine, { action: 'networkDown', network });
    expect(machines.map(({ vm, outcome, downtime }) => [vm, outcome, downtime?.ms])).toEqual(
      Object.keys(vms).map((vm) => [vm, 'returns', 15_000]),
    );
  });

  it('given two of four nodes, when the witness is to be given up, then quorum is lost', () => {
    const change = { action: 'changeQuorum', cluster: 'cluster:1', lun: null, share: null } as const;
    const { quorum } = forecast(without(['NODE2', 'NODE3']), { ...change, model: 'NM' });
    expect(quorum).toMatchObject({ outcome: 'lost', count: { nodes: 2, votes: 2, total: 4, need: 3 } });
  });

  it('given a failover in progress, when a group elsewhere is to go offline, then only its machine is named', () => {
    const engine = without([]);
    kill(engine, 'NODE2');
    engine.runUntil(40_000);
    expect(isServing(engine.world.vms['vm:2'])).toBe(false);
    const predicted = forecast(engine, { action: 'offlineGroup', group: engine.world.vms['vm:1'].group! });
    expect(
      predicted.machines.filter(({ outcome }) => outcome !== 'recovers' && outcome !== 'sooner'),
    ).toEqual([{ vm: 'vm:1', outcome: 'saved', to: null, downtime: null }]);
    expect(predicted.machines.map(({ vm }) => vm)).not.toContain('vm:3');
  });

  it('given a virtual machine whose creation is about to fail, then a forecast leaves it out', () => {
    const engine = without([]);
    accepted(engine, 'createVm', { ...NEW_VM, host: 'host:2' });
    expect(engine.world.vms['vm:9'].name).toBe('NEW');
    const { told, untrue } = comparedForecast(engine, { action: 'nodePowerLoss', host: 'host:2' });
    expect(untrue).toEqual([]);
    expect([...told.machines, ...told.restarts!].map((one) => one.vm)).toEqual(['vm:2', 'vm:6']);
    kill(engine, 'NODE2');
    engine.runUntil(HORIZON_MS);
    expect(engine.world.vms).not.toHaveProperty(['vm:9']);
  });

  it('given a node that is being updated, when it loses power, then each machine is listed with the node on which it restarts', () => {
    const engine = createEngine(productDatacenter('three-nodes'));
    const { fault } = accepted(engine, 'injectFault', {
      fault: { kind: 'networkDown', network: 'network:1' },
    });
    engine.runUntil(26_000);
    accepted(engine, 'updateCluster', { cluster: 'cluster:1', updates: 'next', afterward: 'spread' });
    engine.runUntil(402_000);
    accepted(engine, 'healFault', { fault: fault! });
    engine.runUntil(533_000);
    const { told, untrue } = comparedForecast(withoutChance(engine), {
      action: 'nodePowerLoss',
      host: 'host:2',
    });
    expect([untrue, told.restarts!.length > 0]).toEqual([[], true]);
  });

  it('given a rolling update, when a node is to lose power, then the later turns are not charged to that', () => {
    const engine = createEngine(productDatacenter('three-nodes'));
    accepted(engine, 'updateCluster', { cluster: 'cluster:1', updates: 'next', afterward: 'spread' });
    engine.runUntil(600_000);
    const predicted = forecast(engine, { action: 'nodePowerLoss', host: 'host:1' });
    expect(predicted.quorum).toMatchObject({ outcome: 'unknown', count: null });
    expect(outcomes(predicted).filter((outcome) => outcome !== 'unknown')).toEqual([]);
  });

  it('given timing with chance, then about nine of ten downtimes lie in the range that was named', () => {
    const engine = without(['NODE2', 'NODE3'], { profile: 'calibrated', jitter: true });
    const predicted = forecast(engine, { action: 'restartHost', host: 'host:4' });
    const machines = predicted.machines.filter(({ outcome }) => outcome === 'restarts');
    const within = Array.from({ length: 100 }, (_, run) => {
      const after = fork(engine);
      after.world.seed = `outcome ${run}`;
      accepted(after, 'restartHost', { host: 'host:4' });
      after.runUntil(after.world.now + HORIZON_MS);
      return machines.map(({ vm, downtime }) => {
        const [{ from, to }] = after.world.vms[vm].pastOutages;
        return to! - from >= downtime!.leastMs && to! - from <= downtime!.mostMs;
      });
    }).flat();
    const share = within.filter(Boolean).length / within.length;
    expect(share).toBeGreaterThanOrEqual(0.85);
    expect(share).toBeLessThanOrEqual(0.95);
  });
});

/** A random datacenter without chance after up to four faults, repairs and actions, and an action to predict. */
const randomCase = (seed: string, plan = anyPlannedAction) => {
  const dice = diceOf(`${seed}/forecast`);
  const scenario = randomScenario(seed);
  const engine = createEngine({ ...scenario, timing: { ...scenario.timing, jitter: false } });
  for (let steps = dice.below(5); steps > 0; steps -= 1) {
    const name = dice.pick([
      'injectFault',
      'injectFault',
      'healFault',
      ...FORECAST_ACTIONS.slice(0, 3),
    ] as const);
    const action = ACTION_GENERATORS[name](engine, dice);
    if (action) engine.order(action.name, action.args as never);
    engine.runUntil(engine.world.now + nextWait(engine, dice));
  }
  return { engine, planned: plan(engine, dice) };
};

/** A single host restarts while a cluster saves a virtual machine to the same array. */
const SHARED_ARRAY = 'forecast 655';

const SEEDS = new Set([
  ...Array.from({ length: sampleSize(150, 3_000) }, (_, n) => `forecast ${n}`),
  SHARED_ARRAY,
]);

it('given random histories, when a predicted fault of a network or storage is injected, then all fares as predicted', () => {
  const met = new Set<string>();
  let compared = 0;
  for (let n = 0; n < sampleSize(80, 3_000); n += 1) {
    const { engine, planned } = randomCase(`fault ${n}`, anyPlannedFault);
    if (!planned) continue;
    const { told, untrue } = comparedForecast(engine, planned);
    expect([n, untrue]).toEqual([n, []]);
    if (told.machines.length > 0) met.add(planned.action);
    compared += 1;
  }
  expect(compared).toBeGreaterThanOrEqual(sampleSize(55, 1_500));
  expect([...met]).toEqual(expect.arrayContaining(['networkDown', 'arrayDown', 'partition', 'lunLost']));
});

it.each(['two-sites', 'four-in-two-sites', 'replica'])(
  'given %s, when a site or a link is lost, then all fares as predicted',
  (name) => {
    const engine = withoutChance(createEngine(productDatacenter(name)));
    const all: PlannedAction[] = [
      ...Object.values(engine.world.sites).map(({ id }) => ({ action: 'siteLoss', site: id }) as const),
      ...Object.values(engine.world.siteLinks).map(
        ({ id }) => ({ action: 'siteLinkLoss', siteLink: id }) as const,
      ),
    ];
    const compared = all.map((planned) => comparedForecast(engine, planned));
    expect(compared.flatMap(({ untrue }) => untrue)).toEqual([]);
    expect(compared[0].told.machines).not.toEqual([]);
  },
);

it('given random histories, when a predicted action is taken, then quorum and every machine fare as predicted', () => {
  const met = new Set<string>();
  let compared = 0;
  for (const seed of SEEDS) {
    const { engine, planned } = randomCase(seed);
    if (!planned) continue;
    const hash = stateHash(engine.world);
    const { told, untrue } = comparedForecast(engine, planned);
    expect([seed, untrue, stateHash(engine.world)]).toEqual([seed, [], hash]);
    for (const { outcome } of told.machines) met.add(outcome);
    met.add(`quorum ${told.quorum?.outcome}`);
    compared += 1;
  }
  expect(compared).toBeGreaterThanOrEqual(0.8 * SEEDS.size);
  expect([...met]).toEqual(
    expect.arrayContaining(['moves', 'restarts', 'saved', 'staysDown', 'quorum kept', 'quorum lost']),
  );
});
