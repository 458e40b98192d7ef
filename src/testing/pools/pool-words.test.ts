/** A datacenter that has only a pool is never told in the words of an array (R-1515). */
import { expect, it } from 'vitest';
import { problemsOf } from '../../simulation/domain/diagnosis/problems.ts';
import { describeWarnings } from '../../simulation/domain/diagnosis/described-warnings.ts';
import { eventText } from '../../simulation/domain/outages/event-text.ts';
import { refusalText, type RefusalCode } from '../../simulation/domain/refusals.ts';
import { diagnose } from '../../simulation/engine/answers/diagnosis/diagnose.ts';
import { textContextIn } from '../../simulation/engine/answers/diagnosis/text-context.ts';
import { nameIn } from '../../simulation/engine/checks/names.ts';
import { fork, type Engine } from '../../simulation/engine/engine.ts';
import { allEvents } from '../../simulation/engine/kernel/history.ts';
import { diceOf, type Dice } from '../../simulation/engine/testing/dice.ts';
import { ACTION_GENERATORS } from '../../simulation/engine/testing/random-actions.ts';
import { randomRun } from '../../simulation/engine/testing/random-run.ts';
import { consoleTextsOf } from '../sweep/checks/sentences.ts';
import { sampleSize } from '../sample-size.ts';

const OF_ARRAYS = /\bLUNs?\b|\bpaths?\b|reservation|reserved Volume|\barrays?\b/i;

/** Names of jobs, of a fault and of new volumes, which all storage shares; and other meanings of the words. */
const HARMLESS =
  /(Create|Extend|Delete|Present) LUN|LUN filled|LUN[- ][A-Z]+\d|DHCP reservation|(GUID|current|A) path/g;

/** These answer a request for what only an array has, and must name it. */
const ASKED_FOR: readonly RefusalCode[] = [
  'fault-not-of-pool',
  'no-array',
  'not-replicated',
  'move-no-san',
  'not-for-pass-through',
];

/** What is said now, and what every kind of action would be answered. */
const textsAt = (engine: Engine, dice: Dice): string[] => {
  const [diagnosis, words, copy] = [diagnose(engine.world), textContextIn(engine.world), fork(engine)];
  const refusals = Object.values(ACTION_GENERATORS).flatMap((draw) => {
    const order = draw(copy, dice);
    const reply = order && copy.order(order.name, order.args as never);
    return !reply || reply.ok || ASKED_FOR.includes(reply.because) ? [] : Object.values(refusalText(reply));
  });
  return [
    ...problemsOf(diagnosis, words).flatMap(({ reason, next }) => [reason, next]),
    ...describeWarnings(diagnosis.warnings, words).flatMap(({ text, remedy }) => [text, remedy]),
    ...refusals,
  ];
};

it('given random histories of a pool, then no event, diagnosis or refusal has a word of an array', () => {
  const texts = new Set<string>();
  for (let i = 0; i < sampleSize(4, 200); i += 1) {
    const dice = diceOf(`words-${i}/refusals`);
    let last: Engine | undefined;
    const hear = (engine: Engine) => {
      last = engine;
      if (dice.roll() < 0.25) for (const text of textsAt(engine, dice)) texts.add(text);
    };
    randomRun(`words-${i}`, { size: 'pool', hear });
    const { headline, problems, explanations, tiles, plan } = consoleTextsOf(last!);
    const events = allEvents(last!.world.history).map((event) => eventText(event, nameIn(last!.world)));
    for (const text of [headline, problems, explanations, tiles, plan, events].flat()) texts.add(text);
  }
  expect([...texts].filter((text) => OF_ARRAYS.test(text.replace(HARMLESS, '')))).toEqual([]);
  for (const reached of [
    'the volume is detached',
    'its volume was detached',
    'the volume is online in the Storage view',
  ])
    expect([...texts].join()).toContain(reached);
});
