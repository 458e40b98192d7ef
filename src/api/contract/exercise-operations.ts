/** Operations on the open lesson or drill. They control the lab and are not part of the simulated history. */
import type { ExerciseAction, PublishedExercise } from '../../simulation/domain/exercise/exercise.ts';
import { EVIDENCE_KINDS } from '../../simulation/domain/exercise/evidence.ts';
import { REPAIR_OBJECTS } from '../../simulation/domain/exercise/repairs.ts';
import { operation } from './operation.ts';
import { z } from './schema.ts';

export const EXERCISE_TAG = 'Learn';
const tag = EXERCISE_TAG;

const WHOLE = { error: 'a whole number, 0 or more' };
const whole = (description: string) => z.int(WHOLE).min(0, WHOLE).meta({ description });
const time = (description: string) => whole(`${description}, in simulated milliseconds`);

const MAX_ANSWERS = 100;
const lessonPosition = z.strictObject({
  step: whole('Position of the step'),
  since: time('When the step began'),
  guess: whole('Position of the answer that was chosen first').nullable(),
  answers: z.array(whole('Position of an answer')).max(MAX_ANSWERS),
  helped: z.array(whole('Position of a step that Do it for me has done')).max(MAX_ANSWERS).optional(),
});

const evidenceKind = z.enum(EVIDENCE_KINDS);
const inquiry = {
  evidence: evidenceKind,
  of: z.string().optional().meta({ description: 'Name of a host, or for a ping also of a virtual machine' }),
};

const exerciseRequest = z
  .discriminatedUnion('kind', [
    z.strictObject({ kind: z.literal('start') }).meta({ title: 'Start the drill' }),
    z
      .strictObject({
        kind: z.literal('answer'),
        question: whole('Position of the question'),
        answer: whole('The `answer` of one of its answers'),
      })
      .meta({ title: 'Answer a question' }),
    z
      .strictObject({ kind: z.literal('hint'), hint: whole('How many hints were taken before') })
      .meta({ title: 'Take the next hint' }),
    z
      .strictObject({
        kind: z.literal('repair'),
        repair: z.string().meta({ description: 'The id of a repair, or `ID:NAME` for an entry of `work`' }),
      })
      .meta({ title: 'Request a repair' }),
    z.strictObject({ kind: z.literal('evidence'), ...inquiry }).meta({ title: 'Request evidence' }),
    z.strictObject({ kind: z.literal('finish') }).meta({ title: 'Let the rest of the time pass' }),
    z
      .strictObject({ kind: z.literal('retry'), at: time('Where the finished attempt continues') })
      .meta({ title: 'Try again from a time' }),
    z.strictObject({ kind: z.literal('solution') }).meta({ title: 'Play the solution' }),
    z.strictObject({ kind: z.literal('skip') }).meta({ title: 'Skip to the next step of the solution' }),
    z.strictObject({ kind: z.literal('review') }).meta({ title: 'Return from the solution to the attempt' }),
    z
      .strictObject({ kind: z.literal('place'), place: lessonPosition })
      .meta({ title: 'Go to a place in a lesson' }),
  ])
  .meta({ id: 'ExerciseOrder' }) satisfies z.ZodType<ExerciseAction>;

const check = { kind: z.enum(['goal', 'limit']), points: z.number(), text: z.string() };

const serviceFigures = z.object({
  downtimeMs: z.int().nullable().meta({ description: 'null: the service is not back at the end' }),
  lostWorkMs: z.int().nullable().meta({ description: 'null: all its work is lost' }),
});

const verdict = z.object({
  score: z.number(),
  passed: z.boolean(),
  missed: z
    .array(z.object({ text: z.string(), reason: z.string() }))
    .optional()
    .meta({ description: 'The essential conditions that were missed. Each fails the drill' }),
  cause: z.string(),
  rows: z.array(
    z.object({
      ...check,
      kind: z.enum(['goal', 'limit', 'question', 'hints', 'repairs', 'danger']),
      of: z.number(),
      reason: z.string(),
    }),
  ),
  mistakes: z.array(
    z.object({
      title: z.string(),
      feedback: z.string(),
      dangerous: z.literal(true).optional().meta({ description: 'It fails the drill, whatever the points' }),
    }),
  ),
  remaining: z.array(z.string()).optional().meta({ description: 'Hidden faults still in effect at the end' }),
  costliest: z
    .object({
      at: time('When it happened'),
      event: z.int(),
      text: z.string(),
      costMs: time('The downtime that it caused'),
      retryAt: time('Where another attempt can still avoid it'),
      failed: z.literal(true).optional().meta({ description: 'It failed the drill' }),
    })
    .nullable(),
  downtimeMs: time('Downtime of all virtual machines since the takeover'),
  parMs: time('The same for the solution'),
  stillDown: z
    .int()
    .optional()
    .meta({ description: 'Virtual machines that are still down at the end, if any' }),
  applications: z
    .array(z.object({ name: z.string(), downtime: z.string() }))
    .optional()
    .meta({ description: 'Guest clusters whose application was unavailable, and for how long, in words' }),
  services: z
    .array(serviceFigures.extend({ name: z.string(), runbook: serviceFigures }))
    .optional()
    .meta({
      description: 'After a disaster: the services that were down, beside what the solution achieves',
    }),
  parStillDown: z.int().optional().meta({ description: 'The same for the solution' }),
  repairs: z.array(
    z.object({ text: z.string(), outcome: z.enum(['helped', 'useless', 'late', 'overtaken']) }),
  ),
  steps: z.array(
    z.object({
      at: time('When the learner did it'),
      kind: z.enum(['action', 'repair', 'evidence']),
      text: z.string(),
      details: z.string().optional(),
      outcome: z.enum(['refused', 'helped', 'useless', 'late', 'overtaken', 'failed']).optional(),
    }),
  ),
  solution: z.array(z.string()),
  alternatives: z.array(z.array(z.string())).optional().meta({ description: 'Other sound solutions' }),
});

const attempt = z.object({
  variant: z.int(),
  actions: z.array(z.object({ at: z.int(), name: z.string(), args: z.looseObject({}) as z.ZodType<object> })),
  repairs: z.array(z.object({ at: z.int(), repair: z.string() })),
  evidence: z.array(z.object({ at: z.int(), ...inquiry })).exactOptional(),
  answers: z.array(z.int().nullable()),
  hints: z.int(),
  finishedAt: z.int().nullable(),
});

const drill = z.object({
  kind: z.literal('drill'),
  id: z.string().nullable().meta({ description: 'The id of a bundled drill' }),
  identity: z.string().meta({ description: 'A hash of its file' }),
  format: z.literal(7).meta({ description: 'Every drill is converted to this format when it is read' }),
  learner: z.string().optional().meta({ description: 'Whose result a trainer has opened' }),
  title: z.string(),
  level: z.literal([1, 2, 3]),
  takes: z.string(),
  story: z.string(),
  task: z.string(),
  turn: whole('How many attempts came before'),
  isRetry: z.boolean().meta({ description: 'Whether it continues an attempt whose debrief was shown' }),
  phase: z.enum(['briefing', 'running', 'finishing', 'debrief', 'solution']),
  takeoverMs: time('When the learner takes over'),
  endMs: time('When the drill ends'),
  score: z.number().meta({ description: 'What can still be reached' }),
  checks: z.array(
    z.object({
      ...check,
      state: z.enum(['met', 'open', 'reduced', 'broken']),
      progress: z.string(),
      essential: z.literal(true).optional().meta({ description: 'It must be met in full to pass' }),
    }),
  ),
  questions: z.array(
    z.object({
      text: z.string(),
      points: z.number(),
      answers: z.array(z.object({ answer: z.int(), text: z.string() })),
      chosen: z.int().nullable(),
    }),
  ),
  hints: z.array(z.string()).meta({ description: 'Those that were taken' }),
  hintsLeft: z.int(),
  repairs: z.array(
    z.object({
      id: z.string(),
      text: z.string(),
      takes: time('How long it takes'),
      endsAt: time('When its latest request ends').nullable(),
      outcome: z.enum(['helped', 'useless', 'overtaken']).nullable(),
    }),
  ),
  work: z
    .array(
      z.object({
        id: z.string(),
        text: z.string(),
        takes: time('How long it takes'),
        of: z.enum(REPAIR_OBJECTS),
      }),
    )
    .meta({ description: 'Repairs whose object the learner names' }),
  evidenceKinds: z.array(evidenceKind).meta({ description: 'What the panel offers' }),
  evidence: z.array(
    z.object({
      at: time('When it was requested'),
      ...inquiry,
      text: z.string(),
      endsAt: time('When the answer arrives'),
      answer: z.object({ responds: z.boolean(), text: z.string() }).nullable(),
    }),
  ),
  seat: z
    .object({ name: z.string(), other: z.string(), hosts: z.array(z.string()), isCutOff: z.boolean() })
    .nullable()
    .meta({
      description: 'Where the learner sits. While it is cut off, all routes show only what it can know',
    }),
  debrief: z.object({ verdict, attempt, text: z.string() }).nullable(),
});

const exercise = z
  .discriminatedUnion('kind', [
    z.object({ kind: z.literal('lesson'), id: z.string(), place: lessonPosition }),
    drill,
  ])
  .meta({ id: 'Exercise' }) satisfies z.ZodType<PublishedExercise>;

const answer = { status: 200, schema: z.object({ exercise: exercise.nullable() }) } as const;

export const exerciseOperations = {
  exercise: operation({
    method: 'GET',
    path: '/exercise',
    tag,
    summary: 'The lesson or drill that is open, as the learner sees it',
    answer,
  }),
  orderExercise: operation({
    method: 'POST',
    path: '/exercise',
    tag,
    summary: 'Continue the lesson or drill: takes a step that its panel offers',
    body: exerciseRequest,
    answer,
  }),
};
