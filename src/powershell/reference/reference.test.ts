/** A documented parameter that is not simulated ends a script by its name, however it is bound. */
import { describe, expect, it } from 'vitest';
import { COMMANDS } from '../commands.ts';
import { acceptingDefinitions, pipedInto } from '../language/bind/candidates.ts';
import { BindingMismatch, type CommandArgument } from '../language/bind/match.ts';
import { definitionsFor, type Cmdlet, type LackingParameter, type Parameter } from '../language/cmdlet.ts';
import { commandTable } from '../language/command-table.ts';
import { NotSimulated } from '../language/errors.ts';
import { parameterNamed, parametersOf } from '../language/parameters.ts';
import { CustomObject, type Value } from '../language/values.ts';
import { openShell } from '../testing/shell-lab.ts';
import { REFERENCE } from './reference.ts';

type Definition = Cmdlet<unknown>;

const table = commandTable(COMMANDS);
const CMDLETS = table.all.filter((one) => one.kind === 'cmdlet');
const span = { start: 0, end: 0 };

const definitionsOf = (name: string) => table.find(name).filter((one) => one.kind === 'cmdlet');
const siblingsOf = ({ module, name }: Definition) => definitionsOf(`${module}\\${name}`);

const declares = (cmdlet: Definition, typed: string): boolean =>
  Object.entries(parametersOf(cmdlet)).some(([name, { aliases = [] }]) =>
    [name, ...aliases].some((one) => one.toLowerCase() === typed.toLowerCase()),
  );

/** Each lacking parameter, unless another parameter set of its cmdlet has it. */
const LACKING = CMDLETS.flatMap((cmdlet) =>
  (cmdlet.lacking ?? [])
    .filter((one) => one.declaredAs ?? !siblingsOf(cmdlet).some((other) => declares(other, one.name)))
    .map((lacking) => ({ cmdlet, lacking })),
);
const ABSENT = LACKING.filter(({ lacking }) => !lacking.declaredAs);

/** An argument without a value stands for a variable, which fits every parameter. */
const argument = (name: string | null, value?: Value): CommandArgument => ({
  name,
  operand: { value, isKnown: value !== undefined, span },
  span,
});

/** Returns the message that ends the script, or what happens instead. */
function outcomeOf(bind: () => unknown): string {
  try {
    bind();
    return 'bound';
  } catch (error) {
    const problem = error instanceof BindingMismatch ? error.problem : error;
    return problem instanceof NotSimulated ? problem.message : `goes on after ${String(problem)}`;
  }
}

const names = (text: string, { name }: LackingParameter) =>
  new RegExp(`^(?!goes on).*-${name}\\b`, 'i').test(text);

const bound = (definitions: readonly Definition[], inputs: CommandArgument[], isPiped = false) =>
  acceptingDefinitions(definitions, inputs, { isPiped, isRemote: false });

/** Returns an object of a type that no simulated parameter asks for. */
const objectOf = (type = 'Unknown') =>
  definitionsFor<unknown>()
    .objectType({ name: `Real.${type}`, properties: {} })
    .of(null);

const mandatoryOf = ({ parameters }: Definition, isWanted: (one: Parameter) => boolean) =>
  Object.entries(parameters).flatMap(([name, one]) => (one.mandatory && isWanted(one) ? argument(name) : []));

describe('given the whole table of cmdlets', () => {
  it('then each cmdlet of Microsoft has a row in the reference, and each row a cmdlet', () => {
    const rows = Object.entries(REFERENCE).flatMap(([module, all]) =>
      Object.keys(all!).map((name) => `${module}\\${name}`),
    );
    const real = CMDLETS.filter(({ module }) => module !== 'FailoverLab');
    expect(new Set(rows)).toEqual(new Set(real.map(({ module, name }) => `${module}\\${name}`)));
    expect(ABSENT.length).toBeGreaterThan(1_500);
  });

  it('when a lacking parameter is given by its name or an alias, then it is refused by name', () => {
    const wrong = ABSENT.flatMap(({ cmdlet, lacking }) =>
      [lacking.name, ...lacking.aliases].flatMap((typed) =>
        [cmdlet.name, ...(cmdlet.aliases ?? [])].flatMap((command) => {
          const definitions = definitionsOf(command);
          // Without its module, the name may mean a cmdlet of another one that has the parameter.
          if (definitions.some((one) => declares(one, typed))) return [];
          const outcome = outcomeOf(() => bound(definitions, [argument(typed)], true));
          return names(outcome, lacking) ? [] : `${command} -${typed}: ${outcome}`;
        }),
      ),
    );
    expect(wrong).toEqual([]);
  });

  it('when the name of a lacking parameter is shortened, then no other parameter takes its value', () => {
    const wrong = ABSENT.flatMap(({ cmdlet, lacking: { name } }) =>
      Array.from(name, (_, end) => name.slice(0, end + 1))
        // As in PowerShell, a cmdlet's own parameter wins over -WhatIf and -Confirm.
        .filter((typed) => !declares(cmdlet, typed) && !(/^(WhatIf|Confirm)$/.test(name) && typed.length < 4))
        .filter((typed) => outcomeOf(() => parameterNamed(cmdlet, typed)) === 'bound')
        .map((typed) => `${cmdlet.name} -${typed}`),
    );
    expect(wrong).toEqual([]);
  });

  it('when a value is at the position of a lacking parameter, then it is refused by name', () => {
    const positional = LACKING.filter(({ lacking }) => lacking.position !== undefined);
    const wrong = positional.flatMap(({ cmdlet, lacking }) => {
      const earlier = new Set(
        [...Object.values(cmdlet.parameters), ...cmdlet.lacking!].flatMap(({ position = Infinity }) =>
          position < lacking.position! ? position : [],
        ),
      );
      const inputs = [...[...earlier].map(() => argument(null)), argument(null, objectOf(lacking.type))];
      const outcome = outcomeOf(() => bound([cmdlet], inputs));
      // The script also ends if a parameter at an earlier position is lacking.
      const isRefused = cmdlet.lacking!.some(
        (one) => one.position! <= lacking.position! && names(outcome, one),
      );
      return isRefused ? [] : `${cmdlet.name} -${lacking.name}: ${outcome}`;
    });
    expect([positional.length > 40, wrong]).toEqual([true, []]);
  });

  it('when an object or its property is piped to a lacking parameter, then it is refused by name', () => {
    const cases = LACKING.flatMap(({ cmdlet, lacking }) =>
      [
        ...(lacking.byValue ? [objectOf(lacking.type)] : []),
        ...(lacking.byProperty ? [new CustomObject([[lacking.name, 'text']])] : []),
      ].map((item) => ({ cmdlet, lacking, item })),
    );
    const wrong = cases.flatMap(({ cmdlet, lacking, item }) => {
      const given = mandatoryOf(cmdlet, (one) => !one.pipeline).filter(
        (one) => one.name !== lacking.declaredAs,
      );
      const outcome = outcomeOf(() => pipedInto(bound([cmdlet], given, true), null)(item));
      return names(outcome, lacking) ? [] : `${cmdlet.name} -${lacking.name}: ${outcome}`;
    });
    expect([cases.length > 200, wrong]).toEqual([true, []]);
  });
});

describe('given a script that catches and silences every error', () => {
  const { result } = openShell('three-nodes', 'firstNode');

  it.each([
    ['$p = @{ SkipFileRemoval = $true }; Remove-SCVirtualMachine VM-DC01 @p', '-SkipFileRemoval'],
    ['$p = @{ ips = $true }; Start-ClusterNode @p', '-IgnorePersistentState'],
    ["$p = @{ pv = 'node' }; Get-ClusterNode @p", '-PipelineVariable'],
    ['$p = @{ OfLaterVersion = 1 }; Get-ClusterNode @p', "'OfLaterVersion'"],
    ["$p = 'HVNODE02', 'SMB'; Test-NetConnection @p", '-CommonTCPPort'],
    ["$p = 'HVNODE02', 'more'; Get-ClusterNode @p", "'more'"],
    ['$p = @{ Maximum = 1 }; Set-VMProcessor VM-DC01 @p', '-Maximum'],
    ['Get-SCVMHost | Get-SCVirtualNetworkAdapter', '-VMHost'],
    ['Get-SCVMHostCluster | Get-SCVirtualNetwork', '-VMHostCluster'],
    ['Read-SCVirtualMachine (Get-SCVMHost HVNODE01)', '-VMHost'],
    ['Get-SCVMMServer localhost | Get-SCVMHostGroup', '-VMMServer'],
    ['Get-VM (Get-VM VM-DC01).Id', '-Id'],
    ["[pscustomobject]@{ Path = 'log.txt'; Tail = 1 } | Get-Content", '-Tail'],
    ["'System' | Get-WinEvent", '-LogName'],
  ])('when it has %s, then it ends there, and names %s', async (line, named) => {
    const { text, exitCode } = await result(
      `$ErrorActionPreference = 'SilentlyContinue'; try { ${line} } catch { 'caught' }; 'went' + ' on'`,
    );
    expect([exitCode, text.split('\n')[0]]).toEqual([1, expect.stringContaining(named)]);
    expect(text).not.toContain('went on');
  });
});
