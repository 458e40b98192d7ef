/**
 * The static check that precedes running a script. It refuses everything known to be unsupported before the script
 * changes anything.
 */
import { constantOf } from '../bind/signatures.ts';
import { toList, toText } from '../convert.ts';
import { Interrupted, NotSimulated, Refusals, ShellError, type Span } from '../errors.ts';
import { castTo } from '../members/casts.ts';
import { HIDDEN_MEMBERS } from '../members/members.ts';
import { checkArguments, isKnownMethod } from '../members/methods.ts';
import { staticMethod, staticProperty } from '../members/statics.ts';
import { STRING } from '../members/strings.ts';
import type { Environment } from '../run/environment.ts';
import { unknownCommand } from '../run/pipeline.ts';
import { checkVariable, environmentVariable } from '../run/variables.ts';
import { parse } from '../syntax/parse.ts';
import { SyntaxProblem } from '../syntax/scanner.ts';
import {
  soleExpression,
  type Binary,
  type Body,
  type CommandCall,
  type Expression,
  type Member,
  type Pipeline,
  type Variable,
} from '../syntax/tree.ts';
import { SPELLINGS } from '../values/operators.ts';
import { patternOf } from '../values/patterns.ts';
import { checkCmdlet, checkProgram } from './commands.ts';
import { defer } from './deferred.ts';
import {
  checkMethod,
  checkProperty,
  withSpan,
  requireProperty,
  typesOfProperty,
  type AsyncCheck,
  type KnownTypes,
} from './known-types.ts';
import { allNodes, childrenOf, partsOfBody, type AnyNode } from './walk.ts';

/** A script with a `refusal` can still be run anyway, and then stops at the first unsupported statement that it reaches. */
export type CheckedScript = { script: Body; refusal: NotSimulated | null };

/** Parses and checks the input. If none of it can run, throws an error that lists all problems. */
export async function checkScript(env: Environment): Promise<CheckedScript> {
  const problems: NotSimulated[] = [];
  let script: Body;
  try {
    script = parse(env.source, env.run.session.commands, problems);
    await check(script, env, problems);
  } catch (error) {
    if (!(error instanceof NotSimulated) || problems.length === 0) throw error;
    // A syntax error may only be caused by the parts that the parser skipped, so it is left out.
    throw refusalOf(inOrder(error instanceof SyntaxProblem ? problems : [...problems, error]));
  }
  if (problems.length === 0) return { script, refusal: null };
  const all = inOrder(problems);
  if (!defer(script, all, env.source)) throw refusalOf(all);
  return { script, refusal: refusalOf(all) };
}

/** Returns the first problem at each position, in source order. */
const inOrder = (problems: readonly NotSimulated[]): NotSimulated[] =>
  [...Map.groupBy(problems, (it) => it.span?.start).values()]
    .map(([it]) => it)
    .toSorted((a, b) => (a.span?.start ?? 0) - (b.span?.start ?? 0));

const refusalOf = (all: readonly NotSimulated[]): NotSimulated =>
  new Set(all.map((it) => it.message)).size === 1 ? all[0] : new Refusals(all);

async function check(script: Body, env: Environment, problems: NotSimulated[]): Promise<void> {
  const checker = new Checker(script, env, problems);
  checker.body(script, null);
  for (const { variable } of script.parameters.filter((it) => it.isMandatory && !it.initial))
    problems.push(
      new NotSimulated(
        `The script needs a value for -${variable.name}. Run it as & { … } -${variable.name} VALUE.`,
        variable,
      ),
    );
  env.run.host.beginStatement();
  for (const asyncCheck of checker.later) {
    try {
      await asyncCheck.run(env.run.session.context);
    } catch (error) {
      if (error instanceof Interrupted || !(error instanceof ShellError || error instanceof NotSimulated))
        throw error;
      const problem = error instanceof ShellError ? new NotSimulated(error.message) : error;
      problem.span ??= asyncCheck.span;
      problems.push(problem);
    }
  }
}

function assignedIn(node: AnyNode): Expression[] {
  if (node.kind === 'foreach') return [node.variable];
  if (node.kind === 'block' || node.kind === 'function') return node.body.parameters.map((it) => it.variable);
  if (node.kind !== 'assign' && node.kind !== 'step') return [];
  const targets = node.target.kind === 'array' ? node.target.items : [node.target];
  return targets.map((it) => (it.kind === 'cast' ? it.operand : it));
}

/** Whether parts of a node may never run, for example after a version check. */
const isConditional = (node: AnyNode): boolean =>
  node.kind === 'binary'
    ? node.operator === 'and' || node.operator === 'or'
    : ['if', 'switch', 'function', 'block'].includes(node.kind);

class Checker {
  readonly later: AsyncCheck[] = [];
  readonly #env: Environment;
  readonly #problems: NotSimulated[];
  readonly #visited = new Set<AnyNode>();
  readonly #functions: Set<string>;
  readonly #assigned: Set<Expression>;
  readonly #assignments = new Map<string, number>();
  /** The types of the variables that the input assigns only once. */
  readonly #variables = new Map<string, KnownTypes>();
  /** Add-Member gives objects properties that their types do not have. */
  readonly #addsMembers: boolean;
  /** Whether a part of the input may run on another computer, now or as a stored function or script block. */
  readonly #mayBeRemote: boolean;
  /** The number of conditional nodes that enclose the current one. */
  #conditions = 0;
  /** Whether earlier code may have exited the script, or added a feature that the rest requires. */
  #isUncertain = false;

  constructor(script: Body, env: Environment, problems: NotSimulated[]) {
    const nodes = allNodes(script);
    this.#env = env;
    this.#problems = problems;
    this.#functions = new Set(nodes.flatMap((it) => (it.kind === 'function' ? it.name.toLowerCase() : [])));
    this.#assigned = new Set(nodes.flatMap(assignedIn));
    this.#addsMembers = /add-member/i.test(env.source);
    this.#mayBeRemote =
      this.#functions.size > 0 || /invoke-command|enter-pssession|\b(icm|etsn)\b|=\s*\{/i.test(env.source);
    for (const it of this.#assigned)
      if (it.kind === 'variable') this.#assignments.set(it.key, (this.#assignments.get(it.key) ?? 0) + 1);
  }

  /** Checks a body. `item` holds the possible types of `$_`. */
  body(body: Body, item: KnownTypes): null {
    for (const { variable, type } of body.parameters) {
      this.#noting(variable, () => {
        checkVariable(variable, true);
        if (type !== null) castTo(type);
      });
    }
    return this.#all(partsOfBody(body), item);
  }

  #all(nodes: readonly AnyNode[], item: KnownTypes): null {
    for (const node of nodes) this.#visit(node, item);
    return null;
  }

  #visit(node: AnyNode, item: KnownTypes): KnownTypes {
    const depth = Number(isConditional(node));
    this.#conditions += depth;
    this.#visited.add(node);
    const types = this.#noting(node, () => this.#typesOf(node, item));
    // The children of a refused node may have problems of their own.
    if (types === undefined)
      this.#all(
        childrenOf(node).filter((it) => it.kind !== 'type' && !this.#visited.has(it)),
        null,
      );
    this.#conditions -= depth;
    if (node.kind === 'jump') this.#isUncertain = true;
    return types ?? null;
  }

  /** Runs a step. If the step is refused, records the problem and returns undefined. */
  readonly #noting = <T>(span: Span, step: () => T): T | undefined => {
    try {
      return withSpan(span, step);
    } catch (error) {
      if (!(error instanceof NotSimulated)) throw error;
      this.#problems.push(error);
      return undefined;
    }
  };

  /**
   * The list that collects checks for features that the context lacks. In code that may not run, or after code that may
   * add features, it is a throwaway list.
   */
  get #required(): AsyncCheck[] {
    return this.#conditions > 0 || this.#isUncertain ? [] : this.later;
  }

  #typesOf(node: AnyNode, item: KnownTypes): KnownTypes {
    switch (node.kind) {
      case 'literal':
        return typeof node.value === 'string' && node.value !== '' ? [STRING] : null;
      case 'variable':
        checkVariable(node, this.#assigned.has(node));
        if (
          node.scope === 'env' &&
          !(node.key === 'computername' ? this.#mayBeRemote : this.#assignments.has(node.key))
        )
          this.later.push({
            span: node,
            run: async () => {
              await environmentVariable(node, this.#env);
            },
          });
        return node.key === '_' || node.key === 'psitem' ? item : (this.#variables.get(node.key) ?? null);
      case 'group':
        return this.#visit(node.statement, item);
      case 'statements':
        if (node.isArray && node.body.length === 1 && soleExpression(node.body[0])?.kind === 'step')
          throw new NotSimulated('++ and -- are not supported alone in @().');
        return node.body.length === 1 ? this.#visit(node.body[0], item) : this.#all(node.body, item);
      case 'index': {
        const types = this.#visit(node.target, item);
        this.#visit(node.index, item);
        return types?.includes(STRING) ? null : types;
      }
      case 'function':
        // The alias would shadow the function.
        if (
          this.#env.run.session.commands
            .find(node.name)
            .some((it) => it.aliases?.some((name) => name.toLowerCase() === node.name.toLowerCase()))
        )
          throw new NotSimulated(`A function named like the alias '${node.name}' is not supported.`);
        return this.body(node.body, null);
      case 'block':
        return this.body(node.body, null);
      case 'type':
        throw new NotSimulated(
          `The type [${node.type}] is supported only in a cast, before :: and after -is or -as.`,
        );
      case 'cast':
        if (node.type.toLowerCase() !== 'ordered' || node.operand.kind !== 'hashtable') castTo(node.type);
        if (this.#assigned.has(node.operand) && /void$/i.test(node.type)) castTo('void[]');
        return this.#all([node.operand], item);
      case 'binary':
        return this.#binary(node, item);
      case 'member':
        return this.#member(node, null, item);
      case 'call':
        this.#visited.add(node.member);
        this.#member(node.member, node.values.length, item);
        return this.#all(node.values, item);
      case 'pipeline':
        return this.#pipeline(node, item);
      case 'assign': {
        const types = this.#visit(node.value, item);
        this.#visit(node.target, item);
        return node.target.kind === 'variable' && node.operator === null
          ? this.#remember(node.target, types)
          : null;
      }
      case 'foreach':
        this.#remember(node.variable, this.#visit(node.items, item));
        return this.#all([node.variable, ...node.body], item);
      case 'switch':
      case 'try':
        return this.#all(childrenOf(node), null);
      default:
        return this.#all(childrenOf(node), item);
    }
  }

  #remember({ key }: Variable, types: KnownTypes): null {
    if (this.#assignments.get(key) === 1) this.#variables.set(key, types);
    return null;
  }

  #binary({ operator, left, right }: Binary, item: KnownTypes): null {
    this.#visit(left, item);
    if (operator === 'is' || operator === 'isnot' || operator === 'as') {
      if (right.kind !== 'type')
        throw new NotSimulated(`-${operator} is supported only with a type in brackets.`, right);
      withSpan(right, () => (operator === 'as' ? castTo(right.type) : castTo(right.type).is(null)));
      return null;
    }
    const { name = '', isCaseSensitive = false } = SPELLINGS.get(operator) ?? {};
    const pattern = right.kind === 'array' && !name.endsWith('match') ? right.items[0] : right;
    if (/match|replace|split/.test(name) && pattern.kind === 'literal')
      withSpan(pattern, () => patternOf(toText(pattern.value), isCaseSensitive));
    return this.#all([right], item);
  }

  /** `count` is the number of arguments of a method; null for a property. */
  #member(node: Member, count: number | null, item: KnownTypes): KnownTypes {
    const { target, isStatic } = node;
    const name = node.name.kind === 'literal' ? toText(node.name.value) : this.#all([node.name], item);
    if (isStatic || target.kind === 'type') {
      if (!isStatic || target.kind !== 'type' || name === null || this.#assigned.has(node))
        throw new NotSimulated('Static members can only be read, and only in the form [type]::Name.');
      if (count === null) staticProperty(target.type, name);
      else checkArguments(staticMethod(target.type, name), count);
      return null;
    }
    const types = this.#visit(target, item);
    if (name === null) return null;
    return withSpan(node.name, () => {
      if (count === null ? /^ps/i.test(name) && HIDDEN_MEMBERS.test(name) : !isKnownMethod(name))
        throw new NotSimulated(`The ${count === null ? 'property' : 'method'} '${name}' is not supported.`);
      if (count !== null) checkMethod(types, name, count);
      else if (!this.#addsMembers) {
        checkProperty(types, name, this.#assigned.has(node));
        this.#required.push(...requireProperty(types, name, node.name));
      }
      return count === null && !this.#addsMembers ? typesOfProperty(types) : null;
    });
  }

  #pipeline({ input, commands }: Pipeline, item: KnownTypes): KnownTypes {
    let types = input && this.#visit(input, item);
    for (const [index, command] of commands.entries()) {
      const isPiped = index > 0 || input !== null;
      const piped = this.#addsMembers ? null : types;
      types = this.#noting(command.callee, () => this.#command(command, isPiped, piped)) ?? null;
      if (command.redirects.some((it) => it.isMerged)) types = null;
      for (const { value } of command.elements)
        if (value) this.#argument(value, item, isPiped ? piped : null);
      if (command.callee.kind === 'invoke') this.#visit(command.callee.block, item);
    }
    return types;
  }

  /** Checks an argument. In a command's script blocks, including calculated properties, `$_` is the piped object. */
  #argument(node: AnyNode, item: KnownTypes, piped: KnownTypes): void {
    const isContainer =
      node.kind === 'array' ||
      node.kind === 'hashtable' ||
      (node.kind === 'pipeline' && node.commands.length === 0);
    if (node.kind === 'block') this.body(node.body, piped);
    else if (isContainer) for (const part of childrenOf(node)) this.#argument(part, item, piped);
    else this.#visit(node, item);
  }

  #command(command: CommandCall, isPiped: boolean, input: KnownTypes): KnownTypes {
    const { callee } = command;
    if (callee.kind === 'invoke') {
      this.#isUncertain = true;
      if (toList(constantOf(callee.block)).length === 0 && callee.block.kind !== 'text') return null;
      throw new NotSimulated('The operators & and . are supported only with a script block.');
    }
    if (this.#functions.has(callee.name.toLowerCase()) || this.#env.scope.findFunction(callee.name)) {
      this.#isUncertain = true;
      return null;
    }
    const found = this.#env.run.session.commands.find(callee.name);
    if (found.length === 0) throw unknownCommand(callee.name);
    if (found.some((it) => it.kind === 'cmdlet' && it.provides)) this.#isUncertain = true;
    if (found[0].kind === 'cmdlet')
      return checkCmdlet(
        found.filter((it) => it.kind === 'cmdlet'),
        command,
        { isPiped, input, later: this.later, required: this.#required, noting: this.#noting },
      );
    this.later.push(checkProgram(found[0], command, this.#env.source));
    return null;
  }
}
