/** The forecast of an action that takes something down equals what the action then does. */
import { describe, expect, it } from 'vitest';
import {
  FORECAST_ACTIONS,
  type ActionForecast,
  type PlannedAction,
} from '../../../domain/action-forecast.ts';
import type { ClusterId, VmId } from '../../../domain/ids.ts';
import { isServing, vmHost } from '../../../domain/machines/vm-status.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { createEngine, fork, type Engine } from '../../engine.ts';
import { stateHash } from '../../kernel/hash.ts';
import { factsSince } from '../../kernel/history.ts';
import { answer } from '../queries.ts';
import { datacenter, type Shape } from '../../testing/datacenters.ts';
import { diceOf } from '../../testing/dice.ts';
import { nextWait, ORDERS } from '../../testing/random-orders.ts';
import { randomScenario } from '../../testing/random-scenario.ts';
import { accepted, kill } from '../../testing/run.ts';
import { HORIZON_MS } from './actions.ts';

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

const outcomes = ({ machines }: ActionForecast) => machines.map(({ outcome }) => outcome).toSorted();
const times = <T>(count: number, value: T): T[] => Array.from({ length: count }, () => value);

describe('the forecast of an action', () => {
  it('given a healthy cluster, when a host is to restart, then its machines move, and its vote is missing meanwhile', () => {
    const told = forecast(without([]), { action: 'restartHost', host: 'host:2' });
    expect(told.quorum).toMatchObject({ outcome: 'kept', backAfter: null });
    expect(told.quorum!.count).toEqual({ nodes: 3, votes: 4, total: 5, need: 3, spare: 1 });
    expect(told.machines.map(({ vm, outcome }) => `${vm} ${outcome}`)).toEqual(['vm:2 moves', 'vm:6 moves']);
  });

  it.each(['shutDownHost', 'stopClusterService'] as const)(
    'given the last vote that quorum needs, when %s is planned, then the cluster stops and no machine runs',
    (action) => {
      const told = forecast(without(['NODE2', 'NODE3']), { action, host: 'host:4' });
      expect(told.quorum).toMatchObject({ outcome: 'lost', backAfter: null });
      expect(told.quorum!.count).toMatchObject({ nodes: 1, votes: 2, total: 5, need: 3 });
      // The six of NODE4 are still saved when it leaves; the two that run on NODE1 go down with the cluster.
      expect(outcomes(told)).toEqual([...times(6, 'saved'), ...times(2, 'staysDown')]);
    },
  );

  it('given the same vote, when its host is to restart, then the cluster and its machines are back after the boot', () => {
    const told = forecast(without(['NODE2', 'NODE3']), { action: 'restartHost', host: 'host:4' });
    expect(told.quorum!.outcome).toBe('lost');
    expect(told.quorum!.backAfter!.ms).toBeGreaterThan(180_000);
    expect(outcomes(told)).toEqual([...times(6, 'moves'), ...times(2, 'restarts')]);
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
    const told = forecast(engine, { action: 'offlineGroup', group: engine.world.vms['vm:1'].group! });
    expect(told.machines.filter(({ outcome }) => outcome !== 'recovers')).toEqual([
      { vm: 'vm:1', outcome: 'saved', to: null, downtime: null },
    ]);
    expect(told.machines.map(({ vm }) => vm)).not.toContain('vm:3');
  });

  it('given timing with chance, then about nine of ten downtimes lie in the range that was named', () => {
    const engine = without(['NODE2', 'NODE3'], { profile: 'calibrated', jitter: true });
    const told = forecast(engine, { action: 'restartHost', host: 'host:4' });
    const machines = told.machines.filter(({ outcome }) => outcome === 'restarts');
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

/** Runs to the horizon, and measures the downtime of each machine from instant to instant, not from its outages. */
const observe = (engine: Engine) => {
  const { world } = engine;
  const until = world.now + HORIZON_MS;
  const vms = Object.keys(world.vms) as VmId[];
  const downMs = new Map(vms.map((vm) => [vm, 0]));
  while (world.now < until) {
    const next = Math.min(engine.nextAt() ?? until, until);
    for (const vm of vms) if (!isServing(world.vms[vm])) downMs.set(vm, downMs.get(vm)! + next - world.now);
    engine.runUntil(next);
  }
  return vms.map((vm) => {
    const { phase } = world.vms[vm];
    const isUp = isServing(world.vms[vm]);
    const state = isUp ? 'available' : vmHost(phase) === null ? phase.kind : 'unavailable';
    return { vm, state, to: vmHost(phase), ms: isUp ? downMs.get(vm)! : null };
  });
};

/**
 * One for each member whose service runs, unless only the disk votes, and one for a witness that is Online. In a later
 * version, only those with a current vote.
 */
const votesIn = ({ world }: Engine, id: ClusterId): number => {
  const { nodes, witness, quorumModel, component, votes } = world.clusters[id];
  const members = nodes.filter((node) => {
    const { phase } = world.nodes[node];
    return phase.kind === 'active' && phase.component === component && (votes?.voters.includes(node) ?? true);
  });
  return (
    (quorumModel === 'DO' ? 0 : members.length) +
    Number(witness !== null && world.resources[witness].state === 'Online' && (votes?.witnessVotes ?? true))
  );
};

const STATES: Partial<Record<string, string>> = {
  staysDown: 'off',
  shutDown: 'off',
  saved: 'saved',
  unavailable: 'unavailable',
  unknown: 'unknown',
};

/** A random datacenter without chance after up to four faults, repairs and actions, and an action to predict. */
const randomCase = (seed: string) => {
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
    const order = ORDERS[name](engine, dice);
    if (order) engine.order(order.name, order.args as never);
    engine.runUntil(engine.world.now + nextWait(engine, dice));
  }
  const action = dice.pick(FORECAST_ACTIONS);
  const order = ORDERS[action](engine, dice);
  return { engine, order, planned: order && ({ action, ...order.args } as PlannedAction) };
};

/** A single host restarts while a cluster saves a virtual machine to the same array. */
const SHARED_ARRAY = 'forecast 655';

const SEEDS = new Set([
  ...Array.from({ length: sampleSize(150, 3_000) }, (_, n) => `forecast ${n}`),
  SHARED_ARRAY,
]);

it('given random histories, when a predicted action is taken, then quorum and every machine fare as predicted', () => {
  const met = new Set<string>();
  for (const seed of SEEDS) {
    const { engine, order, planned } = randomCase(seed);
    if (!order || !planned) continue;
    const agree = (actual: unknown, expected: unknown) => expect(actual, `seed: ${seed}`).toEqual(expected);
    const hash = stateHash(engine.world);
    const { refusal, quorum, machines } = forecast(engine, planned);
    agree(stateHash(engine.world), hash);
    const real = fork(engine);
    const reply = real.order(order.name, order.args as never);
    agree(refusal, reply.ok ? null : reply);
    if (!reply.ok) continue;

    const expected = observe(fork(engine)).map((idle) => {
      const told = machines.find(({ vm }) => vm === idle.vm);
      if (!told) return idle;
      met.add(told.outcome);
      return {
        vm: told.vm,
        state: STATES[told.outcome] ?? 'available',
        to: told.to,
        ms: told.downtime?.ms ?? null,
      };
    });
    agree(observe(real), expected);
    if (quorum === null) continue;

    met.add(`quorum ${quorum.outcome}`);
    const facts = factsSince(real.world.history, engine.world.nextFact);
    const stops = facts.some(({ kind, ids }) => kind === 'clusterDown' && ids.cluster === quorum.cluster);
    const runs = real.world.clusters[quorum.cluster].component !== null;
    const isDown = quorum.outcome === 'staysDown' || (quorum.outcome === 'lost' && quorum.backAfter === null);
    agree({ stops, runs }, { stops: quorum.outcome === 'lost', runs: !isDown });
    const { count } = quorum;
    const isCounted = count !== null && (quorum.outcome === 'kept' || quorum.outcome === 'lost');
    agree(isCounted && count.votes < count.need, isCounted && stops);
    const isFinal = quorum.outcome === 'kept' && planned.action !== 'restartHost';
    agree(isFinal && count?.votes, isFinal && votesIn(real, quorum.cluster));
  }
  expect([...met]).toEqual(
    expect.arrayContaining(['moves', 'restarts', 'saved', 'staysDown', 'quorum kept', 'quorum lost']),
  );
});
