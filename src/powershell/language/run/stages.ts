/** The three kinds of command as stages of a pipeline: cmdlets, functions and programs. */
import {
  acceptingDefinitions,
  pipedInto,
  type BoundArguments,
  type BindingCandidate,
  type PipedBinding,
} from '../bind/candidates.ts';
import { BindingMismatch, type CommandArgument } from '../bind/match.ts';
import { signatureOf } from '../bind/signatures.ts';
import type { Arguments, AsWritten, Cmdlet, Parameters, Program, CmdletSteps } from '../cmdlet.ts';
import { toText } from '../convert.ts';
import { ShellError } from '../errors.ts';
import type { Signature } from '../parameters.ts';
import type { Body } from '../syntax/tree.ts';
import { parameterWarnings } from '../unlike-windows.ts';
import { after, BoundParameters, type Awaitable, type Value } from '../values.ts';
import { enterBlock, runPhase } from './blocks.ts';
import { CommandRun, type PipelineSlot } from './call.ts';
import { bindDefault, bindParameter, declare, declareAdvanced } from './declared.ts';
import { errorRecordOf } from './error-record.ts';
import type { DefinedBody } from './scope.ts';
import { ScriptFailure, located } from './signals.ts';

/** `process` gets undefined once if the command is the first of its pipeline. */
export type PipelineStage = {
  begin(): Promise<void>;
  process(item: Value): Awaitable<void>;
  end(): Promise<void>;
  hasFailed(): boolean;
};

type Named = { name: string; className?: string };

function bind<D extends Signature>(
  definitions: readonly D[],
  inputs: readonly CommandArgument[],
  slot: PipelineSlot,
  command: Named,
) {
  const { source } = slot.env;
  try {
    return acceptingDefinitions(definitions, inputs, {
      isPiped: slot.isPiped,
      isRemote: slot.computer !== null,
    });
  } catch (error) {
    if (!(error instanceof BindingMismatch)) throw error;
    const span = error.span ?? slot.span;
    if (error.problem instanceof ShellError)
      throw new ScriptFailure(errorRecordOf(error.problem, { source, span }, command));
    throw located(error.problem, span, source);
  }
}

const named = ({ name, module, className, changes }: Cmdlet<unknown>) => ({
  name,
  module,
  changes,
  className: className ?? `${module}.${name.replace('-', '')}Command`,
});

/** The cast is safe because the binder has converted the values to the parameters' types. */
const asArguments = (args: BoundArguments) => args as Arguments<Parameters>;

type Started = { call: CommandRun; steps: CmdletSteps<Arguments<Parameters>> };

export function cmdletStage(
  definitions: readonly Cmdlet<unknown>[],
  inputs: readonly CommandArgument[],
  slot: PipelineSlot,
): PipelineStage {
  const candidates = bind(definitions, inputs, slot, named(definitions[0]));
  const [best] = candidates;
  const started = new Map<BindingCandidate<Cmdlet<unknown>>, Started>();
  const start = async (candidate: BindingCandidate<Cmdlet<unknown>>): Promise<Started> => {
    const { definition, args } = candidate;
    const call = new CommandRun(slot, named(definition), args);
    const it: Started = { call, steps: { process: (all) => definition.run?.(all, call) } };
    started.set(candidate, it);
    const values = new Map([...candidate.bound.keys()].map((name) => [name, args[name]]));
    for (const text of parameterWarnings(definition.parameters, values)) await call.warning(text);
    await call.attempt(
      async () => void (it.steps = (await definition.begin?.(asArguments(args), call)) ?? it.steps),
      true,
    );
    return it;
  };
  const withPiped = pipedInto(candidates, slot.env.run.session.context);
  const run = ({ candidate, args }: PipedBinding<Cmdlet<unknown>>) =>
    after(started.get(candidate) ?? start(candidate), ({ call, steps }) =>
      call.attempt(() => steps.process?.(asArguments(args))),
    );
  const fail = (error: unknown) =>
    after(started.get(best) ?? start(best), ({ call }) => call.attempt(() => Promise.reject(error)));
  // With several candidate definitions, each piped object chooses one, so a definition only begins when its first
  // object arrives.
  const beginsImmediately = !slot.isPiped || candidates.length === 1;
  return {
    begin: async () => {
      if (beginsImmediately) await start(best);
    },
    process(item) {
      if (item === undefined) return run({ candidate: best, args: best.args });
      try {
        const piped = withPiped(item);
        return piped instanceof Promise ? piped.then(run, fail) : run(piped);
      } catch (error) {
        return fail(error);
      }
    },
    async end() {
      if (started.size === 0) await start(best);
      for (const { call, steps } of started.values()) await call.attempt(() => steps.end?.());
    },
    hasFailed: () => [...started.values()].some((it) => it.call.hasFailed),
  };
}

/** Returns the arguments, giving each [string] parameter its text as typed, so that 007 keeps its zeros. */
function withWords({ parameters }: Body, { args, bound }: BindingCandidate<Signature>): BoundArguments {
  const words = parameters.flatMap(({ variable: { name }, type, values }) => {
    const word = type?.toLowerCase() === 'string' && !values ? bound.get(name)?.word : undefined;
    return word === undefined ? [] : [[name, word]];
  });
  return { ...args, ...Object.fromEntries(words) };
}

/**
 * Returns the arguments of the common parameters. A parameter that the function declares is not one, even if it is
 * named WhatIf.
 */
const commonIn = ({ parameters }: Body, args: BoundArguments): BoundArguments =>
  Object.fromEntries(
    Object.entries(args).filter(([name]) => !parameters.some((it) => it.variable.name === name)),
  );

export function functionStage(
  defined: DefinedBody & { name: string; hasOwnScope: boolean },
  inputs: readonly CommandArgument[],
  slot: PipelineSlot,
): PipelineStage {
  const { body, name } = defined;
  if (body.refusal) throw body.refusal;
  const [candidate] = bind([signatureOf(body)], inputs, slot, { name });
  const call = new CommandRun(
    slot,
    { name, ...body.binding },
    body.isAdvanced ? commonIn(body, candidate.args) : {},
  );
  const env = enterBlock(call.env, defined, defined.hasOwnScope);
  const piped = body.parameters.filter(({ variable }) =>
    candidate.open.some(({ name: open }) => open === variable.name),
  );
  const withPiped = pipedInto([candidate], call.context);
  return {
    async begin() {
      env.scope.set('args', candidate.rest);
      if (body.isAdvanced) declareAdvanced(body, commonIn(body, candidate.args), call, env);
      await call.attempt(() => declare(body, withWords(body, candidate), env), true);
      const bound = env.bound;
      env.bound = new BoundParameters();
      for (const key of candidate.bound.keys())
        env.bound.set(key, bound.find(key)?.value ?? candidate.args[key]);
      await runPhase(body.begin, env, call.writeWhole);
    },
    process: (item) =>
      call.attempt(async () => {
        if (item !== undefined && body.isAdvanced) {
          const { args } = await withPiped(item);
          for (const it of piped) {
            const isGiven =
              args[it.variable.name] !== undefined &&
              (args[it.variable.name] !== false || it.type?.toLowerCase() !== 'switch');
            await (isGiven ? bindParameter(it, args[it.variable.name], env) : bindDefault(it, env));
          }
        }
        if (body.process)
          await runPhase(
            body.process,
            { ...env, item: item === undefined ? env.item : item },
            call.writeWhole,
          );
      }),
    end: () => runPhase(body.end, env, call.writeWhole),
    hasFailed: () => call.hasFailed,
  };
}

export type ProgramInput = { args: string[]; written: AsWritten; lines: readonly string[] };

export function programStage(
  program: Program<unknown>,
  { args, written, lines }: ProgramInput,
  slot: PipelineSlot,
): PipelineStage {
  const call = new CommandRun(slot, { name: program.name }, {});
  const input = [...lines];
  let exitCode = 1;
  return {
    begin: () => Promise.resolve(),
    process: async (item) => {
      if (item !== undefined) input.push(...toText(item).split(/\r?\n/));
    },
    async end() {
      await call.attempt(async () => void (exitCode = await program.run(args, call, input, written)));
      slot.env.scope.root.set('LASTEXITCODE', exitCode);
    },
    hasFailed: () => exitCode !== 0,
  };
}
