/** Finds the definitions of a command that accept its arguments, and the one that best fits a piped object. */
import type { LackingParameter } from '../cmdlet.ts';
import { typeNameOf } from '../convert.ts';
import { ShellError } from '../errors.ts';
import { castTo } from '../members/casts.ts';
import { getProperty, spellingOf } from '../members/members.ts';
import { PsObject } from '../object-type.ts';
import { bindingError, ownParameters, type NamedParameter, type Signature } from '../parameters.ts';
import { CustomObject, isNull, type Awaitable, type Value } from '../values.ts';
import { converted, FIT, fitOf } from './arguments.ts';
import { asksFor, hasTypeOf, isPropertyOf, notFromPipeline, openLacking, takersOf } from './lacking.ts';
import {
  bindingStep,
  match,
  BindingMismatch,
  RANK,
  type CommandArgument,
  type ArgumentMatch,
} from './match.ts';

type Definition = Signature & { remote?: true };

/** The keys come from a definition, never from a script. */
export type BoundArguments = Record<string, Value>;

export type BindingCandidate<D extends Definition> = ArgumentMatch & {
  definition: D;
  /** The converted values of the arguments that are known. */
  args: BoundArguments;
  score: number;
  /** The parameters that are left for piped objects. */
  open: NamedParameter[];
};

type Situation = { isPiped: boolean; isRemote: boolean };

const missingError = (names: string[]) =>
  bindingError(
    `Cannot process command because of one or more missing mandatory parameters: ${names.join(' ')}.`,
    'MissingMandatoryParameter',
  );

function candidateOf<D extends Definition>(
  definition: D,
  inputs: readonly CommandArgument[],
  situation: Situation,
): BindingCandidate<D> {
  const matched = match(definition, inputs);
  const unbound = ownParameters(definition).filter((it) => !matched.bound.has(it.name));
  const args: BoundArguments = Object.create(null);
  // Running on the right computer outweighs unabbreviated parameter names, which outweigh the fit of the values.
  let score = matched.exactNames * 100 + (situation.isRemote && definition.remote ? 10_000 : 0);
  const missing = unbound.filter((it) => it.mandatory && !(situation.isPiped && it.pipeline));
  if (missing.length > 0) {
    const piped = openLacking(definition, matched.bound).filter(
      (it) => situation.isPiped && (it.byProperty || (it.byValue && it.type === undefined)),
    );
    const problem = piped.length > 0 ? notFromPipeline(piped) : missingError(missing.map((it) => it.name));
    throw new BindingMismatch(problem, null, RANK.mandatory);
  }
  for (const [name, { parameter, value, word, isKnown, span }] of matched.bound) {
    if (!isKnown) continue;
    args[name] = bindingStep(span, RANK.value, () => converted(parameter, value, word));
    score += fitOf(parameter, value, definition.module);
  }
  for (const { name, type } of unbound) args[name] = type === 'switch' ? false : undefined;
  return { ...matched, definition, args: { ...args }, score, open: unbound.filter((it) => it.pipeline) };
}

/**
 * Returns the definitions that accept the arguments, best first. If none does, throws the BindingMismatch of the one
 * that got furthest.
 */
export function acceptingDefinitions<D extends Definition>(
  definitions: readonly D[],
  inputs: readonly CommandArgument[],
  situation: Situation,
): BindingCandidate<D>[] {
  const mismatches: BindingMismatch[] = [];
  const candidates = definitions.flatMap((definition) => {
    try {
      return [candidateOf(definition, inputs, situation)];
    } catch (error) {
      if (!(error instanceof BindingMismatch)) throw error;
      // On a host, the cmdlet of another module must not stand in for the one that Windows would run.
      if (error.rank === RANK.lacking && situation.isRemote && definition.remote) throw error;
      mismatches.push(error);
      return [];
    }
  });
  if (candidates.length === 0) throw mismatches.toSorted((a, b) => b.rank - a.rank)[0];
  return candidates.toSorted((a, b) => b.score - a.score);
}

/** How a piped object binds to a definition: as a whole, or by property name. */
type Intake = { fit: number; parts: { parameter: NamedParameter; property?: string }[] };

/**
 * Rates a piped object against a function parameter's declared type. An object that needs converting ranks below a
 * property with the parameter's name.
 */
function fitAs({ pipedAs }: NamedParameter, item: Value): number {
  const type = pipedAs?.replace('[]', '');
  if (type === undefined || /object$/i.test(type)) return FIT.sameModule;
  return castTo(type).is(item) ? FIT.asItIs : FIT.converted;
}

function intakeOf({ open, definition }: BindingCandidate<Definition>, item: Value): Intake {
  let best: Intake = { fit: FIT.none, parts: [] };
  for (const parameter of open) {
    const isTaken =
      parameter.pipeline === 'string' ? typeof item === 'string' : parameter.pipeline !== 'property';
    const fit = isTaken
      ? Math.min(fitOf(parameter, item, definition.module), fitAs(parameter, item))
      : FIT.none;
    if (fit > best.fit) best = { fit, parts: [{ parameter }] };
  }
  // A function binds every parameter that can take the object or one of its properties.
  const isFunction = definition.module === undefined;
  if ((best.fit >= FIT.asItIs && !isFunction) || !(item instanceof PsObject || item instanceof CustomObject))
    return best;
  const parts = open.flatMap((parameter) => {
    const takesProperty = parameter.pipeline === 'property' || parameter.pipeline === 'both';
    const names = takesProperty ? [parameter.name, ...(parameter.aliases ?? [])] : [];
    const property = names.find((it) => spellingOf(item, it) !== undefined);
    const takesWhole = isFunction && best.parts[0]?.parameter === parameter;
    if (takesWhole && (property === undefined || best.fit >= FIT.asItIs)) return [{ parameter }];
    return property === undefined ? [] : [{ parameter, property }];
  });
  return parts.length > 0 ? { fit: FIT.byProperty, parts } : best;
}

const isComplete = ({ open }: BindingCandidate<Definition>, { parts }: Intake): boolean =>
  open.every((it) => !it.mandatory || parts.some(({ parameter }) => parameter === it));

function choose<D extends Definition>(candidates: readonly BindingCandidate<D>[], item: Value): Choice<D> {
  let best: Choice<D> | undefined;
  for (const candidate of candidates) {
    const intake = intakeOf(candidate, item);
    const score = candidate.score + intake.fit * 10;
    if (intake.fit !== FIT.none && isComplete(candidate, intake) && score > (best?.score ?? -1))
      best = { candidate, intake, score };
  }
  const rivals = rivalsOf(candidates, best, item);
  if (rivals.length > 0) throw notFromPipeline(rivals, item);
  if (!best) throw notBound(item);
  return best;
}

/** Returns the lacking parameters to which the real cmdlet might bind a piped object, besides or instead of `best`. */
function rivalsOf(
  candidates: readonly BindingCandidate<Definition>[],
  best: Choice<Definition> | undefined,
  item: Value,
): LackingParameter[] {
  const lacking = (best ? [best.candidate] : candidates).flatMap((it) =>
    openLacking(it.definition, it.bound),
  );
  if (lacking.length === 0 || isNull(item)) return [];
  if (!best) return takersOf(lacking, item);
  const [{ parameter }] = best.intake.parts;
  if (asksFor(parameter, item)) return [];
  if (best.intake.fit === FIT.converted && item instanceof PsObject)
    return takersOf(lacking, item).filter(({ declaredAs }) => declaredAs !== parameter.name);
  // An object of a module has properties for several parameter sets, and the one that we have is as good as any.
  return lacking.filter(
    (it) => (it.byValue && hasTypeOf(it, item)) || (item instanceof CustomObject && isPropertyOf(it, item)),
  );
}

type Choice<D extends Definition> = { candidate: BindingCandidate<D>; intake: Intake; score: number };
export type PipedBinding<D extends Definition> = { candidate: BindingCandidate<D>; args: BoundArguments };

/** Returns the function that chooses the definition for a piped object, and adds the object to its arguments. */
export function pipedInto<D extends Definition>(
  candidates: readonly BindingCandidate<D>[],
  context: unknown,
) {
  // Caches the last choice, because it depends only on the object's type and most pipelines carry one type.
  let latest: { type: unknown; choice: Choice<D> } | undefined;
  return (item: Value): Awaitable<PipedBinding<D>> => {
    const type = item instanceof PsObject && !item.notes ? item.type : null;
    if (!type || latest?.type !== type) latest = { type, choice: choose(candidates, item) };
    const { candidate, intake } = latest.choice;
    const args = { ...candidate.args };
    if (intake.fit === FIT.byProperty)
      return addProperties(args, intake, item, context).then(() => ({ candidate, args }));
    const [{ parameter }] = intake.parts;
    args[parameter.name] = converted(parameter, item);
    return { candidate, args };
  };
}

async function addProperties(
  args: BoundArguments,
  { parts }: Intake,
  item: Value,
  context: unknown,
): Promise<void> {
  for (const { parameter, property } of parts)
    args[parameter.name] = converted(
      parameter,
      property === undefined ? item : await getProperty(item, property, context),
    );
}

const notBound = (item: Value) =>
  new ShellError(
    `The input object${isNull(item) ? '' : ` of type ${typeNameOf(item)}`} cannot be bound to any parameters for the command either because the command does not take pipeline input or the input and its properties do not match any of the parameters that take pipeline input.`,
    { category: 'InvalidArgument', id: 'InputObjectNotBound', exception: 'ParameterBindingException' },
  );
