/** A trainer makes a drill on the real worker. */
import { afterEach, expect, it, vi } from 'vitest';
import { checkText, NEW_DRAFT, type RecordedDraft } from '../../model/draft.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { drillFrom } from '../../drill/testing/drills.ts';
import { createProfile, openTab, sample } from '../../../console/datacenters/testing/browser.ts';
import { createWorkshop } from './workshop.ts';

afterEach(() => vi.unstubAllGlobals());

const TEXTS = { title: 'SQL is down', story: 'Users call.', task: 'Bring it back.' };
const SQL = 'vm:2';

const openWorkshop = async () => {
  const tab = await openTab(await createProfile().start());
  await tab.files.openFile(sample('two-node.json'), true);
  return { tab, workshop: createWorkshop(tab.files) };
};

/** The application on SQL01 stops at 1 min, the learner takes over at 2 min, and the trainer heals it at 3 min. */
const withHealedFault = async () => {
  const { tab, workshop } = await openWorkshop();
  await tab.advance(MINUTE);
  await tab.link.send('injectFault', { fault: { kind: 'appCrash', vm: SQL } });
  await tab.advance(MINUTE);
  const { takeover } = await workshop.record(null);
  await tab.advance(MINUTE);
  await tab.link.send('healEverything', {});
  await tab.link.send('pauseVm', { vm: 'vm:3' });
  await tab.link.send('resumeVm', { vm: 'vm:3' });
  const recorded: RecordedDraft = { ...NEW_DRAFT, ...TEXTS, ...(await workshop.record(takeover)) };
  return { tab, workshop, takeover, draft: { ...recorded, checks: await workshop.proposeChecks(recorded) } };
};

it('given a healed fault, when the drill is made, then the fault is hidden and the heal is a repair among others that delays the next action', async () => {
  const { workshop, draft } = await withHealedFault();
  const drill = drillFrom((await workshop.tryOut(draft)).file);
  const repair = drill.repairs.find(({ text }) => text === 'Start the application on SQL01')!;

  expect(drill.takeoverMs).toBe(2 * MINUTE);
  expect(drill.scenario.orders).toMatchObject([
    { at: MINUTE, do: 'injectFault', fault: 'appCrash', vm: 'SQL01' },
  ]);
  expect(drill.repairs.length).toBeGreaterThan(2);
  expect(drill.variants[0].solution).toEqual([
    { at: 3 * MINUTE, repair: repair.id },
    { at: 3 * MINUTE + repair.takes, do: 'pauseVm', vm: 'WEB01' },
    { at: 3 * MINUTE + repair.takes, do: 'resumeVm', vm: 'WEB01' },
  ]);
  expect(drill.checks.filter(({ kind }) => kind === 'goal').map(({ text }) => text)).toEqual([
    'SQL01 is available',
  ]);
});

it('given an emptied node, when checks are proposed, then its states are ticked and the places of machines are not', async () => {
  const { tab, workshop } = await openWorkshop();
  const { takeover } = await workshop.record(null);
  await tab.link.send('evacuateNode', { host: 'host:2' });
  const checks = await workshop.proposeChecks({ ...NEW_DRAFT, ...(await workshop.record(takeover)) });
  const goals = (isOn: boolean) =>
    checks.filter((one) => one.kind === 'goal' && one.isOn === isOn).map(checkText);

  expect(goals(true)).toEqual(['The node NODE2 is Paused', 'No virtual machine runs on NODE2']);
  expect(goals(false)).toContainEqual(expect.stringMatching(/ runs on NODE1$/));
});

it('given a limit below the solution, or no title, when the draft is tried out, then it says what to change and gives no file', async () => {
  const { workshop, draft } = await withHealedFault();
  const checks = draft.checks.map((one) =>
    one.figure?.field === 'longest'
      ? { ...one, figure: { ...one.figure, value: MINUTE, isEdited: true } }
      : one,
  );

  expect(await workshop.tryOut({ ...draft, checks })).toMatchObject({
    file: null,
    problems: [{ step: 'checks', text: expect.stringContaining('No downtime longer than 1 min') }],
  });
  expect(await workshop.tryOut({ ...draft, title: ' ' })).toMatchObject({
    file: null,
    problems: [{ step: 'texts' }],
  });
  expect(await workshop.proposeChecks({ ...draft, checks })).toEqual(checks);
});

it('given a typical mistake that is played from the takeover, when the draft is tried out, then it costs points and gets its feedback', async () => {
  const { tab, workshop, draft } = await withHealedFault();
  const takeover = await tab.until(workshop.returnTo(draft.recording));
  await tab.link.send('resetVm', { vm: 'vm:1' });
  const { moves } = (await workshop.record(takeover)).recording;
  const signs = await workshop.proposeSigns(draft, moves);
  const mistake = {
    id: 'mistake1',
    title: 'Wrong machine',
    feedback: 'It lost {lost}.',
    moves,
    signs,
    sign: 0,
  };
  const { problems, scores } = await workshop.tryOut({ ...draft, mistakes: [mistake] });

  expect(moves).toMatchObject([{ at: 2 * MINUTE, order: { do: 'resetVm', vm: 'FILE01' } }]);
  expect(problems).toEqual([]);
  expect(scores!.mistakes).toMatchObject([{ score: 0, mistakes: [{ feedback: 'It lost 1.' }] }]);
});

it('given another datacenter was opened after the takeover, when the solution is recorded, then that is refused', async () => {
  const { tab, workshop, takeover } = await withHealedFault();
  await tab.files.openFile(sample('two-node.json'), true);
  await tab.advance(5 * MINUTE);

  await expect(workshop.record(takeover)).rejects.toThrow('Return to the takeover');
});
