/** Get-Help and Get-Command. Both read only the command declarations, so they always match the commands that run. */
import { cmdlet, objectType } from '../connection/definitions.ts';
import { ShellError } from '../language/errors.ts';
import { hasWildcard, wildcard } from '../language/wildcard.ts';
import { definitionsOf, distinctCommands, moduleOf, syntaxOf, type AnyCommand } from './declarations.ts';
import { commandSections, helpPageOf, parameterLines, type HelpSection } from './pages.ts';
import { FIRST_PAGE, TOPICS } from './topics.ts';

const MODULE = 'Microsoft.PowerShell.Core';

const COMMAND_INFO = objectType<AnyCommand>({
  name: 'System.Management.Automation.CommandInfo',
  text: ({ name }) => name,
  properties: {
    CommandType: ({ kind }) => (kind === 'cmdlet' ? 'Cmdlet' : 'Application'),
    Name: ({ name }) => name,
    Source: moduleOf,
    ModuleName: moduleOf,
    Verb: ({ kind, name }) => (kind === 'cmdlet' ? name.split('-')[0] : null),
    Noun: ({ kind, name }) => (kind === 'cmdlet' ? name.split('-')[1] : null),
  },
  table: ['CommandType', 'Name', 'Source'],
});

const HELP_INFO = objectType<{ name: string; module: string; summary: string }>({
  name: 'HelpInfoShort',
  text: ({ name }) => name,
  properties: {
    Name: ({ name }) => name,
    ModuleName: ({ module }) => module,
    Synopsis: ({ summary }) => summary,
  },
  table: ['Name', 'Synopsis'],
});

/** Finds commands and topics by name. As in PowerShell, a word without wildcards matches any part of a name. */
const search = (commands: readonly AnyCommand[], typed: string) => {
  const fits = wildcard(hasWildcard(typed) ? typed : `*${typed}*`);
  return [
    ...distinctCommands(commands).map((one) => ({
      name: one.name,
      module: moduleOf(one),
      summary: one.summary,
    })),
    ...Object.entries(TOPICS).map(([name, { summary }]) => ({ name, module: '', summary })),
  ].filter(({ name }) => fits(name));
};

const notFound = (message: string, id: string, target: string) =>
  new ShellError(message, { category: 'ObjectNotFound', id, target });

const getHelp = cmdlet({
  name: 'Get-Help',
  aliases: ['help', 'man'],
  module: MODULE,
  summary: 'Explains a command or a topic.',
  example: 'Get-Help Move-ClusterGroup -Full',
  parameters: {
    Name: {
      type: 'string',
      position: 0,
      pipeline: 'property',
      completes: 'topics',
      help: 'A command, a topic such as about_Limits, or a part of a name.',
    },
    Examples: { type: 'switch' },
    Detailed: { type: 'switch' },
    Full: { type: 'switch' },
    Parameter: { type: 'string', help: 'Shows only the parameters with this name.' },
  },
  exclusive: [['Examples', 'Detailed', 'Full', 'Parameter']],
  run: ({ Name, Examples, Detailed, Full, Parameter }, { commands, host }) => {
    const page = (sections: readonly HelpSection[]) => [
      '',
      ...helpPageOf(sections, Math.min(host.width(), 120)),
    ];
    if (Name === undefined) return page(FIRST_PAGE);
    const found = definitionsOf(commands, Name).length > 0 ? [{ name: Name }] : search(commands, Name);
    if (found.length === 0)
      throw notFound(
        `Get-Help could not find ${Name}. Type Get-Command to list all commands.`,
        'HelpNotFound',
        Name,
      );
    const [{ name }] = found;
    if (found.some((one) => one.name !== name)) return search(commands, Name).map((one) => HELP_INFO.of(one));
    if (Object.hasOwn(TOPICS, name)) return page([['TOPIC', [name]], ...TOPICS[name].sections]);
    const definitions = definitionsOf(commands, name);
    if (Parameter !== undefined) {
      const lines = parameterLines(definitions, wildcard(Parameter));
      if (lines.length > 0) return page([['PARAMETERS', lines]]);
      throw notFound(`No parameter matches criteria ${Parameter}.`, 'NoParmsFound', Parameter);
    }
    const detail = Examples ? 'examples' : Detailed || Full ? 'full' : 'usual';
    return page(
      [...Map.groupBy(definitions, moduleOf).values()].flatMap((some) => commandSections(some, detail)),
    );
  },
});

const fitsAny = (patterns: readonly string[] | undefined, text: string): boolean =>
  patterns === undefined || patterns.some((pattern) => wildcard(pattern)(text));

const getCommand = cmdlet({
  name: 'Get-Command',
  aliases: ['gcm'],
  module: MODULE,
  summary: 'Lists the cmdlets and programs of this prompt.',
  example: 'Get-Command -Module FailoverClusters -Verb Move',
  parameters: {
    Name: { type: 'string', list: true, position: 0, completes: 'topics' },
    Module: { type: 'string', list: true, aliases: ['PSSnapin'], completes: 'modules' },
    Verb: { type: 'string', list: true },
    Noun: { type: 'string', list: true },
    CommandType: { type: 'string', aliases: ['Type'], values: ['Cmdlet', 'Application', 'All'] },
    Syntax: { type: 'switch' },
  },
  run: async ({ Name, Module, Verb, Noun, CommandType = 'All', Syntax }, call) => {
    const { commands } = call;
    const named = new Set<AnyCommand>();
    for (const name of Name ?? ['*']) {
      const found = hasWildcard(name)
        ? commands.filter((one) => wildcard(name)(one.name))
        : definitionsOf(commands, name);
      if (found.length === 0 && !hasWildcard(name))
        await call.error(
          notFound(
            `The term '${name}' is not the name of a command of this prompt.`,
            'CommandNotFoundException',
            name,
          ),
        );
      for (const one of found) named.add(one);
    }
    const wanted = [...named].filter((one) => {
      const [verb, noun = ''] = one.kind === 'cmdlet' ? one.name.split('-') : [''];
      const isOfType = CommandType === 'All' || (CommandType === 'Cmdlet') === (one.kind === 'cmdlet');
      return isOfType && fitsAny(Module, moduleOf(one)) && fitsAny(Verb, verb) && fitsAny(Noun, noun);
    });
    if (Syntax) return wanted.map((one) => (one.kind === 'cmdlet' ? syntaxOf(one).join(' ') : one.name));
    return distinctCommands(wanted).map((one) => COMMAND_INFO.of(one));
  },
});

export const HELP_COMMANDS = [getHelp, getCommand];
