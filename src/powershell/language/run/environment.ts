/** The environment of a statement: the session, the scope, and the settings of the enclosing statements and commands. */
import type { Console } from '../../output/console.ts';
import type { CommandTable } from '../command-table.ts';
import type { SessionFiles } from '../files.ts';
import type { InterpreterHost } from '../host.ts';
import type { Random } from '../random.ts';
import type { Statement } from '../syntax/tree.ts';
import type { Hashtable } from '../values.ts';
import { type Awaitable, type Value } from '../values.ts';
import type { ErrorRecord } from './error-record.ts';
import type { StepMeter } from './meter.ts';
import type { Scope } from './scope.ts';

export type Write = (value: Value) => Awaitable<void>;

export type ActionPreference = 'SilentlyContinue' | 'Stop' | 'Continue' | 'Ignore';

/** The state that persists from one input to the next. */
export type InterpreterSession = {
  host: InterpreterHost;
  files: SessionFiles;
  random: Random;
  /** The number of GUIDs created. They are sequential, so that a script gives the same output every time. */
  guids: number;
  /** The $env: variables that inputs have set, by name in lower case. */
  assigned: Map<string, string | null>;
  commands: CommandTable;
  context: unknown;
  /** $Error, the newest first. */
  errors: Value[];
  /** $? */
  succeeded: boolean;
  current: ScriptRun | null;
};

/**
 * The execution of one input. Statements and expressions contain each other, so expressions call `execute` and
 * `valueOf` through this object.
 */
export type ScriptRun = {
  session: InterpreterSession;
  /** The session's host, wrapped to print pending table rows before it waits or prompts. */
  host: InterpreterHost;
  console: Console;
  meter: StepMeter;
  /**
   * The environment from which the running cmdlet or method was called. The script blocks that it runs see these
   * variables.
   */
  caller: Environment | null;
  execute(statements: readonly Statement[], env: Environment, write: Write): Promise<void>;
  valueOf(statement: Statement, env: Environment): Awaitable<Value>;
};

export type Environment = {
  run: ScriptRun;
  source: string;
  scope: Scope;
  /** The scope of `$using:`, inside Invoke-Command. */
  home: Scope | null;
  /** The computer of an enclosing Invoke-Command. */
  computer: string | null;
  /** $_ */
  item: Value;
  /** $PSBoundParameters */
  bound: Hashtable;
  /** The error that a bare `throw` rethrows. */
  caught: ErrorRecord | null;
  isInTry: boolean;
  /** Whether a `switch` statement is running, whose enumerator hides a variable named $switch. */
  isInSwitch?: boolean;
  /** Inside a pipeline or a `foreach`, where lists are not read again for each statement. */
  isNested: boolean;
  calls: number;
  /** Whether the scope was created for this function or block, instead of being its caller's. */
  ownsScope: boolean;
  /** The common parameters of the enclosing commands, which override the preference variables. */
  preferences: Partial<Record<'error' | 'warning' | 'verbose' | 'debug', ActionPreference>>;
  /** Where redirected streams go, by their number. */
  redirects: ReadonlyMap<string, Write>;
};

/** The host on which a statement runs; null on a management computer. */
export const computerOf = ({ computer, run }: Environment): Awaitable<string | null> =>
  computer ?? run.host.computer((text) => run.console.print('warning', `WARNING: ${text}\n`));
