/** Tells the comparison of Cost as a story of still pictures. It calculates nothing, so both have the same verdict. */
import type { Beat, PlayedStory } from '../../domain/runs/story.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { BOARDS_OF_PLAN, compared, plainly, type Plan } from './boards.ts';
import { DOES_IT_PAY } from './catalog.ts';

/** The story shows only boards. */
const NO_DATACENTER: Scenario = {
  name: DOES_IT_PAY.title,
  description: '',
  seed: '1',
  startsAt: '2008-11-04T08:00:00',
  timing: { profile: 'calibrated', jitter: false },
  networks: [],
  hosts: [],
  arrays: [],
  clusters: [],
  vms: [],
  orders: [],
  randomFaults: [],
  expect: [],
  untilMs: 0,
};

const still = (plan: Plan, name: keyof typeof BOARDS_OF_PLAN, title: string, say: string): Beat => {
  const { finding, board } = BOARDS_OF_PLAN[name](compared(plan, {}));
  return {
    title,
    say: plainly(say),
    from: 0,
    playsFrom: 0,
    to: 0,
    pace: 1,
    camera: { sides: [], detail: 'plan' },
    screen: finding,
    result: finding,
    figures: [],
    whatIfs: [],
    plan,
    board,
  };
};

export const doesItPay = (plan: Plan): PlayedStory => ({
  ...DOES_IT_PAY,
  scenario: NO_DATACENTER,
  money: null,
  beats: [
    still(
      plan,
      'company',
      'The company',
      `${plan.assumptions[0]} The rival is the design without a cluster that has the highest break-even. Change all figures in the menu takes your own.`,
    ),
    still(
      plan,
      'failures',
      'How often',
      'Each kind of failure was played on both designs, and weighed by how often it happens. A cluster in one site does not help if its power or its array fails, or the site is destroyed.',
    ),
    still(plan, 'premium', 'Each year', plan.verdict),
    still(plan, 'breakEven', 'Does it pay?', plan.breakEven),
    still(plan, 'choice', 'The choice', plan.reasons.join(' ')),
  ],
});
