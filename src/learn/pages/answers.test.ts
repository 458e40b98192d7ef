/** The bars beside the short answers of the topics, measured in the stories, questions and lessons that show them. */
import { expect, it } from 'vitest';
import { countVotes } from '../../simulation/domain/clusters/quorum.ts';
import { TOPICS, type TopicId } from '../model/topics.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import { ANSWERS } from '../views/topics/answers.ts';
import { questionFile, QUESTIONS, type Question } from '../questions/questions.ts';
import { Learner } from '../lesson/testing/learner.ts';
import { played } from '../../present/story/testing/files.ts';
import { replayPlansOf } from '../../simulation/what-if/history.ts';
import { Replay } from '../../simulation/what-if/replay.ts';
import { finished } from '../../simulation/what-if/testing/histories.ts';
import { scenarioIn } from '../../testing/random-runs/case-file.ts';
import { volumeLayoutOf } from '../../simulation/domain/pools/layouts.ts';

const question = (id: string): Question => QUESTIONS.find((one) => one.id === id)!;

const outagesIn = (asked: Question, isChanged = false) => {
  const scenario = scenarioIn(questionFile(asked));
  const plans = replayPlansOf({ scenario, actions: [], at: 0, shown: '' });
  // The changed run repeats the actions that the original has taken.
  const original = finished(new Replay(plans.original).run(scenario.untilMs));
  const plan = isChanged && plans.changed(asked.change!);
  if (plan && 'reason' in plan) throw new Error(plan.reason);
  const { world, outages } = plan ? finished(new Replay(plan).run(scenario.untilMs)) : original;
  return outages.map((outage) => ({ ...outage, name: world.vms[outage.vm].name }));
};

const secondsDown = (vm: string, ...run: Parameters<typeof outagesIn>): number =>
  outagesIn(...run).reduce((sum, { name, from, to }) => sum + (name === vm ? to! - from : 0), 0) / SECOND;

const figuresOf = (story: string, beat: number) =>
  played(story).beats[beat].figures.map(({ amount }) => amount);
const lossesOf = (story: string) => {
  const { outages, workingHour } = played(story).beats.at(-1)!.insurance!;
  return outages.map(({ workingHours }) => Math.round(workingHours * workingHour));
};
const inSeconds = (ms: number) => ms / SECOND;

const mayFail = (model: 'NM' | 'NDM', nodes: number): number => {
  const { votes, need } = countVotes(model, nodes, nodes, model === 'NDM');
  return votes - need;
};

const ON_2008: Partial<Record<TopicId, () => number[]>> = {
  failover: () => ['failover-time', 'four-minutes'].map((id) => secondsDown('FILE01', question(id))),
  moving: () =>
    [false, true].map((isChanged) => secondsDown('SQL01', question('quick-migration'), isChanged)),
  patching: () =>
    [false, true].map((isOfToday) =>
      secondsDown('SQL01', {
        ...question('four-minutes'),
        design: { isOfToday },
        orders: [
          { at: '1s', do: 'evacuateNode', host: 'NODE1' },
          { at: '3m', do: 'resumeNode', host: 'NODE1' },
          { at: '4m', do: isOfToday ? 'liveMigrate' : 'quickMigrate', vm: 'SQL01', to: 'NODE1' },
        ],
      }),
    ),
  witness: () =>
    [false, true].map(
      (isChanged) => outagesIn(question('no-witness'), isChanged).filter(({ to }) => to === null).length,
    ),
  reserve: () => [mayFail('NM', 4), mayFail('NDM', 4), mayFail('NDM', 12)],
  paths: () => [false, true].map((isChanged) => outagesIn(question('switch-failed'), isChanged).length),
  guests: () => figuresOf('host-and-guest-clustering', 3).map(inSeconds),
  sites: () => {
    const { beats } = played('the-second-site');
    return [beats[3], beats[5]].map(({ figures }) => inSeconds(figures[0].amount));
  },
  vmware: () => figuresOf('vmware-beside-hyper-v', 1).map(inSeconds),
  cost: () => lossesOf('ten-workloads-on-one-server'),
};

/** The first figure of the answer to a question from the room. */
const whatIfOf = (story: string, beat: number): number =>
  played(story).beats[beat].whatIfs[0].scene.figures[0].amount;
const lossesIn = ({ orders }: Scenario): number =>
  orders.filter((order) => order.do === 'injectFault').length;
const failover = () => inSeconds(figuresOf('a-host-dies', 3)[0]);
const liveMigration = () => inSeconds(figuresOf('live-migration', 1)[0]);

const MEASURED: Record<TopicId, () => number[]> = {
  failover: () => [failover(), inSeconds(whatIfOf('a-host-dies', 3))],
  moving: () => [liveMigration(), inSeconds(figuresOf('live-migration', 2)[0])],
  patching: () => [inSeconds(figuresOf('updates-during-office-hours', 2)[0]), failover()],
  witness: () => [whatIfOf('two-servers-and-a-witness', 0), ...figuresOf('two-servers-and-a-witness', 2)],
  // The story claims that the cluster survives both.
  reserve: () => {
    const { beats, scenario } = played('down-to-the-last-server');
    return [beats[0].whatIfs[0].scenario, scenario].map(lossesIn);
  },
  paths: () => [figuresOf('when-the-storage-is-gone', 3)[0], whatIfOf('when-the-storage-is-gone', 2)],
  guests: () => figuresOf('a-partner-that-is-running', 2).map(inSeconds),
  sites: () => [...figuresOf('a-site-goes-dark', 2), whatIfOf('a-site-goes-dark', 0)].map(inSeconds),
  vmware: () => [liveMigration(), failover()],
  building: () => [2, 4, 8].map((hosts) => (hosts - 1) / hosts),
  diagnosis: () =>
    new Learner('what-a-failover-costs')
      .solve()
      .next()
      .outages[0].phases.map(({ ms }) => inSeconds(ms)),
  pools: () =>
    (['twoWayMirror', 'threeWayMirror', 'dualParity'] as const).map(
      (it) => 1 / volumeLayoutOf(it, 4, { media: 'flash', drives: 4 }).footprint,
    ),
  replica: () =>
    [figuresOf('the-last-five-minutes', 2)[1], whatIfOf('the-last-five-minutes', 0)].map(inSeconds),
  backups: () => [2, 4].flatMap((beat) => figuresOf('the-backups-are-gone', beat)),
  cost: () => lossesOf('ten-minutes-for-a-board'),
};

it.each(TOPICS)('given the picture of "$title", then its bars are those of the simulation', ({ id }) => {
  const { bars, format } = ANSWERS[id].picture;
  expect(Object.values(bars).map(format)).toEqual(MEASURED[id]().map(format));
});

it.each(TOPICS.filter(({ id }) => ANSWERS[id].on2008))(
  'given "$title", then its first picture is of 2025, and the bars of 2008 are those of the simulation',
  ({ id }) => {
    const { bars, format } = ANSWERS[id].on2008!;
    expect(ANSWERS[id].picture.caption).toContain('on Server 2025');
    expect(Object.values(bars).map(format)).toEqual(ON_2008[id]!().map(format));
  },
);
