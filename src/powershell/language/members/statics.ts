/** The static members, such as [math]::Round and [datetime]::Now. */
import { itemsOf, toDate, toInteger, toNumber, toNumeric, toText, toTimeSpan } from '../convert.ts';
import { NotSimulated, ShellError } from '../errors.ts';
import { joinedWithinLimit } from '../limits.ts';
import type { InterpreterHost } from '../host.ts';
import type { ObjectType, TypeDefinition } from '../object-type.ts';
import { ProcessExit } from '../run/signals.ts';
import { DateTime, enumType, TimeSpan, type EnumType, type Value } from '../values.ts';
import { spanOfMs } from '../values/arithmetic.ts';
import { enumMember } from '../values/compare.ts';
import { composite, formatted } from '../values/format-text.ts';
import { double, numberType, plain, roundToEven, typed } from '../values/numbers.ts';
import { method, objectType } from './builtin.ts';
import { creatorOf, GUID, INTEGER_RANGES, typeKey } from './casts.ts';
import { IDENTITY, ROLE, toPrincipal } from './identity.ts';
import { STOPWATCH } from './stopwatch.ts';
import { DAY_OF_WEEK, forUnits, midnightOf } from './time.ts';

/** The parts of the session that static members may use. */
export type StaticContext = { host: InterpreterHost; nextGuid(): number; computerName(): Promise<string> };

type Members = Partial<Pick<TypeDefinition<StaticContext, unknown>, 'properties' | 'methods'>>;

const MIDPOINT = enumType('System.MidpointRounding', { ToEven: 0, AwayFromZero: 1 });

function round(_: unknown, [value, ...options]: readonly Value[]): Value {
  const hasMode =
    options.length === 2 || typeof options[0] === 'object' || /^[a-z]/i.test(toText(options[0]));
  const mode = hasMode ? enumMember(MIDPOINT, options.pop()) : MIDPOINT.of('ToEven');
  const digits = toInteger(options[0]);
  if (!mode) throw new NotSimulated('Round is supported only with the modes ToEven and AwayFromZero.');
  if (digits < 0 || digits > 15) throw new ShellError('Rounding digits must be between 0 and 15, inclusive.');
  const number = toNumber(value);
  if (Math.abs(number) >= 1e16) return double(number);
  const scaled = number * 10 ** digits;
  const rounded =
    mode.name === 'ToEven' ? roundToEven(scaled) : Math.sign(scaled) * Math.round(Math.abs(scaled));
  return double(rounded / 10 ** digits);
}

const onDouble = (apply: (number: number) => number) =>
  method(1, 1, (_, [value]) => double(apply(toNumber(value))));

/** Defines a Math method that returns an integer for integer arguments. */
const preservingType = (count: number, apply: (...numbers: number[]) => number) =>
  method(count, count, (_, values) => {
    const numbers = values.map((it) => toNumeric(it));
    const result = apply(...numbers.map(plain));
    if (numberType(numbers[0]) === 'Double') return double(result);
    if (numbers.every((it) => Number.isInteger(plain(it)))) return result;
    // PowerShell chooses the overload by the first argument, and rounds the second one.
    throw new NotSimulated(
      'An integer before a double is not supported here. Cast the first argument to [double].',
    );
  });

const listed = (values: readonly Value[]): readonly Value[] =>
  (values.length === 1 && itemsOf(values[0])) || values;

const membersOf = ({ members }: EnumType): Members => ({
  properties: Object.fromEntries(members.map((it) => [it.name, () => it])),
});

const limitsOf = (type: 'Byte' | 'Int16' | 'UInt16' | 'Int32' | 'UInt32'): Members => ({
  properties: {
    MinValue: () => typed(type, INTEGER_RANGES[type][0]),
    MaxValue: () => typed(type, INTEGER_RANGES[type][1]),
  },
});

const guidOf = (number: number) =>
  GUID.of(`00000000-0000-4000-8000-${number.toString(16).padStart(12, '0')}`);

const IP_PROPERTIES = objectType<string>({
  name: 'System.Net.NetworkInformation.SystemIPGlobalProperties',
  properties: { HostName: (name) => name },
});

const MEMBERS: Record<string, Members> = {
  Math: {
    properties: { PI: () => Math.PI, E: () => Math.E },
    methods: {
      Abs: preservingType(1, Math.abs),
      Ceiling: onDouble(Math.ceil),
      Floor: onDouble(Math.floor),
      Max: preservingType(2, Math.max),
      Min: preservingType(2, Math.min),
      Pow: method(2, 2, (_, [base, power]) => double(toNumber(base) ** toNumber(power))),
      Round: method(1, 3, round),
      Sqrt: onDouble(Math.sqrt),
      Truncate: onDouble(Math.trunc),
    },
  },
  String: {
    properties: { Empty: () => '' },
    methods: {
      Format: method(1, 99, (_, [template, ...values]) => composite(toText(template), listed(values))),
      IsNullOrEmpty: method(1, 1, (_, [text]) => toText(text) === ''),
      IsNullOrWhiteSpace: method(1, 1, (_, [text]) => toText(text).trim() === ''),
      Join: method(2, 99, (_, [separator, ...values]) =>
        joinedWithinLimit(
          listed(values).map((it) => formatted(it)),
          toText(separator),
        ),
      ),
    },
  },
  DateTime: {
    properties: {
      Now: async ({ host }) => new DateTime(await host.now()),
      Today: async ({ host }) => new DateTime(midnightOf(await host.now())),
    },
    methods: { Parse: method(1, 1, (_, [text]) => toDate(toText(text))) },
  },
  TimeSpan: {
    properties: { Zero: () => new TimeSpan(0) },
    methods: {
      ...forUnits('From', (unitMs) =>
        method(1, 1, (_, [count]) => spanOfMs(Math.round(toNumber(count) * unitMs))),
      ),
      Parse: method(1, 1, (_, [text]) => toTimeSpan(toText(text))),
    },
  },
  Guid: {
    properties: { Empty: () => GUID.of('00000000-0000-0000-0000-000000000000') },
    methods: { NewGuid: method(0, 0, (statics) => guidOf(statics.nextGuid())) },
  },
  Regex: {
    methods: {
      Escape: method(1, 1, (_, [text]) => toText(text).replaceAll(/[\\*+?|{[()^$.# ]/g, '\\$&')),
    },
  },
  Environment: {
    properties: { NewLine: () => '\r\n', MachineName: (statics) => statics.computerName() },
    methods: {
      Exit: method(1, 1, (_, [code]) => {
        throw new ProcessExit(toInteger(code));
      }),
    },
  },
  'Diagnostics.Stopwatch': {
    methods: {
      new: method(0, 0, ({ host }) => STOPWATCH.of({ host, since: null, earlierMs: 0 })),
      StartNew: method(0, 0, async ({ host }) =>
        STOPWATCH.of({ host, since: await host.now(), earlierMs: 0 }),
      ),
    },
  },
  'Net.Dns': { methods: { GetHostName: method(0, 0, (statics) => statics.computerName()) } },
  'Net.NetworkInformation.IPGlobalProperties': {
    methods: {
      GetIPGlobalProperties: method(0, 0, async (statics) => IP_PROPERTIES.of(await statics.computerName())),
    },
  },
  'Security.Principal.WindowsIdentity': { methods: { GetCurrent: method(0, 0, () => IDENTITY.of(null)) } },
  'Security.Principal.WindowsPrincipal': { methods: { new: method(1, 1, (_, [of]) => toPrincipal(of)) } },
  'Security.Principal.WindowsBuiltInRole': membersOf(ROLE),
  DayOfWeek: membersOf(DAY_OF_WEEK),
  MidpointRounding: membersOf(MIDPOINT),
  Byte: limitsOf('Byte'),
  Int32: limitsOf('Int32'),
  UInt32: limitsOf('UInt32'),
};

const TYPES = new Map(
  Object.entries(MEMBERS).map(([name, members]) => [
    name.toLowerCase(),
    objectType<StaticContext>({ name, properties: {}, ...members }),
  ]),
);

function refuse(type: string, name: string): never {
  throw new NotSimulated(`[${type}]::${name} is not supported.`);
}

const creating = (name: string, create: () => Value) =>
  objectType<StaticContext>({ name, properties: {}, methods: { new: method(0, 0, create) } });

function typeOf(type: string): ObjectType | undefined {
  const create = creatorOf(type);
  return create ? creating(type, create) : TYPES.get(typeKey(type));
}

export const staticProperty = (type: string, name: string) =>
  typeOf(type)?.properties.get(name.toLowerCase()) ?? refuse(type, name);

export const staticMethod = (type: string, name: string) =>
  typeOf(type)?.methods.get(name.toLowerCase()) ?? refuse(type, name);
