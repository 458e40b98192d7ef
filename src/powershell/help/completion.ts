/** Tab completion. It reads declarations, variables and lists of names, and never runs any of the input. */
import { nameAtPrompt } from '../cluster/names.ts';
import type { Connection } from '../connection/connection.ts';
import { ID_PREFIXES, type RecordKind } from '../connection/records.ts';
import type { Cmdlet, Parameter } from '../language/cmdlet.ts';
import { completionSiteAt, type CompletionSite } from '../language/completion-site.ts';
import type { Interpreter } from '../language/interpreter.ts';
import { getProperty } from '../language/members/members.ts';
import { parametersOf, type NamedParameter } from '../language/parameters.ts';
import { isArray, isNull, type Value } from '../language/values.ts';
import { hasWildcard, wildcard } from '../language/wildcard.ts';
import type { Completion } from './completion-result.ts';
import { byName, definitionsOf, moduleOf, type AnyCommand } from './declarations.ts';
import { TOPICS } from './topics.ts';

type CompletionContext = {
  commands: readonly AnyCommand[];
  interpreter: Interpreter<Connection>;
  connection: Connection;
};
type Source = (
  site: CompletionSite,
  context: CompletionContext,
) => Promise<readonly string[]> | readonly string[];

const OPERATORS =
  'and contains eq f ge gt in is join le like lt match ne not notcontains notin notlike notmatch or replace split'.split(
    ' ',
  );

const isSame = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

const cmdletsOf = ({ commands }: CompletionContext, name: string | null): Cmdlet<never>[] =>
  definitionsOf(commands, name ?? '').filter((one) => one.kind === 'cmdlet');

/** Lists the members of the objects in a pipeline or a variable. A method's name ends with "(". */
const members: Source = async ({ upstream, variable, path }, context) => {
  const writers = upstream.map((name) => cmdletsOf(context, name)).findLast((some) => !some.some(passesOn));
  if (writers) {
    const types =
      path.length > 0 ? [] : writers.flatMap(({ outputs }) => (typeof outputs === 'object' ? outputs : []));
    return types.flatMap(({ properties, methods }) => [
      ...[...properties.values()].map(({ name }) => name),
      ...[...methods.values()].map(({ name }) => `${name}(`),
    ]);
  }
  const { interpreter, connection } = context;
  let value: Value = interpreter.variables().find(({ name }) => isSame(name, variable ?? ''))?.value;
  for (const name of path) value = await getProperty(isArray(value) ? value[0] : value, name, connection);
  return (isNull(value) ? [] : interpreter.memberNames(value)).map(({ name, isMethod }) =>
    isMethod ? `${name}(` : name,
  );
};

/**
 * Whether a cmdlet's output has the members of its input. Select-Object counts, because the properties that it selects
 * keep their names.
 */
const passesOn = ({ name, outputs }: Cmdlet<never>): boolean =>
  outputs === 'input' || name === 'Select-Object';

/**
 * Returns the parameters that an argument may belong to: the one named before it, unless that is a switch, or else the
 * one at its position.
 */
const parameterAt = (cmdlet: Cmdlet<never>, { parameter, position }: CompletionSite): Parameter[] => {
  const all = Object.entries(parametersOf(cmdlet)).map(([name, one]): NamedParameter => ({ ...one, name }));
  const typed = parameter?.toLowerCase();
  const named =
    typed === undefined
      ? []
      : all.filter(({ name, aliases = [] }) =>
          [name, ...aliases].some((one) => one.toLowerCase().startsWith(typed)),
        );
  const exact = named.filter(({ name }) => name.toLowerCase() === typed);
  if (typed !== undefined && named.length === 0) return [];
  const meant = (exact.length > 0 ? exact : named).filter(({ type }) => type !== 'switch');
  return meant.length > 0 ? meant : all.filter((one) => one.position === position);
};

const namesOfKind = async (
  kind: string,
  site: CompletionSite,
  context: CompletionContext,
): Promise<readonly string[]> => {
  const { commands, connection } = context;
  if (kind === 'property') return (await members(site, context)).filter((name) => !name.endsWith('('));
  if (kind === 'topics') return [...commands.map(({ name }) => name), ...Object.keys(TOPICS)];
  if (kind === 'modules') return commands.map(moduleOf).filter(Boolean);
  if (!Object.hasOwn(ID_PREFIXES, kind)) return [];
  return (await connection.list(kind as RecordKind)).flatMap((one) =>
    'name' in one ? nameAtPrompt(connection, one) : [],
  );
};

const argument: Source = async (site, context) => {
  const parameters = cmdletsOf(context, site.command).flatMap((cmdlet) => parameterAt(cmdlet, site));
  const kinds = new Set(parameters.flatMap(({ completes }) => completes ?? []));
  const names = await Promise.all([...kinds].map((kind) => namesOfKind(kind, site, context)));
  return [...parameters.flatMap(({ values = [] }) => values), ...names.flat()];
};

/**
 * Single-quotes a text unless it is a plain word. Typographic quotes are doubled too, because they also end a string in
 * PowerShell.
 */
const quoted = (text: string): string =>
  /^[\p{L}_][\p{L}\p{N}_.-]*$/u.test(text) ? text : `'${text.replaceAll(/['\u2018-\u201b]/g, '$&$&')}'`;

const SOURCES: Record<CompletionSite['kind'], { names: Source; written?: (name: string) => string }> = {
  command: { names: (_, { commands }) => commands.map(({ name }) => name) },
  parameter: {
    names: ({ command }, context) =>
      cmdletsOf(context, command).flatMap((one) => Object.keys(parametersOf(one))),
    written: (name) => `-${name}`,
  },
  argument: { names: argument, written: quoted },
  variable: {
    names: (_, { interpreter }) => [
      'false',
      'null',
      'true',
      ...interpreter.variables().map(({ name }) => name),
    ],
    written: (name) => `$${name}`,
  },
  member: { names: members, written: quoted },
  operator: { names: () => OPERATORS, written: (name) => `-${name}` },
  none: { names: () => [] },
};

export const complete = async (
  text: string,
  offset: number,
  context: CompletionContext,
): Promise<Completion> => {
  const site = completionSiteAt(text, offset);
  const { kind, prefix, start, end } = site;
  const { names, written = (name) => name } = SOURCES[kind];
  const fits = hasWildcard(prefix)
    ? wildcard(`${prefix}*`)
    : (name: string) => name.toLowerCase().startsWith(prefix.toLowerCase());
  const found = [...new Set(await names(site, context))].filter(fits);
  // The cmdlet's own parameters come before the common ones.
  const ordered = kind === 'parameter' ? found : found.toSorted(byName);
  return {
    start,
    end,
    choices: ordered.map((name) => (kind === 'member' && name.endsWith('(') ? name : written(name))),
  };
};
