/** Proposes a drill's checks from what its solution changes, and the signs that distinguish a mistake from the solution. */
import type { Condition } from '../../simulation/domain/replay/condition.ts';
import {
  type LimitFigure,
  type CheckProposal,
  type ProposedCheck,
  type RecordedDraft,
  type RecordedMove,
  type MistakeSign,
} from '../model/draft.ts';
import { MINUTE, SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import { formatDuration } from '../../lib/format/format.ts';
import { formatFileDuration as written } from '../../simulation/scenario/schema/duration.ts';
import { sumsOf } from '../../simulation/replay/conditions/tally.ts';
import { runTotalOf } from '../drill/figures.ts';
import type { DrillRun } from '../drill/run.ts';
import {
  extraActionsOf,
  holdsIn,
  MAX_CONDITIONS,
  locationsOf,
  extraRepairsOf,
  statesOf,
} from './differences.ts';
import { playDraft } from './play-draft.ts';
import { serviceChecksOf } from './propose-services.ts';

const MAX_GOALS = 12;
const MAX_TICKED = 4;
/** Our own assumptions of what a learner needs beyond the trainer, who knows the cause. */
const TO_FIND_CAUSE_MS = 3 * MINUTE;
const SPARE_SHARE = 0.15;
const SPARE_STEPS = 2;

const roundedUp = (ms: SimMs, step: SimMs): SimMs => Math.ceil(ms / step) * step;

/**
 * States come first, because they are reached whichever way a learner takes. Only the first kind is selected by
 * default.
 */
const goalsOf = (solution: DrillRun, idle: DrillRun): CheckProposal[] =>
  [
    statesOf(solution, idle),
    extraRepairsOf(solution, idle, 'The right repair was requested'),
    locationsOf(solution, idle),
    extraActionsOf(solution, idle),
  ]
    .filter((signs) => signs.length > 0)
    .flatMap((signs, kind) =>
      signs.map(({ text, conditions }, index): CheckProposal => {
        const isOn = kind === 0 && index < MAX_TICKED;
        return { id: text, kind: 'goal', text, conditions, figure: null, fixed: null, isOn };
      }),
    )
    .slice(0, MAX_GOALS);

const limit = (
  text: string,
  conditions: Condition[],
  figure: Omit<LimitFigure, 'isEdited'>,
): CheckProposal => ({
  id: figure.field,
  kind: 'limit',
  text,
  conditions,
  figure: { ...figure, isEdited: false },
  fixed: null,
  isOn: true,
});

/** Virtual machines that the solution leaves down do not count, because their downtime lasts to the end. */
const downtimeLimit = (solution: DrillRun, idle: DrillRun): CheckProposal[] => {
  const { world, tally } = solution;
  const vms = Object.values(world.vms);
  const longest = (vm: (typeof vms)[number]) => sumsOf(world, tally, [vm]).longest;
  const back = vms.filter(({ outage }) => outage === null).toSorted((a, b) => longest(b) - longest(a));
  if (back.length === 0) return [];
  const isAll = back.length === vms.length;
  const reached = isAll ? runTotalOf(solution, 'longest') : longest(back[0]);
  const mustFindCause = runTotalOf(idle, 'longest') > 0 && reached > 0;
  const value = mustFindCause
    ? roundedUp(reached + TO_FIND_CAUSE_MS, MINUTE)
    : roundedUp(reached * (1 + SPARE_SHARE), 5 * SECOND);
  const conditions = isAll
    ? [{ all: true } as const]
    : back.slice(0, MAX_CONDITIONS).map(({ name }) => ({ vm: name }));
  const text = `No downtime longer than {}${isAll ? '' : ' for virtual machines that should run'}`;
  return [limit(text, conditions, { field: 'longest', value, reached })];
};

const limitsOf = (solution: DrillRun, idle: DrillRun): CheckProposal[] => {
  const lost = runTotalOf(solution, 'lostMemory');
  const steps = solution.tally.orders.size;
  const unavailable = Object.values(solution.world.vms).filter((vm) => !isServing(vm)).length;
  return [
    {
      id: 'available',
      kind: 'limit',
      text:
        unavailable === 0
          ? 'All virtual machines are available at the end'
          : `Unavailable virtual machines at the end: ${unavailable} at most`,
      conditions: [{ all: true, unavailable: `<=${unavailable}` }],
      figure: null,
      fixed: null,
      isOn: true,
    },
    ...downtimeLimit(solution, idle),
    limit('Losses of memory: {} at most', [{ all: true }], {
      field: 'lostMemory',
      value: lost,
      reached: lost,
    }),
    {
      ...limit('Actions and repairs: {} at most', [{ steps: true }], {
        field: 'count',
        value: steps + SPARE_STEPS,
        reached: steps,
      }),
      // Otherwise, requesting every repair would work as well as finding the cause.
      isOn: solution.repaired.size > 0,
    },
  ];
};

/** A learner who is slower than the trainer has still done the job. */
const isAboutSpeed = ({ figure }: CheckProposal): boolean =>
  figure !== null && figure.field !== 'lostMemory' && figure.field !== 'workLost';

const withChoices = (proposed: CheckProposal, earlier: ProposedCheck | undefined): CheckProposal => {
  if (!earlier) return proposed;
  const { isOn, fixed, figure: typed } = earlier;
  const { figure } = proposed;
  return {
    ...proposed,
    isOn,
    fixed,
    figure: figure && typed?.isEdited ? { ...typed, reached: figure.reached } : figure,
  };
};

/** Proposes the checks, keeping the trainer's earlier choices. */
export const proposeChecks = (draft: RecordedDraft): ProposedCheck[] => {
  const solution = playDraft(draft, draft.recording.moves);
  const idle = playDraft(draft, []);
  const earlier = new Map(draft.checks.map((check) => [check.id, check]));
  const services = serviceChecksOf(solution, idle, draft.recording.disaster !== undefined);
  return [...goalsOf(solution, idle), ...limitsOf(solution, idle), ...services].map((one) => ({
    ...withChoices(one, earlier.get(one.id)),
    isEssential: earlier.get(one.id)?.isEssential ?? !isAboutSpeed(one),
  }));
};

const costsOf = (mistake: DrillRun, solution: DrillRun): MistakeSign[] => {
  const longer = roundedUp(runTotalOf(solution, 'longest') * (1 + SPARE_SHARE) + 1, SECOND);
  const signs: MistakeSign[] = [
    {
      text: 'More memory was lost than in the solution',
      conditions: [{ all: true, lostMemory: `>=${runTotalOf(solution, 'lostMemory') + 1}` }],
    },
    {
      text: `A downtime lasted ${formatDuration(longer)} or longer`,
      conditions: [{ all: true, longest: `>=${written(longer)}` }],
    },
  ];
  return signs.filter(({ conditions }) => holdsIn(mistake, conditions));
};

/** Returns the ways to recognize a mistake, the most specific one first. */
export const proposeSigns = (draft: RecordedDraft, moves: readonly RecordedMove[]): MistakeSign[] => {
  const mistake = playDraft(draft, moves);
  const solution = playDraft(draft, draft.recording.moves);
  return [
    ...extraActionsOf(mistake, solution),
    ...extraRepairsOf(mistake, solution, 'The same needless repair was requested'),
    ...statesOf(mistake, solution),
    ...costsOf(mistake, solution),
  ].slice(0, MAX_GOALS);
};
