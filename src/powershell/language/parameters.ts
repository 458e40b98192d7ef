/** The common parameters of cmdlets, and the resolution of abbreviated parameter names. */
import type { CmdletDefinition, LackingParameter, Parameter, Parameters } from './cmdlet.ts';
import { NotSimulated, ShellError } from './errors.ts';

/** What binding needs of a cmdlet or a function. */
export type Signature = Pick<
  CmdletDefinition<Parameters, never>,
  'parameters' | 'lacking' | 'hasOtherVersions' | 'exclusive' | 'changes'
> & {
  /** A simple function has no common parameters, and keeps what it cannot bind in $args. */
  isSimple?: boolean;
  /** Undefined for a function. */
  module?: string;
};

const COMMON: Parameters = {
  ErrorAction: { type: 'any', aliases: ['ea'], values: ['SilentlyContinue', 'Stop', 'Continue', 'Ignore'] },
  ErrorVariable: { type: 'string', aliases: ['ev'] },
  OutVariable: { type: 'string', aliases: ['ov'] },
  Verbose: { type: 'switch', aliases: ['vb'] },
  WarningAction: { type: 'any', aliases: ['wa'], values: ['SilentlyContinue', 'Stop', 'Continue', 'Ignore'] },
};

const OF_CHANGES: Parameters = {
  WhatIf: { type: 'switch', aliases: ['wi'] },
  Confirm: { type: 'switch', aliases: ['cf'] },
};

const COMMON_NOT_SIMULATED = [
  { name: 'Debug', aliases: ['db'] },
  { name: 'InformationAction', aliases: ['infa'] },
  { name: 'InformationVariable', aliases: ['iv'] },
  { name: 'OutBuffer', aliases: ['ob'] },
  { name: 'PipelineVariable', aliases: ['pv'] },
  { name: 'WarningVariable', aliases: ['wv'] },
];

const commonOf = ({ isSimple, changes }: Signature): Parameters =>
  isSimple ? {} : { ...(changes && OF_CHANGES), ...COMMON };

/** Returns a command's own parameters, followed by the common ones. */
export const parametersOf = (signature: Signature): Parameters => ({
  ...signature.parameters,
  ...commonOf(signature),
});

export type NamedParameter = Parameter & { name: string };

type Choice = { name: string; spellings: string[]; parameter: NamedParameter | null; isOwn: boolean };

const choices = new WeakMap<Signature, Choice[]>();

function choicesOf(signature: Signature): Choice[] {
  const known = choices.get(signature);
  if (known) return known;
  const choice = (
    it: NamedParameter | Pick<LackingParameter, 'name' | 'aliases'>,
    isOwn: boolean,
  ): Choice => ({
    name: it.name,
    spellings: [it.name, ...(it.aliases ?? [])].map((one) => one.toLowerCase()),
    parameter: null,
    isOwn,
  });
  const declared = (parameters: Parameters, isOwn: boolean): Choice[] =>
    Object.entries(parameters)
      .map(([name, it]) => ({ ...it, name }))
      .map((parameter) => ({ ...choice(parameter, isOwn), parameter }));
  const lacking = (signature.lacking ?? []).filter((it) => !it.declaredAs);
  const all = [
    ...declared(signature.parameters, true),
    ...lacking.map((it) => choice(it, !(it.name in OF_CHANGES))),
    ...declared(commonOf(signature), false),
    ...(signature.isSimple ? [] : COMMON_NOT_SIMULATED).map((it) => choice(it, false)),
  ];
  choices.set(signature, all);
  return all;
}

export const ownParameters = (signature: Signature): NamedParameter[] =>
  choicesOf(signature).flatMap((it) => (it.isOwn && it.parameter ? [it.parameter] : []));

export const bindingError = (message: string, id: string): ShellError =>
  new ShellError(message, { category: 'InvalidArgument', id, exception: 'ParameterBindingException' });

/**
 * Resolves a typed parameter name. A full name or alias wins; otherwise the prefix must be unique, with the cmdlet's
 * own parameters taking precedence over the common ones.
 */
export function parameterNamed(
  signature: Signature,
  typed: string,
): { parameter: NamedParameter; isExact: boolean } | null {
  const text = typed.toLowerCase();
  const all = choicesOf(signature).filter((it) => it.spellings.some((name) => name.startsWith(text)));
  const exact = all.find((it) => it.spellings.includes(text));
  const own = all.filter((it) => it.isOwn);
  const found = exact ? [exact] : own.length === 1 ? own : all;
  if (found.length > 1)
    throw bindingError(
      `Parameter cannot be processed because the parameter name '${typed}' is ambiguous. Possible matches include: ${found.map((it) => `-${it.name}`).join(' ')}.`,
      'AmbiguousParameter',
    );
  if (found.length === 0) return null;
  const [{ name, parameter }] = found;
  if (!parameter) throw new NotSimulated(`The parameter -${name} is not simulated.`);
  return { parameter, isExact: exact !== undefined };
}
