/** Tells the comparison of Cost as a story of still pictures. It calculates nothing, so both have the same verdict. */
import { amountText, roughText } from '../../domain/money/amount-text.ts';
import {
  minutesText,
  rivalsIn,
  waysText,
  shortVerdict,
  termText,
  type PlanText,
} from '../../domain/money/plan-text.ts';
import { WORKING_DAY_HOURS } from '../../domain/money/cost.ts';
import { WHOSE_HOUR } from '../../domain/money/hour-text.ts';
import type { CostPlan, DesignCost } from '../../domain/money/plan.ts';
import type { Beat, PlayedStory } from '../../domain/runs/story.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { formatQuantity } from '../../format/format.ts';
import { DOES_IT_PAY } from './catalog.ts';

type Plan = CostPlan & PlanText;

/** The story shows only charts. */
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

const still = (beat: Pick<Beat, 'title' | 'screen' | 'say'> & Partial<Beat>): Beat => ({
  from: 0,
  playsFrom: 0,
  to: 0,
  pace: 1,
  camera: { sides: [], detail: beat.plan ? 'plan' : 'cost' },
  result: beat.screen,
  figures: [],
  whatIfs: [],
  ...beat,
});

/** `subject` begins the sentence, and `note` says what the bars rest on. */
type Row = Pick<Beat, 'title' | 'say' | 'note'> & {
  subject: string;
  of: (design: DesignCost) => number;
  text: (amount: number) => string;
};

const rowsOf = (plan: Plan, compared: readonly DesignCost[]): Row[] => {
  const text = (amount: number) => roughText(amount, plan.currency);
  const [without, cluster] = compared.map(({ name, equipment }) => `${name}: ${equipment}.`);
  const restarts = compared.map(({ restartsMs }) => minutesText(restartsMs).toLowerCase());
  return [
    {
      title: 'The price',
      subject: 'A year to buy and run',
      of: ({ price }) => price / plan.years,
      text,
      note: `${without} ${cluster}`,
      say: `This is hardware, licenses, setup, operation and support, spread over ${termText(plan)}. ${plan.assumptions[0]}`,
    },
    {
      title: 'The downtime',
      subject: 'Unplanned downtime a year',
      of: ({ downtimeMs }) => downtimeMs,
      text: minutesText,
      note: `Of the average virtual machine, from estimated failure rates. Planned restarts add ${restarts[1]} with a cluster, ${restarts[0]} without.`,
      say: 'Each kind of failure was played on both designs, and weighed by how often it happens. A cluster in one site does not help if its power or its array fails, or the site is destroyed.',
    },
    {
      title: 'Its cost',
      subject: 'Expected losses a year',
      of: ({ downtime }) => downtime / plan.years,
      text,
      note: `Outages, lost data and restarts, with ${WHOSE_HOUR[plan.hourFrom]} of ${amountText(plan.workingHour, plan.currency)} for a working hour.`,
      say: plan.working,
    },
    {
      title: 'A bad year',
      subject: 'Failures in a bad year',
      of: ({ badYear }) => badYear,
      text,
      note: 'One year in twenty costs at least this much.',
      say: `Averages hide the bad year. A working day without any virtual machine costs ${text(WORKING_DAY_HOURS * plan.workingHour)}.`,
    },
  ];
};

const comparisonsOf = (plan: Plan): Beat[] => {
  const compared = rivalsIn(plan).toReversed();
  return rowsOf(plan, compared).map(({ subject, of, text, ...beat }) => {
    const figures = compared.map((one) => ({
      label: one.name,
      of: '',
      amount: of(one),
      value: text(of(one)),
    }));
    const screen = `${subject}: ${figures[1].value} with a cluster, ${figures[0].value} without.`;
    return still({ ...beat, screen, figures });
  });
};

export const doesItPay = (plan: Plan): PlayedStory => ({
  ...DOES_IT_PAY,
  scenario: NO_DATACENTER,
  money: null,
  beats: [
    ...comparisonsOf(plan),
    still({
      title: 'The designs',
      screen: `There are ${waysText(plan)} to run ${formatQuantity(plan.workloads, 'server')}.`,
      say: plan.verdict,
      plan,
      showsDesigns: true,
    }),
    still({
      title: 'Does it pay?',
      screen: shortVerdict(plan),
      say: [plan.breakEven, ...plan.reasons].join(' '),
      plan,
    }),
  ],
});
