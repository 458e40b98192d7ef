/**
 * Turns a design of Cost into a datacenter file, and one of its failures into the actions of a beat. It rehearses that
 * beat, so that a picture never contradicts the figures of Cost that stand above it.
 */
import { setupOfDesign } from '../../../plan/options/worker/open.ts';
import { foundFaults } from '../../../simulation/domain/import/found-faults.ts';
import { Testbed } from '../../../plan/risks/worker/testbed.ts';
import { waitsForRepair } from '../../../plan/options/model/remaining.ts';
import type { DesignSource, FailureOutcome } from '../../../plan/options/model/table.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import type { RisksJob } from '../../../plan/risks/model/analysis.ts';
import type { Scenario, TimedAction } from '../../../simulation/domain/scenario.ts';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import { createEngine, fork, type Engine } from '../../../simulation/engine/engine.ts';
import { copy } from '../../../simulation/engine/kernel/copy.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { runTimedAction } from '../../../simulation/engine/wiring/by-name.ts';
import { clamp } from '../../../lib/format/numbers.ts';
import { formatFileDuration } from '../../../simulation/scenario/schema/duration.ts';
import { withOwnDefaults } from '../../../simulation/domain/backup/earlier-defaults.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { basisIn } from '../amounts.ts';
import { AT_ONCE, written, type Playback } from '../playback.ts';
import type { Strike } from '../../../simulation/domain/failures/strike.ts';
import { playStaged } from '../../../simulation/replay/play/failures/course.ts';
import { namedAction } from '../../../simulation/replay/play/named-action.ts';

export type StagedDesign = {
  name: string;
  datacenter: object;
  priceYear: number;
  /** Gives the datacenter, out of sight, the faults that its import found. */
  opening: Playback;
  /** Null if the failure cannot be played, or ends otherwise than Cost says, as with what only an inventory shows. */
  failure: Playback | null;
};

/** How long a beat continues after its last change: a glance, or until services have recovered or a host has shut down. */
const [GLANCE_MS, FINISHING_MS] = [5 * SECOND, 6 * MINUTE];
/** How long the audience should watch a failure. */
const WATCHED_MS = 12 * SECOND;

const unavailableIn = ({ vms }: World): number => Object.values(vms).filter((vm) => !isServing(vm)).length;

/** Returns whether all actions were accepted. */
const playOn = (engine: Engine, actions: readonly TimedAction[]): boolean =>
  actions.every((action) => {
    engine.runUntil(action.at);
    return runTimedAction(engine, action).ok;
  });

const EMPTYING: ReadonlySet<string> = new Set(['evacuateNode', 'liveMigrate', 'shutDownHost']);

/** Returns the first half of patching: the host is emptied, and shut down if machines stay on it. */
const patchingIn = (world: World, strike: Strike) => {
  const { orders, world: after } = playStaged(world, { strike, fault: null });
  const end = orders.findIndex(({ name }) => !EMPTYING.has(name));
  const first = end < 0 ? orders : orders.slice(0, end);
  const settledAt = first.at(-1)?.name === 'shutDownHost' ? first.at(-1)!.at : (orders[end]?.at ?? after.now);
  return { orders: first.map((it) => namedAction(world, it)), failsAt: world.now, settledAt };
};

/** Plays the case of Cost again from the state of `engine`, a minute later, which keeps the phase of its heartbeats. */
const failureIn = (engine: Engine, origins: Scenario, outcome: FailureOutcome): Playback | null => {
  const { world } = engine;
  const { shown, downtimeMs, overload, machines } = outcome;
  if (!shown || downtimeMs === null || !shown.failure.hosts.every((host) => named(world, 'hosts', host)))
    return null;
  const rehearsal = fork(engine);
  rehearsal.runUntil(world.now + MINUTE);
  const testbed = new Testbed(copy(rehearsal.world), { origins });
  const { orders, failsAt, settledAt } =
    outcome.kind === 'patching' ? patchingIn(testbed.world, shown.strike) : testbed.play(shown.failure, true);
  if (orders.length === 0) return null;
  const staysDown = waitsForRepair(outcome) && !overload;
  const lastAt = orders.at(-1)!.at;
  const isUnderWay = staysDown ? outcome.kind === 'patching' : downtimeMs > 0;
  const endsAt = Math.max(lastAt, settledAt) + (isUnderWay ? FINISHING_MS : GLANCE_MS);
  if (!playOn(rehearsal, orders)) return null;
  rehearsal.runUntil(endsAt);
  const unavailable = unavailableIn(testbed.world) + (staysDown ? machines : 0);
  while (unavailableIn(rehearsal.world) !== unavailable) {
    if (rehearsal.world.now >= endsAt + FINISHING_MS) return null;
    // An outage counts from the loss of a machine's disks, but the machine stops only when its I/O times out.
    rehearsal.runUntil(rehearsal.world.now + GLANCE_MS);
  }
  return {
    orders: written(orders, world.now),
    until: AT_ONCE,
    hold: formatFileDuration(rehearsal.world.now - lastAt),
    pace: clamp(Math.round((rehearsal.world.now - failsAt) / WATCHED_MS), 1, 100),
    expect: [{ all: true, unavailable }],
  };
};

/** `job` has the open datacenter, from which `source` derives the design. */
export const stageDesign = (job: RisksJob, source: DesignSource, outcome: FailureOutcome): StagedDesign => {
  const setup = setupOfDesign(job, source);
  const scenario: Scenario = {
    ...setup,
    // Figures of its own keep a presenter from entering others, which the written amounts would not follow.
    money: { perHour: {}, ...setup.money },
    // A talk is passed around, and shows no owners or phone numbers.
    runbook: undefined,
    orders: [],
    randomFaults: [],
    expect: [],
  };
  // A beat has no action at its very start.
  const past = foundFaults(setup).map((fault) => ({ ...fault, at: 1 }));
  const engine = createEngine(scenario);
  playOn(engine, past);
  const lastAt = engine.world.now;
  const restsAt = past.length > 0 ? new Testbed(copy(engine.world), { origins: scenario }).world.now : 0;
  const end = Math.ceil(restsAt / MINUTE) * MINUTE;
  engine.runUntil(end);
  return {
    name: scenario.name,
    datacenter: toFile(withOwnDefaults(scenario)),
    priceYear: basisIn(scenario).priceYear,
    opening:
      past.length === 0
        ? {}
        : {
            orders: written(past, 0),
            until: AT_ONCE,
            hold: formatFileDuration(end - lastAt),
            skip: formatFileDuration(end),
          },
    failure: failureIn(engine, scenario, outcome),
  };
};
