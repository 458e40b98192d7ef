/**
 * What Microsoft documents for each cmdlet beyond our declaration of it. The binder needs to know the parameters that
 * we lack: otherwise it would take one for the beginning of another name, or blame the script and go on.
 *
 * A row lists parameters as `Name=Alias:Type@0<.`. `@0` is a position, `<` means that it takes piped objects, and `.`
 * that it takes their property of its name. `:Type`, the last part of a .NET name, limits `@` and `<` to such values,
 * for a position that one of our parameters shares. Of a parameter that we declare, the row adds the aliases, and the
 * ways of binding that the declaration lacks are refused.
 */
import type { Cmdlet, Command, LackingParameter, Parameter } from '../language/cmdlet.ts';
import { parametersOf } from '../language/parameters.ts';
import { OF_POWERSHELL } from './powershell.ts';
import { OF_VMM } from './vmm.ts';
import { OF_WINDOWS } from './windows.ts';

/** By module and cmdlet. */
export const REFERENCE: Record<string, Record<string, string | undefined> | undefined> = {
  ...OF_POWERSHELL,
  ...OF_WINDOWS,
  VirtualMachineManager: OF_VMM,
};

const NOTATION = /([\w=]+)(?::(\w+))?(?:@(\d))?(<)?(\.)?/g;

const parametersIn = (row: string): LackingParameter[] =>
  [...row.matchAll(NOTATION)].map(([, spellings, type, position, byValue, byProperty]) => {
    const [name, ...aliases] = spellings.split('=');
    return {
      name,
      aliases,
      type,
      position: position === undefined ? undefined : Number(position),
      byValue: byValue !== undefined,
      byProperty: byProperty !== undefined,
    };
  });

const spellingsOf = (name: string, { aliases = [] }: Pick<Parameter, 'aliases'>): string[] =>
  [name, ...aliases].map((it) => it.toLowerCase());

/** Returns the ways of binding that a declaration lacks. */
const beyond = (declared: Parameter, it: LackingParameter): LackingParameter => ({
  ...it,
  position: declared.position === it.position ? undefined : it.position,
  byValue: it.byValue === true && (declared.pipeline ?? 'property') === 'property',
  byProperty: it.byProperty === true && declared.pipeline !== 'property' && declared.pipeline !== 'both',
});

function completed<Context>(cmdlet: Cmdlet<Context>): Cmdlet<Context> {
  const parameters = { ...cmdlet.parameters };
  const declared = Object.entries(parametersOf(cmdlet));
  const lacking = parametersIn(REFERENCE[cmdlet.module]?.[cmdlet.name] ?? '').flatMap((it) => {
    const spellings = spellingsOf(it.name, it);
    const found = declared.find((one) => spellingsOf(...one).some((each) => spellings.includes(each)));
    if (!found) return it;
    const [name, parameter] = found;
    if (!(name in parameters)) return [];
    const known = spellingsOf(name, parameters[name]);
    const added = [it.name, ...it.aliases].filter((each) => !known.includes(each.toLowerCase()));
    if (added.length > 0)
      parameters[name] = { ...parameter, aliases: [...(parameters[name].aliases ?? []), ...added] };
    const rest = { ...beyond(parameter, it), declaredAs: name };
    return rest.position !== undefined || rest.byValue || rest.byProperty ? rest : [];
  });
  return { ...cmdlet, parameters, lacking, hasOtherVersions: cmdlet.module in REFERENCE };
}

export const withReference = <Context>(commands: readonly Command<Context>[]): Command<Context>[] =>
  commands.map((it) => (it.kind === 'cmdlet' ? completed(it) : it));
