/** The options of the headless runner, and which of them each command rejects. */
import { parseArgs } from 'node:util';
import { messageOf } from '../lib/message-of.ts';
import type { Command } from './arguments.ts';

const OPTIONS = {
  seed: { type: 'string' },
  until: { type: 'string' },
  format: { type: 'string', default: 'text' },
  state: { type: 'string' },
  command: { type: 'string' },
  on: { type: 'string' },
  anyway: { type: 'boolean', default: false },
  years: { type: 'string' },
  workers: { type: 'string' },
  targets: { type: 'string' },
  keep: { type: 'string', multiple: true },
  answer: { type: 'string', multiple: true },
  table: { type: 'string', multiple: true },
  singles: { type: 'boolean', default: false },
  set: { type: 'string', multiple: true, default: [] as string[] },
} as const;

/** Splits a command line into options and positional arguments, or returns Node's reason why it is malformed. */
export const parseOptions = (args: readonly string[]) => {
  try {
    return parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  } catch (error) {
    return messageOf(error);
  }
};

export type OptionValues = Exclude<ReturnType<typeof parseOptions>, string>['values'];
type OptionName = keyof typeof OPTIONS;

/** Options that a command does not take, with the error that any of them causes. */
type Rejection = { options: readonly OptionName[]; reason: (command: Command) => string };

const onlyFor = (owner: Command, options: readonly OptionName[]): Rejection[] =>
  options.map((option) => ({
    options: [option],
    reason: (command) => `--${option} belongs to the command ${owner}. Remove it from ${command}.`,
  }));

const OF_RECOMMEND = onlyFor('recommend', ['targets', 'keep', 'answer', 'table']);
const OF_RISKS = onlyFor('weak-points', ['singles']);
const OF_SHELL = onlyFor('shell', ['command', 'on', 'anyway']);
const OF_ANALYSES: Rejection = {
  options: ['years', 'workers'],
  reason: (command) =>
    `--years belongs to the command years, and --workers to years, weak-points and recommend. Remove them from ${command}.`,
};
const OF_OTHER_COMMANDS = [...OF_RECOMMEND, ...OF_RISKS, OF_ANALYSES, ...OF_SHELL];

const NO_DURATION: Rejection = {
  options: ['until', 'state', 'years'],
  reason: () => 'Each failure is played until it is over. Remove --until, --state and --years.',
};
const NO_FORMAT: Rejection = {
  options: ['format'],
  reason: () => 'The script decides what shell prints. Remove --format.',
};
const noEndTime = (why: string): Rejection => ({
  options: ['until', 'state'],
  reason: () => `${why} Remove --until and --state.`,
});

/** The options that each command rejects. Only the first match is reported, so the order decides which error users see. */
const REJECTIONS: Record<Command, readonly Rejection[]> = {
  run: OF_OTHER_COMMANDS,
  resume: OF_OTHER_COMMANDS,
  validate: OF_OTHER_COMMANDS,
  diagnose: OF_OTHER_COMMANDS,
  years: [noEndTime('Years are counted with --years.'), ...OF_RECOMMEND, ...OF_RISKS, ...OF_SHELL],
  'weak-points': [...OF_RECOMMEND, NO_DURATION, ...OF_SHELL],
  continuity: [NO_DURATION, ...OF_OTHER_COMMANDS],
  recommend: [NO_DURATION, ...OF_RISKS, ...OF_SHELL],
  story: [...OF_OTHER_COMMANDS, noEndTime('A story ends with its last beat.')],
  drill: [...OF_OTHER_COMMANDS, noEndTime('A drill is played to its end, several times.')],
  shell: [...OF_RECOMMEND, ...OF_RISKS, OF_ANALYSES, NO_FORMAT],
};

const defaultOf = (name: OptionName): unknown => {
  const option = OPTIONS[name];
  return 'default' in option ? option.default : undefined;
};

/** Returns the error for the first option that a command rejects, or null. An option at its default value is accepted. */
export const optionErrorOf = (command: Command, values: OptionValues): string | null => {
  const isSet = (name: OptionName) => values[name] !== defaultOf(name);
  return REJECTIONS[command].find(({ options }) => options.some(isSet))?.reason(command) ?? null;
};
