/** On call: generates a drill with one to three hidden faults, determined by a datacenter and a night number. */
import { causeOf, type Cause } from '../../../simulation/domain/outages/causes.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { createEngine, fork, type Engine } from '../../../simulation/engine/engine.ts';
import { eventOf } from '../../../simulation/engine/kernel/history.ts';
import { keyedRandom } from '../../../simulation/engine/kernel/random.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { nameIn } from '../../../simulation/engine/checks/names.ts';
import { sum } from '../../../lib/format/numbers.ts';
import { ofAll } from '../../../simulation/replay/conditions/readings.ts';
import { newTally } from '../../../simulation/replay/conditions/tally.ts';
import type { DrillFile } from '../schema.ts';
import { drawAppCrash, drawFaults } from './draw.ts';
import { isGuessed, nightFileOf, type Night } from './night-file.ts';
import type { NightFault } from './night-faults.ts';
import { playPar } from './par.ts';

export type DrawnNight = { ok: true; file: DrillFile } | { ok: false; reason: string; next: string };

const FIRST_FAULT_MS = MINUTE;
const BETWEEN_FAULTS_MS = 40 * SECOND;
/** When the learner takes over. By then the cluster has finished its automatic recovery. */
const TAKEOVER_MS = 8 * MINUTE;
const END_MS = 4 * HOUR;
/**
 * The maximum number of draws for a night. A draw is dropped if the cluster recovers without help, or if no plan solves
 * it. The last `SMALL_DRAWS` draws have one simple fault. If all are dropped, an application crashes.
 */
const DRAWS = 12;
const SMALL_DRAWS = 4;
const MAX_ACTIONS = 1_000;

const downtimeIn = (world: World): SimMs => Number(ofAll(world, newTally(world)).downtime());

const downAmong = (world: World, running: readonly Vm[]): Vm[] =>
  running.filter(({ id }) => !isServing(world.vms[id]));

const outagesOf = (world: World, { id }: Vm) =>
  [world.vms[id].outage ?? [], ...world.vms[id].pastOutages]
    .flat()
    .filter(({ to }) => to === null || to > TAKEOVER_MS);

const lossesOf = (world: World, vm: Vm): number =>
  outagesOf(world, vm).filter(({ memory }) => memory === 'lost').length;

/** Injects the faults one after another, and returns those that were accepted. One fault may rule out the next. */
const inject = (engine: Engine, faults: readonly NightFault[]): Night['faults'] =>
  faults.flatMap((fault, i) => {
    const { world } = engine;
    engine.runUntil(FIRST_FAULT_MS + i * BETWEEN_FAULTS_MS);
    const first = world.nextFact;
    if (!engine.order('injectFault', { fault }).ok) return [];
    const cause: Cause = causeOf([eventOf(world.history, first)!], nameIn(world))!;
    return { fault, at: world.now, cause };
  });

const tryNight = (
  scenario: Scenario,
  calm: Engine,
  running: readonly Vm[],
  drawn: readonly NightFault[],
): Night | null => {
  const engine = fork(calm);
  const { world } = engine;
  const faults = inject(engine, drawn);
  if (isGuessed(scenario, { world: calm.world, faults })) return null;
  engine.runUntil(TAKEOVER_MS);
  const down = downAmong(world, running);
  if (down.length === 0) return null;
  const before = downtimeIn(world);
  const idle = fork(engine);
  idle.runUntil(END_MS);
  if (downAmong(idle.world, running).length === 0) return null;
  const par = playPar(
    engine,
    faults.map(({ fault }) => fault),
    END_MS,
  );
  if (par === null || par.actions.length > MAX_ACTIONS || downAmong(world, running).length > 0) return null;
  const keptDown = Object.keys(world.vms).length - running.length;
  const parMs = downtimeIn(world) - before;
  const healthy = running.filter((vm) => outagesOf(idle.world, vm).length + lossesOf(world, vm) === 0);
  const mayLose =
    Object.keys(world.vms).length - healthy.length + sum(running.map((vm) => lossesOf(world, vm)));
  return {
    world: calm.world,
    healthy,
    mayLose,
    takeoverMs: TAKEOVER_MS,
    faults,
    down,
    keptDown,
    par,
    parMs,
  };
};

/**
 * Returns the virtual machines that are available at both ends of a night without faults. One that goes down anyway, as
 * on a LUN that fills up, is not the learner's task.
 */
const runningIn = (calm: Engine): Vm[] => {
  const morning = fork(calm);
  morning.runUntil(END_MS);
  return Object.values(calm.world.vms).filter((vm) => isServing(vm) && isServing(morning.world.vms[vm.id]));
};

/**
 * Returns a function that generates the drill file of a night, by its number. All nights begin from one calm datacenter,
 * without its own timed actions and random faults.
 */
export const nightsOf = (datacenter: Scenario): ((number: number) => DrawnNight) => {
  const scenario: Scenario = {
    ...datacenter,
    startsAt: `${datacenter.startsAt.slice(0, 10)}T02:00:00`,
    orders: [],
    randomFaults: [],
    expect: [],
    untilMs: END_MS,
  };
  const calm = createEngine(scenario);
  calm.runUntil(FIRST_FAULT_MS);
  const running = runningIn(calm);
  return (number) => {
    if (running.length === 0)
      return {
        ok: false,
        reason: `No virtual machine of "${datacenter.name}" runs through a night, so a fault would change nothing.`,
        next: 'Choose another datacenter.',
      };
    let rolls = 0;
    const roll = () => keyedRandom(String(number), 'onCall', '', rolls++);
    for (let draw = 0; draw <= DRAWS; draw += 1) {
      const drawn =
        draw < DRAWS
          ? drawFaults(calm.world, running, roll, draw >= DRAWS - SMALL_DRAWS)
          : drawAppCrash(calm.world, running, roll);
      const night = tryNight(scenario, calm, running, drawn);
      if (night) return { ok: true, file: nightFileOf(scenario, number, night) };
    }
    return {
      ok: false,
      reason: `No outage that can be solved was found for night ${number} in "${datacenter.name}".`,
      next: 'Choose another night, or another datacenter.',
    };
  };
};

export const nightFile = (datacenter: Scenario, number: number): DrawnNight => nightsOf(datacenter)(number);
