/** Tries a drill out, as its author should: the solution and doing nothing, in each variant. */
import type { Verdict } from '../../domain/learn/attempt.ts';
import type { Drill } from '../../domain/learn/drill.ts';
import { playMoves, playSolution } from './play.ts';
import { verdictOf } from './verdict.ts';

export type Trial = { variant: number; solution: Verdict; idle: Verdict };

export const tryOut = (drill: Drill): Trial[] =>
  drill.variants.map((_, variant) => ({
    variant,
    solution: verdictOf(drill, playSolution(drill, variant)),
    idle: verdictOf(drill, playMoves(drill, variant, [], [])),
  }));
