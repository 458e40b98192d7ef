/**
 * Tests a drill as its author should. In each variant, it plays the solutions, which must pass, and idle or careless
 * attempts, which must fail.
 */
import { faultFields, isTarget } from '../../simulation/domain/faults.ts';
import { answersInOrder } from '../model/answer-order.ts';
import type { DrillVerdict } from '../../simulation/domain/exercise/attempt.ts';
import type { Drill, DrillMove, DrillRepair } from '../../simulation/domain/exercise/drill.ts';
import { repairObjectsIn, requestFor } from '../../simulation/domain/exercise/repairs.ts';
import { playMoves, playSolution } from './play.ts';
import { drillVerdictOf } from './verdict.ts';

export type TryOutResult = {
  variant: number;
  solution: DrillVerdict;
  idle: DrillVerdict;
  alternatives: DrillVerdict[];
  /** `way` is what the learner does, as the subject of a sentence. */
  careless: { way: string; verdict: DrillVerdict }[];
};

const MAX_TRIED = 60;

/**
 * Returns the possible repair requests, up to `MAX_TRIED`. A repair whose object the learner names is listed once for
 * each object.
 */
const requestsOf = ({ repairs, scenario }: Drill) =>
  repairs
    .flatMap(({ id, of, takes }) =>
      (of ? repairObjectsIn(scenario, of).map((name) => requestFor(id, name)) : [id]).map((one) => ({
        id: one,
        takes,
      })),
    )
    .slice(0, MAX_TRIED);

/**
 * Returns moves that request the repairs from the top of the list, one after another. They stop at the last repair that
 * helps, if any does.
 */
const repairsInTurn = (drill: Drill, variant: number): DrillMove[] => {
  const { takeoverMs, scenario } = drill;
  let free = takeoverMs;
  const moves = requestsOf(drill)
    .map(({ id, takes }) => ({ at: (free += takes) - takes, repair: id }))
    .filter(({ at }) => at < scenario.untilMs);
  const { repaired } = playMoves(drill, variant, moves, []).run;
  return moves.slice(0, moves.findLastIndex((_, index) => repaired.get(index)) + 1 || undefined);
};

const objectsOf = ({ heals }: DrillRepair): unknown[] =>
  faultFields(heals.fault).flatMap(([name, field]) => (isTarget(field) ? Reflect.get(heals, name) : []));

/**
 * Returns the moves of a learner who finds the affected object, and then guesses by requesting every listed repair for
 * it.
 */
const repairsOfTroubled = (drill: Drill, variant: number): DrillMove[] => {
  const listed = drill.repairs.filter(({ of }) => !of);
  const { solution } = drill.variants[variant];
  const troubled = new Set(
    listed
      .filter(({ id }) => solution.some((move) => 'repair' in move && move.repair === id))
      .flatMap(objectsOf),
  );
  const tried = listed.filter((one) => objectsOf(one).some((name) => troubled.has(name)));
  // If those repairs are all of one kind, finding the object is the whole task, so requesting them is no guess.
  const isGuess = new Set(tried.map(({ heals }) => heals.fault)).size > 1 && tried.length < listed.length;
  return isGuess ? tried.map(({ id }) => ({ at: drill.takeoverMs, repair: id })) : [];
};

/**
 * Returns moves that reset every virtual machine. Returns none if the solution resets as many, since that is then no
 * guess.
 */
const resetsOfAll = ({ scenario, variants, takeoverMs }: Drill, variant: number): DrillMove[] => {
  const needed = variants[variant].solution.filter((move) => 'do' in move && move.do === 'resetVm').length;
  const vms = scenario.vms.slice(0, MAX_TRIED);
  return vms.length > Math.max(1, needed)
    ? vms.map(({ name }) => ({ at: takeoverMs, do: 'resetVm', vm: name }))
    : [];
};

const carelessWays = (drill: Drill, variant: number): { way: string; moves: DrillMove[] }[] => {
  const { questions, takeoverMs } = drill;
  const repairs = requestsOf(drill);
  const atOnce = repairs.map(({ id }) => ({ at: takeoverMs, repair: id }));
  return [
    ...(questions.length > 0 ? [{ way: 'Choosing each first answer', moves: [] }] : []),
    ...(repairs.length > 0
      ? [{ way: 'Requesting each repair in turn', moves: repairsInTurn(drill, variant) }]
      : []),
    ...(repairs.length > 1 ? [{ way: 'Requesting all repairs at once', moves: atOnce }] : []),
    ...[
      { way: 'Requesting all repairs of the affected object', moves: repairsOfTroubled(drill, variant) },
      {
        way: 'Resetting every virtual machine',
        moves: repairs.length > 0 ? resetsOfAll(drill, variant) : [],
      },
    ].filter(({ moves }) => moves.length > 0),
  ];
};

/**
 * Plays and scores each careless attempt. Each picks the answers that are shown first in the first attempt with this
 * variant.
 */
const carelessIn = (
  drill: Drill,
  variant: number,
  verdictFor: typeof drillVerdictOf,
): TryOutResult['careless'] => {
  const answers = drill.questions.map((question) => answersInOrder(question, variant)[0].answer);
  return carelessWays(drill, variant).map(({ way, moves }) => ({
    way,
    verdict: verdictFor(drill, playMoves(drill, variant, moves, answers)),
  }));
};

export const tryOut = (drill: Drill, verdictFor = drillVerdictOf): TryOutResult[] =>
  drill.variants.map(({ alternatives = [], answers }, variant) => ({
    variant,
    solution: verdictFor(drill, playSolution(drill, variant)),
    idle: verdictFor(drill, playMoves(drill, variant, [], [])),
    alternatives: alternatives.map(({ solution }) =>
      verdictFor(drill, playMoves(drill, variant, solution, answers)),
    ),
    careless: carelessIn(drill, variant, verdictFor),
  }));
