/** The command line of the headless runner. */
import {
  PRESET_NAMES,
  RETAINABLE_ASSETS,
  type PresetName,
  type RetainableAsset,
} from '../simulation/domain/targets/targets.ts';
import { optionErrorOf, parseOptions, type OptionValues } from './options.ts';

type Format = 'text' | 'ndjson';

const COMMANDS = [
  'run',
  'resume',
  'validate',
  'diagnose',
  'years',
  'weak-points',
  'continuity',
  'recommend',
  'story',
  'drill',
  'shell',
] as const;
export type Command = (typeof COMMANDS)[number];

export type RunArguments = {
  /** `run` runs a datacenter file, `resume` continues a saved datacenter, `validate` validates each cluster, `diagnose` says what is down, `story` plays a story, `drill` tries a drill out. */
  command: Command;
  file: string;
  seed: string | null;
  until: string | null;
  format: Format;
  /** The file for the final state, or null. */
  state: string | null;
  /** `path=value` pairs that replace values of the file before it is checked. */
  set: string[];
  /** For `years`: the unparsed values. */
  years: string | null;
  workers: string | null;
  /** For `weak-points`: skips the failures of pairs of hosts. */
  singles: boolean;
  /** For `recommend`: the preset of targets; null uses those of the file. */
  targets: PresetName | null;
  /** For `recommend`: the assets to retain; null uses those of the file. */
  keep: RetainableAsset[] | null;
  /** For `recommend`: further inventory files, and the unparsed values of --answer and --table. */
  moreFiles: string[];
  answer: string[];
  table: string[];
  /** For `shell`: the text after --command. */
  script: string | null;
  /** For `shell`: the host on which the script runs; null for the VMM server. */
  on: string | null;
  /** For `shell`: a script with unsupported statements runs until it reaches one. */
  anyway: boolean;
};

export const USAGE = `usage: npm run lab -- run|resume|validate|diagnose FILE [--seed TEXT] [--until 30m] [--format text|ndjson] [--state FILE] [--set path=value …]
run prints the events of a datacenter file; resume continues a saved datacenter; validate prints the validation report of each cluster at the start, or at the time given with --until.
diagnose prints why virtual machines are down at the end of a run, and the recovery plan.
years FILE [--years 1000] [--workers N] prints availability and cost per service over years of ordinary failures.
import FILE… [--out FILE] [--table N.KEY=VALUE] [--answer KEY=VALUE] turns inventory files into a datacenter file.
weak-points FILE [--singles] [--workers N] prints which failures a datacenter does not survive, and what would help.
continuity FILE prints how long each service is down in six failures, from a failed host to ransomware, and the smallest fix of each.
recommend FILE… [--targets basic|standard|critical] [--keep storage,platform|nothing] [--answer KEY=VALUE] [--workers N] prints the cheapest design that meets the targets, for a datacenter or for inventory files.
shell FILE [--command TEXT] [--on NODE] [--anyway] runs PowerShell commands on a datacenter, or a script from standard input.
story FILE plays a story and checks it; --seed and --set change its datacenter.
drill FILE plays the solution of a drill and doing nothing, and prints both scores.`;

export type ParsedArguments = { ok: true; value: RunArguments } | { ok: false; reason: string };

const COMMAND_AND_FILE_REQUIRED =
  'A command and a file are required: run FILE, resume FILE, validate FILE, diagnose FILE, years FILE, import FILE, weak-points FILE, continuity FILE, recommend FILE, shell FILE, story FILE or drill FILE.';

type Requirements = Pick<RunArguments, 'targets' | 'keep'>;

/** Reads --targets and --keep. Other commands than `recommend` reject both options, so their values are not checked there. */
const requirementsIn = (options: OptionValues, command: Command): Requirements | { reason: string } => {
  if (command !== 'recommend') return { targets: null, keep: null };
  const targets = PRESET_NAMES.find((name) => name === options.targets?.toLowerCase()) ?? null;
  if (options.targets !== undefined && targets === null)
    return { reason: `--targets is ${options.targets}. Choose basic, standard or critical.` };
  const words = options.keep?.join().toLowerCase().split(',');
  if (
    words &&
    words.join() !== 'nothing' &&
    !words.every((word) => RETAINABLE_ASSETS.some((it) => it === word))
  )
    return { reason: `--keep is ${words.join()}. Choose storage, platform, both with a comma, or nothing.` };
  return { targets, keep: words ? RETAINABLE_ASSETS.filter((it) => words.includes(it)) : null };
};

/** Returns the options that need no check of their value, with null for those that were left out. */
const plainOptionsIn = (values: OptionValues) => {
  const { seed = null, until = null, state = null, set, years = null, workers = null } = values;
  const { singles, anyway, command: script = null, on = null, answer = [], table = [] } = values;
  return { seed, until, state, set, years, workers, singles, script, on, anyway, answer, table };
};

const invalid = (reason: string): ParsedArguments => ({ ok: false, reason });

/** Checks a command line, and returns its arguments or the first error. */
export const readArguments = (args: readonly string[]): ParsedArguments => {
  const parsed = parseOptions(args);
  if (typeof parsed === 'string') return invalid(parsed);
  const { positionals, values } = parsed;
  const [name, file, ...more] = positionals;
  const command = COMMANDS.find((it) => it === name);
  if (command === undefined || file === undefined) return invalid(COMMAND_AND_FILE_REQUIRED);
  if (more.length > 0 && command !== 'recommend')
    return invalid(`Only one file can be given. Remove ${more.join(' ')}.`);
  const { format } = values;
  if (format !== 'text' && format !== 'ndjson')
    return invalid(`--format is ${format}. Choose text or ndjson.`);
  const requirements = requirementsIn(values, command);
  if ('reason' in requirements) return invalid(requirements.reason);
  const optionError = optionErrorOf(command, values);
  if (optionError !== null) return invalid(optionError);
  return {
    ok: true,
    value: { command, file, moreFiles: more, format, ...plainOptionsIn(values), ...requirements },
  };
};
