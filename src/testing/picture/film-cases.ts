/** Every fault and every move that a sample accepts, each on one of the objects that it can hit. */
import { readdirSync } from 'node:fs';
import { FAULT_KINDS } from '../../simulation/domain/faults.ts';
import type { Film } from '../../simulation/domain/film/film.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { lazyCopy } from '../../simulation/engine/kernel/lazy-copy.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { ACTION_GENERATORS } from '../../simulation/engine/testing/random-actions.ts';
import { engineOn } from '../../simulation/engine/wiring/core.ts';
import { lazyEngineParts } from '../../simulation/engine/wiring/lazy-rules.ts';
import { wiring } from '../../simulation/engine/wiring/wiring.ts';
import type { Args, CommandName } from '../../simulation/protocol/commands.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';

export const SAMPLE_NAMES = readdirSync(new URL('../../../public/datacenters/', import.meta.url))
  .map((file) => file.replace('.json', ''))
  .toSorted();

const MOVES = [
  'quickMigrate',
  'liveMigrate',
  'vmotion',
  'moveVm',
  'moveGroup',
  'evacuateNode',
  'startMaintenanceMode',
  'restartHost',
  'updateCluster',
  'failOverSite',
] as const satisfies CommandName[];

export type FilmCase = { title: string; name: CommandName; args: Args<CommandName> };

/** Opens a sample a minute after its start, as a person would find it. */
export const openSample = (sample: string): Engine => {
  const engine = createEngine(productDatacenter(sample));
  engine.runUntil(MINUTE);
  return engine;
};

/** Enough draws to find an object for each kind of fault that has one. */
const DRAWS = 40 * FAULT_KINDS.length;

export const filmCasesOf = (sample: string): FilmCase[] => {
  const [engine, dice] = [openSample(sample), diceOf(`film/${sample}`)];
  const found = new Map<string, FilmCase>();
  const tried = new Set<string>();
  const draw = (from: CommandName) => {
    const action = ACTION_GENERATORS[from](engine, dice);
    const title = JSON.stringify(action?.args);
    if (!action || tried.has(from + title)) return;
    tried.add(from + title);
    const kind = from === 'injectFault' ? (action.args as Args<'injectFault'>).fault.kind : from;
    if (found.has(kind)) return;
    if (
      engineOn(lazyCopy(engine.world), wiring, () => lazyEngineParts).order(action.name, action.args as never)
        .ok
    )
      found.set(kind, { title: `${from} ${title}`, ...action });
  };
  if (Object.keys(engine.world.vms).length === 0) return [];
  for (let i = 0; i < DRAWS; i += 1) draw('injectFault');
  for (const move of MOVES) for (let i = 0; i < 60; i += 1) draw(move);
  return [...found.values()];
};

/** The second action of a pair comes while a failure is detected, during a restart, and after most films. */
const DELAYS = [5 * SECOND, 45 * SECOND, 200 * SECOND, 20 * MINUTE];

type FilmPair = { first: FilmCase; second: FilmCase; delayMs: number };

/** Returns all ordered pairs. They take the delays in turn. */
export const pairsOf = (cases: readonly FilmCase[]): FilmPair[] =>
  cases.flatMap((first, i) =>
    cases.map((second, k) => ({ first, second, delayMs: DELAYS[(i + k) % DELAYS.length] })),
  );

/** Plays a pair, and yields the film of its second action, unless that is refused, and then that of repairing all faults. */
export function* filmsOfPair(engine: Engine, { first, second, delayMs }: FilmPair): Generator<Film> {
  engine.order(first.name, first.args as never);
  engine.runUntil(engine.world.now + delayMs);
  if (engine.order(second.name, second.args as never).ok) yield answer(engine, 'film', {})!;
  engine.runUntil(engine.world.now + 5 * MINUTE);
  const repairs = Object.values(engine.world.faults).map(({ id }) =>
    engine.order('healFault', { fault: id }),
  );
  if (repairs.some(({ ok }) => ok)) yield answer(engine, 'film', {})!;
}
