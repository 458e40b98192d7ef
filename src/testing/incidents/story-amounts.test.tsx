/** The stories of the app have no money of their own: their amounts and verdicts are those of the console. */
import { expect, it } from 'vitest';
import { call } from '../../api/client/call.ts';
import type { OwnMoney } from '../../simulation/domain/business-figures/money.ts';
import { roughText } from '../../simulation/domain/business-figures/amount-text.ts';
import { closingAt } from '../../simulation/domain/replay/insurance.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { HOUR } from '../../simulation/domain/units.ts';
import { Talk } from '../../present/views/talk.ts';
import { STORIES } from '../../present/story/catalog.ts';
import { createSeekableRun } from '../../present/story/seekable-run.ts';
import { fileOf, played, playedAsReleased } from '../../present/story/testing/files.ts';
import { drawn, apiFetchOf } from './drawn-incident.tsx';
import { Play } from '../actions/gestures.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';

const opened = async (scenario: Scenario, at = 0) => {
  const play = new Play('one-amount', scenario);
  await play.reload();
  await play.wait(at);
  const look = await play.look();
  return { look, apiFetch: apiFetchOf(look) };
};

const withMoney = (money?: OwnMoney): Scenario => ({ ...productDatacenter('reference'), money });

const TEN = 'ten-workloads-on-one-server';
const TALK = 'ten-minutes-for-a-board';

/** The beat and the figure that price the loss of a host. The datacenter of A dead node is the reference. */
const FAILURES = [
  { id: 'a-dead-node', beat: 4, figure: 1, host: 'HVNODE02' },
  { id: TEN, beat: 4, figure: 1, host: 'SERVER01' },
];

it('the stories that show money are all listed here, and none has figures of its own', () => {
  const texts = STORIES.map(({ id }) => [
    id,
    JSON.stringify([fileOf(id, 'story'), fileOf(id, 'datacenter')]),
  ]);
  const having = (pattern: RegExp) => texts.flatMap(([id, text]) => (pattern.test(text) ? id : []));
  // The detail `cost` only draws figures as bars. The amounts of boards are compared in learn/story/boards.test.ts.
  expect(having(/(?<!"detail":)["{](cost(?!OfSiteLoss)|verdict)/)).toEqual([
    ...new Set(FAILURES.map(({ id }) => id)),
  ]);
  // It plays a sample, whose figures are only its number of people.
  expect(having(/"money"/)).toEqual(['the-backups-are-gone']);
});

const EUROS = { currency: '€', exchangeRate: 0.9, employees: 450, perHour: { 'VM-SQL01': 900 } };

it.each([
  ['the default figures', 'a-dead-node', '$', undefined],
  ['euros and 450 employees', 'a-dead-node', '€', EUROS],
  ['euros and 450 employees', TEN, '€', EUROS],
])(
  'given %s, when a host fails as in %s, then story, stage, Overview and Report show one amount',
  async (_, id, sign, money) => {
    const entered = await call((await opened(withMoney(money))).apiFetch, 'enteredMoney');
    const story = played(id, { entered });
    const talk = new Talk(story, createSeekableRun);
    for (const { beat, figure, host } of FAILURES.filter((one) => one.id === id)) {
      const { value } = story.beats[beat].figures[figure];
      talk.showAt(beat);
      const orders = story.scenario.orders.filter((order) => !('host' in order) || order.host === host);
      const live = { ...(id === 'a-dead-node' ? withMoney(money) : story.scenario), orders };
      const { figures, report } = await drawn((await opened(live, story.scenario.untilMs + HOUR / 6)).look);
      expect([value[0], talk.position.getState().figures[figure].value]).toEqual([sign, value]);
      // A story rounds its amounts to three digits.
      const exact = /Downtime cost(\S+) /.exec(figures)![1];
      const numberIn = (amount: string) => Number(amount.replaceAll(/[^\d.]/g, ''));
      expect([exact[0], Number(numberIn(exact).toPrecision(3))]).toEqual([sign, numberIn(value)]);
      expect(report).toContain(`Cost so far: ${exact};`);
    }
  },
  60_000,
);

it.each([undefined, { costOfHour: 1_000 }, { costOfWorkingHour: 500_000, dependencePercent: 80 }])(
  'given the figures %o, then Ten workloads has the hour of Averages',
  async (money) => {
    const { apiFetch } = await opened(withMoney(money));
    const plan = (await call(apiFetch, 'costPlan')).plan!;
    const ten = playedAsReleased(TEN, { entered: await call(apiFetch, 'enteredMoney') }).beats.at(-2)!;
    // Its ten machines have nearly the services of the reference.
    const hour = money && 'costOfWorkingHour' in money ? 'workingHour' : 'perHour';
    expect(ten.plan![hour] / plan[hour]).toBeCloseTo(1, 1);
  },
);

it.each([
  [undefined, undefined],
  [20_000, { costOfWorkingHour: 20_000 }],
])(
  'given the talk with the slider at %s, then each outage costs what the Overview and the Report show, rounded',
  async (hour, money) => {
    const { beats } = played(TALK);
    const insurance = beats.at(-1)!.insurance!;
    const { rows } = closingAt(insurance, hour ?? insurance.workingHour);
    for (const [i, title] of ['The repair', 'The same failure'].entries()) {
      const { scenario, to } = beats.find((beat) => beat.title === title)!;
      const { figures, report } = await drawn((await opened({ ...scenario, money }, to + 1_000)).look);
      const [, exact] = /Cost so far: \$([\d,]+);/.exec(report)!;
      expect(figures).toContain(`Downtime cost$${exact} `);
      expect(roughText(Number(exact.replaceAll(',', '')), '$')).toBe(rows[i].loss);
    }
  },
);
