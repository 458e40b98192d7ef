/** Runs statements. An error that nothing catches ends only its own statement, as in PowerShell. */
import { fromOutput, itemsOf, toBoolean, toInteger, toList, toText } from '../convert.ts';
import { NotSimulated, ShellError } from '../errors.ts';
import {
  soleExpression,
  type Assignment,
  type Expression,
  type CatchClause,
  type Jump,
  type Loop,
  type Statement,
  type Switch,
  type Try,
} from '../syntax/tree.ts';
import { isNull, ScriptBlock, type Awaitable, type Value } from '../values.ts';
import { collect, unroll } from './blocks.ts';
import type { Environment, Write } from './environment.ts';
import { ERROR_RECORD, errorRecordIn, errorRecordOf, type ErrorRecord } from './error-record.ts';
import { evaluate, operate, assignableOf } from './expressions.ts';
import { runPipeline } from './pipeline.ts';
import { ScriptFailure, JumpSignal, located, PipelineStop, ProcessExit } from './signals.ts';
import { standstillOf } from './standstill.ts';
import { recover, rememberError } from './streams.ts';
import { setVariable } from './variables.ts';

export async function execute(
  statements: readonly Statement[],
  env: Environment,
  write: Write,
): Promise<void> {
  for (const statement of statements) {
    try {
      env.run.meter.memory.scope = env.scope;
      await env.run.meter.step();
      if (!env.isNested) env.run.host.beginStatement();
      await perform(statement, env, write);
    } catch (thrown) {
      await recover(located(thrown, statement, env.source), env);
    }
  }
}

/** Evaluates a condition or the right side of an assignment. A lone expression is not unrolled. */
export function evaluateStatement(statement: Statement, env: Environment): Awaitable<Value> {
  const expression = soleExpression(statement);
  if (expression) return evaluate(expression, env);
  if (statement.kind === 'assign') return assign(statement, env);
  return collect(env.run, (write) => perform(statement, env, write)).then(fromOutput);
}

function perform(statement: Statement, env: Environment, write: Write): Promise<unknown> {
  switch (statement.kind) {
    case 'pipeline': {
      const expression = soleExpression(statement);
      return expression ? writeExpression(expression, env, write) : runPipeline(statement, env, write);
    }
    case 'assign':
      return assign(statement, env);
    case 'if':
      return branch(statement, env, write);
    case 'foreach':
      return each(statement, env, write);
    case 'loop':
      return loop(statement, env, write);
    case 'switch':
      return choose(statement, env, write);
    case 'try':
      return attempt(statement, env, write);
    case 'jump':
      return jump(statement, env, write);
    case 'refused':
      return Promise.reject(statement.problem);
    case 'function':
      env.scope.functions.set(statement.name.toLowerCase(), { body: statement.body, source: env.source });
      return Promise.resolve();
  }
}

/** Sets $? to true after an expression. Commands in parentheses keep their own $?. */
function succeed(expression: Expression | null, env: Environment): void {
  if (expression && expression.kind !== 'group' && expression.kind !== 'statements')
    env.run.session.succeeded = true;
}

async function writeExpression(expression: Expression, env: Environment, write: Write): Promise<void> {
  const value = await evaluate(expression, env);
  succeed(expression, env);
  if (expression.kind === 'step' || value === undefined) return;
  await (itemsOf(value) ? unroll(value, write) : write(value));
}

async function assign(statement: Assignment, env: Environment): Promise<Value> {
  const { target, operator } = statement;
  try {
    const early = operator === null ? null : await assignableOf(target, env);
    const old = await early?.get();
    const value = await evaluateStatement(statement.value, env);
    const assignable = early ?? (await assignableOf(target, env));
    const stored = await assignable.set(operator === null ? value : operate(operator, old, value, env));
    succeed(soleExpression(statement.value), env);
    return stored;
  } catch (error) {
    throw located(error, statement, env.source);
  }
}

type Of<Kind> = Extract<Statement, { kind: Kind }>;

async function branch({ branches, otherwise }: Of<'if'>, env: Environment, write: Write): Promise<void> {
  for (const { condition, body } of branches) {
    const isTrue = toBoolean(await evaluateStatement(condition, env));
    env.run.session.succeeded = true;
    if (isTrue) return execute(body, env, write);
  }
  return execute(otherwise, env, write);
}

/** Runs one iteration of a loop, and returns the keyword that ended it early, or null. */
async function turn(body: readonly Statement[], env: Environment, write: Write): Promise<string | null> {
  try {
    await env.run.meter.step();
    await execute(body, env, write);
    return null;
  } catch (error) {
    if (error instanceof JumpSignal && (error.keyword === 'break' || error.keyword === 'continue'))
      return error.keyword;
    throw error;
  }
}

async function each({ variable, items, body }: Of<'foreach'>, env: Environment, write: Write): Promise<void> {
  const inner = { ...env, isNested: true };
  const list = toList(await evaluateStatement(items, env));
  const { length } = list;
  for (const item of list) {
    setVariable(variable, item, env);
    if ((await turn(body, inner, write)) === 'break') return;
    if (list.length !== length)
      throw new ShellError('Collection was modified; enumeration operation may not execute.', {
        exception: 'InvalidOperationException',
      });
  }
}

async function loop(statement: Loop, env: Environment, write: Write): Promise<void> {
  const { first, condition, next, body, testsAfter, isUntil } = statement;
  const continues = async () => {
    if (!env.isNested) env.run.host.beginStatement();
    return !condition || toBoolean(await evaluateStatement(condition, env)) !== isUntil;
  };
  const afterTurn = standstillOf(statement, env);
  if (first) await perform(first, env, write);
  if (!testsAfter && !(await continues())) return;
  do {
    if ((await turn(body, env, write)) === 'break') return;
    if (next) await perform(next, env, write);
    await afterTurn();
  } while (await continues());
}

async function choose(
  { operator, subject, cases, otherwise }: Switch,
  outer: Environment,
  write: Write,
): Promise<void> {
  const value = await evaluateStatement(subject, outer);
  for (const item of itemsOf(value) ?? (value === undefined ? [] : [value])) {
    const env = { ...outer, item, isInSwitch: true };
    let [isMatched, left]: [boolean, string | null] = [false, null];
    for (const { test, body } of cases) {
      await env.run.meter.step();
      if (left !== null || !(await matches(operator, await evaluate(test, env), env))) continue;
      isMatched = true;
      left = await turn(body, env, write);
    }
    if (!isMatched && otherwise) left = await turn(otherwise, env, write);
    if (left === 'break') return;
  }
}

/** A switch compares the texts of both values, whatever their types. */
async function matches(operator: string, test: Value, env: Environment): Promise<boolean> {
  if (!(test instanceof ScriptBlock))
    return toBoolean(operate(operator, toText(env.item), toText(test), env));
  env.run.caller = env;
  return toBoolean(await test.evaluate({ hasOwnScope: true }));
}

/** Finds the catch block for an error. An error that comes back from Invoke-Command has lost its type. */
function handlerFor(
  handlers: readonly CatchClause[],
  record: ErrorRecord,
  env: Environment,
): CatchClause | undefined {
  const { exception, command, computer, message } = record;
  return handlers.find(({ exceptions }) => {
    if (exceptions === null) return true;
    if (command === null && [...exceptions, 'SetValueInvocationException'].includes(exception))
      throw new NotSimulated(
        `The type of this error is not simulated, so no catch block can be chosen: ${message}`,
      );
    return exceptions.includes(exception) && computer === env.computer;
  });
}

async function attempt({ body, handlers, cleanup }: Try, env: Environment, write: Write): Promise<void> {
  try {
    try {
      await execute(body, { ...env, isInTry: true }, write);
    } catch (error) {
      if (handlers.length > 0 && error instanceof PipelineStop && error.reason instanceof ScriptFailure)
        throw new NotSimulated(
          `A later command of the pipeline failed while this try block wrote to it, which is not supported: ${error.reason.record.message}`,
        );
      if (!(error instanceof ScriptFailure)) throw error;
      const handler = handlerFor(handlers, error.record, env);
      if (!handler) throw error;
      rememberError(env, error.record);
      // An error in the handler ends the whole statement, too.
      await execute(
        handler.body,
        { ...env, isInTry: true, item: ERROR_RECORD.of(error.record), caught: error.record },
        write,
      );
    }
  } catch (error) {
    if ((error instanceof PipelineStop ? error.reason : error) instanceof ProcessExit) throw error;
    // The finally block does not run after a refusal, an exceeded limit or Ctrl+C.
    if (error instanceof ScriptFailure || error instanceof JumpSignal || error instanceof PipelineStop)
      await execute(cleanup, env, write);
    throw error;
  }
  await execute(cleanup, env, write);
}

async function jump(statement: Jump, env: Environment, write: Write): Promise<never> {
  const { keyword, value: operand } = statement;
  if (keyword === 'return' && operand) await perform(operand, env, write);
  const value = keyword !== 'return' && operand ? await evaluateStatement(operand, env) : null;
  if (keyword !== 'throw') throw new JumpSignal(keyword, toInteger(value));
  const again = operand ? errorRecordIn(value) : env.caught;
  if (again) throw new ScriptFailure(again, 'throw');
  const text = isNull(value) ? 'ScriptHalted' : toText(value);
  const error = new ShellError(text, { category: 'OperationStopped', id: text, target: toText(value) });
  throw new ScriptFailure(
    { ...errorRecordOf(error, { source: env.source, span: statement }), target: value },
    'throw',
  );
}
