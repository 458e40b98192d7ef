/** Several learners at one computer, without a learning platform. */
import { afterEach, expect, it, vi } from 'vitest';
import { HeldWrites } from '../../../lib/browser/held-writes.ts';
import { finished, newBrowser, openPage } from '../../../app/sharing/testing/platform.ts';

afterEach(() => vi.unstubAllGlobals());

const LESSON = 'why-quorum';
const items = [LESSON, 'a'];

const afterAda = async () => {
  const [browser, tab] = [newBrowser(), new Map<string, string>()];
  const ada = await openPage(browser, { items, tab });
  ada.beginAgenda('Ada', ada.course);
  ada.earn(LESSON, 'completed');
  for (const score of [20, 60, 90, 40]) ada.earn('a', score);
  ada.earn('not-on-the-agenda', 100);
  await ada.close();
  return { browser, tab, ofAda: ada.chosenAgenda()! };
};

it('given four attempts at a drill and one at another, when the page is reloaded without local storage, then the first and the best are kept', async () => {
  const { browser, tab } = await afterAda();
  browser.local.clear();
  const { learner, marks, attempts } = (await openPage(browser, { items, tab })).chosenAgenda()!;
  expect([learner, marks]).toEqual(['Ada', { [LESSON]: 'completed', a: 90 }]);
  expect(attempts).toMatchObject([
    { score: 20, attempts: 1 },
    { score: 90, attempts: 3 },
  ]);
});

it.each(['Bob', 'Ada'])(
  'given the next learner is %s, then that one inherits nothing and destroys nothing',
  async (name) => {
    const { browser, ofAda } = await afterAda();
    const next = await openPage(browser, { items });
    expect([next.mustAskForLearner(next.useAgendas.getState()), next.chosenAgenda()]).toEqual([
      true,
      undefined,
    ]);
    next.beginAgenda(name, next.course);
    // Ada has left a debrief open.
    next.followOpenItem(finished('a', 90, 4));
    expect([next.chosenAgenda()!.marks, next.chosenAgenda()!.attempts]).toEqual([{}, []]);
    expect(next.chosenAgenda()!.learnerId === ofAda.learnerId).toBe(name !== 'Ada');
    next.earn('a', 100);
    expect(next.chosenAgenda()!.attempts).toMatchObject([{ score: 100, attempts: 1 }]);
    await next.removeChosenAgenda();

    expect((await openPage(browser, { items })).useAgendas.getState().agendas).toEqual([ofAda]);
  },
);

it('given a drill in progress, when its learner continues in a new window, then it counts', async () => {
  const { browser, tab, ofAda } = await afterAda();
  const first = await openPage(browser, { items, tab });
  first.followOpenItem({ item: 'a', turn: 9, isAtStart: true });
  await first.close();

  const later = await openPage(browser, { items });
  later.chooseAgenda(ofAda.id);
  later.followOpenItem(finished('a', 100, 9));
  expect(later.chosenAgenda()!.marks).toMatchObject({ a: 100 });
});

it("given Ada's unfinished drill, when Bob takes the same drill meanwhile, then hers is not his, and still counts for her", async () => {
  const { browser, tab, ofAda } = await afterAda();
  const page = await openPage(browser, { items, tab });
  const hers = { item: 'a', turn: 9 };
  const isOfAnother = () => page.isOfAnotherLearner(page.useAgendas.getState(), hers);
  page.followOpenItem({ ...hers, isAtStart: true });
  page.beginAgenda('Bob', page.course);
  page.earn('a', 70);
  expect(isOfAnother()).toBe(true);

  page.chooseAgenda(ofAda.id);
  expect(isOfAnother()).toBe(false);
  page.followOpenItem({ ...hers, isAtStart: false });
  page.followOpenItem(finished('a', 100, hers.turn));
  expect(page.chosenAgenda()!.attempts.at(-1)).toMatchObject({ score: 100, attempts: 5 });
});

it('given a drill that Ada left at its briefing, when Bob begins it, then it is his', async () => {
  const { browser, tab } = await afterAda();
  const page = await openPage(browser, { items, tab });
  const open = { item: 'a', turn: 9, isAtStart: true };
  page.followOpenItem(open);
  page.beginAgenda('Bob', page.course);
  page.followOpenItem(open);
  expect(page.isOfAnotherLearner(page.useAgendas.getState(), open)).toBe(false);
});

it('given two windows of one learner, when each records a result, then both are kept', async () => {
  const [browser, page] = [newBrowser(), { items: ['b', 'c'], tab: new Map<string, string>() }];
  const one = await openPage(browser, page);
  one.beginAgenda('Ada', one.course);
  await one.close();
  const other = await openPage(browser, page);
  await other.close();
  one.earn('b', 70);
  await one.close();
  other.earn('c', 80);
  await other.close();
  expect((await openPage(browser, page)).chosenAgenda()!.marks).toEqual({ b: 70, c: 80 });
});

it('given a local file that holds real names back, then an attempt is stored only after consent', async () => {
  const { browser, tab } = await afterAda();
  const page = await openPage(browser, { items, tab });
  await page.close();
  const writes = new HeldWrites(() => {});
  vi.stubGlobal('heldWrites', writes);
  const { readAgendas } = await import('./agenda-database.ts');
  const storedScores = async () => (await readAgendas()).agendas[0].attempts.map(({ score }) => score);
  writes.holdAll();
  page.earn('a', 100);
  await page.close();
  expect([page.chosenAgenda()!.marks?.a, await storedScores()]).toEqual([100, [20, 90]]);
  await writes.agree();
  expect(await storedScores()).toEqual([20, 100]);
});

it('given the agenda of an earlier version, then it leaves local storage only once IndexedDB has all of it', async () => {
  const browser = newBrowser();
  await (await openPage(browser, { items })).close();
  const key = `failover-lab progress ${new URL(document.baseURI).pathname}`;
  const attempts = [30, 80].map((score, i) => ({ ...finished('a', score).result!.attempt, attempts: i + 1 }));
  const progress = {
    format: 'failover-lab-progress/1',
    lessons: [LESSON],
    drills: { a: 80 },
    watched: ['the-witness'],
  };
  browser.local.set(key, JSON.stringify({ ...progress, agenda: { title: 'Friday', items, attempts } }));
  const marks = { a: 80, [LESSON]: 'completed', 'the-witness': 'watched' };
  const whole = [{ title: 'Friday', items, attempts, marks, starts: { a: 2 } }];

  const blocked = await openPage({ ...browser, databases: undefined as never }, { items });
  await blocked.close();
  (await import('../../views/progress-store.ts')).recordScore('a', 10);
  expect(blocked.useAgendas.getState()).toMatchObject({ agendas: whole, isStored: false });

  await (await openPage(browser, { items })).close();
  expect(JSON.parse(browser.local.get(key)!)).toEqual(progress);
  expect((await openPage(browser, { items })).useAgendas.getState().agendas).toMatchObject(whole);
});
