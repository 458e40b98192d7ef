/** Matches the arguments of a command to the parameters of one of its definitions, by name and then by position. */
import type { LackingParameter } from '../cmdlet.ts';
import { toText } from '../convert.ts';
import { NotSimulated, ShellError, type Span } from '../errors.ts';
import {
  bindingError,
  ownParameters,
  parameterNamed,
  type NamedParameter,
  type Signature,
} from '../parameters.ts';
import type { Value } from '../values.ts';
import { FIT, fitOf } from './arguments.ts';
import { asksFor, hasTypeOf, notByPosition, openLacking } from './lacking.ts';

/** `isKnown` is false in the check before a script runs, for a value that is only known at run time. */
export type Operand = { value: Value; word?: string; isKnown: boolean; span: Span };

/** `-Name`, `-Name:value`, or a value alone. */
export type CommandArgument = { name: string | null; operand: Operand | null; span: Span };

export type ArgumentMatch = {
  bound: Map<string, Operand & { parameter: NamedParameter }>;
  /** The $args of a simple function. */
  rest: Value[];
  exactNames: number;
};

/** A problem with one argument. `rank` is how far binding got, so that the definition that got furthest is reported. */
export class BindingMismatch extends Error {
  readonly problem: ShellError | NotSimulated;
  readonly span: Span | null;
  readonly rank: number;
  constructor(problem: ShellError | NotSimulated, span: Span | null, rank: number) {
    super(problem.message);
    this.problem = problem;
    this.span = span;
    this.rank = rank;
  }
}

export const RANK = { unknownName: 0, knownName: 1, position: 2, mandatory: 3, value: 4, lacking: 5 };

/** Returns the error for an argument that no parameter takes. */
const unplaced = ({ hasOtherVersions }: Signature, message: string, id: string) =>
  hasOtherVersions ? new NotSimulated(message) : bindingError(message, id);

/** Runs a step of binding, and wraps its error in a BindingMismatch. */
export function bindingStep<T>(span: Span, rank: number, step: () => T): T {
  try {
    return step();
  } catch (error) {
    throw error instanceof ShellError || error instanceof NotSimulated
      ? new BindingMismatch(error, span, rank)
      : error;
  }
}

export function match(signature: Signature, inputs: readonly CommandArgument[]): ArgumentMatch {
  const result: ArgumentMatch = { bound: new Map(), rest: [], exactNames: 0 };
  const loose: CommandArgument[] = [];
  for (let index = 0; index < inputs.length; index++) {
    const { name, span } = inputs[index];
    const progress = index / (inputs.length + 1);
    const fail = (message: string, id: string) =>
      new BindingMismatch(bindingError(message, id), span, RANK.knownName + progress);
    const found =
      name === null ? null : bindingStep(span, RANK.knownName, () => parameterNamed(signature, name));
    if (!found) {
      if (name !== null && !signature.isSimple)
        throw new BindingMismatch(
          unplaced(
            signature,
            `A parameter cannot be found that matches parameter name '${name}'.${signature.module ? ' If the real cmdlet has it, it is not simulated.' : ''}`,
            'NamedParameterNotFound',
          ),
          span,
          RANK.unknownName + progress,
        );
      loose.push(inputs[index]);
      continue;
    }
    const { parameter } = found;
    let { operand } = inputs[index];
    if (parameter.type === 'switch') operand ??= { value: true, isKnown: true, span };
    else if (!operand && inputs[index + 1]?.name === null) operand = inputs[++index].operand;
    if (!operand) throw fail(`Missing an argument for parameter '${parameter.name}'.`, 'MissingArgument');
    if (result.bound.has(parameter.name))
      throw fail(
        `Cannot bind parameter because parameter '${parameter.name}' is specified more than once.`,
        'ParameterAlreadyBound',
      );
    result.bound.set(parameter.name, { ...operand, parameter });
    result.exactNames += Number(found.isExact);
  }
  matchPositions(signature, loose, result);
  checkExclusive(signature, result);
  return result;
}

/** Throws if the real cmdlet would give a positional argument to one of `rivals`, and not to `parameter`. */
function assertNoRival(
  rivals: readonly LackingParameter[],
  parameter: NamedParameter | undefined,
  { value, isKnown, span }: Operand,
): void {
  if (parameter && isKnown && asksFor(parameter, value)) return;
  const takers = parameter ? rivals.filter((it) => isKnown && hasTypeOf(it, value)) : rivals;
  if (takers.length > 0) throw new BindingMismatch(notByPosition(takers), span, RANK.lacking);
}

function matchPositions(
  signature: Signature,
  loose: readonly CommandArgument[],
  { bound, rest }: ArgumentMatch,
): void {
  const own = ownParameters(signature);
  const taken = new Set(own.filter((it) => bound.has(it.name)).map((it) => it.position));
  const lacking = openLacking(signature, bound).filter((it) => it.position !== undefined);
  const positions = [...new Set([...own, ...lacking].flatMap((it) => it.position ?? []))]
    .filter((it) => !taken.has(it))
    .toSorted((a, b) => a - b);
  const remaining = own.find((it) => it.remaining && !bound.has(it.name));
  const left: Operand[] = [];
  loose.forEach(({ name, operand }, index) => {
    if (name !== null) return void rest.push(...(operand ? [`-${name}:`, operand.value] : [`-${name}`]));
    // In a simple function, the value after an unknown name belongs to that name.
    const follows = loose[index - 1]?.operand === null;
    const position = left.length > 0 || follows ? undefined : positions.shift();
    const choices = own.filter((it) => position !== undefined && it.position === position);
    const fit = (it: NamedParameter) => (operand!.isKnown ? fitOf(it, operand!.value) : FIT.asItIs);
    const [parameter] = choices.toSorted((a, b) => fit(b) - fit(a));
    const rivals = lacking.filter((it) => it.position === position);
    assertNoRival(rivals, parameter, operand!);
    if (parameter && parameter !== remaining) bound.set(parameter.name, { ...operand!, parameter });
    else if (signature.isSimple) rest.push(operand!.value);
    else left.push(operand!);
  });
  if (left.length === 0) return;
  if (remaining) return void bound.set(remaining.name, { ...together(left), parameter: remaining });
  const [{ isKnown, value, span }] = left;
  const message = `A positional parameter cannot be found that accepts ${isKnown ? `argument '${toText(value)}'` : 'this argument'}.`;
  throw new BindingMismatch(unplaced(signature, message, 'PositionalParameterNotFound'), span, RANK.position);
}

const together = (operands: Operand[]): Operand =>
  operands.length === 1
    ? operands[0]
    : {
        value: operands.map((it) => it.value),
        isKnown: operands.every((it) => it.isKnown),
        span: operands[0].span,
      };

function checkExclusive({ exclusive = [] }: Signature, { bound }: ArgumentMatch): void {
  for (const group of exclusive) {
    const names = group.filter((it) => bound.has(it));
    if (names.length < 2) continue;
    const message = `Parameter set cannot be resolved using the specified named parameters. Use only one of -${names.join(' and -')}.`;
    throw new BindingMismatch(
      bindingError(message, 'AmbiguousParameterSet'),
      bound.get(names[1])!.span,
      RANK.position,
    );
  }
}
