/** Checks job forecasts by running the jobs on a full copy of the datacenter, both without jitter. */
import type { VmDestination } from '../../../simulation/domain/forecasts/forecast.ts';
import { MAINTENANCE_CHOICES } from '../../../simulation/domain/hosts/maintenance.ts';
import type { JobId, VmId } from '../../../simulation/domain/ids.ts';
import { isActive } from '../../../simulation/domain/machines/vm-status.ts';
import type { Refusal } from '../../../simulation/domain/refusals.ts';
import { DAY, HOUR, type SimMs } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { fork, type Engine } from '../../../simulation/engine/engine.ts';
import { eventsSince } from '../../../simulation/engine/kernel/history.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';
import { ACTION_GENERATORS } from '../../../simulation/engine/testing/random-actions.ts';
import type { Args, CommandName } from '../../../simulation/protocol/commands.ts';
import { differs, withoutChance } from './forecasts.ts';

/** The jobs whose arguments are drawn at random, and whose forecast takes the same arguments. */
type Drawn = Extract<CommandName, 'moveVm' | 'updateCluster' | 'upgradeCluster' | 'failOverSite'>;

/** Runs until the jobs have ended, or for `maxMs`. */
const finish = (engine: Engine, jobs: readonly JobId[], maxMs: SimMs): void => {
  const { world } = engine;
  const until = world.now + maxMs;
  while (jobs.some((job) => world.jobs[job].endedAt === null) && (engine.nextAt() ?? Infinity) <= until)
    engine.runUntil(engine.nextAt()!);
};

/** The migrations of a machine that are not `known`, in their order. */
const migrationsOf = ({ world }: Engine, vm: VmId, known: ReadonlySet<string>) =>
  Object.values(world.migrations).filter((one) => one.vm === vm && !known.has(one.id));

export const untrueMigrationForecast = (given: Engine, dice: Dice): string[] => {
  const engine = withoutChance(given);
  const { now, vms, hosts, migrations } = engine.world;
  const clustered = Object.values(vms).filter(({ group }) => group !== null);
  if (clustered.length === 0) return [];
  const chosen = new Set(Array.from({ length: 1 + dice.below(3) }, () => dice.pick(clustered)));
  const moves = [...chosen].map(({ id, lastHost }): VmDestination => {
    const others = Object.values(hosts).filter(
      (it) => it.cluster === hosts[lastHost].cluster && it.id !== lastHost,
    );
    return { vm: id, to: others.length > 0 ? dice.pick(others).id : lastHost };
  });
  const way = dice.pick(['quick', 'live'] as const);
  const { machines } = answer(engine, 'migrationForecast', { way, moves });
  const known = new Set(Object.keys(migrations));
  const replies = moves.map((move) => engine.order(`${way}Migrate`, move));
  const jobs = replies.flatMap((reply) => (reply.ok ? reply.value.job : []));
  finish(engine, jobs, 4 * HOUR);
  engine.runUntil(Math.max(engine.world.now, ...machines.map(({ after }) => now + (after?.ms ?? 0))));
  return machines.flatMap(({ vm, to, after }, i) => {
    // A machine whose own action is refused may still move with another one.
    const first =
      replies.at(i)?.ok === false ? undefined : migrationsOf(engine, vm, known).find((one) => one.to === to);
    const arrival = first?.phase.kind === 'completed' ? { to: first.to, ms: first.endedAt! - now } : null;
    return differs(
      `forecast of a migration: the ${way} migration of ${vm}`,
      after && { to, ms: after.ms },
      arrival,
    );
  });
};

export const untrueDepartures = (given: Engine, dice: Dice): string[] => {
  const engine = withoutChance(given);
  const { now, hosts, migrations, nextFact } = engine.world;
  const busy = Object.values(hosts).filter(({ vms }) => vms.length > 0);
  if (busy.length === 0) return [];
  const [{ id: host, name }, machines] = [
    dice.pick(busy),
    dice.pick(['move', ...MAINTENANCE_CHOICES] as const),
  ];
  const {
    items: predicted,
    failure,
    isNeededForQuorum,
    staysPaused,
  } = answer(engine, 'departures', { host, machines })!;
  if (isNeededForQuorum && fork(engine).order('stopClusterService', { host, keepQuorum: true }).ok)
    return [`forecast of departures: quorum is said to need ${name}, but its service may be stopped`];
  const known = new Set(Object.keys(migrations));
  const reply =
    machines === 'move'
      ? engine.order('evacuateNode', { host })
      : engine.order('startMaintenanceMode', { host, machines });
  if (reply.ok) finish(engine, [reply.value.job], 4 * HOUR);
  const { node } = hosts[host];
  if (staysPaused && !(node !== null && engine.world.nodes[node].paused))
    return [`forecast of departures: ${name} (${machines}) is said to stay paused, but is not`];
  const hasFailed = reply.ok && engine.world.jobs[reply.value.job].state === 'failed';
  if (hasFailed !== (failure !== null))
    return [
      `forecast of departures: the job that empties ${name} (${machines}): ${failure ?? 'no failure'} is untrue`,
    ];
  const saved = eventsSince(engine.world.history, nextFact).flatMap(({ kind, ids }) =>
    kind === 'vmSaved' ? ids.vm! : [],
  );
  return predicted.flatMap(({ vm, to, why, afterMs, how, ms }, i) => {
    const what = `forecast of departures: as ${name} is emptied (${machines}), ${vm}`;
    const { phase, lastHost } = engine.world.vms[vm];
    const last = migrationsOf(engine, vm, known).findLast(({ from }) => from === host);
    const hasArrived = last?.phase.kind === 'completed';
    const step = reply.ok ? engine.world.jobs[reply.value.job].steps[i] : undefined;
    const hasMoved = Object.values(engine.world.migrations).some(
      (one) => one.vm === vm && one.from === host && one.phase.kind === 'completed' && one.endedAt! >= now,
    );
    if (step?.state === 'completed' && !(how === 'save' ? saved.includes(vm) : hasMoved))
      return [`step of a job: "${step.name}" is completed, but did not happen`];
    if (step?.state === 'canceled' && why === null && (how === 'save' || hasArrived))
      return [`step of a job: "${step.name}" is skipped, but was foretold to happen`];
    if (how === 'save' && why !== null && afterMs !== null)
      return differs(`${what}: its step`, 'canceled', step?.state);
    if (why !== null && last?.phase.kind === 'failed')
      return differs(`${what}: its host`, to ?? host, lastHost);
    if (why !== null) return differs(`${what}: its arrival`, false, hasArrived);
    if (to === null && how !== 'save' && ms !== null) return [`${what}: it has a duration, but no target`];
    if (to === null) return differs(`${what}: its stop`, true, !isActive(phase) || lastHost !== host);
    return differs(
      what,
      { to, ms: afterMs },
      { to: hasArrived ? last.to : lastHost, ms: last ? last.endedAt! - now : null },
    );
  });
};

/** What a forecast says of its job. `ms` is null if the job outlasts the forecast. */
type Prediction = { refusal: Refusal | null; ms: SimMs | null; fails: boolean };

/** Simulating the update of a larger cluster takes seconds. */
export const MAX_UPDATED_GROUPS = 30;

const PREDICTIONS: { [N in Drawn]: (engine: Engine, args: Args<N>) => Prediction | null } = {
  moveVm: (engine, args) => {
    const predicted = answer(engine, 'moveForecast', args);
    // The same query predicts the conversion of a machine on ESX, which is a different action.
    if ('ok' in predicted || engine.world.vms[args.vm].esx) return null;
    return {
      refusal: predicted.refusal,
      ms: predicted.duration?.ms ?? null,
      fails: predicted.failure !== null,
    };
  },
  updateCluster: (engine, args) => {
    // While an update is in progress, the forecast is about that one.
    if (engine.world.clusters[args.cluster]?.updateRun !== null) return null;
    if (engine.world.clusters[args.cluster].groups.length > MAX_UPDATED_GROUPS) return null;
    const { refusal, ms, stops } = answer(engine, 'updateForecast', args);
    return { refusal, ms, fails: stops !== null };
  },
  upgradeCluster: (engine, args) => {
    const cluster = engine.world.clusters[args.cluster];
    if (cluster?.updateRun !== null || cluster.groups.length > MAX_UPDATED_GROUPS) return null;
    const { next, refusal, rounds } = answer(engine, 'upgradeForecast', args);
    if (next !== 'upgradeCluster') return null;
    const [round] = rounds;
    return {
      refusal,
      ms: round?.ms ?? null,
      fails: Boolean(round?.blocker?.startsWith('The job will stop')),
    };
  },
  failOverSite: (engine, args) => {
    const { refusal, outcome } = answer(engine, 'siteFailoverForecast', args);
    const endedAt = outcome?.endedAt ?? null;
    return {
      refusal,
      ms: endedAt === null ? null : endedAt - engine.world.now,
      fails: outcome !== null && outcome.failure !== null,
    };
  },
};

const untrueJob =
  <N extends Drawn>(name: N) =>
  (given: Engine, dice: Dice): string[] => {
    const args = ACTION_GENERATORS[name](given, dice)?.args as Args<N> | undefined;
    if (!args) return [];
    const engine = withoutChance(given);
    const { now } = engine.world;
    const predicted = PREDICTIONS[name](engine, args);
    if (predicted === null) return [];
    const what = `forecast of ${name}: with ${JSON.stringify(args)},`;
    const reply = engine.order<Drawn>(name, args);
    if (!reply.ok || predicted.refusal)
      return differs(`${what} acceptance`, predicted.refusal === null, reply.ok);
    if (predicted.ms === null && !predicted.fails) return [];
    finish(engine, [reply.value.job], 7 * DAY);
    const { state, endedAt } = engine.world.jobs[reply.value.job];
    return [
      ...differs(`${what} failure`, predicted.fails, state !== 'completed'),
      ...(predicted.ms === null
        ? []
        : differs(`${what} the duration`, predicted.ms, endedAt === null ? null : endedAt - now)),
    ];
  };

export const untrueMoveForecast = untrueJob('moveVm');
export const untrueUpdateForecast = untrueJob('updateCluster');
export const untrueUpgradeForecast = untrueJob('upgradeCluster');
export const untrueSiteFailoverForecast = untrueJob('failOverSite');
