/**
 * Declares cmdlets and programs as data. Binding, the static check, help and completion are all derived from these
 * declarations.
 */
import type { ShellError } from './errors.ts';
import type { SessionFiles } from './files.ts';
import type { InterpreterHost } from './host.ts';
import { ObjectType, type PsObject, type TypeDefinition } from './object-type.ts';
import type { Random } from './random.ts';
import type { Awaitable, DateTime, Hashtable, ScriptBlock, Value } from './values.ts';

/** The value that a cmdlet receives for each parameter type. An object given for a `string` arrives as its text. */
type Converted = {
  switch: boolean;
  boolean: boolean;
  string: string;
  integer: number;
  number: number;
  date: DateTime;
  block: ScriptBlock;
  hashtable: Hashtable;
  object: PsObject;
  objectOrName: PsObject | string;
  any: Value;
};

export type Parameter = {
  type: keyof Converted;
  /** Takes several values, and always arrives as an array. */
  list?: true;
  /** Counts from 0. */
  position?: number;
  aliases?: readonly string[];
  mandatory?: true;
  /** Mandatory in Windows, but optional here. Omitting it causes a warning. */
  requiredInWindows?: true;
  /** Why the parameter has no effect, as a sentence. Passing it causes a warning, unless its value is `assumed`. */
  ignored?: string;
  assumed?: string | number | boolean | undefined;
  /** The allowed values of a `string`, which arrives in this spelling. */
  values?: readonly string[];
  range?: readonly [number, number];
  /** The types, or kinds of `reference`, that `object` and `objectOrName` accept. Defaults to all. */
  accepts?: readonly (ObjectType | string)[];
  /**
   * What the parameter takes from the pipeline: the object itself, its property with the parameter's name or alias,
   * either of these, or only a string.
   */
  pipeline?: 'value' | 'property' | 'both' | 'string';
  /** The declared type of a function's parameter. It decides whether a piped object fits as it is or needs converting. */
  pipedAs?: string;
  /** Also takes all positional arguments that no other parameter takes. */
  remaining?: true;
  /**
   * The kind of names that Tab completes here. `property` means the properties of the piped objects, which the static
   * check also verifies.
   */
  completes?: string;
  /** When this parameter is given, a cmdlet whose `outputs` is `input` outputs objects of other types. */
  reshapes?: true;
  /** One sentence for Get-Help. */
  help?: string;
};

export type Parameters = Record<string, Parameter>;

/** A parameter of the real cmdlet that is not simulated. A script that binds it in any way ends there. */
export type LackingParameter = {
  name: string;
  aliases: readonly string[];
  /** Our parameter of this name, if only the position or the input from the pipeline is lacking. */
  declaredAs?: string;
  /** The last part of the .NET name of the values that it takes by position or from the pipeline. Defaults to all. */
  type?: string | undefined;
  position?: number | undefined;
  byValue?: boolean;
  byProperty?: boolean;
};

type One<P extends Parameter> = P extends { values: readonly (infer V)[] } ? V : Converted[P['type']];
type Argument<P extends Parameter> = P extends { list: true } ? readonly One<P>[] : One<P>;

/** A switch that is not given is false; any other parameter is then undefined. */
export type Arguments<P extends Parameters> = {
  readonly [Name in keyof P]: P[Name] extends { mandatory: true } | { type: 'switch' }
    ? Argument<P[Name]>
    : Argument<P[Name]> | undefined;
};

/** The API of a running command. The command must not catch exceptions from `write` and `error`. */
export type CommandInvocation<Context> = {
  context: Context;
  host: InterpreterHost;
  files: SessionFiles;
  random: Random;
  /** Aborted by Ctrl+C. */
  signal: AbortSignal;
  /** The computer of an enclosing Invoke-Command, or the host that the shell is on; null on a management computer. */
  computer: string | null;
  /** Whether the command follows a `|`. */
  isPiped: boolean;
  /** All cmdlets and programs of the session. */
  commands: readonly Command<Context>[];
  /** Sends a value down the pipeline; an array, item by item. */
  write(value: Value): Promise<void>;
  /** Sends an array down the pipeline as one object. */
  writeWhole(value: Value): Promise<void>;
  /** Stops the upstream commands, as Select-Object -First does. This command's own `end` is still called. */
  stopInput(): never;
  /** Prints text immediately, as Write-Host does. */
  print(text: string, color?: string): void;
  /** Counts work that the interpreter cannot see against the step limit. */
  spend(steps: number): void;
  /** Counts a list against the memory limit until the returned function is called. */
  hold(list: readonly Value[]): () => void;
  setVariable(name: string, value: Value): void;
  /** Reports an error and continues, unless -ErrorAction says otherwise. */
  error(error: ShellError): Promise<void>;
  warning(text: string): Promise<void>;
  verbose(text: string): Promise<void>;
  debug(text: string): Promise<void>;
  /** Sets strict mode for the command's scope and the scopes that it calls; 0 turns it off. */
  setStrictMode(version: number): void;
  /**
   * Call before each change. Handles -WhatIf and -Confirm, and returns whether to make the change. `isHighImpact` makes
   * any command ask like one with `changes: 'asks'`.
   */
  shouldProcess(target: string, operation?: string, isHighImpact?: boolean): Promise<boolean>;
  /** Asks a question with Yes and No, as cmdlets do without -Force. Fails if there is no user to ask. */
  shouldContinue(question: string): Promise<boolean>;
};

/** The return value of a cmdlet's function, which is written to the pipeline. */
type Written = Awaitable<Value> | Awaitable<void>;

export type CmdletSteps<A> = { process?(args: A): Written; end?(): Written };

export type ChangeKind = true | 'asks' | 'labOnly';

type Described = {
  name: string;
  aliases?: readonly string[];
  /** One sentence. */
  summary: string;
  example: string;
};

/**
 * Several definitions may share a name, as parameter sets or as cmdlets of different modules. Of those that have all
 * given parameters, the best fit for the arguments and piped objects runs. A tie goes to the first in the session's
 * list.
 */
export type CmdletDefinition<P extends Parameters, Context> = Described & {
  module: string;
  /** The last part of FullyQualifiedErrorId. Defaults to a name built from the module and the cmdlet. */
  className?: string;
  /** When the command runs on a host, this definition is preferred over others that accept the arguments. */
  remote?: true;
  parameters: P;
  /** Added from the tables in `reference`. These parameters also make shortened names ambiguous. */
  lacking?: readonly LackingParameter[];
  /** Other versions may have parameters that `lacking` does not list, so an argument that nothing takes ends the script. */
  hasOtherVersions?: boolean;
  /** Groups of parameters of which at most one may be given. */
  exclusive?: readonly (readonly string[])[];
  /**
   * Adds -WhatIf and -Confirm. With `asks`, `shouldProcess` asks unless -Confirm:$false is given. `labOnly` means that
   * the real cmdlet has neither parameter, so using one causes a warning.
   */
  changes?: ChangeKind;
  /**
   * All types that the cmdlet outputs, so that an unknown property is refused before anything runs. `input` means the
   * types that are piped in.
   */
  outputs?: readonly ObjectType[] | 'input';
  /** Replaces `outputs` where a constant argument decides the types. */
  outputsFor?(args: Partial<Arguments<P>>): readonly ObjectType[] | undefined;
  /** The static check: throws NotSimulated before any of the input runs. Receives only the constant arguments. */
  check?(args: Partial<Arguments<P>>, context: Context): Awaitable<void>;
  /**
   * Like `check`, but for features that the context currently lacks. Skipped where the script may test for the feature
   * or add it.
   */
  requires?(args: Partial<Arguments<P>>, context: Context): Awaitable<void>;
  /** The cmdlet can add features that other commands require. */
  provides?: true;
  /** Called once, or once for each piped object. */
  run?(args: Arguments<P>, call: CommandInvocation<Context>): Written;
  /** Replaces `run` for a cmdlet that keeps state between piped objects. `args` lacks the piped values. */
  begin?(args: Arguments<P>, call: CommandInvocation<Context>): Awaitable<CmdletSteps<Arguments<P>>>;
};

export type Cmdlet<Context> = CmdletDefinition<Parameters, Context> & { kind: 'cmdlet' };

/** Each constant argument of a program as it was typed, with its quotes; null for the others. */
export type AsWritten = readonly (string | null)[];

/** A program such as cluster.exe. It is found with and without `.exe`. */
export type ProgramDefinition<Context> = Described & {
  /** The rest of the line is passed unparsed as one argument. Used for `rem`. */
  takesRawLine?: true;
  /**
   * When the program is alone on its line, the following lines are its input, up to and including a line with this
   * text, such as `exit` for diskpart.
   */
  readsUntil?: string;
  /**
   * The static check: throws NotSimulated before any of the input runs. An argument is null if it is only known at run
   * time.
   */
  check?(
    args: readonly (string | null)[],
    lines: readonly string[],
    context: Context,
    written: AsWritten,
  ): Awaitable<void>;
  /** Writes output with `call.write`, and returns the exit code. `lines` are the piped or following lines. */
  run(
    args: readonly string[],
    call: CommandInvocation<Context>,
    lines: readonly string[],
    written: AsWritten,
  ): Awaitable<number>;
};

export type Program<Context> = ProgramDefinition<Context> & { kind: 'program' };

export type Command<Context> = Cmdlet<Context> | Program<Context>;

/** Returns the functions that define commands and types for one kind of context. */
export const definitionsFor = <Context>() => ({
  cmdlet: <const P extends Parameters>(definition: CmdletDefinition<P, Context>): Cmdlet<Context> => ({
    // The cast is safe because the binder converts the arguments to the types in `parameters`.
    ...(definition as unknown as CmdletDefinition<Parameters, Context>),
    kind: 'cmdlet',
  }),
  program: (definition: ProgramDefinition<Context>): Program<Context> => ({ ...definition, kind: 'program' }),
  objectType: <Data>(definition: TypeDefinition<Data, Context>): ObjectType<Data> =>
    new ObjectType<Data>(definition),
});
