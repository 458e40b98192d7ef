/** Mutation testing: a breach is a bug planted in one engine function, with the steps that expose it. */
import type { Fault } from '../../../simulation/domain/faults.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import type { afterHealing } from '../../../simulation/engine/testing/after-healing.ts';
import type { Shape } from '../../../simulation/engine/testing/datacenters.ts';
import type { goesOneWay } from '../../../simulation/engine/testing/same-way.ts';
import type { Watched } from '../../../simulation/engine/testing/watched.ts';
import type { Args, CommandName } from '../../../simulation/protocol/commands.ts';
import type { Fn, Replaced } from '../replaced-exports.ts';

/** Helpers loaded with the engine under test, in which some functions are replaced. */
export type Tools = { afterHealing: typeof afterHealing; goesOneWay: typeof goesOneWay };

type Play = (run: Watched, tools: Tools) => void;

/** The datacenter: by default three nodes with one virtual machine each. */
type In = Partial<Shape> & { but?: (scenario: Scenario) => void };

export type Breach = Replaced & {
  /** The rule of "What always holds" that is violated. */
  rule: string;
  /** Describes the planted bug. */
  slip: string;
  in: In;
  play: Play;
};

export const breach = (
  rule: string,
  slip: string,
  [file, name]: readonly [file: string, name: string],
  by: (real: Fn) => Fn,
  play: Play,
  shape: In = {},
): Breach => ({ rule, slip, file, name, by, play, in: shape });

/** Runs the steps in order. */
export const first =
  (...plays: Play[]): Play =>
  (run, tools) => {
    for (const play of plays) play(run, tools);
  };

export const runAction =
  <N extends CommandName>(name: N, args: Args<N>): Play =>
  (run) =>
    void run.order(name, (engine) => engine.order(name, args));

export const inject = (fault: Fault): Play => runAction('injectFault', { fault });

export const lose = (...hosts: number[]): Play =>
  first(...hosts.map((n) => inject({ kind: 'nodePowerLoss', host: `host:${n}` })));

export const after =
  (ms: SimMs): Play =>
  (run) =>
    void run.reach(run.engine.world.now + ms);

export const aMinute = after(MINUTE);

/** Heals every fault, starts what is stopped, and checks the recovery after 90 minutes. */
export const healed: Play = (run, tools) =>
  void tools.afterHealing(run, ({ name, args }) =>
    run.order(name, (engine) => engine.order(name, args as never)),
  );
