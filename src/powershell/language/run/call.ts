/**
 * Implements what a running command can do: write output, report errors, prompt the user and apply its common
 * parameters.
 */
import type { BoundArguments } from '../bind/candidates.ts';
import type { CommandInvocation, ChangeKind } from '../cmdlet.ts';
import { toBoolean, toList, toText } from '../convert.ts';
import { CATCHABLE, ShellError, type Span } from '../errors.ts';
import type { Value } from '../values.ts';
import { unroll } from './blocks.ts';
import type { Environment, Write } from './environment.ts';
import { ERROR_RECORD, errorRecordOf, type ErrorRecord } from './error-record.ts';
import { ScriptFailure, located } from './signals.ts';
import { actionPreferenceOf, message, printToHost, reportError } from './streams.ts';

/** One command of a running pipeline. */
export type PipelineSlot = {
  env: Environment;
  computer: string | null;
  span: Span;
  write: Write;
  isPiped: boolean;
  stopInput(): never;
};

type Named = { name: string; module?: string; className?: string; changes?: ChangeKind };

export class CommandRun implements CommandInvocation<unknown> {
  /** Whether it has reported an error, which makes $? false. */
  hasFailed = false;
  readonly env: Environment;
  readonly #slot: PipelineSlot;
  readonly #command: Named;
  readonly #common: BoundArguments;
  readonly #errors: Value[] | null;
  readonly #outputs: Value[] | null;
  #hasWarnedOfLab = false;
  /** True after Yes to All, false after No to All. */
  #answerToAll: boolean | null = null;

  constructor(slot: PipelineSlot, command: Named, common: BoundArguments) {
    this.#slot = slot;
    this.#command = command;
    this.#common = common;
    const { ErrorAction, WarningAction, Verbose } = common;
    const preferences = { ...slot.env.preferences };
    if (ErrorAction !== undefined) preferences.error = actionPreferenceOf(ErrorAction);
    if (WarningAction !== undefined) preferences.warning = actionPreferenceOf(WarningAction);
    if (Verbose !== undefined) preferences.verbose = Verbose ? 'Continue' : 'SilentlyContinue';
    this.env = { ...slot.env, preferences };
    this.#errors = this.#listIn(common.ErrorVariable);
    this.#outputs = this.#listIn(common.OutVariable);
  }

  /** Creates the list for -ErrorVariable or -OutVariable. A `+` before the name keeps the variable's existing items. */
  #listIn(input: Value): Value[] | null {
    if (input === undefined) return null;
    const name = toText(input).replace(/^\+/, '');
    const list = name === input ? [] : [...toList(this.env.scope.find(name.toLowerCase())?.value)];
    this.setVariable(name, list);
    return list;
  }

  get context() {
    return this.env.run.session.context;
  }
  get commands() {
    return this.env.run.session.commands.all;
  }
  get files() {
    return this.env.run.session.files;
  }

  get random() {
    return this.env.run.session.random;
  }

  get host() {
    return this.env.run.host;
  }
  get signal() {
    return this.env.run.meter.signal;
  }
  get computer() {
    return this.#slot.computer;
  }
  get isPiped() {
    return this.#slot.isPiped;
  }

  readonly write = (value: Value): Promise<void> => unroll(value, this.writeWhole);
  readonly stopInput = (): never => this.#slot.stopInput();
  readonly print = (text: string, color?: string): void => printToHost(this.env, text, color);
  readonly spend = (steps: number): void => this.env.run.meter.spend(steps);
  readonly setVariable = (name: string, value: Value): void => void this.env.scope.set(name, value);
  readonly verbose = async (text: string): Promise<void> => {
    await message(this.env, 'verbose', text);
  };

  readonly hold = (list: readonly Value[]): (() => void) => {
    const { lists } = this.env.run.meter.memory;
    lists.add(list);
    return () => void lists.delete(list);
  };

  readonly debug = async (text: string): Promise<void> => {
    await message(this.env, 'debug', text);
  };

  readonly setStrictMode = (version: number): void => void (this.env.scope.strictMode = version);

  readonly writeWhole = async (value: Value): Promise<void> => {
    this.#outputs?.push(value);
    await this.#slot.write(value);
    this.env.run.caller = this.env;
  };

  readonly error = async (error: ShellError): Promise<void> => {
    await reportError(this.env, this.#recordOf(error));
    this.env.run.caller = this.env;
  };

  readonly warning = async (text: string): Promise<void> => {
    if ((await message(this.env, 'warning', text)) !== 'Stop') return;
    const reason = `The running command stopped because the preference variable "WarningPreference" or common parameter is set to Stop: ${text}`;
    throw new ScriptFailure(
      this.#recordOf(
        new ShellError(reason, {
          category: 'OperationStopped',
          id: 'ActionPreferenceStop',
          exception: 'ParentContainsErrorRecordException',
        }),
      ),
      'stop',
    );
  };

  readonly shouldProcess = async (
    target: string,
    operation = this.#command.name,
    isHighImpact = false,
  ): Promise<boolean> => {
    const what = `Performing the operation "${operation}" on target "${target}".`;
    this.env.run.meter.changes++;
    await this.#warnOfLab();
    // A cmdlet that has no -WhatIf and -Confirm in Windows also ignores their preference variables.
    const preferred = (key: string) =>
      this.#command.changes === 'labOnly' ? undefined : this.env.scope.find(key)?.value;
    const level = toText(preferred('confirmpreference') ?? 'High').toLowerCase();
    if (toBoolean(this.#common.WhatIf ?? preferred('whatifpreference'))) {
      this.env.run.console.print('host', `What if: ${what}\n`);
      return false;
    }
    const asks = isHighImpact || this.#command.changes === 'asks';
    if (this.#common.Confirm ?? (level === 'high' ? asks : level !== 'none'))
      return this.shouldContinue(`Are you sure you want to perform this action?\n${what}`);
    await this.verbose(what);
    return true;
  };

  readonly shouldContinue = async (question: string): Promise<boolean> => {
    if (this.#answerToAll !== null) return this.#answerToAll;
    this.env.run.console.print('host', `\nConfirm\n${question}\n`);
    for (;;) {
      const prompt = '[Y] Yes  [A] Yes to All  [N] No  [L] No to All (default is "Y"): ';
      const answer = (await promptUser(this, prompt)).trim().toLowerCase();
      if (answer === 'a' || answer === 'l') return (this.#answerToAll = answer === 'a');
      if (/^(y|yes|n|no|)$/.test(answer)) return !answer.startsWith('n');
      this.spend(1000);
    }
  };

  async #warnOfLab(): Promise<void> {
    const passedSwitch = ['WhatIf', 'Confirm'].find((it) => this.#common[it] !== undefined);
    if (!passedSwitch || this.#command.changes !== 'labOnly' || this.#hasWarnedOfLab) return;
    this.#hasWarnedOfLab = true;
    await this.warning(
      `${this.#command.name} has -${passedSwitch} only in Failover Lab. Windows rejects the parameter.`,
    );
  }

  #recordOf(error: ShellError): ErrorRecord {
    const { source, computer } = this.env;
    const ofModule = CATCHABLE.find(({ module }) => module === this.#command.module);
    const record = { ...errorRecordOf(error, { source, span: this.#slot.span }, this.#command), computer };
    record.exception = error.details.exception ?? ofModule?.exception ?? record.exception;
    this.hasFailed = true;
    this.#errors?.push(ERROR_RECORD.of(record));
    return record;
  }

  /** Runs a step of the command and writes its result. A ShellError ends the step, or the pipeline if it is terminating. */
  async attempt(step: () => unknown, isTerminating = false): Promise<void> {
    try {
      this.env.run.caller = this.env;
      const pending = step();
      const result = (pending instanceof Promise ? await pending : pending) as Value;
      if (result !== undefined) await this.write(result);
    } catch (error) {
      if (!(error instanceof ShellError)) throw located(error, this.#slot.span, this.env.source);
      if (isTerminating || error.details.isTerminating) throw new ScriptFailure(this.#recordOf(error));
      await this.error(error);
    }
  }
}

/** Asks the user for a line of text, and throws if there is no user to ask. */
export async function promptUser(
  { host, signal }: CommandInvocation<unknown>,
  prompt: string,
): Promise<string> {
  const line = await host.readLine(prompt, { signal });
  signal.throwIfAborted();
  if (line !== null) return line;
  throw new ShellError(
    'PowerShell is in NonInteractive mode. Read and Prompt functionality is not available.',
    {
      category: 'InvalidOperation',
      id: 'InvalidOperation',
      exception: 'PSInvalidOperationException',
      isTerminating: true,
    },
  );
}
