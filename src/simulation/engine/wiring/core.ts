/**
 * The engine's interface for the worker, the headless runner and tests. The commands are passed in: the rules run
 * without them, so the worker can load them after the first frame.
 */
import type { SimEvent } from '../../domain/events.ts';
import { KINDS } from '../../domain/records.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Args, CommandName, Reply } from '../../protocol/commands.ts';
import type { Changed, Removed } from '../../protocol/frames.ts';
import type { CommandRule, CommandRules } from '../checks/command-rule.ts';
import { copy } from '../kernel/copy.ts';
import { createKernel, type RandomSource, type Wiring } from '../kernel/kernel.ts';
import { WORLD_VERSION, type World } from '../kernel/world.ts';
import { invariant } from '../kernel/invariant.ts';
import { firstAt } from '../kernel/queue.ts';

export type Engine = {
  /** Plain data; never written from outside. */
  readonly world: World;
  /** Runs an action: accepts or refuses it at the current, settled instant, and processes its immediate consequences. */
  order<N extends CommandName>(name: N, args: Args<N>): Reply<N>;
  /** Processes everything due up to and including `at`, and sets the time to `at`. Throws if an invariant is violated. */
  runUntil(at: SimMs): void;
  /** Returns the time of the next queue entry, or null. */
  nextAt(): SimMs | null;
  /** Runs to the next instant that emits an event. Returns false if nothing is pending. */
  step(): boolean;
  /** Returns the entities changed or removed, and the events emitted, since the last call. */
  takeChanges(): { changed: Changed; removed: Removed; events: SimEvent[] };
  /** A deep copy that can be stored, sent and restored. */
  snapshot(): World;
};

/** The maximum number of instants without an event that one step skips, so that it always returns. */
const MAX_SILENT_INSTANTS = 100_000;

/** Runs instant by instant until an event is emitted. Returns false if nothing is pending. */
export const step = (world: World, nextAt: Engine['nextAt'], runUntil: Engine['runUntil']): boolean => {
  const firstEventId = world.nextFact;
  for (let i = 0; i < MAX_SILENT_INSTANTS; i += 1) {
    const at = nextAt();
    if (at === null) return false;
    runUntil(at);
    if (world.nextFact !== firstEventId) return true;
  }
  return true;
};

/** The parts that an engine does not need before its first action. */
export type LazyEngineParts = { commands: CommandRules; rules: Wiring['rules'] };

/**
 * Creates an engine that takes ownership of `world`. `lazyParts` is called only when an action or a lazily loaded rule
 * runs.
 */
export const engineOn = (
  world: World,
  wires: Wiring,
  lazyParts: () => LazyEngineParts,
  random?: RandomSource,
): Engine => {
  invariant(world.version === WORLD_VERSION, 'a world of this version of the engine');
  const kernel = createKernel(world, wires, () => lazyParts().rules, random);
  const nextAt = () => firstAt(world.queue);
  return {
    world,
    order: <N extends CommandName>(name: N, args: Args<N>) => {
      const rule = lazyParts().commands[name] as CommandRule<N>;
      const reply = kernel.as(0, (ctx) => rule(ctx, args));
      if (reply.ok) kernel.settle();
      return reply;
    },
    runUntil: (at) => kernel.runUntil(at),
    nextAt,
    step: () => step(world, nextAt, (at) => kernel.runUntil(at)),
    takeChanges: () => kernel.takeChanges(),
    snapshot: () => copy(world),
  };
};

/** All entities, as a full frame carries them. */
export const allEntities = (world: World): Changed =>
  Object.fromEntries(KINDS.map((kind) => [kind, Object.values(world[kind])]));
