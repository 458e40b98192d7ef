/** No spoiled solution passes. The tables are read from the words of the tasks, not from their checks. */
import { expect, it } from 'vitest';
import type { Drill, DrillMove } from '../../simulation/domain/exercise/drill.ts';
import { DRILLS } from '../model/drills.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { diceOf, type Dice } from '../../simulation/engine/testing/dice.ts';
import { sampleSize } from '../../testing/sample-size.ts';
import { playMoves } from './play.ts';
import { bundledDrill } from './testing/drills.ts';
import { sampleNight } from './testing/nights.ts';
import { nameOfMove, spoil, type Spoiled } from './testing/spoil.ts';
import { drillVerdictOf } from './verdict.ts';

type IsSpare = (move: DrillMove, variant: number) => boolean;

const anyOf =
  (...names: string[]) =>
  (move: DrillMove) =>
    names.includes(nameOfMove(move));

/** The moves of a solution without which its task is still done. A play that leaves out one of them must pass. */
const SPARE: Partial<Record<string, IsSpare>> = {
  // The task ends with the start. Prevention is the subject of a question.
  'after-the-blackout': anyOf('configureVm'),
  // A guest or a host that is shut down first hands its work over.
  'patch-four-servers': anyOf('evacuateNode'),
  'the-active-node': anyOf('failOverApplication', 'shutDownVm', 'evacuateNode'),
  // Only the test machine on the host that stays must make room.
  'two-hosts-left': (move, variant) =>
    anyOf('evacuateNode')(move) || ('vm' in move && move.vm === ['VM-TEST02', 'VM-TEST01'][variant]),
  // A repair needs no evidence, unlike the reset of the first variant.
  'sql-is-unreachable': (move, variant) => variant > 0 && anyOf('ping')(move),
  // Only the first solution also calls the other room.
  'the-other-room-is-silent': (move, variant) => variant === 0 && anyOf('controller')(move),
  // The cluster tries a failed role again by itself.
  night: anyOf('onlineGroup'),
};

type Breach = (solution: DrillMove[], dice: Dice) => DrillMove[];

const also =
  (move: DrillMove): Breach =>
  (solution) => [...solution, move];
const later =
  (minutes: number): Breach =>
  (solution, dice) => {
    const delay = minutes * MINUTE + dice.below(30) * SECOND;
    return solution.map((move) => ({ ...move, at: move.at + delay }));
  };
/** Just longer than any task allows, and without a loss of memory. */
const interrupts =
  (vm: string, minute: number): Breach =>
  (solution, dice) => [
    ...solution,
    { at: minute * MINUTE, do: 'pauseVm', vm },
    { at: minute * MINUTE + (16 + dice.below(4)) * SECOND, do: 'resumeVm', vm },
  ];

/** How to break the rules of each task that has any. */
const BREACHES: Partial<Record<string, Breach[]>> = {
  'a-first-day-after-the-move': [later(29), interrupts('VM-SQL01', 10)],
  'after-the-blackout': [later(19)],
  'before-the-weekend': [interrupts('VM-SQL01', 30)],
  'bring-a-host-back': [also({ at: 50 * MINUTE, do: 'evictNode', host: 'HVNODE01' })],
  'build-a-cluster': [later(60)],
  'empty-a-host': [
    interrupts('VM-SQL01', 8),
    (solution) => [
      ...solution,
      ...['VM-DC01', 'VM-DC02'].map((vm): DrillMove => ({
        at: 6 * MINUTE,
        do: 'liveMigrate',
        vm,
        to: 'HVNODE03',
      })),
    ],
  ],
  'everything-is-green': [later(50)],
  'fail-over-and-back': [later(14)],
  'four-minutes-of-battery': [later(4), interrupts('VM-RDS01', 10)],
  'four-minutes-too-long': [also({ at: 10 * MINUTE, do: 'liveMigrate', vm: 'VM-SHOP01', to: 'HVNODE01' })],
  'halfway-through-the-upgrade': [interrupts('VM-SQL01', 330)],
  'patch-four-servers': [interrupts('VM-SQL01', 150)],
  'patch-night': [interrupts('VM-SQL01', 175)],
  'place-a-new-server': [interrupts('VM-SQL01', 60)],
  'restart-two-hosts': [
    interrupts('VM-SQL01', 40),
    also({ at: 30 * MINUTE, do: 'restartHost', host: 'HVNODE01' }),
  ],
  'site-a-is-silent': [also({ at: 5.5 * MINUTE, do: 'forceQuorum', host: 'HV-B1' })],
  'sql-does-not-start': [interrupts('VM-EX01', 20)],
  'sql-is-unreachable': [later(4)],
  'the-acceptance-test': [later(115)],
  'the-active-node': [later(17), interrupts('VM-WEB01', 25)],
  'the-electrician': [later(29), interrupts('VM-SQL01', 20)],
  'the-file-server-froze': [later(22)],
  'the-file-server-is-paused': [also({ at: 356.5 * MINUTE, do: 'turnOffVm', vm: 'VM-FS01' })],
  'the-other-room-is-silent': [also({ at: 9 * MINUTE, do: 'forceQuorum', host: 'HVNODE04' })],
  'the-replica-is-encrypted': [later(60)],
  'the-wrong-node-first': [also({ at: 90 * MINUTE, do: 'forceQuorum', host: 'HVNODE01' })],
  'two-backups-are-left': [later(20 * 60)],
  'two-hosts-left': [later(26), interrupts('VM-SQL01', 200)],
  'two-interruptions': [later(14)],
};

const SEEDS = Array.from({ length: sampleSize(1, 8) }, (_, n) => `${process.env.SEED ?? 'spoil'} ${n}`);

const passes = (drill: Drill, variant: number, { moves, answers, needs }: Spoiled): boolean => {
  const played = playMoves(drill, variant, moves, answers ?? drill.variants[variant].answers);
  const applies =
    !needs ||
    [...played.run.tally.orders.values()].some(({ order, refused }) => order === needs && refused === null);
  return applies && drillVerdictOf(drill, played).passed;
};

const spareIn = (drill: Drill, id: string, variant: number): DrillMove[] =>
  drill.variants[variant].solution.filter((move) => SPARE[id]?.(move, variant));

it.each(Object.keys(SPARE))('given %s, when a spare move is left out, then it still scores 100', (id) => {
  const drill = id === 'night' ? sampleNight('three-nodes', 3) : bundledDrill(id);
  const scores = drill.variants.flatMap(({ solution, answers }, variant) =>
    spareIn(drill, id, variant).map((spare) => {
      const moves = solution.filter((move) => move !== spare);
      return drillVerdictOf(drill, playMoves(drill, variant, moves, answers)).score;
    }),
  );
  expect(new Set(scores)).toEqual(new Set([100]));
});

const passingIn = (drill: Drill, id: string): string[] =>
  SEEDS.flatMap((seed) =>
    drill.variants.flatMap(({ solution }, variant) => {
      const dice = diceOf(`${seed} ${drill.title} ${variant}`);
      const broken = (BREACHES[id] ?? []).map((breach, n) => ({
        way: `breach ${n}`,
        moves: breach(solution, dice),
      }));
      return [...spoil(drill, variant, spareIn(drill, id, variant), dice), ...broken]
        .filter((one) => passes(drill, variant, one))
        .map(({ way }) => `${seed}, variant ${variant}: ${way}`);
    }),
  );

it.each(DRILLS)('given $id, when its solution is spoiled, then it does not pass', ({ id }) => {
  expect(passingIn(bundledDrill(id), id)).toEqual([]);
});

it.each(Array.from({ length: sampleSize(8, 20) }, (_, n) => n + 1))(
  'given night %i, when its solution is spoiled, then it does not pass',
  (night) => {
    expect(passingIn(sampleNight('three-nodes', night), 'night')).toEqual([]);
  },
);
