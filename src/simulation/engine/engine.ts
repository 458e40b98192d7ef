/** Creates engines with all rules and actions included, for callers that need no lazy loading. */
import type { Scenario } from '../domain/scenario.ts';
import { buildWorld } from './build.ts';
import { engineOn, type Engine } from './wiring/core.ts';
import { optimizeWorld, playableCopy } from './kernel/optimize-world.ts';
import type { Wiring } from './kernel/kernel.ts';
import type { World } from './kernel/world.ts';
import { lazyEngineParts } from './wiring/lazy-rules.ts';
import { readWorld } from './stored/read.ts';
import { wiring } from './wiring/wiring.ts';
import './pool-rules.ts';
import './replica-rules.ts';

export { allEntities, type Engine } from './wiring/core.ts';

const getLazyRules = () => lazyEngineParts;

/** Creates an engine at t = 0 from a validated scenario. `wires` lets a test override rules. */
export const createEngine = (scenario: Scenario, options: { seed?: string; wires?: Wiring } = {}): Engine =>
  engineOn(buildWorld(scenario, options.seed ?? scenario.seed), options.wires ?? wiring, getLazyRules);

/** Resumes exactly from a snapshot. The engine takes ownership of `world`. */
export const restoreEngine = (world: World, wires: Wiring = wiring): Engine =>
  engineOn(optimizeWorld(world), wires, getLazyRules);

/** Resumes exactly from a stored datacenter. The engine takes ownership of `stored`. */
export const reopenEngine = (
  stored: { version: number },
  scenario: Scenario | null,
  wires: Wiring = wiring,
): Engine => restoreEngine(readWorld(stored, scenario), wires);

/** Returns an independent copy of an engine at this instant. */
export const fork = (engine: Engine): Engine => engineOn(engine.snapshot(), wiring, getLazyRules);

/** Returns an engine on a copy of a world, with another random seed. */
export const withSeed = (world: World, seed: string): Engine =>
  engineOn({ ...playableCopy(world), seed }, wiring, getLazyRules);
