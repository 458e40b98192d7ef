/** Checks that the film of the last action is short, that its bar adds up, and that it comes true if nobody acts. */
import type { Film } from '../../../simulation/domain/film/film.ts';
import { paceOf } from '../../../simulation/domain/film/pace.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { fork, type Engine } from '../../../simulation/engine/engine.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { same } from '../../../lib/same.ts';
import { judged, skipped } from '../counts.ts';

export const FILM_KINDS = ['length', 'scenes', 'bar', 'worksAgain', 'keptWorking', 'waitsForYou'];

const LONGEST_MS = 28 * SECOND;

/** The names of states, which say nothing about why time passed. */
const STATES = /^(Down|Stopped|Off|Saved|Frozen|Unavailable|Earlier)$|[{}]|undefined/;

const judge = (kind: string, isTrue: boolean, said: unknown): string[] =>
  judged(kind, isTrue ? [] : [`${kind}: ${JSON.stringify(said)}`]);

/** Returns the real time that a film takes. */
export const screenTimeOf = (film: Film): number =>
  sumOf(
    paceOf(film).map(({ to, speed }, i, legs) => (to - (legs[i - 1]?.to ?? film.from)) / speed),
    (ms) => ms,
  );

const misshapen = (film: Film): string[] => {
  const { from, to, scenes, ending } = film;
  const isCovered = [...scenes, { from: to }].every((it, i) => it.from === (scenes[i - 1]?.to ?? from));
  const isBar = ({ parts, ms }: NonNullable<typeof ending>) =>
    sumOf(parts, (it) => it.ms) === ms &&
    parts.every((it, i) => it.ms > 0 && it.label !== parts[i - 1]?.label && !STATES.test(it.label));
  return [
    ...judge('length', Math.round(screenTimeOf(film)) <= LONGEST_MS, screenTimeOf(film)),
    ...judge('scenes', isCovered, { from, to, scenes }),
    ...(ending ? judge('bar', isBar(ending), ending) : []),
  ];
};

const untrueOutcome = (engine: Engine, { from, to, outcome, ending, returnsAt }: Film): string[] => {
  const copy = fork(engine);
  // The job of a migration keeps its incident open while the manager refreshes its data.
  copy.runUntil(Math.max(engine.world.now, to + 10 * SECOND));
  const { incident } = answer(copy, 'businessImpact', {});
  if (['waitsForYou', 'someStayDown'].includes(outcome))
    return judge(outcome, incident?.to === null, incident);
  // The film of a recovery lasts until its last job ends, which can be long after its ending.
  const end = engine.world.nextId.recovery && ending ? ending.at : to;
  if (incident && incident.from > end) return skipped('another incident has begun');
  if (outcome === 'keptWorking')
    return judge(outcome, !incident || (incident.to ?? Infinity) <= from, incident);
  const { at, ms, parts, cost } = ending!;
  // The console shows only the last of several incidents. `films.test.ts` checks their sum.
  if (returnsAt.length > 1)
    return judge(outcome, incident?.to === at && incident.ms < ms, { ending, incident });
  const [said, real] = [
    { at, ms, parts, cost: cost?.toFixed(2) },
    { at: incident?.to, ms: incident?.ms, parts: incident?.ending?.parts, cost: incident?.cost?.toFixed(2) },
  ];
  return judge(outcome, same(said, real), { said, real });
};

export const untrueFilm = (engine: Engine): string[] => {
  const film = answer(engine, 'film', {});
  return film ? [...misshapen(film), ...untrueOutcome(engine, film)] : skipped('no action');
};
