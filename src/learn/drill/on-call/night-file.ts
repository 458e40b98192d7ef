/**
 * Writes a night on call as a drill file. A result names its night by a hash of that file, so after any change of a
 * word, the results that were saved before can no longer be replayed.
 */
import type { Cause } from '../../../simulation/domain/outages/causes.ts';
import { timeText } from '../../../simulation/domain/text/clock-text.ts';
import { stagesOf } from '../../../simulation/domain/diagnosis/plan-text.ts';
import { faultFields } from '../../../simulation/domain/faults.ts';
import { DRILL_FORMAT, NIGHT_TITLE } from '../../../simulation/domain/exercise/drill.ts';
import { repairObjectsIn, requestFor } from '../../../simulation/domain/exercise/repairs.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { MINUTE, SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { nameIn } from '../../../simulation/engine/checks/names.ts';
import { formatFileDuration } from '../../../simulation/scenario/schema/duration.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { namedAction } from '../../../simulation/replay/play/named-action.ts';
import type { DrillFile } from '../schema.ts';
import type { Par } from './par.ts';
import { REPAIR_TEXTS, repairMsOf, signOf, REPAIR_TASKS, type NightFault } from './night-faults.ts';

export type Night = {
  /** The datacenter before the first fault. */
  world: World;
  takeoverMs: SimMs;
  faults: { fault: NightFault; at: SimMs; cause: Cause }[];
  /**
   * The machines that are down at the takeover. `keptDown` counts the other machines that do not run through the night
   * even without a fault.
   */
  down: Vm[];
  keptDown: number;
  /**
   * The machines that no fault affects and that keep their memory in the par (the reference result). `mayLose` is the
   * number of memory losses allowed among all others.
   */
  healthy: Vm[];
  mayLose: number;
  par: Par;
  parMs: SimMs;
};

type Variant = DrillFile['variants'][number];

const MAX_NAMED = 10;
/** The maximum number of healthy machines that a check names, beside their total. */
const MAX_SPARED = 49;
const MAX_REPAIRS = 3;

/** Returns an action as a file writes it. Only `at` is formatted, since plan steps and faults have no other times. */
const written = (world: World, at: SimMs, name: string, args: object) => ({
  ...namedAction(world, { at, name, args }),
  at: formatFileDuration(at),
});

const objectOf = (world: World, fault: NightFault): string =>
  nameIn(world)(Reflect.get(fault, faultFields(fault.kind)[0][0]));

/**
 * Whether one of the first three repairs in the list would fix a fault. Such a night is too easy, and is drawn again.
 */
export const isGuessed = (scenario: Scenario, { world, faults }: Pick<Night, 'world' | 'faults'>): boolean =>
  REPAIR_TASKS.flatMap(({ fault, of }) =>
    repairObjectsIn(scenario, of).map((name) => requestFor(fault, name)),
  )
    .slice(0, 3)
    .some((request) =>
      faults.some(({ fault }) => request === requestFor(fault.kind, objectOf(world, fault))),
    );

/**
 * Builds the limit on restarting healthy virtual machines. Restarting everything would cure a hung guest without
 * finding it, so the limit is worth enough points to fail the drill on its own.
 */
const restartLimit = ({ healthy, mayLose }: Night): DrillFile['checks'][number] => ({
  kind: 'limit',
  points: 35,
  text: 'Virtual machines that the faults spared are not restarted, and the others not repeatedly',
  conditions: [
    ...healthy.slice(0, MAX_SPARED).map(({ name }) => ({ vm: name, lostMemory: 0 })),
    { all: true, lostMemory: `<=${mayLose}` },
  ],
});

const REPAIRS: DrillFile['repairs'] = REPAIR_TASKS.map(({ fault, text, of }) => ({
  id: fault,
  text,
  takes: formatFileDuration(repairMsOf({ kind: fault })!),
  heals: { fault },
  of,
}));

const requestOf = ({ world }: Night, fault: NightFault) => ({
  id: requestFor(fault.kind, objectOf(world, fault)),
  text: `${REPAIR_TASKS.find((one) => one.fault === fault.kind)!.text} ${objectOf(world, fault)}`,
});

const stepsOf = (night: Night): { at: SimMs; text: string }[] => [
  ...night.par.repairs.map((fault) => ({
    at: night.takeoverMs,
    text: `Request the repair "${requestOf(night, fault).text}"`,
  })),
  ...stagesOf(night.par.actions, { nameOf: nameIn(night.world), repairs: REPAIR_TEXTS }).map(
    ({ steps, text }) => ({
      at: steps[0].at,
      text,
    }),
  ),
];

const variantOf = (night: Night): Variant => {
  const { world, takeoverMs, faults, par } = night;
  return {
    name: faults.map(({ cause }) => `${cause.sentence}.`).join(' '),
    hidden: faults.map(({ fault, at }) => written(world, at, 'injectFault', { fault })),
    solution: [
      ...par.repairs.map((fault) => ({
        at: formatFileDuration(takeoverMs),
        repair: requestOf(night, fault).id,
      })),
      ...par.actions.map(({ at, name, args }) => written(world, at, name, args)),
    ],
    steps: stepsOf(night).map(({ at, text }) => `${timeText(world.datacenter.startsAt, at)}: ${text}.`),
  } as Variant;
};

/**
 * Returns the checks of a night. Their texts name neither the par (the reference downtime) nor the number of faults,
 * which would point to the cause.
 */
const checksOf = (night: Night): DrillFile['checks'] => {
  const { down, keptDown, parMs } = night;
  // The longest downtime that earns full points. It exceeds the recovery plan's, because a person needs time for each
  // action and the plan does not.
  const fullMs = Math.ceil((1.25 * parMs + down.length * 2 * MINUTE) / SECOND) * SECOND;
  return [
    {
      kind: 'goal',
      points: 20,
      text: 'All virtual machines that were running are available at 06:00',
      conditions: [
        { all: true, unavailable: `<=${keptDown}` },
        ...down.slice(0, MAX_NAMED).map(({ name }) => ({ vm: name, available: true })),
      ],
    },
    {
      kind: 'limit',
      points: 45,
      text: 'Downtime stays close to that of the recovery plan',
      optional: true,
      conditions: [
        { all: true, downtime: `${formatFileDuration(fullMs)}..${formatFileDuration(3 * fullMs)}` },
      ],
    },
    restartLimit(night),
  ];
};

const hintsOf = (night: Night): string[] => {
  const { world, faults } = night;
  const targets = faults.map(({ fault }) => objectOf(world, fault));
  const steps = stepsOf(night).map(({ text }) => `${text}.`);
  return [
    'Find out what the unavailable virtual machines have in common: a host, a LUN, a network, or nothing. Then read the events since 02:00.',
    `Look at ${listed([...new Set(targets)])}. ${[...new Set(faults.map(({ fault }) => signOf(fault)))].join(' ')}`,
    `${steps.slice(0, MAX_REPAIRS).join(' ')} Afterward, start or resume any virtual machine that is still down.`,
  ];
};

const MISTAKES: DrillFile['mistakes'] = [
  {
    title: 'Repairs were requested by guessing',
    feedback:
      'A night has three faults at most. Compare heartbeats, links, paths and free space before you wake a technician.',
    conditions: [{ used: 'healFault', times: `>=${MAX_REPAIRS + 1}` }],
  },
];

const leftDown = ({ keptDown }: Night): NonNullable<DrillFile['mistakes']>[number] => ({
  title: 'Not everything came back',
  feedback:
    'At 06:00 users still could not reach every virtual machine. One fault can hide another, and a repair does not always start what has stopped. Check the list of virtual machines before you finish.',
  conditions: [{ all: true, unavailable: `>=${keptDown + 1}` }],
});

const debriefOf = ({ world, faults }: Night): string =>
  [
    ...faults.map(
      ({ fault, at, cause }) =>
        `At ${timeText(world.datacenter.startsAt, at)}, ${cause.text}. ${signOf(fault)}`,
    ),
    'The par is the downtime of the recovery plan, with the same repair times. The plan prefers repairs, so you can beat it where a migration is faster.',
  ].join('\n\n');

export const nightFileOf = (scenario: Scenario, number: number, night: Night): DrillFile => ({
  format: DRILL_FORMAT,
  title: `${NIGHT_TITLE} ${number}`,
  level: 2,
  takes: '5 to 10 minutes',
  story: `It is ${timeText(scenario.startsAt, night.takeoverMs).slice(0, 5)}, and your phone rings. Monitoring reports an outage in "${scenario.name}". One to three things have gone wrong. A technician can make repairs, but you must name the work and its object.`,
  task: 'Find the causes, remove all of them, and make every virtual machine available again as soon as you can. Speed up the clock while you wait for a repair, and then check that everything runs again. A fault may keep nothing down, so also validate the cluster, if there is one.',
  takeover: formatFileDuration(night.takeoverMs),
  checks: checksOf(night),
  repairs: REPAIRS,
  hints: hintsOf(night),
  mistakes: [leftDown(night), ...MISTAKES],
  variants: [variantOf(night)],
  debrief: debriefOf(night),
  datacenter: toFile(scenario),
});
