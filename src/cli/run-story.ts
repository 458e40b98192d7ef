/** The command `story`: plays a story and prints what the audience reads and the presenter says. */
import { dirname, join } from 'node:path';
import { traceTime } from '../simulation/domain/outages/event-text.ts';
import { counted } from '../simulation/domain/text/listed.ts';
import { closingAt, type Insurance } from '../simulation/domain/replay/insurance.ts';
import type { Beat, Scene } from '../simulation/domain/replay/story.ts';
import { playBeats } from '../present/story/play.ts';
import { readStory, withDatacenters } from '../present/story/read.ts';
import type { RunArguments } from './arguments.ts';
import { contentOf, refusedFile, type CliEnvironment } from './input.ts';
import { runToCompletion } from '../lib/slices.ts';

const indented = (line: string): string => `  ${line}`;

const closingLines = (insurance: Insurance): string[] => {
  const { rows, hour, whose, bought, payment, odds, average, note } = closingAt(
    insurance,
    insurance.workingHour,
  );
  return [
    ...rows.map(
      ({ name, waited, price, loss }) =>
        `${name}: back at work after ${waited}; ${price} a year; this one outage ${loss}`,
    ),
    `We buy ${bought}: ${payment}`,
    `An hour costs ${hour}: ${whose}`,
    `${odds} ${average} ${note}`.trimEnd(),
  ];
};

const boardLines = ({
  insurance,
  sideBoard,
  board = sideBoard,
}: Pick<Scene, 'insurance' | 'board' | 'sideBoard'>): string[] => {
  if (!board) return insurance ? closingLines(insurance) : [];
  const { sums = [], columns, rows } = board;
  return [
    ...sums.map(({ label, value }) => `${label}: ${value}`),
    ...(columns ? [columns.map((it) => (typeof it === 'string' ? it : it.label)).join(' | ')] : []),
    ...rows.map(
      ({ label, detail, cells }) =>
        `${label}: ${cells.map(({ value }) => value).join(' | ') || (detail ?? '')}`,
    ),
  ];
};

const sceneLines = ({ from, to, screen, result, figures, ...scene }: Scene, notes: string): string[] =>
  [
    `${traceTime(from)}  ${screen}`,
    ...(to > from ? [`${traceTime(to)}  ${result}`] : []),
    ...figures.map(({ label, value }) => `${label}: ${value}`),
    ...boardLines(scene),
    ...(notes === '' ? [] : [`Say: ${notes}`]),
  ].map(indented);

const beatLines = (beat: Beat, index: number): string[] => [
  `${index + 1}. ${beat.title}`,
  ...sceneLines(beat, beat.say),
  ...beat.whatIfs
    .flatMap(({ question, answer, scene }, key) => [
      `Key ${key + 1}: ${question}`,
      ...sceneLines(scene, answer),
    ])
    .map(indented),
];

const beatJson = (beat: Beat): string =>
  JSON.stringify({
    ...beat,
    scenario: undefined,
    whatIfs: beat.whatIfs.map(({ question, answer, scene }) => ({ question, answer, scene })),
  });

export const runStory = (args: RunArguments, environment: CliEnvironment): number => {
  const read = readStory(contentOf({ ...args, set: [], seed: null }, environment));
  if (!read.ok) throw refusedFile(args.file, read.problems);
  const checked = withDatacenters(read.story, (name) =>
    contentOf({ ...args, file: join(dirname(args.file), name) }, environment),
  );
  if (!checked.ok) throw refusedFile(args.file, checked.problems);
  const {
    story: { beats },
    mistakes,
    untrue,
  } = runToCompletion(playBeats(read.story, checked.datacenters));
  for (const line of args.format === 'text' ? beats.flatMap(beatLines) : beats.map(beatJson))
    environment.out(line);
  const wrong = refusedFile(args.file, [...mistakes, ...untrue]).lines;
  for (const line of wrong) environment.err(line);
  environment.err(`${counted(beats.length, 'beat')}, ${wrong.length} not as expected`);
  return wrong.length === 0 ? 0 : 1;
};
