import { describe, expect, it } from 'vitest';
import { gridOf } from './class-grid.ts';
import { readinessOf } from './readiness.ts';
import { DEFAULT_RULE, isReadyRule, MIN_SCORES, ruleKeyOf, ruleText, type ReadyRule } from './ready-rule.ts';
import type { HandedItem, LessonState, ResultCheck, ResultRow, SavedHandIn } from './result.ts';

const FIRE: HandedItem = { kind: 'drill', title: 'Fire', identity: 'ours' };
const HOST: HandedItem = { kind: 'drill', title: 'Host', identity: 'host' };
const LESSON: HandedItem = { kind: 'lesson', title: 'Quorum' };

type AttemptInput = Partial<{
  score: number;
  passed: boolean;
  outcome: ResultCheck['outcome'];
  attempts: number;
  sameAs: string[];
  learner: string;
  drill: object;
}>;

/** The file always claims 100 points, and every check but that of a missing drill has a replay. */
const attempt = (given: AttemptInput = {}, { title, identity } = FIRE) => {
  const { score = 100, passed = score >= 70, outcome = 'verified', sameAs = [], ...result } = given;
  return {
    result: {
      learner: 'Ada',
      score: 100,
      attempts: 1,
      ...result,
      drill: { title, identity, ...given.drill },
    },
    check: { outcome, played: outcome === 'waiting' ? null : { score, passed } },
    sameAs,
  } as ResultRow;
};

const handIn = (items: HandedItem[], more: Partial<SavedHandIn> = {}): SavedHandIn => ({
  id: 1,
  learner: 'Ada',
  items,
  ...more,
});

const judged = (results: ResultRow[], handIns: SavedHandIn[], rule = DEFAULT_RULE) =>
  gridOf(results, handIns).learners.map((learner) => readinessOf(learner, rule));

const RULES: ReadyRule[] = MIN_SCORES.flatMap((minScore) =>
  (['best', 'first'] as const).flatMap((which) =>
    (['completed', 'watched'] as const).flatMap((lessons) =>
      [false, true].flatMap((countsSame) =>
        [[], [FIRE], [LESSON], [FIRE, LESSON]].map((items) => ({
          minScore,
          attempt: which,
          lessons,
          countsSame,
          leftOut: items.map(ruleKeyOf),
        })),
      ),
    ),
  ),
);

const never = () => false;
const isBest = (rule: ReadyRule) => rule.attempt === 'best';

/** Each kind of cell, and the rules under which it is enough. */
const DRILL_CELLS: [string, ResultRow[], (rule: ReadyRule) => boolean][] = [
  ['no attempt', [], never],
  ['100 points', [attempt()], () => true],
  ['70 points', [attempt({ score: 70 })], ({ minScore }) => minScore === 70],
  ['89 points', [attempt({ score: 89 })], ({ minScore }) => minScore <= 85],
  ['69 points', [attempt({ score: 69 })], never],
  ['a failed attempt with high points', [attempt({ passed: false })], never],
  ['a failed check', [attempt({ outcome: 'failed' })], never],
  ['a missing drill', [attempt({ outcome: 'waiting' })], never],
  ['an old score', [attempt({ outcome: 'recorded' })], never],
  ['a pass on another datacenter', [attempt({ drill: { identity: 'theirs' } })], never],
  [
    'a failure here and a pass elsewhere',
    [attempt({ score: 0 }), attempt({ drill: { identity: 'x' } })],
    never,
  ],
  ["another learner's pass", [attempt({ learner: 'Bob' })], never],
  ['copied steps', [attempt({ sameAs: ['Bob'] })], ({ countsSame }) => countsSame],
  ['a failure, then a pass', [attempt({ score: 60 }), attempt({ attempts: 2 })], isBest],
  ['a pass, then a failure', [attempt(), attempt({ score: 0, attempts: 2 })], () => true],
  ['a pass after an abandoned attempt', [attempt({ attempts: 2 })], isBest],
  ['a pass without a number', [attempt({ attempts: undefined as never })], isBest],
  ['first attempts in two browsers', [attempt(), attempt({ score: 0 })], isBest],
  ['a failed check, then a pass', [attempt({ outcome: 'failed' }), attempt({ attempts: 2 })], isBest],
  [
    'a failure, then an old score',
    [attempt({ score: 0 }), attempt({ outcome: 'recorded', attempts: 2 })],
    never,
  ],
  [
    'own 80 points, then copied steps',
    [attempt({ score: 80 }), attempt({ attempts: 2, sameAs: ['Bob'] })],
    (rule) => rule.minScore <= 80 || (rule.countsSame && isBest(rule)),
  ],
];

const LESSON_CELLS: [LessonState | undefined, (rule: ReadyRule) => boolean][] = [
  [undefined, never],
  ['watched', ({ lessons }) => lessons === 'watched'],
  ['completed', () => true],
];

it.each(DRILL_CELLS)(
  'given %s, then every rule and state of a lesson gives the verdict and names what is missing',
  (cell, attempts, isEnough) => {
    for (const rule of RULES)
      for (const [done, isLessonEnough] of LESSON_CELLS) {
        const items = [FIRE, { ...LESSON, ...(done && { done }) }, HOST];
        const [{ verdict, missing }] = judged([attempt({}, HOST), ...attempts], [handIn(items)], rule);
        const expected = [...(isEnough(rule) ? [] : [FIRE]), ...(isLessonEnough(rule) ? [] : [LESSON])]
          .filter((item) => !rule.leftOut.includes(ruleKeyOf(item)))
          .map(({ title }) => title);
        const isUnknown = cell === 'a missing drill' && String(expected) === FIRE.title;
        expect([rule, done, verdict, missing.map((text) => text.split(':')[0])]).toEqual([
          rule,
          done,
          isUnknown ? 'unjudged' : expected.length > 0 ? 'notReady' : 'ready',
          expected,
        ]);
      }
  },
);

it.each<[AttemptInput, Partial<ReadyRule>, string]>([
  [{ score: 60 }, {}, 'Not passed'],
  [{ score: 84 }, { minScore: 90, attempt: 'first' }, '84 of 90 required points in the first attempt'],
  [{ attempts: 3 }, { attempt: 'first' }, 'The first attempt was not finished, or not handed in'],
  [{ outcome: 'waiting' }, {}, 'Not verified. Add the file of the agenda or the drill'],
  [{ sameAs: ['Bob'] }, {}, 'The same steps as Bob'],
  [{ drill: { identity: 'x' } }, {}, 'Taken only for another agenda or datacenter'],
])('given an attempt with %j and the rule %j, then the reason is "%s"', (given, rule, reason) => {
  const [{ missing }] = judged([attempt(given)], [handIn([FIRE])], { ...DEFAULT_RULE, ...rule });
  expect(missing).toEqual([`Fire: ${reason}`]);
});

describe('whose agenda counts', () => {
  const verdicts = (...given: Parameters<typeof judged>) => judged(...given).map(({ verdict }) => verdict);
  const on = (day: number, agenda: string) => ({ agenda, savedAt: `2026-03-0${day}T10:00:00Z` });

  it('given two learners with different agendas, then each is judged by their own', () => {
    const results = [attempt(), attempt({ learner: 'Bob' })];
    expect(verdicts(results, [handIn([FIRE]), handIn([FIRE, HOST], { learner: 'Bob' })])).toEqual([
      'ready',
      'notReady',
    ]);
  });

  it('given an agenda that was changed, then the later file counts, in whichever order they are added', () => {
    const shortened = [handIn([FIRE, HOST], on(1, 'Week')), handIn([FIRE], on(2, 'Week'))];
    const extended = [handIn([FIRE], on(1, 'Week')), handIn([FIRE, HOST], on(2, 'Week'))];
    expect(
      [shortened, shortened.toReversed(), extended, extended.toReversed()].flatMap((files) =>
        verdicts([attempt()], files),
      ),
    ).toEqual(['ready', 'ready', 'notReady', 'notReady']);
  });

  it('given a learner with two agendas, then a finished one does not hide the other', () => {
    expect(verdicts([attempt()], [handIn([HOST], on(1, 'Week')), handIn([FIRE], on(2, 'Day'))])).toEqual([
      'notReady',
    ]);
  });

  it('given an earlier file without identities, then a drill counts by its title, but no night does', () => {
    const earlier = [handIn([{ kind: 'drill', title: FIRE.title }])];
    expect(
      [attempt(), attempt({ drill: { datacenter: {} } })].flatMap((one) => verdicts([one], earlier)),
    ).toEqual(['ready', 'notReady']);
  });

  it('given a drill that comes with the app, then one of the same title from outside the agenda does not count', () => {
    const items: HandedItem[] = [{ kind: 'drill', title: FIRE.title }];
    expect(
      [['ours'], ['bundled'], []].flatMap((attempted) =>
        verdicts([attempt()], [handIn(items, { attempted })]),
      ),
    ).toEqual(['ready', 'notReady', 'notReady']);
  });

  it('given no agenda, an empty one, only lessons, or no drill that counts, then nobody is judged', () => {
    expect([
      ...verdicts([attempt()], []),
      ...verdicts([attempt()], [handIn([])]),
      ...verdicts([attempt()], [handIn([{ ...LESSON, done: 'completed' }])]),
      ...verdicts([attempt()], [handIn([FIRE])], { ...DEFAULT_RULE, leftOut: [ruleKeyOf(FIRE)] }),
    ]).toEqual(['unjudged', 'unjudged', 'unjudged', 'unjudged']);
  });
});

it('given a rule as a browser stores it, then it reads as it was set, and a damaged one is refused', () => {
  const stored = JSON.parse(
    '{"leftOut":[1765767422],"minScore":90,"attempt":"first","lessons":"watched","countsSame":true}',
  ) as ReadyRule;
  expect(ruleText(stored, [FIRE, HOST])).toBe(
    `Every drill of the learner's agenda is passed with 90 points or more in the first attempt, and every lesson is done or watched. An attempt with another learner's steps counts too. Not counted: "Fire".`,
  );
  expect([stored, { ...stored, minScore: 0 }, null].map(isReadyRule)).toEqual([true, false, false]);
});
