/** Single sessions on a learning platform. `grades.test.ts` plays random ones. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { MAX_ITEMS } from '../model/result.ts';
import {
  finished,
  newBrowser,
  newTracks,
  openPage,
  platformFor,
  type Session,
  type Tracks,
} from '../../app/sharing/testing/platform.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const LESSON = 'why-quorum';

const visit = (tracks: Tracks, items: string[], session: Session = {}, browser = newBrowser()) =>
  openPage(browser, { items, platform: platformFor(tracks, session) });

const gradeIn = ({ status, score }: Tracks) => [status, score];

it('given a weak drill, then the attempt stays open whatever the average, until that drill is passed', async () => {
  const tracks = newTracks();
  const { earn } = await visit(tracks, [LESSON, 'a', 'b']);
  expect(gradeIn(tracks)).toEqual(['incomplete', '']);
  earn('a', 100);
  earn('b', 60);
  earn(LESSON, 'completed');
  expect(gradeIn(tracks)).toEqual(['incomplete', '80']);
  earn('b', 70);
  expect(gradeIn(tracks)).toEqual(['passed', '85']);
});

it('given the longest agenda, replaced twice, then another browser resumes all of it, even in another order', async () => {
  const tracks = newTracks();
  const drillsOf = (letter: string) =>
    Array.from({ length: MAX_ITEMS }, (_, i) => String(i).padEnd(80, letter));
  const marksOf = (drills: string[]) =>
    Object.fromEntries(drills.map((id, i) => [id, i % 9 ? 100 : i % 100]));
  for (const drills of ['y', 'z', 'x'].map(drillsOf)) {
    const { changeAgenda, chosenAgenda, says, close } = await visit(tracks, drills);
    changeAgenda(chosenAgenda()!.id, { marks: marksOf(drills) });
    expect(says().trouble).toBeUndefined();
    await close();
  }
  const { chosenAgenda } = await visit(tracks, drillsOf('x').toReversed());
  expect(chosenAgenda()!.marks).toEqual(marksOf(drillsOf('x')));
});

it('given a package that lost its one open drill, then opening changes nothing, and the learner can report the pass', async () => {
  const [tracks, browser] = [newTracks(), newBrowser()];
  const first = await visit(tracks, ['a', 'b'], {}, browser);
  first.earn('a', 90);
  await first.close();
  browser.local.clear();

  const { says, chosenAgenda } = await visit(tracks, ['a'], {}, browser);
  expect([gradeIn(tracks), says().reported?.status]).toEqual([['incomplete', '45'], 'incomplete']);
  expect(chosenAgenda()!.attempts).toMatchObject([{ item: 'a', score: 90 }]);
  says().reportPass!();
  expect([gradeIn(tracks), says().reportPass]).toEqual([['passed', '90'], undefined]);
});

it('given a review of a passed attempt, then Hand in still has its attempts', async () => {
  const [tracks, browser] = [newTracks(), newBrowser()];
  const first = await visit(tracks, ['a'], {}, browser);
  first.earn('a', 90);
  await first.close();

  const { says, chosenAgenda } = await visit(tracks, ['a'], { mode: 'review' }, browser);
  expect(says()).toEqual({ isPractice: true });
  expect(chosenAgenda()).toMatchObject({ marks: { a: 90 }, attempts: [{ score: 90 }] });
});

it('given a new attempt with the suspend data of the one before, then none of it counts', async () => {
  const tracks = newTracks();
  (await visit(tracks, ['a'])).earn('a', 90);
  const next = { ...newTracks(), suspendData: tracks.suspendData };
  const { chosenAgenda } = await visit(next, ['a']);
  expect([gradeIn(next), chosenAgenda()!.marks]).toEqual([['incomplete', ''], {}]);
});

it('given a lost commit that Moodle counts as sent, when only the frame is reloaded, then the result still arrives', async () => {
  const [tracks, browser] = [newTracks(), newBrowser()];
  let isDown = false;
  const platform = platformFor(tracks, {
    sendsChanges: true,
    fateOfCommit: () => (isDown ? 'request lost' : 'stored'),
  });
  const first = await openPage(browser, { items: ['a'], platform });
  isDown = true;
  first.earn('a', 90);
  expect(first.says()).toEqual({ trouble: 'refused' });
  await first.close();

  isDown = false;
  const { says } = await openPage(browser, { items: ['a'], platform });
  expect([gradeIn(tracks), says().reported?.status]).toEqual([['passed', '90'], 'passed']);
});

/** As earlier versions wrote it for 85 points in empty-a-host, 40 in build-a-cluster, and why-quorum completed. */
const EARLIER_DATA = '1tpb908=85;183vo6k=40;6bda6m=c';
const EARLIER_ITEMS = ['empty-a-host', 'build-a-cluster', LESSON];

it('given the suspend data and local storage of an earlier version, then all of it is resumed, and the grade is unchanged', async () => {
  const tracks = { status: 'failed', score: '63', suspendData: EARLIER_DATA, exit: 'suspend' };
  const browser = newBrowser();
  await (await visit(newTracks(), EARLIER_ITEMS, { mode: 'browse' })).close();
  const attempts = [finished('empty-a-host', 85).result!.attempt];
  const agenda = { title: 'Monday', items: EARLIER_ITEMS, attempts, resumed: { 'build-a-cluster': 40 } };
  const progress = { format: 'failover-lab-progress/1', lessons: [LESSON], drills: {}, agenda };
  browser.local.set(`failover-lab progress ${new URL(document.baseURI).pathname}`, JSON.stringify(progress));

  const { chosenAgenda, followOpenItem } = await visit(tracks, EARLIER_ITEMS, {}, browser);
  expect(gradeIn(tracks)).toEqual(['failed', '63']);
  expect(tracks.suspendData).toContain(EARLIER_DATA);
  expect(chosenAgenda()).toMatchObject({
    marks: { 'empty-a-host': 85, 'build-a-cluster': 40, [LESSON]: 'completed' },
    attempts,
  });

  // The drill that was in progress still counts.
  followOpenItem({ item: 'build-a-cluster', turn: 1, isAtStart: false });
  followOpenItem(finished('build-a-cluster', 75, 1));
  expect(gradeIn(tracks)).toEqual(['passed', '80']);
});
