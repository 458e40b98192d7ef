/**
 * Operations for time travel and branches. Like the clock, they belong to the lab and are not part of the simulated
 * history.
 */
import { MAX_SPEED } from '../../simulation/domain/film/pace.ts';
import { isReadable, READABLE_RULE } from '../../simulation/domain/names.ts';
import { LONGEST_BRANCH_NAME } from '../../simulation/domain/replay/timeline.ts';
import { pageSchemaOf } from './collections.ts';
import { jobId } from './ids.ts';
import { datacenterSchema } from './management.ts';
import { operation } from './operation.ts';
import { instant } from './query.ts';
import { z } from './schema.ts';
import { playbackCommandSchema, playbackReplySchema } from './time.ts';

export const HISTORY_TAG = 'History';
const tag = HISTORY_TAG;

const time = (description: string) =>
  z.int().meta({ description: `${description}, in simulated milliseconds` });
const wholeNumber = (error: string) => z.int({ error }).min(0, { error });

const timeOr = <const Word extends string>(...words: [Word, ...Word[]]) => {
  const error = `a whole number of simulated milliseconds, 0 or more, or ${words.map((word) => `"${word}"`).join(', ')}`;
  return z.union([wholeNumber(error), z.enum(words)], { error });
};

const actions = wholeNumber('a whole number, 0 or more')
  .optional()
  .meta({ description: 'Number of actions carried out since the start. Default: all until `asOf`' });

const NAME = { error: `text of 1 to ${LONGEST_BRANCH_NAME} characters` };
const name = z
  .string(NAME)
  .trim()
  .min(1, NAME)
  .max(LONGEST_BRANCH_NAME, NAME)
  .refine((text) => text === '' || isReadable(text), { error: READABLE_RULE });
const onBranch = z.strictObject({
  id: z.string().regex(/^[\w-]{1,64}$/, { error: 'the id of a branch, such as main' }),
});

/**
 * The format of the id that a client gives a gesture: a group of actions that Undo takes back together. It excludes the
 * colon, which marks the ids that the worker generates.
 */
export const GESTURE = {
  pattern: /^[\w-]{1,64}$/,
  rule: 'text of 1 to 64 letters, digits, hyphens or underscores',
};

const TURN_RULE = 'a whole number, 1 or more';
const SPEED_RULE = `a number from 1 to ${MAX_SPEED.toLocaleString('en')}`;

const gestureParams = z.strictObject({ id: z.string().regex(GESTURE.pattern, { error: GESTURE.rule }) });

const branch = z
  .object({
    id: z.string(),
    name: z.string(),
    forkedAt: time('When it left the branch that it was made from'),
  })
  .meta({ id: 'Branch' });
const end = time('How far the branch has run');

const intervals = z.array(
  z.object({
    from: z.int(),
    to: z.int(),
    down: z.int().meta({ description: 'Highest number of unavailable virtual machines' }),
  }),
);

const outline = z.object({
  lanes: z.array(
    z.object({
      branch: z.string(),
      end,
      failures: intervals,
      planned: intervals,
      outageMs: time('How long failures kept at least one virtual machine unavailable'),
      stillDown: z
        .int()
        .optional()
        .meta({ description: 'Virtual machines that have failed and are not back at its end' }),
      listedFrom: time('Outages that ended before this time are no longer listed'),
      exactFrom: time('A replay may differ from what happened before this time'),
    }),
  ),
  marks: z.array(z.object({ at: z.int(), kind: z.enum(['fault', 'action', 'event']), text: z.string() })),
});

export const timelineOperations = {
  time: operation({
    method: 'GET',
    path: '/time',
    tag: 'Time',
    summary: 'Simulated time, and the datacenter that it belongs to',
    answer: {
      status: 200,
      schema: datacenterSchema
        .pick({ startsAt: true, run: true })
        .extend({ at: time('Time since the start') }),
    },
  }),
  outline: operation({
    method: 'GET',
    path: '/timeline',
    tag,
    summary: 'Outages of each branch and marks of the current one, in more detail for a shorter period',
    query: z.strictObject({ from: instant, to: instant }),
    answer: { status: 200, schema: outline },
  }),
  jobAction: operation({
    method: 'GET',
    path: '/jobs/{job}/action',
    tag,
    summary: 'The action that started a job, with its settings, so that it can be started again',
    params: z.strictObject({ job: jobId }),
    answer: {
      status: 200,
      schema: z.object({
        action: z
          .object({
            name: z.string().meta({ description: 'The operationId of the action' }),
            fields: z
              .record(z.string(), z.unknown())
              .meta({ description: 'The object in its path, and the fields of its body' }),
          })
          .nullable()
          .meta({ description: 'null: the job is unknown, or the datacenter started it itself' }),
      }),
    },
  }),
  look: operation({
    method: 'PUT',
    path: '/view',
    tag,
    summary: 'Go to a time: this window shows an earlier time, the previous or next mark, or the present',
    body: z.strictObject({ asOf: timeOr('live', 'previous', 'next'), actions }),
    answer: { status: 200, schema: z.object({ asOf: timeOr('live') }) },
  }),
  replay: operation({
    method: 'PUT',
    path: '/view/transport',
    tag,
    summary: 'Control the clock of this window: in the past, it replays what happened',
    body: playbackCommandSchema,
    answer: { status: 200, schema: playbackReplySchema },
  }),
  branches: operation({
    method: 'GET',
    path: '/branches',
    tag,
    summary: 'List every branch',
    answer: {
      status: 200,
      schema: pageSchemaOf(branch.extend({ end, actions: z.int(), isCurrent: z.boolean() })),
    },
  }),
  createBranch: operation({
    method: 'POST',
    path: '/branches',
    tag,
    summary: 'Continue from here: a new branch begins at a time of the current one, and becomes current',
    body: z.strictObject({ name, asOf: timeOr('shown').default('shown'), actions }),
    answer: { status: 201, schema: branch },
  }),
  switchBranch: operation({
    method: 'POST',
    path: '/branches/{id}/switch',
    tag,
    summary: 'Switch to a branch: it continues where it was left',
    params: onBranch,
    body: z.strictObject({}),
    answer: { status: 200, schema: branch },
  }),
  renameBranch: operation({
    method: 'PUT',
    path: '/branches/{id}',
    tag,
    summary: 'Rename a branch',
    params: onBranch,
    body: z.strictObject({ name }),
    answer: { status: 200, schema: branch },
  }),
  deleteBranch: operation({
    method: 'DELETE',
    path: '/branches/{id}',
    tag,
    summary: 'Delete a branch',
    params: onBranch,
    answer: { status: 200, schema: branch },
  }),
  undo: operation({
    method: 'POST',
    path: '/timeline/undo',
    tag,
    summary: 'Undo: the current branch returns to the moment before the last action or gesture, and pauses',
    body: z.strictObject({}),
    answer: {
      status: 200,
      schema: z.object({
        at: time('The new present'),
        action: z.string().meta({ description: 'The first action that was taken back' }),
        text: z.string().meta({ description: 'What was taken back and stopped, in sentences' }),
        keptAs: branch,
      }),
    },
  }),
  markGesture: operation({
    method: 'PUT',
    path: '/gestures/{id}',
    tag,
    summary: 'Mark a script as running or ended: Undo stops a running one, even before its first action',
    params: gestureParams,
    body: z.strictObject({
      isRunning: z.boolean(),
      holdsClock: z
        .boolean()
        .optional()
        .meta({ description: 'While the script runs, simulated time passes only during its waits' }),
    }),
    answer: { status: 200, schema: z.object({ isRunning: z.boolean() }) },
  }),
  waitInGesture: operation({
    method: 'POST',
    path: '/gestures/{id}/wait',
    tag,
    summary: 'Let time pass for a script: answers at the end of the wait, or after a second',
    params: gestureParams,
    body: z.strictObject({
      turn: z.int({ error: TURN_RULE }).min(1, { error: TURN_RULE }).meta({
        description: 'Counts the waits of the script. To continue a wait that is not over, repeat its number',
      }),
      until: wholeNumber('a whole number of simulated milliseconds, 0 or more, or null')
        .nullable()
        .meta({ description: 'The latest end of the wait' }),
      endsWith: z
        .union([z.literal('event'), jobId], { error: '"event", the id of a job, or null' })
        .nullable()
        .meta({ description: 'What ends the wait sooner: any event, the end of this job, or nothing' }),
      speed: z
        .number({ error: SPEED_RULE })
        .min(1, { error: SPEED_RULE })
        .max(MAX_SPEED, { error: SPEED_RULE })
        .optional()
        .meta({ description: 'Replaces a speed of 1 during the wait' }),
    }),
    answer: { status: 200, schema: z.object({ isOver: z.boolean() }) },
  }),
};
