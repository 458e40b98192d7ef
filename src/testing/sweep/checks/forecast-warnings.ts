/**
 * Checks that a dialog shows exactly the warnings that its action causes. Two full copies run side by side, one with
 * the action, and both are diagnosed from scratch at every instant.
 */
import { judged, skipped } from '../counts.ts';
import { warningLine } from '../../../simulation/domain/diagnosis/warning-text.ts';
import { objectOf, type Warning } from '../../../simulation/domain/diagnosis/warnings.ts';
import type { WithWarnings } from '../../../simulation/domain/forecasts/forecast.ts';
import type { JobId } from '../../../simulation/domain/ids.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { FAILOVER_KINDS } from '../../../simulation/domain/replica/replica.ts';
import { HOUR, MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { warningsIn } from '../../../simulation/engine/answers/diagnosis/warnings/warnings.ts';
import { textContextIn } from '../../../simulation/engine/answers/diagnosis/text-context.ts';
import { HORIZON_MS } from '../../../simulation/engine/answers/forecast/play.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { overCommittedIn } from '../../../simulation/engine/checks/memory-reserve.ts';
import { fork, type Engine } from '../../../simulation/engine/engine.ts';
import { poolsIn } from '../../../simulation/engine/hardware/pools.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';
import { ACTION_GENERATORS } from '../../../simulation/engine/testing/random-actions.ts';
import type { PlannedAction } from '../../../simulation/domain/forecasts/action-forecast.ts';
import type { Refusal } from '../../../simulation/domain/refusals.ts';
import type { Args, CommandName } from '../../../simulation/protocol/commands.ts';
import { anyHost, anyPlannedAction, anyPoolChange, take, withoutChance } from './forecasts.ts';
import { MAX_UPDATED_GROUPS } from './job-forecasts.ts';
import { startFailover } from './replica-forecast.ts';

/** A dialog omits warnings that last under 5 s, and may detect their start and end a second late each. */
const NOTICED_MS = 7 * SECOND;
const LONGEST_MS = 4 * HOUR;

/**
 * `confirm` returns whether the action was accepted. `isOfJob` means that the forecast ends soon after the jobs, not
 * after an hour. `isAwaited` returns whether the dialog still waits for something after its jobs.
 */
type Dialog = {
  name: string;
  forecast: () => WithWarnings | Refusal | null;
  confirm: (copy: Engine) => boolean;
  isOfJob: boolean;
  isAwaited?: (world: World) => boolean;
};
type Opener = (engine: Engine, dice: Dice) => Dialog | null;

export const formOf = (engine: Engine, planned: PlannedAction): Dialog => ({
  name: Object.values(planned).join(' '),
  forecast: () => answer(engine, 'actionForecast', planned),
  confirm: (copy) => take(copy, planned).ok,
  isOfJob: false,
});

const ofJob =
  <N extends CommandName>(
    name: N,
    ask: (engine: Engine, args: Args<N>) => WithWarnings | Refusal | null,
    isAwaited?: (world: World, args: Args<N>) => boolean,
  ): Opener =>
  (engine, dice) => {
    const order = ACTION_GENERATORS[name](engine, dice);
    if (order?.name !== name) return null;
    const args = order.args as Args<N>;
    return {
      name: `${name} ${JSON.stringify(args)}`,
      forecast: () => ask(engine, args),
      confirm: (copy) => copy.order(name, args).ok,
      isOfJob: true,
      isAwaited: isAwaited && ((world) => isAwaited(world, args)),
    };
  };

const FORMS: Opener[] = [
  (engine, dice) => formOf(engine, { action: 'nodePowerLoss', host: anyHost(engine, dice) }),
  (engine, dice) => (poolsIn(engine.world).length > 0 ? formOf(engine, anyPoolChange(engine, dice)) : null),
  (engine, dice) => {
    const planned = anyPlannedAction(engine, dice);
    return planned && formOf(engine, planned);
  },
];

const JOBS: Opener[] = [
  ofJob('evacuateNode', (engine, { host }) => answer(engine, 'departures', { host, machines: 'move' })),
  ofJob('startMaintenanceMode', (engine, args) => answer(engine, 'departures', args)),
  ofJob('quickMigrate', (engine, move) =>
    answer(engine, 'migrationForecast', { way: 'quick', moves: [move] }),
  ),
  ofJob('liveMigrate', (engine, move) => answer(engine, 'migrationForecast', { way: 'live', moves: [move] })),
  ofJob('moveVm', (engine, args) => answer(engine, 'moveForecast', args)),
  ofJob(
    'createVm',
    (engine, args) => answer(engine, 'deploymentForecast', { action: 'createVm', ...args }),
    ({ vms }, { name, start }) =>
      start && Object.values(vms).some((vm) => vm.name === name && !isServing(vm)),
  ),
  ofJob('failOverSite', (engine, args) => answer(engine, 'siteFailoverForecast', args)),
  ofJob('updateCluster', (engine, args) =>
    engine.world.clusters[args.cluster].groups.length > MAX_UPDATED_GROUPS
      ? null
      : answer(engine, 'updateForecast', args),
  ),
  (engine, dice) => {
    const replicated = Object.values(engine.world.vms).filter(({ replica }) => replica);
    if (replicated.length === 0) return null;
    const choice = { vms: [dice.pick(replicated).id], kind: dice.pick(FAILOVER_KINDS), point: 0 };
    return {
      name: `the ${choice.kind} failover of ${choice.vms[0]}`,
      forecast: () => answer(engine, 'replicaForecast', choice),
      confirm: (copy) => startFailover(copy, choice.vms[0], choice),
      isOfJob: true,
    };
  },
];

/** Warnings that need no mention: the action's stated effect, and the normal steps of a returning host. */
const isExpected = (it: Warning): boolean =>
  it.kind === 'joining'
    ? !it.obstacle
    : it.kind === 'booting'
      ? !it.after
      : ['noPower', 'serviceStopped'].includes(it.kind);

const objectsOf = (it: Warning): readonly string[] => {
  if (it.kind === 'pool')
    return ['noQuorum', 'detached', 'degraded', 'lastCopy'].includes(it.why) ? it.volumes : it.hosts;
  if (it.kind === 'noLink') return it.hosts;
  return it.kind === 'replica' ? it.vms : 'luns' in it ? it.luns : [objectOf(it)];
};

const shownIn = ({ world }: Engine): string[] =>
  warningsIn(world)
    .filter((it) => !isExpected(it) && warningLine(it, textContextIn(world)).severity !== 'note')
    .flatMap((it) => {
      const kind = [it.kind, 'why' in it && it.why, 'how' in it && it.how].filter(Boolean).join('/');
      return objectsOf(it).map((id) => `${kind} ${id}`);
    });

const shortIn = ({ world }: Engine): string[] => [
  ...overCommittedIn(world).map(({ cluster }) => `overCommitted ${cluster}`),
  ...Object.values(world.luns).flatMap(({ id, space, vms }) =>
    space === 'enough' || vms.length === 0 ? [] : `space/${space} ${id}`,
  ),
];

/**
 * Runs both engines to the end of the forecast. Returns all warnings of `real`, and those that only `real` showed for
 * long enough.
 */
const sideBySide = (
  real: Engine,
  idle: Engine,
  jobs: readonly JobId[] | null,
  isAwaited: Dialog['isAwaited'],
) => {
  const { world } = real;
  const [seen, caused] = [new Set<string>(), new Set<string>()];
  let since = new Map<string, number>();
  let end = world.now + (jobs ? LONGEST_MS : HORIZON_MS);
  let isOver = jobs === null;
  while (world.now < end) {
    if (!isOver && jobs!.every((job) => world.jobs[job].endedAt !== null) && !isAwaited?.(world))
      [isOver, end] = [true, world.now + 10 * MINUTE];
    const shown = shownIn(real);
    const anyway = shown.length > 0 ? shownIn(idle) : [];
    const next = Math.min(end, real.nextAt() ?? end, idle.nextAt() ?? end);
    since = new Map(shown.filter((it) => !anyway.includes(it)).map((it) => [it, since.get(it) ?? world.now]));
    for (const it of shown) seen.add(it);
    for (const [it, from] of since) if (next - from > NOTICED_MS) caused.add(it);
    for (const engine of [real, idle]) engine.runUntil(next);
  }
  const anyway = shortIn(idle);
  for (const it of isOver ? shortIn(real) : []) if (!anyway.includes(it)) caused.add(it);
  return { seen, caused, isOver };
};

/** Compares a dialog's warnings with reality; null if the action is refused. The engine must have jitter off. */
export const comparedWarnings = (engine: Engine, { name, forecast, confirm, isOfJob, isAwaited }: Dialog) => {
  const real = fork(engine);
  const predicted = confirm(real) ? forecast() : null;
  if (predicted === null || 'ok' in predicted) return null;
  const jobs = Object.values(real.world.jobs).flatMap(({ id }) => (id in engine.world.jobs ? [] : id));
  const { seen, caused, isOver } = sideBySide(real, fork(engine), isOfJob ? jobs : null, isAwaited);
  const claims = (predicted.warnings ?? []).flatMap(({ kind, about, afterMs, isPresent }) =>
    about.map((id) => ({
      claim: `${kind} ${id}`,
      isDue: isOver && !isPresent && engine.world.now + (afterMs ?? 0) < real.world.now,
    })),
  );
  const missing = [...caused].filter((it) => !claims.some(({ claim }) => claim === it));
  const madeUp = claims.filter(({ claim, isDue }) => isDue && !seen.has(claim) && !caused.has(claim));
  return [
    ...missing.map((it) => `a dialog lacks a warning: ${name} causes ${it}`),
    ...madeUp.map(({ claim }) => `a dialog makes up a warning: ${name} does not cause ${claim}`),
  ];
};

/** Many random actions are refused, or do not apply to the datacenter. */
const TRIES = 5;

export const untrueDialogWarnings = (given: Engine, dice: Dice): string[] => {
  const engine = withoutChance(given);
  // A random job needs a virtual machine to pick.
  const openers = Object.keys(engine.world.vms).length === 0 ? FORMS : dice.pick([FORMS, JOBS]);
  for (let tries = 0; tries < TRIES; tries += 1) {
    const dialog = dice.pick(openers)(engine, dice);
    const untrue = dialog && comparedWarnings(engine, dialog);
    if (untrue) return judged(dialog.isOfJob ? 'a job' : 'a form', untrue);
  }
  return skipped('no action was accepted');
};
