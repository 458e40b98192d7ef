/** Reads and sets variables, including the automatic ones. */
import { toText } from '../convert.ts';
import { NotSimulated, ShellError } from '../errors.ts';
import { HOME, TEMP } from '../files.ts';
import { objectType } from '../members/builtin.ts';
import { VERSION, type Cast } from '../members/casts.ts';
import { ERROR_LIST } from '../members/collections.ts';
import { DOMAIN, USER } from '../members/identity.ts';
import type { Variable } from '../syntax/tree.ts';
import type { Awaitable, Value } from '../values.ts';
import { computerOf, type Environment } from './environment.ts';
import type { Scope } from './scope.ts';
import { actionPreferenceOf, PREFERENCES } from './streams.ts';

const VERSION_TABLE = objectType<null>({
  name: 'System.Management.Automation.PSVersionHashTable',
  properties: { PSVersion: () => VERSION.of([5, 1]), PSEdition: () => 'Desktop' },
}).of(null);

/** The variables that have a value before a script gives them one. */
const INITIAL = new Map<string, Value>([
  ...Object.values(PREFERENCES).map((it) => [it.variable.toLowerCase(), it.initial] as const),
  ['args', []],
  ['whatifpreference', false],
  ['confirmpreference', 'High'],
  ['progresspreference', 'Continue'],
]);

const ENVIRONMENT = new Map(
  Object.entries({
    username: USER,
    userdomain: DOMAIN,
    userprofile: HOME,
    temp: TEMP,
    tmp: TEMP,
    systemdrive: 'C:',
    systemroot: 'C:\\Windows',
    windir: 'C:\\Windows',
    programdata: 'C:\\ProgramData',
    programfiles: 'C:\\Program Files',
  }),
);

const AUTOMATIC = new Map<string, (env: Environment) => Value>([
  ['true', () => true],
  ['false', () => false],
  ['null', () => null],
  ['_', (env) => env.item ?? null],
  ['psitem', (env) => env.item ?? null],
  ['?', (env) => env.run.session.succeeded],
  ['error', (env) => ERROR_LIST.of(env.run.session.errors)],
  ['psboundparameters', (env) => env.bound],
  ['psversiontable', () => VERSION_TABLE],
]);

/** Variables that are refused, because they have a value or an effect in real PowerShell that is not simulated. */
const NOT_SIMULATED =
  /^([$^]|host|home|pid|pwd|profile|input|foreach|this|ofs|shellid|stacktrace|myinvocation|executioncontext|outputencoding|nestedpromptlevel|formatenumerationlimit|errorview|consolefilename|maximum\w+count|is(windows|linux|macos|coreclr)|informationpreference|ps(home|culture|uiculture|edition|scriptroot|commandpath|defaultparametervalues|senderinfo|sessionoption|style))$/;

const STREAM_OF = new Map(Object.values(PREFERENCES).map((it) => [it.variable.toLowerCase(), it]));

export function checkVariable(node: Variable, isAssigned: boolean): void {
  const { name, key, scope } = node;
  const isSupported =
    scope === 'env'
      ? key !== 'computername' || !isAssigned
      : ['global', 'script', 'local', null, ...(isAssigned ? [] : ['using'])].includes(scope) &&
        !NOT_SIMULATED.test(key);
  if (!isSupported)
    throw new NotSimulated(`The variable $${scope ? `${scope}:` : ''}${name} is not supported.`, node);
  if (isAssigned && (key === '_' || key === 'psitem'))
    throw new NotSimulated(`Assigning to $${name} is not supported.`, node);
  if (isAssigned && key !== 'null' && AUTOMATIC.has(key))
    throw new NotSimulated(`Cannot overwrite variable ${name} because it is read-only or constant.`, node);
}

/**
 * Returns $env:COMPUTERNAME. It is refused on a management computer, because scripts use it as a node name and would
 * silently find nothing.
 */
export async function computerName(env: Environment): Promise<string> {
  const name = await computerOf(env);
  if (name !== null) return name;
  throw new NotSimulated(
    '$env:COMPUTERNAME is not supported here, because the prompt runs on no host. Name the host, or go to one with Enter-PSSession.',
  );
}

/** Reads an environment variable. An unknown one is refused instead of being $null, because a real computer may have it. */
export function environmentVariable({ name, key }: Variable, env: Environment): Awaitable<Value> {
  if (key === 'computername') return computerName(env);
  const { assigned } = env.run.session;
  if (assigned.has(key) || ENVIRONMENT.has(key))
    return assigned.has(key) ? assigned.get(key) : ENVIRONMENT.get(key);
  throw new NotSimulated(`The variable $env:${name} is not supported.`);
}

const scopeOf = ({ scope }: Variable, env: Environment): Scope =>
  scope === 'global' || scope === 'script' ? env.scope.root : env.scope;

export function readVariable(node: Variable, env: Environment): Awaitable<Value> {
  const { key, scope } = node;
  if (scope === 'env') return environmentVariable(node, env);
  const automatic = AUTOMATIC.get(key);
  if (automatic) return automatic(env);
  if (scope === 'using' && !env.home)
    throw new ShellError('A Using variable can be used only with Invoke-Command -ComputerName.', {
      category: 'InvalidOperation',
      id: 'UsingWithoutInvokeCommand',
    });
  const from = scope === 'using' ? env.home! : scopeOf(node, env);
  const stored = scope === 'local' ? from.variables.get(key) : from.find(key);
  // Scripts like this name for a virtual switch.
  if (key === 'switch' && env.isInSwitch)
    throw new NotSimulated('The variable $switch is not supported inside a switch statement.');
  if (stored || INITIAL.has(key) || env.scope.strictness === 0)
    return stored ? stored.value : (INITIAL.get(key) ?? null);
  throw new ShellError(`The variable '$${node.name}' cannot be retrieved because it has not been set.`, {
    category: 'InvalidOperation',
    id: 'VariableIsUndefined',
  });
}

/** Returns the old value for `+=`. Directly in a function, PowerShell ignores the caller's variable of that name. */
export const valueToChange = (node: Variable, env: Environment): Awaitable<Value> =>
  env.ownsScope && node.scope === null && !AUTOMATIC.has(node.key)
    ? (env.scope.variables.get(node.key)?.value ?? INITIAL.get(node.key) ?? null)
    : readVariable(node, env);

export function setVariable(node: Variable, value: Value, env: Environment, cast?: Cast): Value {
  if (node.key === 'null') return value;
  if (node.scope === 'env') {
    env.run.session.assigned.set(node.key, toText(value) || null);
    return value;
  }
  return scopeOf(node, env).set(node.name, STREAM_OF.has(node.key) ? actionPreferenceOf(value) : value, cast);
}
