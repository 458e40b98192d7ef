/** Schema of a story file. Actions and conditions are those of datacenter files. */
import { MAX_SPEED } from '../../simulation/domain/film/pace.ts';
import { z } from 'zod';
import { DESIGN_KEYS } from '../../simulation/domain/business-figures/designs.ts';
import { BOARD_NAMES, DETAILS, CELL_VERDICTS, ROW_LOOKS } from '../../simulation/domain/replay/story.ts';
import { condition, expectation } from '../../simulation/scenario/schema/condition-schema.ts';
import {
  duration,
  listSchema,
  name,
  oneOf,
  textSchema,
  wholeSchema,
} from '../../simulation/scenario/schema/fields.ts';
import { STORY_FORMAT } from '../../simulation/scenario/file-kind.ts';
import { LIMITS } from '../../simulation/scenario/limits.ts';
import { amountsPerHour } from '../../simulation/scenario/schema/money-schema.ts';
import { timedAction } from '../../simulation/scenario/schema/action-schema.ts';
import { FAILURE_KINDS } from '../../simulation/domain/failures/strike.ts';

const textField = (max: number, description: string) =>
  textSchema(max)
    .regex(/^(?=.*\S)\P{Cc}*$/u, { error: 'text on one line is needed' })
    .meta({ description });

const side = z.strictObject({
  label: textField(30, 'The heading of this side; default: its first name').optional(),
  of: listSchema(name, 16, 1).meta({ description: 'Clusters, hosts, guest clusters or virtual machines' }),
});

const site = z.strictObject({
  label: textField(20, 'The name of the room'),
  hosts: listSchema(name, 64, 1).meta({ description: 'The hosts that stand in it' }),
});

const camera = z.strictObject({
  sides: listSchema(side, 2)
    .default([])
    .meta({ description: 'None: the whole datacenter; two: side by side' }),
  detail: oneOf(DETAILS).nullable().default(null),
  connect: name
    .optional()
    .meta({ description: 'A virtual machine whose screen, uptime and ping are shown beside the picture' }),
  added: listSchema(name, 5_000).optional().meta({
    description: 'The hosts, arrays and stores that are drawn as new, and the machines whose replicas are',
  }),
});

const figure = z.strictObject({
  label: textField(20, 'What the figure means'),
  value: textField(100, 'A figure without braces, such as: downtime of SQL01'),
  detail: textField(120, 'With the detail "cost": a line below the label').optional(),
  fixed: z.boolean().optional().meta({ description: '"value" is shown as it is written, such as: 15 min' }),
});

const sum = z.strictObject({
  label: textField(30, 'What the amount is'),
  value: textField(30, 'The amount, with its currency'),
  detail: textField(60, 'A line below it').optional(),
});

const cell = z.strictObject({
  value: textField(60, 'The text of the cell'),
  detail: textField(60, 'A smaller text beside it').optional(),
  verdict: oneOf(CELL_VERDICTS).optional().meta({ description: 'Gives the cell a sign and a color' }),
});

const column = z.strictObject({
  label: textField(30, 'The heading of the column'),
  detail: textField(80, 'A line below it').optional(),
  proposed: z.boolean().optional().meta({ description: 'The column has a frame' }),
});

const row = z.strictObject({
  label: textField(40, 'The subject of the row'),
  detail: textField(400, 'A text about it').optional(),
  failure: oneOf(FAILURE_KINDS).optional().meta({ description: 'The label gets the icon of this failure' }),
  look: oneOf(ROW_LOOKS).optional().meta({ description: 'The row steps back, or has large figures' }),
  values: listSchema(z.union([textField(60, 'The text of a cell'), cell]), 4)
    .default([])
    .meta({ description: 'One for each of the "columns"' }),
});

const table = z.strictObject({
  heading: textField(200, 'A line above the table').optional(),
  sums: listSchema(sum, 3).optional().meta({ description: 'Large amounts above the rows' }),
  columns: listSchema(z.union([textField(30, 'The heading of a column'), column]), 4, 1).optional(),
  rows: listSchema(row, 9, 1),
  note: textField(300, 'What the table rests on').optional(),
  beside: z.boolean().optional().meta({
    description: 'A table of one column stands beside the picture, with its sums and its note below it',
  }),
});

const fileName = textSchema(100).regex(/^[^/\\\p{Cc}]+$/u, {
  error: 'the name of a file in the folder of the story is needed',
});

const outage = z.strictObject({
  beat: textField(30, 'The title of an earlier beat, at whose end everyone works again'),
  of: name.optional().meta({ description: 'The cluster or host of one side; default: the whole datacenter' }),
  detail: textField(30, 'What this design does about the failure'),
});

const scene = z.strictObject({
  screen: textField(200, 'The sentence while it plays: at most 60 characters with its figures filled in'),
  orders: listSchema(timedAction, LIMITS.orders)
    .default([])
    .meta({ description: 'Actions; "at" counts from the start of the beat' }),
  skip: duration.prefault('0s').meta({ description: 'Actions before this time happen out of sight' }),
  repair: z
    .boolean()
    .default(false)
    .meta({ description: 'Heals all faults when the repair time has passed since the last one' }),
  rebuild: z
    .boolean()
    .optional()
    .meta({ description: 'The same, after the time that it takes to rebuild a destroyed site' }),
  until: listSchema(condition, 20)
    .default([])
    .meta({ description: 'The beat ends when all of these hold; none: a still picture' }),
  hold: duration.optional().meta({ description: 'The beat continues for so long after its conditions hold' }),
  result: textField(200, 'The sentence at the end; default: "screen"').optional(),
  pace: z
    .union([z.literal('film'), wholeSchema(1, MAX_SPEED)], {
      error: '"film" or a speed from 1 to 86,400 is needed',
    })
    .default('film'),
  camera: camera.optional().meta({ description: 'Default: as in the beat before' }),
  figures: listSchema(figure, 3).default([]),
  heading: textField(100, 'With the detail "cost": what the bars measure').optional(),
  note: textField(
    300,
    'With the detail "cost": what the bars rest on; default: repair time and company. With the board "closing": its last line',
  ).optional(),
  board: oneOf(BOARD_NAMES)
    .optional()
    .meta({ description: 'Shown in place of the datacenter, in a still picture; {finding} is its sentence' }),
  table: table
    .optional()
    .meta({ description: 'A board of your own, whose texts are shown as they are written' }),
  outages: listSchema(outage, 2, 2)
    .optional()
    .meta({ description: 'With the board "closing": the same failure on the rival, and on your design' }),
  expect: listSchema(expectation.omit({ at: true }), 50)
    .default([])
    .meta({ description: 'What the texts claim; checked at the end of the beat' }),
});

const whatIf = z.strictObject({
  question: textField(80, 'A likely question from the room'),
  answer: textField(1_000, 'Notes for the presenter'),
  ...scene.shape,
});

const beat = z.strictObject({
  title: textField(30, 'The name of the beat in the list of beats'),
  say: textField(1_000, 'Notes for the presenter').optional(),
  datacenter: fileName
    .optional()
    .meta({ description: 'From this beat on, the story plays this datacenter file from its start' }),
  ...scene.shape,
  whatIfs: listSchema(whatIf, 3).default([]).meta({ description: 'Branches on the keys 1 to 3' }),
});

const money = z.strictObject({
  currency: textField(
    4,
    'Written in front of amounts, such as $ or €; default: that of the datacenter',
  ).optional(),
  perHour: amountsPerHour.optional().meta({
    description:
      'What an hour of downtime costs, by the name of the virtual machine; default: as the figures of the datacenter say',
  }),
  repair: duration.prefault('4h').meta({ description: 'How long the repair of a host takes' }),
});

const [, ...RIVALS] = DESIGN_KEYS;

const comparison = z.strictObject({
  label: textField(
    30,
    'The name of the design of the story; default: the label of the first side',
  ).optional(),
  rival: oneOf(RIVALS)
    .optional()
    .meta({ description: 'The design that boards compare it with; default: the rival of Averages' }),
  rivalLabel: textField(30, 'The name of "rival"').optional(),
});

export const storyFile = z.strictObject({
  $schema: textSchema(500).optional(),
  format: z.literal(STORY_FORMAT, { error: `it must be "${STORY_FORMAT}"` }),
  title: textField(60, 'The name of the story'),
  takes: textField(40, 'How long it takes to tell').optional(),
  audience: textField(120, 'Who it is for').optional(),
  shows: textField(200, 'What the audience learns').optional(),
  datacenter: fileName.default('datacenter.json'),
  memory: z.boolean().optional().meta({
    description: 'For a story about memory: each host shows how much of it is in use',
  }),
  plain: z.boolean().optional().meta({
    description:
      'Leaves memory, disks, controllers and votes out of the picture, unless a camera asks for them',
  }),
  money: money
    .optional()
    .meta({ description: 'Default: the figures of the datacenter, with the repair time of a server' }),
  comparison: comparison.optional(),
  rooms: listSchema(site, 4)
    .optional()
    .meta({ description: 'Rooms that are drawn with walls around their hosts' }),
  beats: listSchema(beat, 20, 1),
  files: z.record(fileName, z.unknown()).optional().meta({
    description: 'Datacenter files by their names, so that the story needs no other file',
  }),
});

export type StoryFile = z.output<typeof storyFile>;
/** A story as it stands in its file. */
export type StoryInput = z.input<typeof storyFile>;
export type WrittenScene = z.output<typeof scene>;
export type WrittenOutage = z.output<typeof outage>;
export type WrittenCamera = z.output<typeof camera>;
