/** Runs a history from its start, and can then seek to any instant. Refused actions are listed in the result. */
import type { RefusedAction } from '../domain/replay/comparison.ts';
import type { OtherOutage, PastOutage } from '../domain/records/outages.ts';
import type { Outage } from '../domain/records/virtual-machines.ts';
import type { Scenario } from '../domain/scenario.ts';
import type { SimMs } from '../domain/units.ts';
import { buildWorld } from '../engine/build.ts';
import { openOutages } from '../engine/business/downtime.ts';
import '../engine/pool-rules.ts';
import '../engine/replica-rules.ts';
import { lazyEngineParts } from '../engine/wiring/lazy-rules.ts';
import { engineOn, type Engine } from '../engine/wiring/core.ts';
import { copy } from '../engine/kernel/copy.ts';
import type { RandomSource } from '../engine/kernel/kernel.ts';
import { optimizeWorld } from '../engine/kernel/optimize-world.ts';
import type { World } from '../engine/kernel/world.ts';
import { wiring } from '../engine/wiring/wiring.ts';
import type { PlaybackState } from '../protocol/frames.ts';
import type { SideFrame } from '../protocol/what-if.ts';
import { createFrames } from './side-frames.ts';
import { createPlayer, type Player, type Step } from '../replay/play/player.ts';

export type ReplayPlan = {
  scenario: Scenario;
  chance?: RandomSource | undefined;
  /** Sorted by time. */
  steps: readonly { at: SimMs; take: (engine: Engine) => RefusedAction[] | undefined }[];
};

/** A plan that begins in a later state of a datacenter, without modifying that state. */
type Sequel = Omit<ReplayPlan, 'scenario'> & { start: World };

/** Work that can be interrupted. It yields its progress, from 0 to 1. */
export type InterruptibleWork<T> = Generator<number, T>;

/** Runs work as one of several equal parts of a larger task, scaling its progress. */
export function* runAsPart<T>(
  work: InterruptibleWork<T>,
  index: number,
  parts: number,
): InterruptibleWork<T> {
  for (;;) {
    const next = work.next();
    if (next.done) return next.value;
    yield (index + next.value) / parts;
  }
}

export type VmOutage = Outage & Pick<PastOutage, 'vm' | 'deleted'>;
export type ReplayRun = {
  world: World;
  outages: VmOutage[];
  /** The outages of guest cluster applications. */
  applications: OtherOutage[];
  refused: RefusedAction[];
};

const applicationOutages = ({ outages, guestClusters }: World): OtherOutage[] => [
  ...(outages.others ?? []).filter(({ of }) => Object.hasOwn(guestClusters, of)),
  ...Object.values(guestClusters).flatMap(({ id, outage }) => (outage ? { ...outage, of: id } : [])),
];

/** Changes that no frame takes are dropped after this many instants, or the engine would keep all of their events. */
const INSTANTS_PER_FRAME = 1_000;
const FIRST_CHECKPOINT_AFTER = 2_000;
/** A checkpoint takes about 4 kB for each virtual machine. */
const maxCheckpoints = ({ nextId }: World): number => ((nextId.vm ?? 0) > 1_000 ? 2 : 12);

export class Replay {
  readonly #plan: ReplayPlan | Sequel;
  readonly #steps: Step[];
  #engine: Engine;
  #player: Player;
  #refused: RefusedAction[] = [];
  #checkpoints: { world: World; stepsTaken: number }[] = [];
  #checkpointEvery = FIRST_CHECKPOINT_AFTER;
  #needsFullFrame = true;
  readonly #frameOf = createFrames();

  constructor(plan: ReplayPlan | Sequel) {
    this.#plan = plan;
    this.#steps = plan.steps.map(({ at, take }) => ({
      at,
      take: (engine) => {
        this.#refused.push(...(take(engine) ?? []));
        // One instant can have thousands of actions, so the work can be interrupted after each.
        return 'stop';
      },
    }));
    this.#engine = this.#engineOn();
    this.#player = createPlayer(this.#engine, this.#steps);
  }

  get world(): World {
    return this.#engine.world;
  }

  /** When something happens next. */
  get nextAt(): SimMs {
    return this.#player.nextAt() ?? Infinity;
  }

  /** Performs the first run. Its result is valid until the replay seeks to another instant. */
  *run(until: SimMs, { checkpoints } = { checkpoints: false }): InterruptibleWork<ReplayRun> {
    const { world } = this.#engine;
    // The engine drops old outages from its list, so they are collected as they end.
    const ended: PastOutage[] = [];
    let instants = 0;
    for (const progress of this.#advance(until)) {
      const { past } = world.outages;
      for (let i = past.lastIndexOf(ended.at(-1)!) + 1; i < past.length; i += 1) ended.push(past[i]);
      instants += 1;
      if (checkpoints && instants % this.#checkpointEvery === 0) this.#keepCheckpoint();
      yield progress;
    }
    return {
      world,
      outages: [...ended, ...openOutages(world)],
      applications: applicationOutages(world),
      refused: this.#refused.splice(0),
    };
  }

  /** Seeks to an instant, and returns the changes since the previous frame. */
  *frameAt(at: SimMs, transport: PlaybackState): InterruptibleWork<SideFrame> {
    const { now } = this.#engine.world;
    const checkpoint = this.#checkpoints.findLast(({ world }) => world.now <= at);
    if (at < now || (checkpoint && checkpoint.world.now > now)) {
      this.#engine = this.#engineOn(checkpoint && optimizeWorld(copy(checkpoint.world)));
      this.#player = createPlayer(this.#engine, this.#steps, { taken: checkpoint?.stepsTaken });
      this.#needsFullFrame = true;
    }
    yield* this.#advance(at);
    this.#refused = [];
    const frame = this.#frameOf(this.#engine, this.#needsFullFrame, transport);
    this.#needsFullFrame = false;
    return frame;
  }

  #engineOn(world?: World): Engine {
    const plan = this.#plan;
    const first = () =>
      'start' in plan ? optimizeWorld(copy(plan.start)) : buildWorld(plan.scenario, plan.scenario.seed);
    return engineOn(world ?? first(), wiring, () => lazyEngineParts, plan.chance);
  }

  /** Yields after each instant at which something happens. */
  *#advance(until: SimMs): InterruptibleWork<void> {
    const engine = this.#engine;
    const from = engine.world.now;
    for (let instants = 1; ; instants += 1) {
      const at = Math.min(until, this.#player.nextAt() ?? Infinity);
      const isComplete = this.#player.runUntil(at);
      if (instants % INSTANTS_PER_FRAME === 0) {
        engine.takeChanges();
        this.#needsFullFrame = true;
      }
      yield (at - from) / Math.max(1, until - from);
      if (at === until && isComplete) return;
    }
  }

  /** Saves a checkpoint, at equal intervals of work. When there are too many, drops every second one instead. */
  #keepCheckpoint(): void {
    if (this.#checkpoints.length < maxCheckpoints(this.world)) {
      this.#checkpoints.push({ world: this.#engine.snapshot(), stepsTaken: this.#player.taken });
      return;
    }
    this.#checkpoints = this.#checkpoints.filter((_, index) => index % 2 === 1);
    this.#checkpointEvery *= 2;
  }
}
