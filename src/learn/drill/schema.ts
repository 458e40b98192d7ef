/** Schema of a drill file. Its datacenter, actions and conditions are those of datacenter files. */
import { z } from 'zod';
import { DRILL_FORMAT, FULL_SCORE } from '../../simulation/domain/exercise/drill.ts';
import { DRILL_FORMATS } from '../model/earlier-formats.ts';
import { EVIDENCE_KINDS } from '../../simulation/domain/exercise/evidence.ts';
import { REPAIR_OBJECTS } from '../../simulation/domain/exercise/repairs.ts';
import { slidingAmount, slidingTime } from '../../simulation/scenario/schema/comparison.ts';
import { condition, expectation } from '../../simulation/scenario/schema/condition-schema.ts';
import {
  duration,
  listSchema,
  oneOf,
  textSchema,
  wholeSchema,
} from '../../simulation/scenario/schema/fields.ts';
import { datacenterFile } from '../../simulation/scenario/schema/file-schema.ts';
import { timedAction, randomFault } from '../../simulation/scenario/schema/action-schema.ts';
import { RUNBOOK_FAILURES } from '../../simulation/domain/failures/runbook.ts';

const MAX_ANSWERS = 12;
const MAX_VARIANTS = 12;
const MAX_QUESTIONS = 10;
const MAX_ALTERNATIVES = 10;
/** One for each service of the largest datacenter. */
const MAX_CONDITIONS = 100;
const MAX_MOVES = 2_000;

const oneLine = (max: number, description: string) =>
  textSchema(max)
    .regex(/^(?=.*\S)\P{Cc}*$/u, { error: 'text on one line is needed' })
    .meta({ description });

const prose = (max: number, description: string) =>
  textSchema(max).regex(/\S/, { error: 'some text is needed' }).meta({ description });

const drillCondition = condition.omit({ order: true }).extend({
  downtime: slidingTime.optional(),
  backAfter: slidingTime.optional(),
  longest: slidingTime.optional(),
  workLost: slidingTime.optional(),
  lostMemory: slidingAmount.optional(),
  unavailable: slidingAmount.optional(),
  machines: slidingAmount.optional(),
  count: slidingAmount.optional(),
  times: slidingAmount.optional(),
  obtained: z
    .union([oneOf(EVIDENCE_KINDS), listSchema(oneOf(EVIDENCE_KINDS), EVIDENCE_KINDS.length, 1)], {
      error: `one or more of ${EVIDENCE_KINDS.join(', ')} is needed`,
    })
    .optional()
    .meta({ description: 'Evidence of one of these kinds has arrived' }),
  inService: z
    .boolean()
    .optional()
    .meta({ description: 'For a host: whether it can receive virtual machines' }),
  with: z
    .record(
      textSchema(40),
      z.union([textSchema(100), z.number(), z.boolean()], {
        error: 'text, a number, true or false is needed',
      }),
    )
    .optional()
    .meta({ description: 'For used: only the actions with these values, such as { "model": "DO" }' }),
});

const criterion = z.strictObject({
  when: z
    .union([z.enum(['end', 'always', 'once']), duration], {
      error: '"end", "always", "once" or a time such as "10m" is needed',
    })
    .default('end')
    .meta({ description: 'At the end, at every or at some instant since the takeover, or at this time' }),
  conditions: listSchema(drillCondition, MAX_CONDITIONS, 1).meta({
    description: 'All must hold. Figures count from the takeover',
  }),
});

const points = wholeSchema(1, FULL_SCORE, 'points');

const check = z.strictObject({
  kind: oneOf(['goal', 'limit']).meta({ description: 'A limit counts only as far as the goals are reached' }),
  points,
  text: oneLine(200, 'What the learner reads'),
  optional: z.boolean().optional().meta({
    description: 'Missing it only costs points. Every other check must be met in full to pass',
  }),
  quiet: z.boolean().default(false).meta({ description: 'Shows its figures only in the debrief' }),
  ...criterion.shape,
});

const variantIndex = wholeSchema(0, MAX_VARIANTS - 1).meta({
  description: 'Position of a variant, counted from 0',
});

const answer = z.strictObject({
  text: oneLine(300, 'The answer'),
  feedback: textSchema(1_000).default('').meta({ description: 'Shown in the debrief' }),
  dangerous: z
    .union([z.boolean(), listSchema(variantIndex, MAX_VARIANTS, 1)], {
      error: 'true, or a list of variants such as [1], is needed',
    })
    .optional()
    .meta({ description: 'The answer fails the drill, in all variants or in these' }),
});

const question = z.strictObject({
  text: oneLine(300, 'The question'),
  points,
  answers: listSchema(answer, MAX_ANSWERS, 2),
});

const repairId = oneLine(100, 'The name by which a solution requests the repair');

const repair = z.strictObject({
  id: repairId,
  text: oneLine(300, 'What a technician is asked to do'),
  takes: duration.refine((ms) => ms > 0, { error: 'a time longer than "0s" is needed' }),
  heals: randomFault
    .omit({ on: true, perYear: true, repair: true, spread: true, from: true })
    .meta({ description: 'The fault that it heals, as in "healFault". The fault need not exist' }),
  of: oneOf(REPAIR_OBJECTS).optional().meta({
    description:
      'The learner names an object of this kind, which completes the text and the fault. A solution requests "ID:NAME"',
  }),
});

const request = z.strictObject({ at: duration, repair: oneLine(300, 'The id of a repair') });

const inquiry = z.strictObject({
  at: duration,
  evidence: oneOf(EVIDENCE_KINDS),
  of: oneLine(200, 'The host, or for a ping also a virtual machine').optional(),
});

const seat = z.strictObject({
  name: oneLine(60, 'Where the learner sits, such as "room B"'),
  other: oneLine(60, 'The place that can be called, such as "room A"'),
  hosts: listSchema(oneLine(200, 'A host that the learner can reach'), 64, 1),
});

const disaster = z.strictObject({
  failure: oneOf(RUNBOOK_FAILURES).meta({
    description: 'Its kind, which selects your own steps in the runbook',
  }),
  at: duration.meta({ description: 'When it strikes. The downtime of services counts from then' }),
  runbook: z.boolean().default(true).meta({ description: 'The learner may read the "steps" of the variant' }),
});

const moves = listSchema(z.union([timedAction, request, inquiry]), MAX_MOVES).meta({
  description: 'Actions of the learner, and requests for repairs and evidence',
});

const answers = listSchema(wholeSchema(0, MAX_ANSWERS - 1), MAX_QUESTIONS).meta({
  description: 'For each question, the position of the answer, counted from 0',
});

const claims = listSchema(expectation, 100)
  .default([])
  .meta({ description: 'What the texts claim, as in a datacenter file; the command "drill" checks it' });

const steps = listSchema(prose(500, 'A step of the solution in words'), MAX_MOVES).default([]);

const variant = z.strictObject({
  name: textSchema(500).default('').meta({ description: 'The cause, shown in the debrief' }),
  hidden: listSchema(timedAction, 1_000)
    .default([])
    .meta({ description: 'Besides the "orders" of the datacenter' }),
  news: prose(500, 'What a call adds to the state of the hosts over there').optional(),
  answers: answers.default([]),
  solution: moves,
  steps,
  expect: claims,
  alternatives: listSchema(z.strictObject({ solution: moves, steps }), MAX_ALTERNATIVES)
    .optional()
    .meta({ description: 'Other sound solutions and workarounds, which must pass' }),
});

const mistake = z.strictObject({
  title: oneLine(200, 'What went wrong'),
  feedback: prose(
    2_000,
    'With the figures {longest}, {longest of}, {best}, {downtime}, {downtime of NAME}, {machines on HOST}, {unavailable}, {lost} and {lost by}',
  ),
  ...criterion.shape,
  variants: listSchema(variantIndex, MAX_VARIANTS, 1).optional().meta({ description: 'Default: all' }),
  dangerous: z.boolean().optional().meta({ description: 'The mistake fails the drill. It needs an example' }),
  example: z
    .strictObject({ variant: variantIndex.default(0), moves, answers: answers.optional(), expect: claims })
    .optional()
    .meta({ description: 'A way to make the mistake; the command "drill" plays it' }),
});

export const drillFile = z.strictObject({
  $schema: textSchema(500).optional(),
  format: z
    .literal(DRILL_FORMATS, {
      error: `it must be "${DRILL_FORMAT}", or an earlier format`,
    })
    .meta({ description: 'Write the last one. A file in an earlier format is converted when it is read' }),
  title: oneLine(100, 'The name of the drill'),
  level: z.literal([1, 2, 3], { error: '1, 2 or 3 is needed' }).default(1),
  takes: oneLine(80, 'How long it takes in real time').default('5 minutes'),
  story: prose(4_000, 'Read before the clock starts'),
  task: prose(2_000, 'Stays in the panel'),
  takeover: duration.prefault('0s').meta({ description: 'When the learner takes over' }),
  seat: seat.optional().meta({ description: 'The hidden actions cut these hosts off from all others' }),
  disaster: disaster.optional().meta({
    description:
      'The drill is about a recovery: the console shows the damage, the clock waits, and no evidence is needed',
  }),
  questions: listSchema(question, MAX_QUESTIONS).default([]),
  checks: listSchema(check, 30, 1).meta({ description: 'With the questions, their points add up to 100' }),
  repairs: listSchema(repair, 60).default([]),
  hints: listSchema(prose(1_000, 'Each costs 10 points'), 3).default([]),
  mistakes: listSchema(mistake, 20).default([]).meta({ description: 'The most important one comes first' }),
  variants: listSchema(variant, MAX_VARIANTS, 1),
  debrief: textSchema(4_000).default('').meta({ description: 'What to remember' }),
  datacenter: datacenterFile.meta({ description: 'Its "orders" are hidden, and its "until" ends the drill' }),
});

/** A drill as it is written. */
export type DrillFile = Omit<z.input<typeof drillFile>, 'datacenter'> & { datacenter: object };
export type ParsedDrillFile = z.output<typeof drillFile>;
