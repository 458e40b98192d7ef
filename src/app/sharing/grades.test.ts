/** Plays sessions against scorm-again, and compares the platform's grades with a model that knows only what learners did. */
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Mark } from '../../learn/model/agenda.ts';
import { sampleSize } from '../../testing/sample-size.ts';
import type { OpenItem } from '../../learn/pages/agenda/agenda-store.ts';
import { finished, newBrowser, newTracks, openPage, platformFor, type Fate } from './testing/platform.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const LESSON = 'why-quorum';
const PACKAGES = [['a', 'b'], ['a'], ['a', 'edited-b'], [LESSON, 'a'], [LESSON]];

/** A lesson has 1 point if it was watched, and 2 if it was completed. */
type Points = Record<string, number>;
type Grade = { status: 'incomplete' | 'completed' | 'passed'; score: number };
/** `life` stands for the attempt, once the platform has heard of a session of it. */
type Earned = { points: Points; grade: Grade; life?: object };

const NOTHING: Earned = { points: {}, grade: { status: 'incomplete', score: 0 } };

const worth = ({ status, score }: Grade) =>
  ({ incomplete: 0, completed: 1_000, passed: 2_000 + score })[status];
const withPassOf = (other: Grade, grade: Grade) =>
  worth(other) >= Math.max(worth(grade), 1) ? other : grade;

/** A new best result grades the attempt by the present package. Nothing else does, and no pass is lowered. */
const withPoints = (earned: Earned, added: Points, items: string[]): Earned => {
  const better = Object.entries(added).filter(([item, value]) => value > (earned.points[item] ?? -1));
  if (better.length === 0) return earned;
  const points = { ...earned.points, ...Object.fromEntries(better) };
  const drills = items.filter((item) => item !== LESSON);
  const isDone = items.every((item) => points[item] >= (item === LESSON ? 2 : 70));
  const total = drills.reduce((sum, item) => sum + (points[item] ?? 0), 0);
  const grade: Grade = {
    status: isDone ? (drills.length > 0 ? 'passed' : 'completed') : 'incomplete',
    score: drills.some((item) => item in points) ? Math.round(total / drills.length) : earned.grade.score,
  };
  return { ...earned, points, grade: withPassOf(earned.grade, grade) };
};

const oneOf = <const T>(...weighted: [number, T][]) =>
  fc.constantFrom(...weighted.flatMap(([weight, value]) => Array<T>(weight).fill(value)));

const fate = oneOf<Fate>([4, 'stored'], [2, 'request lost'], [1, 'reply lost']);

const visits = fc.record({
  learner: oneOf([3, 'ada'], [1, 'bob']),
  course: oneOf([4, 0], [1, 1]),
  computer: oneOf([4, 0], [1, 1]),
  before: oneOf(
    [7, 'nothing'],
    [2, 'new attempt'],
    [3, 'replace'],
    [1, 'clear local storage'],
    [1, 'clear all'],
  ),
  nextPackage: fc.nat(PACKAGES.length - 1),
  launch: oneOf([7, {}], [1, { mode: 'review' }], [1, { mode: 'browse' }], [1, { credit: 'no-credit' }]),
  steps: fc.array(
    fc.record({
      kind: oneOf([5, 'earn'], [1, 'begin'], [1, 'finish'], [2, 'wait']),
      item: fc.nat(1),
      score: fc.constantFrom(0, 40, 69, 70, 85, 100),
    }),
    { maxLength: 5 },
  ),
  fates: fc.oneof(fc.constant<Fate[]>([]), fc.array(fate, { maxLength: 8 })),
});
type Visit = typeof visits extends fc.Arbitrary<infer T> ? T : never;

const newComputer = () => ({
  browser: newBrowser(),
  /** What the browser may still deliver, by the life of an attempt. */
  earned: new Map<object, Earned>(),
  /** The lesson or drill that a page shows again, by learner and package. */
  open: new Map<string, { shown: OpenItem; life: object | undefined }>(),
  turns: 0,
});

const newWorld = (sendsChanges: boolean) => ({
  sendsChanges,
  packages: [0, 0],
  computers: [newComputer(), newComputer()],
  attempts: new Map<string, { tracks: ReturnType<typeof newTracks>; stored: Earned }>(),
});
type World = ReturnType<typeof newWorld>;

const prepare = (world: World, { learner, course, computer, before, nextPackage }: Visit) => {
  const key = `${learner} ${course}`;
  if (before === 'new attempt' || !world.attempts.has(key))
    world.attempts.set(key, { tracks: newTracks(), stored: NOTHING });
  if (before === 'replace') world.packages[course] = nextPackage;
  if (before === 'clear all') world.computers[computer] = newComputer();
  if (before === 'clear local storage') {
    world.computers[computer].browser.local.clear();
    world.computers[computer].turns = 0;
  }
  return {
    attempt: world.attempts.get(key)!,
    at: world.computers[computer],
    items: PACKAGES[world.packages[course]],
  };
};

const gradeIn = ({ status, score }: ReturnType<typeof newTracks>) => ({
  status: ['not attempted', 'browsed'].includes(status) ? 'incomplete' : status,
  score: Math.round(Number(score)),
});

const markOf = (item: string, score: number): [Mark, number] => {
  if (item !== LESSON) return [score, score];
  return score >= 69 ? ['completed', 2] : ['watched', 1];
};

/** Opens the package, and returns the page with the model of its session. `seen` collects the rare cases. */
const launch = async (world: World, visit: Visit, seen: Set<string>) => {
  const { attempt, at, items } = prepare(world, visit);
  const isGraded = Object.keys(visit.launch).length === 0;
  const fates = [...visit.fates];
  const commits: Fate[] = [];
  const fateOfCommit = () => commits[commits.push(fates.shift() ?? 'stored') - 1];
  const session = { ...visit.launch, learner: visit.learner, sendsChanges: world.sendsChanges, fateOfCommit };
  const page = await openPage(at.browser, { items, platform: platformFor(attempt.tracks, session) });

  const life = isGraded ? (attempt.stored.life ?? {}) : undefined;
  const kept = (life && at.earned.get(life)) ?? NOTHING;
  let confirmed = attempt.stored;
  let earned: Earned = {
    ...confirmed,
    ...(life && { life }),
    grade: withPassOf(kept.grade, confirmed.grade),
  };
  earned = withPoints(earned, kept.points, items);
  if (earned.points !== confirmed.points) seen.add('delivered in a later session');
  if (earned.grade.status === 'passed' && !items.every((item) => item in earned.points))
    seen.add('pass of a replaced package');

  const check = () => {
    const made = commits.splice(0);
    // A retry that breaks off halfway leaves what the platform last confirmed.
    if (made.some((one) => one !== 'request lost'))
      attempt.stored = made.at(-1) === 'request lost' ? confirmed : earned;
    if (made.at(-1) === 'stored') confirmed = earned;
    if (made.length > 1 && made.at(-1) === 'stored') seen.add('retry');
    if (life) at.earned.set(life, earned);
    for (const { tracks, stored } of world.attempts.values()) expect(gradeIn(tracks)).toEqual(stored.grade);
    const { reported } = page.says();
    expect(reported !== undefined).toBe(isGraded && confirmed === earned);
    if (reported) expect({ status: reported.status, score: reported.score ?? 0 }).toEqual(earned.grade);
    if (reported) expect(gradeIn(attempt.tracks)).toEqual(earned.grade);
  };
  const credit = (points: Points) => void (earned = withPoints(earned, points, items));
  return { page, at, items, life, check, credit };
};

const play = async (world: World, visit: Visit, seen: Set<string>) => {
  const { page, at, items, life, check, credit } = await launch(world, visit, seen);
  check();

  const folder = `${visit.learner} ${items.join()}`;
  const show = (shown: OpenItem, begunIn: object | undefined) => {
    at.open.set(folder, { shown, life: begunIn });
    page.followOpenItem(shown);
  };
  const left = at.open.get(folder);
  if (left) page.followOpenItem(left.shown);
  if (left?.shown.result && life && left.life !== life) seen.add('debrief of another attempt');
  check();

  for (const { kind, item: place, score } of visit.steps) {
    if (kind === 'wait') vi.advanceTimersByTime(10_000);
    if (kind === 'earn' || kind === 'begin') {
      const begun = { item: items[place % items.length], turn: (at.turns += 1) };
      show({ ...begun, isAtStart: true }, life);
      show({ ...begun, isAtStart: false }, life);
    }
    const open = at.open.get(folder);
    if ((kind === 'earn' || kind === 'finish') && open && !open.shown.result) {
      const { item, turn } = open.shown;
      const [mark, points] = markOf(item, score);
      show(finished(item, mark, turn), open.life);
      if (life && open.life === life) credit({ [item]: points });
    }
    check();
  }
  vi.clearAllTimers();
  await page.close();
};

it('given any sessions, then the grade on the platform is what that learner earned in that attempt, and Reported is true', async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(
      fc.boolean(),
      fc.array(visits, { minLength: 6, maxLength: 10 }),
      async (sendsChanges, all) => {
        const world = newWorld(sendsChanges);
        for (const visit of all) await play(world, visit, seen);
      },
    ),
    { numRuns: sampleSize(50, 400) },
  );
  expect([...seen].toSorted()).toEqual([
    'debrief of another attempt',
    'delivered in a later session',
    'pass of a replaced package',
    'retry',
  ]);
});
