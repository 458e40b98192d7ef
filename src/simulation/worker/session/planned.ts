/**
 * Runs a recovery plan. Each step starts at its time, and is recorded like any other action, so the journal, links and
 * Compare know nothing of plans. A refused step ends the plan.
 */
import { type RecoveryStep, type PlanStep } from '../../domain/outages/recovery-plan.ts';
import { same } from '../../../lib/same.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Engine } from '../../engine/wiring/core.ts';
import type { CommandName, JournalEntry, Reply } from '../../protocol/commands.ts';
import { createPlayer, type Step } from '../../replay/play/player.ts';
import type { StoredEntry } from '../../replay/timeline/timeline.ts';

export type PlanRunner = {
  /** The engine, which also takes the steps when it runs. */
  engine: Engine;
  /** The steps that are still to come. */
  left: () => RecoveryStep[];
  /** Replaces the remaining steps. */
  set: (steps: readonly RecoveryStep[]) => void;
};

type Options = {
  accepted: (entry: JournalEntry, reply: Reply<CommandName>) => void;
  threw: (cause: unknown, entry: JournalEntry) => void;
  /** Called after the last step, or after one that was refused: the rest of the plan depended on it. */
  ended: () => void;
};

export const withPlan = (engine: Engine, { accepted, threw, ended }: Options): PlanRunner => {
  const steps: (Step & { step: RecoveryStep })[] = [];
  const player = createPlayer(engine, steps);
  const take = ({ at, name, args }: RecoveryStep): void => {
    // Name and arguments came as a pair, which the compiler cannot follow.
    const entry = { at, name, args } as JournalEntry;
    try {
      const reply = engine.order(name, args);
      if (reply.ok) accepted(entry, reply);
      else steps.length = player.taken;
    } catch (cause) {
      threw(cause, entry);
      throw cause;
    }
    if (steps.length === player.taken) ended();
  };
  const { nextAt, runUntil, step } = player;
  return {
    engine: { ...engine, nextAt, runUntil, step },
    left: () => steps.slice(player.taken).map((one) => one.step),
    set: (next) => {
      steps.length = player.taken;
      for (const one of next) steps.push({ at: one.at, step: one, take: () => take(one) });
    },
  };
};

/** Returns the steps of a stored plan that have not been taken by `now`. */
export const stepsToCome = (
  steps: readonly PlanStep[],
  now: SimMs,
  entries: readonly StoredEntry[],
): PlanStep[] =>
  steps.filter(
    ({ at, name, args }) => at >= now && !entries.some(({ entry }) => same(entry, { at, name, args })),
  );
